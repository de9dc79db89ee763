// The speaker's script for a story: all steps, the notes and the correct answer. The audience does not see it.

import type { OwnQuestion, OwnStory } from '../../../document/ownStory.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { probeQuestion, rowAt } from './customStory.ts'
import { findCorrectOption, suggestedOptions } from './options.ts'

interface Cue {
  readonly row: number
  readonly atUs: number
  readonly notes: string
}

export interface Script {
  readonly notes: string
  readonly steps: readonly (Cue & { readonly say: string })[]
  readonly question:
    | (Cue & { readonly text: string; readonly options: readonly string[]; readonly answer: number | null })
    | null
}

/** The result of a question's probe, shown while the question is being edited. */
export interface ProbeResult {
  readonly says: string
  /** Index of the option that matches the result. Null if none or several match. */
  readonly answer: number | null
  readonly suggested: readonly string[]
}

/**
 * Builds the speaker's script. For a built-in story, the notes are its takeaway and the explanation of the correct
 * answer.
 */
export function scriptOf(recording: Recording, story: OwnStory | null): Script {
  const { beats, predict, answer, feedback, learnt } = recording.telling
  const notesAt = (row: number) =>
    (story?.steps ?? [])
      .filter(({ at, notes }) => notes !== '' && rowAt(recording, at) === row)
      .map(({ notes }) => notes)
      .join('\n')
  return {
    notes: story?.notes ?? learnt ?? '',
    steps: beats.map((beat) => ({ ...beat, notes: notesAt(beat.row) })),
    question: predict && {
      row: predict.row,
      atUs: predict.atUs,
      text: predict.question,
      options: predict.options,
      answer: answer < 0 ? null : answer,
      notes: feedback[answer] ?? '',
    },
  }
}

export function probeResultOf(recording: Recording, question: OwnQuestion): ProbeResult | null {
  const finding = probeQuestion(recording, question)
  if (finding === null) return null
  return {
    says: finding.says,
    answer: findCorrectOption(question.options, finding),
    suggested: suggestedOptions(finding),
  }
}
