// Parses a position in the run: a time or an event number.

import type { Target } from '../../../lab/run/timeline/seek.ts'

/** Returns null if the text is neither a time nor an event number. */
export function parseTarget(typed: string): Target | null {
  const text = typed.trim().toLowerCase().replaceAll(',', '')
  const event = /^(?:event|#|e)\s*(\d+)/.exec(text)
  if (event !== null) return { row: Math.max(-1, Number(event[1]) - 1) }
  const time = /^(\d+(?:\.\d+)?)\s*(ms|s|µs|us)?$/.exec(text)
  if (time === null) return null
  const scale = { s: 1_000_000, ms: 1_000, µs: 1, us: 1 }[time[2] ?? 'ms'] ?? 1_000
  return { us: Math.round(Number(time[1]) * scale) }
}
