// The stored form of a mock interview. It holds only what the user did: every result is measured again from it.

import * as v from 'valibot'
import type { Board } from '../../../design/canvas.ts'
import { MAX_SEED_LENGTH } from '../../../document/seed.ts'
import { GUIDED_CHALLENGES } from './address.ts'

export const INTERVIEW_VERSION = 1
export const PHASES = ['ask', 'estimate', 'design', 'followUps', 'wrapUp'] as const
export const MAX_TEXT_LENGTH = 2_000
export const FOLLOW_UP_COUNT = 3

const Text = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH))

/** The contents are checked before they run, so that My work loads without the design's schema. */
const StoredBoard = v.custom<Board>((value) =>
  v.is(v.object({ design: v.object({}), canvas: v.object({}) }), value),
)

/** `id` names the guide's reply or clarification. It is null for a question that matched none. */
const Exchange = v.variant('kind', [
  v.object({ kind: v.literal('asked'), text: Text, id: v.nullable(v.string()) }),
  v.object({ kind: v.picklist(['prompted', 'told']), id: v.string() }),
])

/** The prediction is null if the question was skipped. */
const Answer = v.object({
  id: v.string(),
  prediction: v.nullable(v.object({ holds: v.boolean(), board: StoredBoard })),
})

export const InterviewSchema = v.object({
  version: v.literal(INTERVIEW_VERSION),
  challenge: v.picklist(GUIDED_CHALLENGES),
  minutes: v.picklist([45, 15]),
  seed: v.pipe(v.string(), v.nonEmpty(), v.maxLength(MAX_SEED_LENGTH)),
  phase: v.picklist([...PHASES, 'debrief']),
  spentMs: v.object(v.entriesFromList(PHASES, v.pipe(v.number(), v.safeInteger(), v.minValue(0)))),
  isPaused: v.boolean(),
  exchanges: v.array(Exchange),
  /** As typed, by the id of the figure. */
  estimates: v.record(v.string(), Text),
  answers: v.pipe(v.array(Answer), v.maxLength(FOLLOW_UP_COUNT)),
  /** Whether the result of the last answer is on screen. */
  isReviewing: v.boolean(),
  /** The follow-ups that did not apply to the design, and gave way to others. */
  replaced: v.array(v.string()),
  summary: Text,
  /** The design at the end. Null until then, and if it could not run. */
  board: v.nullable(StoredBoard),
})

export type Interview = v.InferOutput<typeof InterviewSchema>
export type Exchange = v.InferOutput<typeof Exchange>
export type Answer = v.InferOutput<typeof Answer>
export type Phase = (typeof PHASES)[number]
