// What every core lesson must have. stories.test.ts checks its sentences, and e2e/lessonScreens.spec.ts its pictures.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CORE_LESSONS } from '../../src/catalog/course.ts'
import { findPlace } from '../../src/document/document.ts'
import { metricText } from '../../src/kit/metrics/metric.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import { guaranteesHold } from '../../src/kit/story/claims.ts'
import { layoutHintsOf } from '../../src/lab/run/frame/layoutHints.ts'
import { Trials } from '../../src/lab/session/trials.ts'
import { IS_NIGHTLY } from '../effort.ts'
import { runStory } from './truth.ts'

const OTHER_SEEDS = Array.from({ length: 9 }, (_, i) => `typical-${i}`)
/** A figure is typical if it is within this fraction of the other seeds' range, without their two extremes. */
const TOLERANCE = 0.15

const countSentences = (text: string) => text.split(/(?<=[.?!]”?)\s+/).length
const countWords = (text: string) => text.split(/\s+/).length

describe.each(CORE_LESSONS)('%s', (id) => {
  const place = findPlace(SIMS, id)!
  const { sim, scenario } = place
  const [contrast, ending] = [scenario.contrast!, scenario.ending!]

  test('every step has a subject, and a reason of two or three sentences', () => {
    const claims = contrast.claims.filter(({ text }) => text !== guaranteesHold.text)
    const steps = [...scenario.beats, contrast, ...claims, ...ending.followUp.steps]
    const isExplained = (why = '') => [2, 3].includes(countSentences(why)) && countWords(why) <= 65
    expect(steps.filter(({ about, why }) => about === undefined || !isExplained(why))).toEqual([])
  })

  test('the comparison changes one thing', () => {
    const { settings = {}, rules = [], add = [], without = [] } = contrast.change
    expect(Object.keys(settings).length + rules.length + Math.max(add.length, without.length)).toBe(1)
  })

  test('the model answer has three sentences that can be said aloud', () => {
    expect(ending.answer.filter((text) => countSentences(text) > 1 || countWords(text) > 32)).toEqual([])
  })

  test('the control changes what it measures, and the follow-up reaches all its steps', async () => {
    const trials = new Trials(place)
    const options = ending.control.options.map((_, i) => trials.get(i)!)
    expect(new Set(options.map(({ metric }) => metricText(metric!))).size).toBeGreaterThan(1)
    expect(trials.get('followUp')!.telling.beats).toHaveLength(ending.followUp.steps.length)
    const lines = options.map(
      ({ title, metric, telling }) =>
        `${title}\n  ${metric!.title}: ${metricText(metric!)}\n  ${telling.beats.at(-1)!.say}\n`,
    )
    await expect(lines.join('')).toMatchFileSnapshot(`controls/${id.replace('/', '.')}.txt`)
  })

  test('a trial stops where the stage counts as many stale reads and lost writes as its chart', () => {
    const trials = new Trials(place)
    for (const i of ending.control.options.keys()) {
      const { recording, telling, metric } = trials.get(i)!
      const field = { 'Stale reads': 'staleReads', 'Acknowledged writes lost': 'lostWrites' }[metric!.title]
      const countAt = (world) => measureOutcome(place.sim, world).outcome[field]
      if (field)
        expect(countAt(recording.timeline.at(telling.beats.at(-1)!.row))).toBe(
          countAt(recording.timeline.end),
        )
    }
  })

  test('a trial places its nodes as the lesson does', () => {
    const { recording } = new Trials(place).get(0)!
    expect(layoutHintsOf(recording.place)).toEqual(layoutHintsOf(place))
  })

  test.runIf(IS_NIGHTLY)('its figures are typical of other seeds, or it says that they are not', () => {
    const { control, seedNote } = ending
    const { rows = [] } = contrast.tradeoff!
    expect(rows).not.toEqual([])
    const runs = [
      { change: {}, rows },
      { change: contrast.change, rows },
      { change: control.options[0]!.change, rows: [control.measure] },
      { change: control.options.at(-1)!.change, rows: [control.measure] },
    ]
    const measureAll = (seed: string) =>
      runs.flatMap(({ change, rows }) => {
        const { story, timeline } = runStory(sim, scenario, seed, change)
        const { outcome } = measureOutcome(sim, timeline.end)
        return rows.map((measure) => measure(story, outcome))
      })
    const others = OTHER_SEEDS.map(measureAll)
    const unusual = measureAll(scenario.seed).flatMap(({ title, amount }, i) => {
      const sorted = others.map((metrics) => metrics[i]!.amount ?? -1).sort((a, b) => a - b)
      const own = amount ?? -1
      const distance = Math.max(sorted[1]! - own, own - sorted.at(-2)!)
      return distance > TOLERANCE * Math.abs(own) ? [`${title}: ${own}, but ${sorted} on other seeds`] : []
    })
    expect(seedNote === undefined ? unusual : []).toEqual([])
  })
})
