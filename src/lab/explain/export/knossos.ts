// The client history for Knossos, which judges one register. The keys stand one after the other, each begun by writing what
// it held at first: a store is linearizable if and only if each of its keys is. Values name their key, so that what was left
// open on one key can never explain what was read on the next.

import type { Json } from '../../../kit/engineTypes.ts'
import type { Recorded } from '../../run/recording/recorded.ts'
import { edn } from './edn.ts'
import { type JepsenOp, jepsenOps, judgedByKey, spacing } from './operations.ts'

/** A removal writes nothing into the place. */
const NAMES: Readonly<Record<string, string>> = { read: 'read', write: 'write', cas: 'cas', delete: 'write' }

export function* knossosLines(run: Recorded): Generator<string> {
  yield '; for Knossos, --model cas-register'
  const ops = jepsenOps(run)
  const processes = spacing(ops)
  let [index, offset] = [0, 0]
  for (const [key, group] of judgedByKey(ops)) {
    const strange = group.find(({ f }) => !Object.hasOwn(NAMES, f))
    if (strange !== undefined) {
      yield `; ${edn(key)} is left out: Knossos has no ${strange.f}`
      continue
    }
    const first = { f: 'write', value: [key, group[0]!.initial ?? null], process: processes - 1 } as const
    for (const op of [{ ...first, type: 'invoke' as const }, { ...first, type: 'ok' as const }, ...group])
      yield lineOf(op, op.process + offset, index++)
    offset += processes
  }
}

function lineOf(op: Pick<JepsenOp, 'type' | 'f' | 'value'>, process: number, index: number): string {
  return `{:type :${op.type}, :f :${NAMES[op.f]}, :value ${edn(tupleOf(op))}, :process ${process}, :index ${index}}`
}

/** What a read was told is known only at its end. */
function tupleOf({ type, f, value: [key, value] }: Pick<JepsenOp, 'type' | 'f' | 'value'>): Json {
  if (f === 'read') return type === 'ok' ? [key, value] : null
  return f === 'cas' ? (value as readonly Json[]).map((each) => [key, each]) : [key, value]
}
