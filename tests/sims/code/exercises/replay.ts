// Checks that a failure's link alone reproduces it.

import { expect } from 'vitest'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import type { FailureFound } from '../../../../src/lab/tools/search/types.ts'
import { SIMS } from './grading.ts'

export async function expectReplay({
  link,
  failure,
  events,
  document: original,
}: FailureFound): Promise<void> {
  const { document, problem } = await readRun(link, SIMS)
  const world = createWorld(specOfRun(scenarioOf(SIMS, document), document))
  while (world.rows < events && world.step());
  expect([problem, world.fingerprint()]).toEqual([null, original.fingerprint])
  expect(world.violations).toContainEqual(
    expect.objectContaining({ invariant: failure.id, row: failure.event - 1 }),
  )
}
