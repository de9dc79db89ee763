// Checks a lesson's facts against one run.

import type { Operation } from '../../src/engine/observer.ts'
import type { Trace } from '../../src/engine/trace.ts'
import { momentOf } from '../../src/kit/story/narration.ts'
import type { Beat, NarratedMoment, Row, Scenario, Story } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { specOf } from '../sims/running.ts'
import { always, type Fact, type LessonFacts, type Moment } from './facts.ts'
import type { Variant } from './variants.ts'

/** A heartbeat of a microsecond fills any memory; a story that long is not told to its end. */
const MAX_ROWS = 200_000

interface Run {
  readonly story: Story
  readonly trace: Trace
}

interface Sentence {
  /** Identifies the sentence in a failure message. */
  readonly text: string
  /** Null if the run does not show the sentence. */
  readonly at: NarratedMoment | Row | null
  readonly fact: Fact | undefined
}

/** Something that must hold on a lesson's own seed and on others. */
export interface SeedCheck {
  readonly text: string
  readonly holds: (run: Run) => boolean
  readonly isUsual: boolean
}

/** The sentences that are shown in this run and not true of it. */
export function untrueIn(sim: Sim, scenario: Scenario, variant: Variant, facts: LessonFacts): string[] {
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
export function untrueInFollowUp(sim: Sim, scenario: Scenario, facts: LessonFacts): string[] {
  const { change, steps } = scenario.ending!.followUp
  const { timeline, story } = runStory(sim, scenario, scenario.seed, change)
  const sentences = listSteps('followUp', steps, facts.followUp ?? [], story)
  return findUntrue(sentences, { story, trace: timeline.trace })
}

/** The checks of the unchanged run: its required steps are shown and true, and its final facts hold. */
export function seedChecksOf({ beats }: Scenario, { steps, atEnd = {} }: LessonFacts): SeedCheck[] {
  const check = (text: string, at: Beat['at'], fact: Fact): SeedCheck => ({
    text,
    isUsual: fact.isUsual === true,
    holds: (run) => {
      const told = momentOf(at(run.story))
      return told !== null && fact(momentAt(run, told))
    },
  })
  return [
    ...beats.flatMap(({ at, say }, i) =>
      steps[i]?.isRequired ? [check(`steps[${i}] ${say}`, at, steps[i])] : [],
    ),
    ...Object.entries(atEnd).map(([text, fact]) => check(text, lastRow, fact)),
  ]
}

/** The checks of the variant's run. Its claims are part of the lesson, because they narrate the variant. */
export function variantChecksOf({ contrast }: Scenario): SeedCheck[] {
  return (contrast?.claims ?? []).map(({ text, holds, isUsual }) => ({
    text,
    holds: ({ story }) => holds(story),
    isUsual: isUsual === true,
  }))
}

function falsehoodsIn(sim: Sim, scenario: Scenario, variant: Variant, facts: LessonFacts): string[] {
  const { timeline, story } = runStory(sim, scenario, variant.seed, variant.change)
  const { press, learnt = '' } = scenario
  const isStock = variant.seed === scenario.seed && Object.keys(variant.change).length === 0
  const pressAt = press.when?.(story) === false ? null : (scenario.opensAt(story) ?? -1)
  const sentences: Sentence[] = [
    { text: `press ${press.label}`, at: pressAt, fact: facts.press ?? always },
    ...listSteps('steps', scenario.beats, facts.steps, story),
    ...listQuestion(scenario, facts, story),
    { text: `takeaway ${learnt}`, at: isStock ? lastRow(story) : null, fact: facts.takeaway ?? always },
  ]
  return findUntrue(sentences, { story, trace: timeline.trace })
}

function lastRow(story: Story): Row {
  return story.at(story.endUs)
}

function listSteps(field: string, beats: readonly Beat[], facts: readonly Fact[], story: Story): Sentence[] {
  return beats.map(({ at, say }, i) => ({ text: `${field}[${i}] ${say}`, at: at(story), fact: facts[i] }))
}

function listQuestion({ predict }: Scenario, facts: LessonFacts, story: Story): Sentence[] {
  const at = predict?.at(story) ?? null
  if (predict === undefined || at === null || predict.answer(story) === null) return []
  return [
    { text: `question ${predict.question}`, at, fact: facts.question },
    ...predict.options.map(({ feedback }, i) => ({
      text: `feedback[${i}] ${typeof feedback === 'string' ? feedback : feedback(story)}`,
      at,
      fact: facts.feedback?.[i],
    })),
  ]
}

function findUntrue(sentences: readonly Sentence[], run: Run): string[] {
  return sentences.flatMap(({ text, at, fact }) => {
    const told = momentOf(at)
    if (told === null) return []
    if (fact === undefined) throw new Error(`no fact for ${text}`)
    return fact(momentAt(run, told)) ? [] : [text]
  })
}

function momentAt({ story, trace }: Run, told: NarratedMoment): Moment {
  const { row } = told
  return {
    row,
    atUs: row < 0 ? 0 : trace.atUs(row),
    told,
    story,
    trace,
    // A run under load has too many notes to list them for a fact that does not ask.
    get notes() {
      return story.notes.filter((note) => note.row === row)
    },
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
