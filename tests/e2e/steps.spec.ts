// Stories stepped with Page Down, as a clicker does, while Inspect is open or the screen is enlarged for presenting.
// STEPS=all takes every story.

import { SIMS } from '../../src/app/registry.ts'
import { someCases } from '../effort.ts'
import { isStory } from '../isStory.ts'
import { expect, test } from './page.ts'
import { SCREENS, storePrefs } from './screens.ts'
import { openLesson, walkLesson } from './walkLesson.ts'

const STORIES = SIMS.flatMap(({ scenarios }) =>
  scenarios.filter((scenario) => isStory(scenario) && !scenario.isRetired).map(({ id }) => id),
)
/** One of each kind: five servers, seven, two sides, a chain, caches, sites, read models, a lock. */
const SAMPLE = [
  'raft/leader-dies',
  'raft/diverged-logs',
  'quorum/cap-intro',
  'replication/chain',
  'hashing/cache-dies',
  'transactions/coordinator-dies',
  'events/burst',
  'leases/two-holders',
]

for (const [nth, { name, viewport, isPresenting }] of SCREENS.entries())
  test(`every step is readable on ${name}, ${isPresenting ? 'enlarged' : 'with Inspect open'}`, async ({
    page,
  }) => {
    test.setTimeout(1_200_000)
    await page.setViewportSize(viewport)
    await storePrefs(page, { isPresenting, isInspecting: !isPresenting })
    for (const id of process.env.STEPS === 'all' ? STORIES : someCases(SAMPLE, nth)) {
      await openLesson(page, id)
      await expect(page.getByRole('tabpanel')).toHaveCount(isPresenting ? 0 : 1)
      // These layouts can shrink a card to its name, which leaves no room for a step's subject.
      expect.soft(await walkLesson(page, 'PageDown', { checksSubjects: false }), id).toEqual([])
    }
  })
