// Evaluates a scenario's narration against one run. The result is the applicable captions with their rows, and the
// prediction question. The page, the run comparison and the CLI all use this module, so that they agree.

import { fill } from '../system/words.ts'
import type { NarratedMoment, Prediction, Row, Scenario, StepDetails, Story } from './scenario.ts'
import { parseSubject, type Subject } from './subject.ts'

export interface Sentence extends Omit<StepDetails, 'about'> {
  readonly row: Row
  readonly text: string
  readonly subjects?: readonly Subject[]
}

/** A prediction question with its text filled in for this run, and the correct answer. */
export interface ResolvedPrediction {
  readonly row: Row
  readonly question: string
  readonly options: readonly string[]
  readonly feedback: readonly string[]
  readonly answer: number
}

/** Returns the captions that apply to this run, in row order. Captions at the same row are not merged. */
export function sentencesOf(scenario: Scenario, story: Story): Sentence[] {
  return scenario.beats
    .flatMap(({ at, say, isForChangedRuns: _changed, showsAnswer: _answer, ...details }) => {
      const moment = momentOf(at(story))
      return moment === null ? [] : [sentenceAt(scenario, moment, say, details)]
    })
    .sort((a, b) => a.row - b.row)
}

/** Fills in a step's templates. `{node}` stands for the node's label in text, and for its id in a subject. */
export function sentenceAt(
  scenario: Scenario,
  moment: NarratedMoment,
  say: string,
  { about, why, hidesOtherMessages = scenario.hidesOtherMessages, ...details }: StepDetails,
): Sentence {
  const label = scenario.topology.find(({ id }) => id === moment.node)?.label
  const labelled = { ...moment, node: label ?? moment.node ?? '' }
  return {
    row: moment.row,
    text: fillCaption(say, labelled),
    ...details,
    ...(hidesOtherMessages && { hidesOtherMessages }),
    ...(why && { why: fillCaption(why, labelled) }),
    ...(about && { subjects: [about].flat().map((written) => parseSubject(fillCaption(written, moment))) }),
  }
}

export function predictionOf(predict: Prediction | undefined, story: Story): ResolvedPrediction | null {
  const moment = momentOf(predict?.at(story) ?? null)
  if (predict === undefined || moment === null) return null
  const answer = predict.answer(story)
  if (answer === null) return null
  return {
    row: moment.row,
    question: fillCaption(predict.question, moment),
    options: predict.options.map(({ text }) => fillCaption(text, moment)),
    feedback: predict.options.map(({ feedback }) =>
      fillCaption(typeof feedback === 'string' ? feedback : feedback(story), moment),
    ),
    answer,
  }
}

export function momentOf(at: NarratedMoment | Row | null): NarratedMoment | null {
  return typeof at === 'number' ? { row: at } : at
}

export function fillCaption(template: string, { node = '', params = [], fields }: NarratedMoment): string {
  return fill(template, params, node, {}, fields)
}
