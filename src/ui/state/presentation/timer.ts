// The speaker's timer, and the phases of a system design interview.

export const LENGTHS = [45, 60] as const

export interface Timer {
  readonly minutes: (typeof LENGTHS)[number]
  /** The elapsed time when the timer was last started or paused. */
  readonly beforeMs: number
  /** The wall-clock time of the last start, or null while paused. */
  readonly sinceMs: number | null
}

export const PHASES = [
  { title: 'Introduction', minutes: { 45: 5, 60: 5 } },
  { title: 'Requirements', minutes: { 45: 5, 60: 10 } },
  { title: 'High-level design', minutes: { 45: 15, 60: 15 } },
  { title: 'Deep dive', minutes: { 45: 15, 60: 25 } },
  { title: 'Wrap-up', minutes: { 45: 5, 60: 5 } },
] as const

const MINUTE_MS = 60_000

function elapsedMs({ beforeMs, sinceMs }: Timer, nowMs: number): number {
  return beforeMs + (sinceMs === null ? 0 : Math.max(0, nowMs - sinceMs))
}

export function toggleTimer(timer: Timer, nowMs: number): Timer {
  return { ...timer, beforeMs: elapsedMs(timer, nowMs), sinceMs: timer.sinceMs === null ? nowMs : null }
}

/** The current phase index and its label. `at` equals `PHASES.length` once the time is up. */
export function phaseOf(timer: Timer, nowMs: number): { readonly at: number; readonly says: string } {
  let left = -Math.floor(elapsedMs(timer, nowMs) / MINUTE_MS)
  for (const [at, { title, minutes }] of PHASES.entries()) {
    left += minutes[timer.minutes]
    if (left > 0) return { at, says: `${title}, ${left} min left` }
  }
  return { at: PHASES.length, says: left === 0 ? 'Time is up' : `${-left} min over` }
}

/** Formats the elapsed time, e.g. "12:05". */
export function elapsedText(timer: Timer, nowMs: number): string {
  const seconds = Math.floor(elapsedMs(timer, nowMs) / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
