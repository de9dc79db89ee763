// Version numbers for replicated logs. A write stores its version as its value, and the version encodes the entry's
// term and index in one number. Versions therefore keep growing across a failover, even if the new primary's log is
// shorter.

/** An upper bound on log indexes. No run reaches this many entries. */
const ENTRIES_PER_TERM = 10_000_000

export function versionAt(term: number, index: number): number {
  return (term - 1) * ENTRIES_PER_TERM + index
}

export function termOf(version: number): number {
  return Math.floor(version / ENTRIES_PER_TERM) + 1
}

export function indexOf(version: number): number {
  return version % ENTRIES_PER_TERM
}
