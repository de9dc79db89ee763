// Sets a document's playhead to one event of its run. Also adds a fingerprint, which is used to verify that a link
// reproduces the same run.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { createWorld } from '../../../engine/world.ts'

export function withPlayheadAt(place: Place, document: RunDocument, row: number): RunDocument {
  const world = createWorld(specOfRun(place, document))
  while (world.row < row && world.step());
  return { ...document, at: { us: world.nowUs, row: world.row }, fingerprint: world.fingerprint(), marks: [] }
}
