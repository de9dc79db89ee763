// Tells a link whose time was edited from one that another version recorded. The fingerprint belongs to the moment that
// was shared, which an edited link no longer names.

import type { RunDocument } from '../../../document/document.ts'
import { markedAt, markOf } from '../../../document/links/marks.ts'
import { MAX_RUN_TIME_US } from '../../../document/schema.ts'
import type { World } from '../../../engine/world.ts'

/** The earliest links have a fingerprint but no marks. */
const MAX_UNMARKED_EVENTS = 20_000

/** Runs a fresh world, and returns whether it ever has the document's fingerprint. The marks bound the search. */
export function reachesFingerprint(world: World, { fingerprint, marks }: RunDocument): boolean {
  const from = marks.length === 0 ? 0 : markedAt(marks.length - 1)
  const until = marks.length === 0 ? MAX_UNMARKED_EVENTS : markedAt(marks.length)
  let markCount = 0
  do {
    if (world.rows >= from && world.fingerprint() === fingerprint) return true
    const isMarked = markCount < marks.length && world.rows === markedAt(markCount)
    if (isMarked && markOf(world.fingerprint()) !== marks[markCount++]) return false
  } while (world.rows < until && world.step(MAX_RUN_TIME_US))
  return false
}
