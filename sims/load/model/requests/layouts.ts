// The fields of requests and replies, which are most of a run's messages, in the order in which they are built.

import type { Layout } from '../../../../src/engine/process.ts'
import type { Answer, Ask } from './messages.ts'

/** For a request from `withMetadata`. */
export const ASK_LAYOUT: Layout<Ask> = (ask, out) => {
  const { key, user, job, jobs, tags, flow } = ask
  out.number(ask.n)
  out.number(ask.c)
  out.number(ask.try)
  out.number(ask.size)
  out.number(ask.leftUs)
  if (key !== undefined) {
    out.number(key)
    out.value(ask.writes)
    out.number(ask.askedUs!)
  }
  if (user !== undefined) out.value(user)
  if (job !== undefined) out.number(job)
  if (jobs !== undefined) out.number(jobs)
  if (tags !== undefined) out.value(tags)
  if (flow !== undefined) out.number(flow)
  return bit(key, 0) | bit(user, 1) | bit(job, 2) | bit(jobs, 3) | bit(tags, 4) | bit(flow, 5)
}

/** For a reply from `answerTo` and `withFlow`. */
export const ANSWER_LAYOUT: Layout<Answer> = (answer, out) => {
  const { key, flow } = answer
  out.number(answer.n)
  out.number(answer.c)
  out.value(answer.why)
  if (key !== undefined) {
    out.number(key)
    out.value(answer.writes)
    out.number(answer.askedUs!)
    out.number(answer.version!)
    out.number(answer.ageUs!)
  }
  if (flow !== undefined) out.number(flow)
  return bit(key, 0) | bit(flow, 1)
}

function bit(field: unknown, position: number): number {
  return field === undefined ? 0 : 1 << position
}
