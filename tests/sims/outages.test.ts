// Each outage shows its reported mechanism on other seeds. Its fix removes it, and the question's other options do not.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CHAPTERS } from '../../src/catalog/course.ts'
import { findPlace } from '../../src/document/document.ts'
import type { Change, Claim, Story } from '../../src/kit/story/scenario.ts'
import { tries } from '../effort.ts'
import { told } from './running.ts'

const SEEDS = Array.from({ length: Math.max(2, tries(10)) }, (_, i) => `outage-${i}`)

describe.each(CHAPTERS.at(-1)!.lessons)('%s', (id) => {
  const { sim, scenario } = findPlace(SIMS, id)!
  const failure = (story: Story) => scenario.beats[0]!.at(story) !== null
  const cure = scenario.contrast!.claims[0]!.holds
  const shareOfSeeds = (holds: Claim['holds'], change: Change) =>
    SEEDS.filter((seed) => holds(told(sim, scenario, seed, change).story)).length / SEEDS.length

  test('the reported mechanism shows on most seeds', () => {
    expect(shareOfSeeds(failure, {})).toBeGreaterThanOrEqual(0.9)
  })

  test('the fix removes it on every seed', () => {
    expect(shareOfSeeds(cure, scenario.contrast!.change)).toBe(1)
  })

  test.each(scenario.ending!.control.options.slice(1, -1))('“$label” is no cure', ({ change }) => {
    expect(shareOfSeeds(cure, change)).toBe(0)
  })
})
