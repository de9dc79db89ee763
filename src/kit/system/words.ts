// Text templates and number formatting. Placeholders:
// - `{0}` to `{3}`: a note's parameters.
// - `{node}`: the node on which the note was recorded.
// - `{0:number}`: a number with thousands separators.
// - `{0:ms}`: a value in µs, shown in ms.
// - `{3?; learners }`: the text after "?" and then the parameter, or nothing if the parameter is empty.

import type { Scalar } from '../../engine/json.ts'
import { formatThousands } from '../util/result.ts'

export interface Words {
  /**
   * The template for each note, by code. A template has at most 25 words, states the cause before the effect, and has
   * no final period.
   */
  readonly notes: Readonly<Record<string, string>>
  readonly fields?: Readonly<Record<string, readonly string[]>>
  /** Templates for reason codes. `{1:reason}` looks up parameter 1 here. */
  readonly reasons: Readonly<Record<string, string>>
  /** The rule or paper section behind each note, by code: "§5.4.1". */
  readonly rules: Readonly<Record<string, string>>
  /** Text for a timer that fires without producing a note, by timer name. */
  readonly timers?: Readonly<Record<string, string>>
  /** What manual mode calls a pending timer, by timer name: "election timeout". Default: "<name> timer". */
  readonly timerTitles?: Readonly<Record<string, string>>
}

/**
 * Fills a template. It never throws: an unknown format prints the raw value, and a missing parameter leaves the
 * placeholder unchanged.
 */
export function fill(
  template: string,
  params: readonly Scalar[],
  node: string,
  reasons: Words['reasons'],
  fields: Readonly<Record<string, Scalar | undefined>> = {},
): string {
  const lookUp = (name: string) => (Object.hasOwn(fields, name) ? fields[name] : params[Number(name)])
  const chosen = template.replace(/\{(\w+)\?([^}]*)\}/g, (_, i: string, before: string) =>
    lookUp(i) === '' ? '' : `${before}{${i}}`,
  )
  return chosen.replace(/\{(\w+)(?::(\w+))?\}/g, (whole, name: string, format?: string) => {
    const value = name === 'node' ? node : lookUp(name)
    if (value === undefined) return whole
    return format === undefined ? String(value) : formatParam(value, format, node, params, reasons)
  })
}

function formatParam(
  value: Scalar,
  format: string,
  node: string,
  params: readonly Scalar[],
  reasons: Words['reasons'],
): string {
  if (format === 'number') return formatThousands(String(value))
  if (format === 'dollars') return `$${value}`
  if (format === 'ms') return `${milliseconds(Number(value))} ms`
  if (format === 'reason') {
    const reason = reasons[String(value)]
    return reason === undefined ? String(value) : fill(reason, params, node, {})
  }
  const things = PLURAL_FORMS[format]
  if (things !== undefined) return `${value} ${things[Number(value) === 1 ? 0 : 1]}`
  if (format === 'times') return Number(value) === 1 ? 'once' : `${value} times`
  return String(value)
}

/** The singular and plural noun for each count format, such as `{0:entries}`. */
const PLURAL_FORMS: Readonly<Record<string, readonly [one: string, several: string]>> = {
  charges: ['charge', 'charges'],
  consumers: ['consumer', 'consumers'],
  entries: ['entry', 'entries'],
  events: ['event', 'events'],
  hints: ['hint', 'hints'],
  keys: ['key', 'keys'],
  lines: ['line', 'lines'],
  nodes: ['node', 'nodes'],
  partitions: ['partition', 'partitions'],
  replicas: ['replica', 'replicas'],
  rows: ['row', 'rows'],
  servers: ['server', 'servers'],
  sites: ['site', 'sites'],
  steps: ['step', 'steps'],
  transactions: ['transaction', 'transactions'],
  versions: ['version', 'versions'],
  votes: ['vote', 'votes'],
  writes: ['write', 'writes'],
}

/** Formats a count with its noun: "1 record", "3 records". */
export function pluralize(n: number, thing: string): string {
  return `${formatThousands(n)} ${thing}${n === 1 ? '' : 's'}`
}

export function percent(share: number): number {
  return Math.round(100 * share)
}

/**
 * Formats µs as milliseconds with thousands separators: whole numbers from 10 ms, one decimal below 10 ms, and two
 * below 1 ms.
 */
export function milliseconds(us: number): string {
  const ms = Math.abs(us) / 1000
  const digits = ms >= 10 || ms === 0 ? 0 : ms >= 1 ? 1 : 2
  const [whole = '0', rest] = ms.toFixed(digits).split('.')
  return (
    (us < 0 ? '\u2212' : '') +
    formatThousands(whole) +
    (rest === undefined || /^0+$/.test(rest) ? '' : `.${rest}`)
  )
}
