// Exports the client history for Elle, with one transaction per operation. A cas becomes a read followed by a write. An
// initial transaction writes the keys' initial values. Elle checks either registers or lists, not both at once.

import type { Json } from '../../../kit/engineTypes.ts'
import type { ExportSource } from '../../run/recording/exportSource.ts'
import { edn } from './edn.ts'
import { groupCheckedOpsByKey, type JepsenOp, jepsenOps, processCountWithSpare } from './operations.ts'

const LISTS = { model: 'list-append', operations: ['read', 'append'] }
const REGISTERS = { model: 'rw-register', operations: ['read', 'write', 'cas'] }

/** One Elle micro-operation, such as `[:r "x" 5]`. */
type Step = readonly [name: 'r' | 'w' | 'append', key: string, value: Json]

export function* elleLines(run: ExportSource): Generator<string> {
  const ops = jepsenOps(run)
  const { model, operations } = ops.some(({ f }) => f === 'append') ? LISTS : REGISTERS
  yield `; for Elle, --model ${model}`
  const known = new Set<string>()
  const first: Step[] = []
  for (const [key, group] of groupCheckedOpsByKey(ops)) {
    const strange = group.find(({ f }) => !operations.includes(f))
    const isList = model === REGISTERS.model || group.every(hasListResult)
    if (strange !== undefined) yield `; ${edn(key)} is left out: ${model} has no ${strange.f}`
    else if (!isList) yield `; ${edn(key)} is left out: a read was told what is no list`
    else {
      known.add(key)
      first.push(...initialWriteSteps(key, group[0]!.initial ?? null, model))
    }
  }
  let index = 0
  const process = processCountWithSpare(ops) - 1
  if (first.length > 0)
    for (const type of ['invoke', 'ok'] as const) yield lineOf({ type, process, time: 0 }, first, index++)
  for (const op of ops)
    if (op.judged !== false && known.has(op.value[0])) yield lineOf(op, stepsOf(op), index++)
}

function hasListResult({ type, f, value: [, value] }: JepsenOp): boolean {
  return f !== 'read' || type !== 'ok' || value === null || Array.isArray(value)
}

function initialWriteSteps(key: string, value: Json, model: string): readonly Step[] {
  if (value === null) return []
  if (model === REGISTERS.model) return [['w', key, value]]
  return (value as readonly Json[]).map((item) => ['append', key, item] as const)
}

function stepsOf({ type, f, value: [key, value] }: JepsenOp): readonly Step[] {
  if (f === 'read') return [['r', key, type === 'ok' ? value : null]]
  if (f === 'append') return [['append', key, value]]
  if (f === 'write') return [['w', key, value]]
  const [expected = null, fresh = null] = value as readonly Json[]
  return [
    ['r', key, type === 'ok' ? expected : null],
    ['w', key, fresh],
  ]
}

function lineOf(
  { type, process, time }: Pick<JepsenOp, 'type' | 'process' | 'time'>,
  steps: readonly Step[],
  index: number,
): string {
  const value = steps.map(([name, ...rest]) => `[:${name} ${rest.map(edn).join(' ')}]`).join(' ')
  return `{:type :${type}, :f :txn, :value [${value}], :process ${process}, :time ${time}, :index ${index}}`
}
