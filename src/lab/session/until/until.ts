// Run-until conditions and their text syntax. A condition is either a system-independent event kind ("commit") or a
// test on a node's field ("n3 memory.role = leader").

import { quoted, type Result } from '../../../kit/util/result.ts'
import { type Path, pathText } from './path.ts'

/**
 * The event kinds that a search can target. They come from a system's landmarks, the observer, or the comparison with
 * another run.
 */
const UNTIL_MARKS = ['leader change', 'commit', 'client error', 'violation', 'divergence'] as const
export type MarkUntil = (typeof UNTIL_MARKS)[number]

export const SIGNS = ['=', '≠', '>', '<', 'changes'] as const
export type Sign = (typeof SIGNS)[number]

export type ComparisonValue = number | boolean | string | null

export interface FieldUntil {
  readonly kind: 'field'
  readonly node: string
  readonly path: Path
  readonly sign: Sign
  /** Ignored if `sign` is 'changes'. */
  readonly value: ComparisonValue
}

export type Until = { readonly kind: MarkUntil } | FieldUntil

/** Formats a condition, e.g. "n3 memory.role = leader". */
export function untilText(until: Until): string {
  if (until.kind !== 'field') return until.kind
  const { node, path, sign, value } = until
  const what = `${node} ${pathText(path)} ${sign}`
  return sign === 'changes' ? what : `${what} ${valueText(value)}`
}

export function valueText(value: ComparisonValue): string {
  return value === null ? 'none' : String(value)
}

/** Parses a condition. The node and field are validated later, against the run. */
export function readUntil(text: string): Result<Until> {
  const trimmed = text.trim()
  const mark = UNTIL_MARKS.find((each) => each === trimmed.toLowerCase())
  if (mark !== undefined) return { ok: true, value: { kind: mark } }
  const parts = /^(\S+)\s+(\S+?)\s*(=|==|≠|!=|>|<|\bchanges)\s*(.*)$/.exec(trimmed)
  if (parts === null) return { ok: false, error: `cannot read ${quoted(text)}: try ${EXAMPLES}` }
  const [, node = '', typed = '', sign = '', value = ''] = parts
  const path = readPath(typed)
  if (path === null) return { ok: false, error: `cannot read the field ${quoted(typed)}: try memory.role` }
  return fieldUntil(node, path, SIGN_ALIASES[sign] ?? (sign as Sign), value)
}

const EXAMPLES = `${UNTIL_MARKS.join(', ')}, “n1 memory.role = leader” or “n1 disk.log.length changes”`
const SIGN_ALIASES: Readonly<Record<string, Sign>> = { '==': '=', '!=': '≠' }

/** Parses "disk.log[3].term" or "disk.log.3.term". Returns null if the text is not a path. */
export function readPath(text: string): Path | null {
  const steps = text
    .trim()
    .replace(/\[(\d+)\]/g, '.$1')
    .split('.')
  if (steps.some((step) => step === '')) return null
  return steps.map((step) => (/^\d+$/.test(step) ? Number(step) : step))
}

/** Builds a field condition, parsing the comparison value from user input. */
function fieldUntil(node: string, path: Path, sign: Sign, typed: string): Result<FieldUntil> {
  if (sign === 'changes') return { ok: true, value: { kind: 'field', node, path, sign, value: null } }
  const value = readValue(typed)
  const field = pathText(path)
  if (value === undefined) return { ok: false, error: `${field} ${sign} what? Give a value to wait for` }
  const isOrder = sign === '>' || sign === '<'
  if (isOrder && typeof value !== 'number')
    return { ok: false, error: `${quoted(typed)} is not a number: ${field} ${sign} needs one` }
  return { ok: true, value: { kind: 'field', node, path, sign, value } }
}

/** Parses a value: "none" is null, digits are a number, and quotes force a string. Returns undefined for empty text. */
function readValue(typed: string): ComparisonValue | undefined {
  const text = typed.trim()
  if (text === '') return undefined
  if (text === 'none' || text === 'null') return null
  if (text === 'true' || text === 'false') return text === 'true'
  if (/^[-−]?\d[\d,]*(\.\d+)?$/.test(text)) return Number(text.replaceAll(',', '').replace('−', '-'))
  return /^(["“'])(.*)["”']$/.exec(text)?.[2] ?? text
}
