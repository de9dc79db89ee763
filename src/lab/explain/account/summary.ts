// The summary of a run: the worst result, its reason, and whether it is over.

import type { Status } from '../../../kit/account/hooks.ts'
import type { Example } from './example.ts'
import { type Moment, NO_HARM, NO_SAMPLED_HARM, type Reason, type Summary, VIOLATION } from './picture.ts'

const MAX_WORDS = 40
const SOME_SUCCEED = { text: 'Some requests still succeed', isOver: false }

export interface Worst extends Moment, Pick<Example, 'reason' | 'request'> {
  readonly topic: string
  readonly text: string
  /** Whether the harm has ended, if the system says so. */
  readonly now?: Summary['now']
  readonly isRecurring?: boolean
}

export function summarize(
  worst: Worst | null,
  status: Status | null,
  clients: Summary['now'],
  isSampled = false,
): Summary {
  if (worst === null)
    return { ...(isSampled ? NO_SAMPLED_HARM : NO_HARM), reason: status && toReason(status), now: clients }
  // Clients can be served while a harm that they do not wait for goes on.
  const now = clients?.isOver ? (worst.now ?? { ...clients, isOver: !worst.isRecurring }) : clients
  const { topic, text, row, atUs, request } = worst
  const result = { text, topic }
  const isCurrent = status !== null && status.text === worst.reason?.text
  const reason: Reason | null = isCurrent ? toReason(status) : worst.reason
  const example = { row, atUs, ...(request && { request }) }
  if (now === null || status?.tone !== 'stuck') return { result, reason, now, example }
  // Clients can be served while a part of the system is stuck, because their latest requests avoided it.
  if (clients!.isOver) return summarize(worst, status, worst.now?.isOver === false ? worst.now : SOME_SUCCEED)
  if (isCurrent) return { result, reason, now, example }
  const longer = { text: `${now.text}. ${status.text}`, isOver: false }
  const fits = countWords([text, reason?.text ?? '', longer.text]) <= MAX_WORDS - 3
  return { result, reason, now: fits ? longer : { ...now, isOver: false }, example }
}

export function toReason({ text, exhausted }: Status): Reason {
  return { text, ...(exhausted && { exhausted }) }
}

function countWords(texts: readonly string[]): number {
  return texts.join(' ').split(' ').length
}

export function describeBrokenGuarantee(title: string): Pick<Worst, 'topic' | 'text'> {
  return { topic: VIOLATION, text: `Guarantee violated: ${title}` }
}
