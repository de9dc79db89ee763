// Sets a document's playhead to one event of its run, and adds the fingerprint with which a link verifies that it
// reproduces the same run.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { createWorld } from '../../../engine/world.ts'

export function withPlayheadAt(place: Place, document: RunDocument, row: number): RunDocument {
  const world = createWorld(specOfRun(place, document))
  while (world.row < row && world.step());
  return { ...document, at: { us: world.nowUs, row: world.row }, fingerprint: world.fingerprint(), marks: [] }
}
