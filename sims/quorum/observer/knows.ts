// Decides whether a read result or a replica reflects a write, by holding either the write or a version that supersedes
// it. Under last write wins a higher timestamp is enough, unless it belongs to a write that completed before this one
// began, in which case the older write has wrongly won.

import { type Conflicts, covers, inStampOrder, type Version } from '../protocol/versions.ts'
import { isBefore, type Put, putOf, type Truth } from './truth.ts'

/**
 * The conflict mode by which to check an operation that began at `row`. Versions that last write wins discarded do not
 * return when the setting changes, so operations from that time are still checked as `lww`.
 */
export function conflictsSince({ lastLwwRow }: Truth, row: number): Conflicts {
  return row <= lastLwwRow ? 'lww' : 'siblings'
}

export function knows(truth: Truth, versions: readonly Version[], put: Put): boolean {
  if (versions.some((version) => covers(version, put.version))) return true
  if (conflictsSince(truth, put.sinceRow) !== 'lww') return false
  return versions.some((version) => inStampOrder(version, put.version) > 0 && !isOlder(truth, version, put))
}

/** Whether the write that created `version` was acknowledged before `put` began. */
function isOlder(truth: Truth, version: Version, put: Put): boolean {
  const winner = putOf(truth, version)
  return winner !== undefined && isBefore(winner, put)
}

/** Whether `versions` contains `version` or one that supersedes it. */
export function knowsVersion(versions: readonly Version[], version: Version, conflicts: Conflicts): boolean {
  return versions.some(
    (each) => covers(each, version) || (conflicts === 'lww' && inStampOrder(each, version) >= 0),
  )
}
