// Helpers for systems that draw copies of one log side by side.

import { type Hue, hueOf } from './picture.ts'

/**
 * The first index from `low` to `high` at which two logs differ, or null. Logs that agree on an entry must agree on all
 * earlier ones, which allows a binary search.
 */
export function findFirstConflict(
  low: number,
  high: number,
  agreeAt: (index: number) => boolean,
): number | null {
  if (low > high || agreeAt(high)) return null
  let [from, to] = [low, high]
  while (from < to) {
    const middle = (from + to) >> 1
    if (agreeAt(middle)) from = middle + 1
    else to = middle
  }
  return from
}

/** Hues repeat every four terms. Of the `terms` that share one, only the first keeps it, and the others are gray. */
export function assignHues(terms: readonly number[]): (term: number) => Hue {
  return (term) => ((terms.find((each) => hueOf(each) === hueOf(term)) ?? term) === term ? hueOf(term) : null)
}

/** What an observer remembers of a node's latest crash. Frozen. */
export interface CrashRecord<Entry> {
  /** The last index that it had applied. */
  readonly applied: number
  /** The last index and the last entry of its log, including unsynced entries. */
  readonly lastIndex: number
  readonly lastEntry: Entry | null
}

/** A status line. Null if the crash lost no entry. */
export function describeCrashLoss(crash: CrashRecord<unknown> | null, lastIndex: number): string | null {
  if (crash === null || crash.lastIndex <= lastIndex) return null
  return `lost before fsync: #${lastIndex + 1}${crash.lastIndex > lastIndex + 1 ? ` to #${crash.lastIndex}` : ''}`
}

/** A log cell: "x=1" or "3 more". Null if the crash lost no entry. */
export function describeUnsynced<Entry>(
  crash: CrashRecord<Entry> | null,
  lastIndex: number,
  textOf: (entry: Entry) => string,
): string | null {
  if (!crash?.lastEntry || crash.lastIndex <= lastIndex) return null
  const count = crash.lastIndex - lastIndex
  return count === 1 ? textOf(crash.lastEntry) : `${count} more`
}
