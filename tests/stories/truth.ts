// Tells a story over one run and asks of every sentence that is shown whether it is true there.

import type { Operation } from '../../src/engine/observer.ts'
import { momentOf } from '../../src/kit/story/narration.ts'
import type { NarratedMoment, Row, Scenario, Story } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { specOf } from '../sims/running.ts'
import type { Facts, Moment } from './facts.ts'
import type { Variant } from './variants.ts'

/** A heartbeat of a microsecond fills any memory; a story that long is not told to its end. */
const MAX_ROWS = 200_000

interface Shown {
  readonly text: string
  readonly at: NarratedMoment
}

/** The sentences that are shown in this run and not true of it. */
export function untrueIn(sim: Sim, scenario: Scenario, variant: Variant, facts: Facts): string[] {
  try {
    return falsehoodsIn(sim, scenario, variant, facts)
  } catch (error) {
    throw new Error(`run ${scenario.id} ${variant.name}`, { cause: error })
  }
}

export function runStory(sim: Sim, scenario: Scenario, seed: string, change: Variant['change']) {
  const timeline = new Timeline(specOf(sim, scenario, seed, change))
  timeline.extendTo(scenario.durationUs, MAX_ROWS)
  return { timeline, story: timeline.story() }
}

/** The captions of a lesson's follow-up experiment that are false in its run. */
export function untrueInFollowUp(sim: Sim, scenario: Scenario, facts: Facts): string[] {
  const { change, steps } = scenario.ending!.followUp
  const { timeline, story } = runStory(sim, scenario, scenario.seed, change)
  return steps
    .flatMap(({ at, say }) => shown(say, at(story)))
    .filter(({ text, at }) => !isTrue(facts, text, momentAt(timeline, story, at)))
    .map(({ text }) => text)
}

function falsehoodsIn(sim: Sim, scenario: Scenario, variant: Variant, facts: Facts): string[] {
  const { timeline, story } = runStory(sim, scenario, variant.seed, variant.change)
  const isStock = variant.seed === scenario.seed && Object.keys(variant.change).length === 0
  return shownIn(scenario, story, isStock)
    .filter(({ text, at }) => !isTrue(facts, text, momentAt(timeline, story, at)))
    .map(({ text }) => text)
}

/** Every sentence of a scenario that says something of its run, as it stands there. `isStock`: nothing was changed in it. */
function shownIn(scenario: Scenario, story: Story, isStock: boolean): Shown[] {
  const opening = scenario.opensAt(story) ?? -1
  const { press, predict } = scenario
  const label = press.when?.(story) === false ? [] : shown(press.label, opening)
  const beats = scenario.beats.flatMap(({ at, say }) => shown(say, at(story)))
  const learnt = isStock && scenario.learnt !== undefined ? shown(scenario.learnt, story.at(story.endUs)) : []
  const question = predict?.at(story) ?? null
  const asked = question === null || predict?.answer(story) == null ? null : question
  const texts =
    predict === undefined || asked === null
      ? []
      : [
          predict.question,
          ...predict.options.map(({ feedback }) =>
            typeof feedback === 'string' ? feedback : feedback(story),
          ),
        ]
  return [...label, ...beats, ...learnt, ...texts.flatMap((text) => shown(text, asked))]
}

/** What is written down in the scenario as it stands: sentences and labels that say something of a run. */
export function textsOf({ press, beats, predict, learnt }: Scenario): string[] {
  const feedback = (predict?.options ?? []).flatMap((option) =>
    typeof option.feedback === 'string' ? [option.feedback] : [],
  )
  return [
    press.label,
    ...beats.map(({ say }) => say),
    ...(learnt === undefined ? [] : [learnt]),
    ...(predict === undefined ? [] : [predict.question]),
    ...feedback,
  ]
}

function shown(text: string, at: NarratedMoment | Row | null): Shown[] {
  const moment = momentOf(at)
  return moment === null ? [] : [{ text, at: moment }]
}

function isTrue(facts: Facts, text: string, moment: Moment): boolean {
  const fact = facts[text]
  if (fact === undefined) throw new Error(`nothing is written down of what this says: ${text}`)
  return fact(moment)
}

function momentAt(timeline: Timeline, story: Story, told: NarratedMoment): Moment {
  const { row } = told
  const { trace } = timeline
  return {
    row,
    atUs: row < 0 ? 0 : trace.atUs(row),
    told,
    story,
    trace,
    notes: story.notes.filter((note) => note.row === row),
    operations: story.history.flatMap((operation) => asKnownAt(operation, row)),
    node: (id) => story.node(id, row),
  }
}

/** An operation as it stood after the event; none before it was asked for. */
function asKnownAt(operation: Operation, row: Row): Operation[] {
  const { invokedRow, completedRow } = operation
  if (invokedRow > row) return []
  if (completedRow !== null && completedRow <= row) return [operation]
  return [{ ...operation, completedRow: null, completedUs: null, outcome: 'pending', result: null }]
}
