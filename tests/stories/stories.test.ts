// No lesson says anything untrue: every sentence has a fact, which is checked in runs with one thing changed. LONG=1
// takes a sample of those runs, and `npm run test:stories` takes all.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { isStory } from '../isStory.ts'
import { EVERY_SIM } from '../sims/everySim.ts'
import { factsOf, LESSONS_WITH_FACTS } from './allFacts.ts'
import { untrueIn, untrueInFollowUp } from './truth.ts'
import { type Variant, variantsOf } from './variants.ts'

/** The gate takes every nth change, another one for each story, and always the run as it stands and its contrast. */
const EVERY = process.env.STORIES === 'all' ? 1 : 16

const told = EVERY_SIM.flatMap((sim) =>
  sim.scenarios.filter(isStory).map((scenario) => ({
    id: scenario.id,
    sim,
    scenario,
    facts: factsOf(scenario.id),
  })),
)

const MAX_WORDS = 25
/** n1, x=7 */
const NODE_OR_VALUE = /\b[a-z]+\d|\w=\w/

test('every story that one is led to says what it teaches, in a few words', () => {
  const stories = SIMS.flatMap(({ scenarios }) => scenarios).filter(
    (scenario) => isStory(scenario) && !scenario.isRetired,
  )
  const missing = stories.filter(({ learnt = '' }) => learnt === '' || learnt.split(/\s+/).length > MAX_WORDS)
  expect(missing.map(({ id }) => id)).toEqual([])
})

test('all facts belong to a lesson', () => {
  expect(LESSONS_WITH_FACTS.filter((id) => !told.some((lesson) => lesson.id === id))).toEqual([])
})

function sampleOf(variants: readonly Variant[], nth: number): Variant[] {
  return variants.filter((_, i) => i < 2 || (i + nth) % EVERY === 0)
}

describe.each(told.map((each, nth) => ({ ...each, nth })))('$id', ({ sim, scenario, facts, nth }) => {
  test('every sentence has a fact', () => {
    const { beats, predict, ending, learnt = '' } = scenario
    expect(facts.steps, 'steps').toHaveLength(beats.length)
    expect(facts.question !== undefined, 'question').toBe(predict !== undefined)
    expect(facts.feedback?.length, 'feedback').toBe(predict?.options.length)
    expect(facts.followUp?.length, 'followUp').toBe(ending?.followUp.steps.length)
    if (facts.takeaway === undefined) expect(learnt, 'a takeaway without a fact').not.toMatch(NODE_OR_VALUE)
  })

  if (scenario.ending)
    test('the captions of its follow-up experiment are true', () => {
      expect(untrueInFollowUp(sim, scenario, facts)).toEqual([])
    })

  test('it says nothing untrue, whatever is changed', () => {
    const runs = new Map<string, string[]>()
    for (const variant of sampleOf(variantsOf(sim, scenario), nth))
      for (const text of untrueIn(sim, scenario, variant, facts))
        runs.set(text, [...(runs.get(text) ?? []), variant.name])
    expect([...runs].map(([text, names]) => `${text} Not so: ${names.join(', ')}`)).toEqual([])
  })
})
