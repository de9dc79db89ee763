// Explains one case of a harm from what was recorded: the observer's sentence, or the state that held it up.

import type { Operation } from '../../../engine/observer.ts'
import type { Trace } from '../../../engine/trace.ts'
import type { RequestRef } from '../../../kit/pictures/requestPicture.ts'
import { pictureView } from '../../run/frame/clusterOf.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { listEvidence } from '../../run/timeline/causes.ts'
import { narrate } from '../../run/words/narrate.ts'
import { listMessagesOf } from '../impact/operationMessages.ts'
import { type HarmGroup, isRequestHarm } from './harms.ts'
import type { Consequence, Moment, Reason } from './picture.ts'
import { toReason } from './summary.ts'
import type { System } from './system.ts'

const MAX_EVIDENCE = 4

export interface Example {
  readonly reason: Reason | null
  /** The request's first message that was lost, if any. */
  readonly loss: string | null
  /** The earlier events that show a harm to data. */
  readonly evidence: readonly Consequence[]
  readonly request: RequestRef | null
  readonly moment: Moment
}

/** One case of a harm, and its date. */
export type Sample = Pick<HarmGroup, 'topic' | 'first' | 'row' | 'atUs'>

export function findExample(system: System, recording: Recording, group: Sample): Example {
  const { first, topic } = group
  const moment = { row: group.row, atUs: group.atUs }
  const id = first.operation ?? first.request
  const request = id === undefined ? null : { id, atUs: first.atUs }
  if (first.reason) return { reason: first.reason, loss: null, evidence: [], request, moment }
  const operation = recording.timeline.end.history[first.operation ?? -1]
  if (isRequestHarm(topic.id)) {
    const reason = explainWait(system, recording, group, operation)
    return {
      reason,
      loss: (operation && findLoss(recording, operation, group.row)) ?? null,
      evidence: [],
      request,
      moment,
    }
  }
  const text = first.mechanism ?? first.explanation ?? topic.explanation
  // What held a wait up says more than what allows such waits in general.
  const isWait = first.dueUs !== undefined && first.mechanism === undefined
  const blockage = isWait || !text ? findBlockage(system, recording, group) : null
  const reason = blockage ?? (text ? { text } : null)
  return {
    reason,
    loss: null,
    evidence: toEvidence(recording, listEvidenceRows(recording, group), group.row),
    request,
    moment,
  }
}

export function listEvidenceRows(
  recording: Recording,
  { topic, first }: Pick<HarmGroup, 'topic' | 'first'>,
): number[] {
  const operation =
    topic.id === 'lostWrites' ? recording.timeline.end.history[first.operation ?? -1] : undefined
  return [first.evidence ?? listEvidence(recording.causal(), first.row), operation?.completedRow ?? []].flat()
}

export function toEvidence(recording: Recording, rows: readonly number[], harmRow: number): Consequence[] {
  return [...new Set(rows)]
    .filter((row) => row >= 0 && row < harmRow)
    .sort((a, b) => a - b)
    .slice(-MAX_EVIDENCE)
    .map((row) => toEventLine(recording, row, 'evidence'))
}

export function toEventLine(recording: Recording, row: number, topic: string): Consequence {
  const { text, atUs } = narrate(recording.narrated(), row)
  return { kind: 'event', tone: 'event', topic, text, row, atUs }
}

function explainWait(
  system: System,
  recording: Recording,
  group: Sample,
  operation: Operation | undefined,
): Reason | null {
  const { trace } = recording.timeline
  const { dueUs } = group.first
  const isLate = dueUs !== undefined
  // The timer that ends an attempt fires at the very moment at which the request becomes late.
  const moment = isLate ? momentAt(trace, dueUs - 1) : { row: group.row - 1, atUs: trace.atUs(group.row - 1) }
  const blockage = findBlockage(system, recording, moment, operation?.client)
  if (blockage !== null || operation === undefined) return blockage
  if (!isLate && trace.kind(group.row) === 'deliver') return quoteRejection(recording, group.row)
  const halfway = momentAt(trace, Math.floor((operation.invokedUs + moment.atUs) / 2))
  const earlier = findBlockage(system, recording, halfway, operation.client)
  if (earlier !== null) return earlier
  const answers = [moment, halfway].map((each) => askWhyNot(system, recording, operation, each))
  const answer = answers.find((each) => each?.isObstacle) ?? answers[0]
  return answer ? { text: answer.text, atUs: answer.atUs } : null
}

function findBlockage(
  { hooks }: System,
  { timeline }: Recording,
  { row, atUs }: Moment,
  client?: string,
): Reason | null {
  const status = hooks.status?.(timeline.at(row, atUs, 'account'))
  const isSpared = client !== undefined && status?.clients?.includes(client) === false
  return status?.tone === 'stuck' && !isSpared ? { ...toReason(status), atUs } : null
}

/** The event that sent the failure says why it did. */
function quoteRejection(recording: Recording, row: number): Reason {
  const { trace } = recording.timeline
  const { text, atUs } = toEventLine(recording, trace.sentBy(trace.message(row)), '')
  return { text, atUs }
}

function askWhyNot({ whyNot }: System, { timeline }: Recording, { id }: Operation, { row, atUs }: Moment) {
  const view = pictureView(timeline.at(row, atUs, 'account'), null)
  const answer = whyNot(view).find(({ about }) => about.operation === id)?.answer
  return answer && { text: answer.say, atUs, isObstacle: answer.facts.some(({ holds }) => !holds) }
}

function findLoss(recording: Recording, operation: Operation, untilRow: number): string | null {
  const { trace } = recording.timeline
  const lost = listMessagesOf(recording, operation, untilRow).find(
    (id) => trace.isLost(id) && trace.endRow(id) <= untilRow,
  )
  return lost === undefined ? null : toEventLine(recording, trace.endRow(lost), '').text
}

function momentAt(trace: Trace, atUs: number): Moment {
  return { row: trace.rowAt(atUs), atUs }
}
