// Exports the client history for Knossos, which checks a single register. The per-key histories are concatenated, each
// starting with a write of the key's initial value. This is valid because a store's history is linearizable if and only
// if each key's history is linearizable. Values are tagged with their key, so that Knossos cannot use an unfinished
// write to one key to explain a read of another key.

import type { Json } from '../../../kit/engineTypes.ts'
import type { ExportSource } from '../../run/recording/exportSource.ts'
import { edn } from './edn.ts'
import { groupCheckedOpsByKey, type JepsenOp, jepsenOps, processCountWithSpare } from './operations.ts'

/** Maps operation names to those of Knossos. A delete is a write of nil. */
const NAMES: Readonly<Record<string, string>> = { read: 'read', write: 'write', cas: 'cas', delete: 'write' }

export function* knossosLines(run: ExportSource): Generator<string> {
  yield '; for Knossos, --model cas-register'
  const ops = jepsenOps(run)
  const processes = processCountWithSpare(ops)
  let [index, offset] = [0, 0]
  for (const [key, group] of groupCheckedOpsByKey(ops)) {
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

/** Returns an operation's value, tagged with its key. A read has a value only in its successful completion. */
function tupleOf({ type, f, value: [key, value] }: Pick<JepsenOp, 'type' | 'f' | 'value'>): Json {
  if (f === 'read') return type === 'ok' ? [key, value] : null
  return f === 'cas' ? (value as readonly Json[]).map((each) => [key, each]) : [key, value]
}
