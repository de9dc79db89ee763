// What came of many futures, told in counts. The page reads this; running them is in odds.ts.

import type { Command } from '../../../kit/engineTypes.ts'
import { percentile } from '../../../kit/metrics/metric.ts'

export const FUTURES = 200
/** How long a future is, unless its system says otherwise. */
export const HORIZON_US = 5_000_000

/** What came of one future. */
export interface Future {
  readonly number: number
  /** Who leads at its end; null for nobody. */
  readonly leader: string | null
  /** Time without a leader, from the moment on; null where nobody ever leads. */
  readonly leaderlessUs: number | null
  /** How clients were harmed after the moment: "stale reads". */
  readonly harms: readonly string[]
  /** How it ended, in the system’s own words; null where it has none. */
  readonly ending: string | null
  /** Invariants that broke after the moment. */
  readonly broken: readonly string[]
}

/** The intervention that leads into a future. */
export function otherDice(number: number): Extract<Command, { kind: 'dice' }> {
  return { kind: 'dice', salt: `future ${number}` }
}

/** Futures that ended alike, the most frequent first. */
export interface Outcome {
  readonly title: string
  readonly count: number
  /** One to open. */
  readonly example: number
}

export interface OddsPicture {
  readonly futures: number
  /** None where nobody ever leads. */
  readonly leaders: readonly Outcome[]
  /** µs without a leader: half of the futures have no more, nine tenths have no more, the most; null where nobody ever leads. */
  readonly leaderless: {
    readonly median: number
    readonly p90: number
    readonly most: number
    readonly example: number
  } | null
  /** How they ended, where the system says so. */
  readonly endings: readonly Outcome[]
  /** Futures in which clients were harmed or a guarantee broke. */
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
