// A lesson never states what its run does not show: its required steps, final facts and variant, on its seed and on
// others; every beat on its own seed; every prediction's answer read off the run; and the same run by every way to its end.

import { beforeAll, describe, expect, test } from 'vitest'
import type { World } from '../../src/engine/world.ts'
import { momentOf, predictionOf } from '../../src/kit/story/narration.ts'
import type { Change, Scenario } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { REPLAY_CHECKS, runUninterrupted } from '../../src/lab/tools/batch/replayChecks.ts'
import { tries } from '../effort.ts'
import { isStory } from '../isStory.ts'
import { factsOf } from '../stories/allFacts.ts'
import { type SeedCheck, seedChecksOf, variantChecksOf } from '../stories/truth.ts'
import { EVERY_SIM } from './everySim.ts'
import { specOf, told } from './running.ts'

const MORE_SEEDS = 20
/** Runs under load have a hundred times as many events. */
const MORE_UNDER_LOAD = 4
/** Seed 1 is often the story's own. */
const MIN_SEEDS = 2
const MAX_WORDS = 25
const MAX_BEATS = 15

const all = EVERY_SIM.flatMap((sim) =>
  sim.scenarios.filter(isStory).map((scenario) => [scenario.id, sim, scenario] as const),
)

function seedsOf(scenario: Scenario): readonly string[] {
  return [
    ...new Set([scenario.seed, ...Array.from({ length: moreSeeds(scenario) }, (_, i) => String(i + 1))]),
  ]
}

function moreSeeds(scenario: Scenario): number {
  const count = scenario.sim === 'load' ? MORE_UNDER_LOAD : MORE_SEEDS
  // What usually holds may fail on one seed in ten: a few seeds cannot tell.
  const checks = [...seedChecksOf(scenario, factsOf(scenario.id)), ...variantChecksOf(scenario)]
  const needsAll = checks.some(({ isUsual }) => isUsual)
  return Number(process.env.SEEDS ?? (needsAll ? count : Math.max(MIN_SEEDS, tries(count))))
}

type Run = ReturnType<typeof told>

let lastStock: { readonly scenario: Scenario; readonly run: Run } | null = null

/** Consecutive tests of a scenario share its unchanged run. Only the latest is kept, to bound memory. */
function stockRun(sim: Sim, scenario: Scenario): Run {
  if (lastStock?.scenario !== scenario) lastStock = { scenario, run: told(sim, scenario, scenario.seed) }
  return lastStock.run
}

function seedsThatFail(
  sim: Sim,
  scenario: Scenario,
  checks: readonly SeedCheck[],
  change?: Change,
): readonly string[] {
  const failures = checks.map((): string[] => [])
  for (const seed of seedsOf(scenario)) {
    const isStock = seed === scenario.seed && change === undefined
    const run = isStock ? stockRun(sim, scenario) : told(sim, scenario, seed, change)
    for (const [i, { holds }] of checks.entries()) if (!holds(run)) failures[i]!.push(seed)
  }
  return checks.flatMap(({ text, isUsual }, i) => {
    const seeds = failures[i]!
    const isForgiven = isUsual && !seeds.includes(scenario.seed) && seeds.length <= moreSeeds(scenario) / 10
    return isForgiven ? [] : seeds.map((seed) => `seed ${seed}: ${text}`)
  })
}

test('there are scenarios to check', () => {
  expect(all.length).toBeGreaterThanOrEqual(8)
})

/** All that two runs have alike that ended the same. */
function endOf(world: World): readonly string[] {
  return [world.fingerprint(), JSON.stringify(world.nodes.map(({ disk, memory }) => [disk, memory]))]
}

describe.each(all)('%s', (_, sim, scenario) => {
  let end: readonly string[]

  beforeAll(() => {
    end = endOf(runUninterrupted(specOf(sim, scenario, scenario.seed), scenario.durationUs))
  })

  test(`its facts hold on its seed and on seeds 1 to ${moreSeeds(scenario)}`, () => {
    const checks = seedChecksOf(scenario, factsOf(scenario.id))
    expect(checks.length).toBeGreaterThan(0)
    expect(seedsThatFail(sim, scenario, checks)).toEqual([])
  })

  test('its beats come in order on its own seed, none is missing, and it opens before the second', () => {
    const story = stockRun(sim, scenario).story
    const rowsOf = (isForChangedRuns: boolean) =>
      scenario.beats
        .filter((beat) => (beat.isForChangedRuns ?? false) === isForChangedRuns)
        .map(({ at }) => momentOf(at(story))?.row ?? null)
    expect(rowsOf(true).filter((row) => row !== null)).toEqual([])
    const rows = rowsOf(false)
    expect(rows).not.toContain(null)
    expect(rows).toEqual([...rows].sort((a, b) => Number(a) - Number(b)))
    expect(rows.length).toBeLessThanOrEqual(MAX_BEATS)
    expect(scenario.opensAt(story)).toBe(rows[0])
  })

  const { predict } = scenario
  if (predict !== undefined)
    test('its question has one right answer, and feedback for every other', () => {
      const asked = predictionOf(predict, stockRun(sim, scenario).story)
      expect(asked?.options[asked.answer]).toBeDefined()
      for (const feedback of asked?.feedback ?? []) expect(feedback.length).toBeGreaterThan(20)
    })

  test(`its sentences have at most ${MAX_WORDS} words each`, () => {
    const texts = [scenario.title, scenario.question, scenario.blurb, ...scenario.beats.map(({ say }) => say)]
    const sentences = texts.flatMap((text) => text.split(/(?<=[.?!:])\s/))
    expect(sentences.filter((sentence) => sentence.split(/\s+/).length > MAX_WORDS)).toEqual([])
  })

  test.each(Object.keys(REPLAY_CHECKS))('it ends the same when reached %s', (way) => {
    const spec = specOf(sim, scenario, scenario.seed)
    expect(endOf(REPLAY_CHECKS[way]!(spec, scenario.durationUs))).toEqual(end)
  })
})

const withContrast = all.flatMap(([id, sim, scenario]) =>
  scenario.contrast === undefined ? [] : [[id, sim, scenario, scenario.contrast] as const],
)

test.each(withContrast)('the contrast of %s differs as it says', (_, sim, scenario, { change }) => {
  const checks = variantChecksOf(scenario)
  expect(checks.length).toBeGreaterThan(0)
  expect(seedsThatFail(sim, scenario, checks, change)).toEqual([])
})
