// A read model: the account balances, and the events that produced them. The model is a single record on the
// projector's disk, so the balances and the number of the last applied event are always written atomically.

import { type Balances, EMPTY_BALANCES, type Event, foldEvents } from './log.ts'

/** An inclusive range of event numbers. */
export type EventRange = readonly [from: number, to: number]

export interface ReadModel {
  readonly balances: Balances
  /** The number of the last applied event, or 0 for none. */
  readonly upTo: number
  /**
   * The applied events, in order of application. Only the observer and the views use this field. The projector does
   * not.
   */
  readonly made: readonly EventRange[]
  /** The number of times the model has been rebuilt. */
  readonly generation: number
}

export const EMPTY: ReadModel = { balances: EMPTY_BALANCES, upTo: 0, made: [], generation: 0 }

/** The model after applying these events, without deduplication. */
export function withEvents(model: ReadModel, events: readonly Event[]): ReadModel {
  if (events.length === 0) return model
  const last = events.at(-1)!.n
  return {
    balances: foldEvents(events, model.balances),
    upTo: Math.max(model.upTo, last),
    made: withRange(model.made, [events[0]!.n, last]),
    generation: model.generation,
  }
}

function withRange(made: readonly EventRange[], next: EventRange): readonly EventRange[] {
  const last = made.at(-1)
  if (last === undefined || last[1] + 1 !== next[0]) return [...made, next]
  return [...made.slice(0, -1), [last[0], next[1]]]
}

export function countApplications({ made }: Pick<ReadModel, 'made'>, n: number): number {
  return made.filter(([from, to]) => from <= n && n <= to).length
}

/**
 * The ranges applied between the `before` and `now` states of a model. Null if the model was rebuilt or rolled back in
 * between.
 */
export function rangesAppliedSince(
  before: readonly EventRange[],
  now: readonly EventRange[],
): readonly EventRange[] | null {
  const last = before.length - 1
  if (last < 0) return now
  const isKept = before.every(([from, to], i) => {
    const other = now[i]
    return other !== undefined && other[0] === from && (i === last ? other[1] >= to : other[1] === to)
  })
  if (!isKept) return null
  const more = now.slice(last + 1)
  const [, end] = before[last]!
  const [, grown] = now[last]!
  return grown > end ? [[end + 1, grown], ...more] : more
}

/**
 * Counts the events up to `upTo` that were never applied, and the duplicate applications. Also returns the numbers of
 * the first skipped event and the first duplicated event, or 0 if there is none.
 */
export function flawsOf(
  made: readonly EventRange[],
  upTo: number,
): {
  readonly firstLost: number
  readonly lost: number
  readonly firstTwice: number
  readonly twice: number
} {
  const sorted = [...made].sort((a, b) => a[0] - b[0] || a[1] - b[1])
  const flaws = { firstLost: 0, lost: 0, firstTwice: 0, twice: 0 }
  let reached = 0
  for (const [from, to] of [...sorted, [Math.max(upTo, reached) + 1, 0] as const]) {
    const missing = Math.min(from - 1, upTo) - reached
    if (missing > 0) {
      if (flaws.lost === 0) flaws.firstLost = reached + 1
      flaws.lost += missing
    }
    const again = Math.min(to, reached) - from + 1
    if (again > 0) {
      if (flaws.twice === 0) flaws.firstTwice = from
      flaws.twice += again
    }
    reached = Math.max(reached, to)
  }
  return flaws
}
