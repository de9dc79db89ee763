// Exports the client history as EDN with one operation map per line, in the format of Jepsen's `history.edn`, which
// Knossos and Elle read.

import { MODELS } from '../../../check/models/models.ts'
import type { Json } from '../../../kit/engineTypes.ts'
import type { ExportSource } from '../../run/recording/exportSource.ts'
import { type JepsenOp, jepsenOps } from './operations.ts'

export function* ednLines(run: ExportSource): Generator<string> {
  const ops = jepsenOps(run)
  const own = new Set(ops.map(({ f }) => f).filter((f) => !MODELS.kv.operations.includes(f)))
  if (own.size > 0)
    yield `; operations of this system alone, which no model of netsplit check has: ${[...own].join(', ')}`
  for (const op of ops) yield mapOf(op)
}

function mapOf({ type, f, value, answer, process, time, index, client, initial, judged }: JepsenOp): string {
  const entries = [
    [':type', keyword(type)],
    [':f', keyword(f)],
    [':value', edn(value)],
    ...(answer === undefined ? [] : [[':answer', edn(answer)]]),
    [':process', edn(process)],
    [':time', edn(time)],
    [':index', edn(index)],
    [':client', edn(client)],
    ...(initial === undefined ? [] : [[':initial', edn(initial)]]),
    ...(judged === undefined ? [] : [[':judged', edn(judged)]]),
  ]
  return `{${entries.map((entry) => entry.join(' ')).join(', ')}}`
}

/** Formats a name as an EDN keyword, or as a string if the name is not a valid keyword. */
function keyword(name: string): string {
  return /^[A-Za-z][\w-]*$/.test(name) ? `:${name}` : edn(name)
}

export function edn(value: Json): string {
  if (value === null) return 'nil'
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`
  // Numbers, booleans and strings are written as in JSON.
  if (typeof value !== 'object') return JSON.stringify(value)
  const entries = Object.entries(value).map(([key, item]) => `${edn(key)} ${edn(item)}`)
  return `{${entries.join(', ')}}`
}
