// Aggregates the results of Monte Carlo runs into counts for display. Each run (a `Future`) continues from the same
// moment with a different seed.

import type { Command } from '../../../kit/engineTypes.ts'
import { percentile } from '../../../kit/metrics/metric.ts'

export const FUTURES = 200
/** The duration of a Monte Carlo run, unless the system overrides it. */
export const HORIZON_US = 5_000_000

/** The result of one Monte Carlo run. */
export interface Future {
  readonly number: number
  /** The leader at the end; null if there is none. */
  readonly leader: string | null
  /** Total time without a leader after the branch point; null for a leaderless system. */
  readonly leaderlessUs: number | null
  /** The client-visible failures after the branch point, such as "stale reads". */
  readonly harms: readonly string[]
  /** A system-specific summary of how the run ended; null if the system defines none. */
  readonly ending: string | null
  /** The ids of the guarantees violated after the branch point. */
  readonly broken: readonly string[]
}

/** Returns the command that reseeds the random streams for the Monte Carlo run with this number. */
export function reseedCommand(number: number): Extract<Command, { kind: 'dice' }> {
  return { kind: 'dice', salt: `future ${number}` }
}

/** A group of runs with the same result. Lists of groups are sorted most frequent first. */
interface Outcome {
  readonly title: string
  readonly count: number
  /** The run number of one member of the group, which the user can open as an example. */
  readonly example: number
}

export interface OddsPicture {
  readonly futures: number
  /** Runs grouped by their final leader. Empty for a leaderless system. */
  readonly leaders: readonly Outcome[]
  /**
   * The median, p90 and maximum time without a leader, in µs. `example` is the run number of a run that reached the
   * maximum. Null for a leaderless system.
   */
  readonly leaderless: {
    readonly median: number
    readonly p90: number
    readonly most: number
    readonly example: number
  } | null
  /** Runs grouped by the system-specific summary, if the system defines one. */
  readonly endings: readonly Outcome[]
  /** Runs with a client-visible failure or a guarantee violation. */
  readonly harm: readonly Outcome[]
}

export function oddsOf(futures: readonly Future[]): OddsPicture {
  const led = futures.filter(({ leaderlessUs }) => leaderlessUs !== null)
  return {
    futures: futures.length,
    endings: tally(futures, ({ ending }) => (ending === null ? [] : [ending])),
    leaders: tally(led, ({ leader }) => [leader === null ? 'no leader' : `${leader} leads`]),
    leaderless: led.length === 0 ? null : leaderlessIn(led),
    harm: tally(futures, ({ harms, broken }) => [...harms, ...broken]),
  }
}

function leaderlessIn(futures: readonly Future[]): OddsPicture['leaderless'] {
  const times = futures.map(({ leaderlessUs }) => leaderlessUs ?? 0)
  const at = (share: number) => percentile(times, share) ?? 0
  const most = at(1)
  const example = futures.find(({ leaderlessUs }) => leaderlessUs === most)?.number ?? 0
  return { median: at(0.5), p90: at(0.9), most, example }
}

function tally(
  futures: readonly Future[],
  titlesOf: (future: Future) => readonly string[],
): readonly Outcome[] {
  const counts = new Map<string, { count: number; example: number }>()
  for (const future of futures)
    for (const title of titlesOf(future)) {
      const known = counts.get(title) ?? { count: 0, example: future.number }
      counts.set(title, { count: known.count + 1, example: Math.min(known.example, future.number) })
    }
  const outcomes = [...counts].map(([title, one]) => ({ title, ...one }))
  return outcomes.sort((a, b) => b.count - a.count || (a.title < b.title ? -1 : 1))
}
