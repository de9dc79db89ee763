// Resolves a user-written story against a recorded run, producing the same structure as for a built-in story.
// User-written captions are not templates and are shown exactly as typed.

import type { OwnQuestion, OwnStory, StoryMoment } from '../../../document/ownStory.ts'
import type { Trace } from '../../../engine/trace.ts'
import type { Sentence } from '../../../kit/story/narration.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { firstDifferenceUs } from '../../run/timeline/difference.ts'
import { type ResolvedStory, toSteps } from '../../run/timeline/runInfo.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { evaluateProbe, type Finding } from './findings.ts'
import { findCorrectOption } from './options.ts'

export function momentAt(trace: Trace, { row, us }: Playhead): StoryMoment {
  return { us, after: Math.max(0, row - trace.rowAt(us - 1)) }
}

export function rowAt(recording: Recording, { us, after }: StoryMoment): number {
  recording.extendTo(us)
  const { trace } = recording.timeline
  return Math.min(trace.rowAt(us - 1) + after, trace.rowAt(us))
}

/** Evaluates a question's probe against the run. Returns null if the question has no probe. */
export function probeQuestion(recording: Recording, question: OwnQuestion): Finding | null {
  if (question.probe === null) return null
  const at = probedAt(question)
  const world = recording.timeline.at(rowAt(recording, at))
  return evaluateProbe(question.probe, recording.place, world, question.at.us)
}

function probedAt({ at, probeAfterUs }: OwnQuestion): StoryMoment {
  return { us: at.us + probeAfterUs, after: Number.POSITIVE_INFINITY }
}

/**
 * Resolves a user-written story against `recording`. `original` is the run that the story was written for, and
 * determines the correct answer. Captions are dropped from the point where the two runs diverge.
 */
export function resolveCustomStory(
  story: OwnStory,
  recording: Recording,
  original: Recording,
): ResolvedStory {
  const question = normalizeQuestion(story.question)
  const finding = question === null ? null : probeQuestion(original, question)
  const partsUs = firstDifferenceUs(original.document, recording.document, recording.place)
  const result =
    question === null || finding === null || finding.kind === 'unknown'
      ? []
      : [{ at: probedAt(question), say: finding.says }]
  const askedRow = question === null ? null : rowAt(recording, question.at)
  const rowOf = (at: StoryMoment) => {
    const row = rowAt(recording, at)
    // If no event occurs between the question and a later caption, both map to the same row. Move the caption to the
    // next row.
    return row === askedRow && at.us > question!.at.us ? row + 1 : row
  }
  const told = (steps: typeof result): Sentence[] =>
    steps
      .filter(({ at, say }) => say.trim() !== '' && (partsUs === null || at.us <= partsUs))
      .map(({ at, say }) => ({ row: rowOf(at), text: say }))
  const sentences = [...told([...story.steps]), ...told(result).filter(({ row }) => row !== askedRow)]
    .filter(({ row }) => row < recording.timeline.rows)
    .sort((a, b) => a.row - b.row)
  const placed = (row: number) => ({ row, atUs: row < 0 ? 0 : recording.timeline.trace.atUs(row) })
  const rows = [...sentences.map(({ row }) => row), ...(askedRow === null ? [] : [askedRow])]
  const options = question?.options ?? []
  return {
    beats: toSteps(sentences, recording.timeline.trace),
    predict: question === null ? null : { ...placed(askedRow!), question: question.text, options },
    feedback: options.map(() => (story.learnt.trim() === '' ? '' : (result[0]?.say ?? ''))),
    answer: (finding === null ? null : findCorrectOption(options, finding)) ?? question?.answer ?? -1,
    learnt: partsUs === null && story.learnt.trim() !== '' ? story.learnt : null,
    openingRow: rows.length === 0 ? recording.stockTelling.openingRow : Math.min(...rows),
    isPressTrue: false,
    isOwn: true,
  }
}

/**
 * Returns the question without its empty options, or null if it has no text. A question with no options is answered
 * aloud.
 */
function normalizeQuestion(question: OwnQuestion | null): OwnQuestion | null {
  if (question === null || question.text.trim() === '') return null
  const kept = question.options.flatMap((option, i) => (option.trim() === '' ? [] : [i]))
  const answer = kept.indexOf(question.answer ?? -1)
  return { ...question, options: kept.map((i) => question.options[i]!), answer: answer < 0 ? null : answer }
}
