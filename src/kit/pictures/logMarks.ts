// Helpers for systems that draw copies of one log side by side.

import { type Hue, hueOf } from './picture.ts'

/**
 * The first index from `low` to `high` at which two logs differ, or null. Logs that agree on an entry must agree on all
 * earlier entries, which allows a binary search.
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

/**
 * Returns a function that maps each term to a hue. Hues repeat every four terms. If several terms in `terms` map to the
 * same hue, the first of those terms gets the hue and the others are gray.
 */
export function assignHues(terms: readonly number[]): (term: number) => Hue {
  return (term) => ((terms.find((each) => hueOf(each) === hueOf(term)) ?? term) === term ? hueOf(term) : null)
}

/** The observer's record of a node's latest crash. The object is frozen. */
export interface CrashRecord<Entry> {
  /** The last index that the node had applied. */
  readonly applied: number
  /** The last index and the last entry of the node's log, including unsynced entries. */
  readonly lastIndex: number
  readonly lastEntry: Entry | null
}

/** Returns a status line about the unsynced entries that a crash lost, or null if it lost none. */
export function describeCrashLoss(crash: CrashRecord<unknown> | null, lastIndex: number): string | null {
  if (crash === null || crash.lastIndex <= lastIndex) return null
  return `lost before fsync: #${lastIndex + 1}${crash.lastIndex > lastIndex + 1 ? ` to #${crash.lastIndex}` : ''}`
}

/**
 * Returns the log cell text for the entries that a crash lost: "x=1" for one entry, or "3 more" for several. Returns
 * null if no entry was lost.
 */
export function describeUnsynced<Entry>(
  crash: CrashRecord<Entry> | null,
  lastIndex: number,
  textOf: (entry: Entry) => string,
): string | null {
  if (!crash?.lastEntry || crash.lastIndex <= lastIndex) return null
  const count = crash.lastIndex - lastIndex
  return count === 1 ? textOf(crash.lastEntry) : `${count} more`
}
