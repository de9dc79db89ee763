// Formatters for values, field names and times in panels.

import type { Json } from '../../kit/engineTypes.ts'
import { milliseconds } from '../../kit/system/words.ts'
import { formatDuration, formatSeconds } from '../../kit/util/seconds.ts'

/** Formats a time, e.g. "1,412 ms". */
export function formatSimTime(us: number): string {
  return `${milliseconds(us)} ms`
}

export function formatGroupedInteger(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** Formats a field name for display: "votedFor" becomes "voted for". Indexes and ids are unchanged. */
export function fieldName(path: string): string {
  const parts = path.split('.')
  const named = parts[0] === 'disk' || parts[0] === 'memory' ? parts.slice(1) : parts
  return (named.length === 0 ? parts : named)
    .map((part) => part.replace(/Us$/, ''))
    .map((part) => part.replace(/([a-z])([A-Z])/g, (_, a: string, b: string) => `${a} ${b.toLowerCase()}`))
    .join(' ')
}

/** Formats a field's value. Fields whose names end in `Us` hold a time or duration in µs, for which −1 means "none". */
export function fieldValue(path: string, json: Json): string {
  if (path.endsWith('Us') && json === -1) return 'none'
  return path.endsWith('Us') && typeof json === 'number' ? formatSimTime(json) : formatJsonValue(json, 28)
}

/** Formats a value compactly: long lists by their length, objects as `term=3 op=write`, and null as "none". */
export function formatJsonValue(json: Json | undefined, limit = 40): string {
  if (json === undefined || json === null) return 'none'
  if (json === '') return '(empty)'
  if (typeof json !== 'object') return String(json)
  if (Array.isArray(json)) return formatItems(json, limit)
  const pairs = Object.entries(json).map(([key, each]) => `${key}=${formatJsonValue(each, 12)}`)
  return pairs.length === 0 ? 'none' : short(pairs.join(' '), limit)
}

function formatItems(items: readonly Json[], limit: number): string {
  if (items.length === 0) return 'none'
  const isPlain = items.every((item) => item === null || typeof item !== 'object')
  const text = items.map((item) => formatJsonValue(item, limit)).join(', ')
  if (isPlain && text.length <= limit) return text
  return items.length === 1 ? short(text, limit) : `${items.length} items`
}

function short(text: string, limit: number): string {
  return text.length > limit ? `${text.slice(0, limit - 1)}…` : text
}

/**
 * Returns "in eu" or "in no region". A missing region is stated explicitly, because no regional outage affects such a
 * server.
 */
export function describeRegion(region: string | null): string {
  return region === null ? 'in no region' : `in ${region}`
}

export { formatDuration, formatSeconds }

/** Keeps a duration's number and unit on one line. */
export function joinUnits(text: string): string {
  return text.replace(/(\d) (m?s)\b/g, '$1\u00a0$2')
}
