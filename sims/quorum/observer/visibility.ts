// Decides whether a read result or a replica reflects a write, meaning that it holds either the write or a version that
// supersedes the write. Under last-write-wins (LWW), any version with a higher timestamp counts as superseding it. The
// exception is a version that was acknowledged or read before the write began, because in that case an older write has
// wrongly won.

import { type ConflictMode, compareByStamp, covers, type Version } from '../protocol/versions.ts'
import { putOf, type Truth, tookEffectBefore, type WriteRecord } from './truth.ts'

/**
 * The conflict mode to use when checking an operation that began at `row`. Versions discarded under last-write-wins
 * (LWW) do not come back when the setting changes, so operations from before the change are still checked as `lww`.
 */
export function conflictsSince({ lastLwwRow }: Truth, row: number): ConflictMode {
  return row <= lastLwwRow ? 'lww' : 'siblings'
}

export function reflectsWrite(truth: Truth, versions: readonly Version[], put: WriteRecord): boolean {
  if (versions.some((version) => covers(version, put.version))) return true
  if (conflictsSince(truth, put.sinceRow) !== 'lww') return false
  return versions.some((version) => compareByStamp(version, put.version) > 0 && !isOlder(truth, version, put))
}

/** Whether the write that created `version` was acknowledged or read before `put` began. */
function isOlder(truth: Truth, version: Version, put: WriteRecord): boolean {
  const winner = putOf(truth, version)
  return winner !== undefined && tookEffectBefore(truth, winner, put)
}

/** Whether `versions` contains `version` itself or a version that supersedes it. */
export function reflectsVersion(
  versions: readonly Version[],
  version: Version,
  conflicts: ConflictMode,
): boolean {
  return versions.some(
    (each) => covers(each, version) || (conflicts === 'lww' && compareByStamp(each, version) >= 0),
  )
}

/**
 * Whether `versions` has a write that began after `version` was acknowledged. Under LWW, a read that returns such a write
 * is up to date in real time, even if the older write ranks higher and wins later.
 */
export function hasLaterWrite(truth: Truth, versions: readonly Version[], version: Version): boolean {
  return versions.some((each) => {
    const put = putOf(truth, each)
    return put !== undefined && conflictsSince(truth, put.sinceRow) === 'lww' && isOlder(truth, version, put)
  })
}
