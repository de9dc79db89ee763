// Formats simulated time. Input is in integer microseconds, and output is in milliseconds with thousands separators.

import { ticks } from 'd3-array'
import { formatEstimate } from '../../../kit/util/estimate.ts'

/** Formats 1412 as "1,412". Avoids Intl, so that the output is the same in every browser. */
export function withCommas(value: number): string {
  const [whole = '0', part] = String(Math.abs(value)).split('.')
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',')
  return (value < 0 ? '−' : '') + grouped + (part === undefined ? '' : `.${part}`)
}

/** Formats a time, e.g. "1,412 ms". With `tenths`, a fractional millisecond gets one decimal. */
export function milliseconds(us: number, options: { readonly tenths?: boolean } = {}): string {
  const value = options.tenths ? Math.round(us / 100) / 10 : Math.round(us / 1000)
  return `${withCommas(value)} ms`
}

export interface Tick {
  readonly us: number
  /** Text such as "1,200", or null for a minor tick. */
  readonly label: string | null
}

/** Returns roughly `about` labeled ticks at round millisecond values, with four minor ticks between each pair. */
export function timeTicks(fromUs: number, toUs: number, about: number): readonly Tick[] {
  if (!(toUs > fromUs)) return []
  const large = ticks(fromUs / 1000, toUs / 1000, Math.max(1, about))
  const step = large.length > 1 ? (large[1] ?? 0) - (large[0] ?? 0) : (toUs - fromUs) / 1000
  const small = step / 5
  const result: Tick[] = []
  for (let i = Math.ceil(fromUs / 1000 / small - 1e-9); i * small * 1000 <= toUs + 1e-6; i++) {
    const ms = Math.round(i * small * 1000) / 1000
    result.push({ us: ms * 1000, label: i % 5 === 0 ? withCommas(ms) : null })
  }
  return result
}

/** From here on, a live figure's last digits are noise, and cost room. */
const MIN_ROUNDED = 10_000

export function formatCount(value: number): string {
  return value < MIN_ROUNDED ? withCommas(Math.round(value)) : formatEstimate(value)
}
