// Counts the requests that were seen waiting for a slowdown, but not for long enough to count as harm.

import { listNodes } from '../../../kit/account/reachability.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { type Action, isDegradation } from './actions.ts'
import type { Horizon } from './consequences.ts'
import { isLate } from './episodes.ts'
import { isCited } from './faultTerms.ts'
import type { Delay, FindingLog, Wait } from './findings.ts'
import type { Consequence } from './picture.ts'
import { identifyRequest } from './requestStory.ts'

/** The first sample in which the request was seen waiting for this action's fault. */
export function findDelayBy({ interventions }: Action, wait: Wait | undefined): Delay | undefined {
  return wait?.delays.find(({ text, faults }) =>
    interventions.some((each) => faults.some(({ id }) => id === each.id) && isCited(each.do, text)),
  )
}

/** Null for fewer than two requests, because the latency comparison reports a single one. */
export function describeHeldUp(
  log: FindingLog,
  action: Action,
  { playheadRow, playheadUs }: Horizon,
): Consequence | null {
  if (!isDegradation(action)) return null
  const held = log.successes
    .between(action.atUs, Math.min(playheadUs, action.untilUs + STALL_MARGIN_US))
    .filter(
      ({ row, wait, latencyUs }) =>
        row <= playheadRow && latencyUs < STALL_MARGIN_US && findDelayBy(action, wait),
    )
    .filter((each) => !isLate(log, each))
  if (held.length < 2) return null
  // The line must still exist after seeking to its row.
  const [first, second, last] = [held[0]!, held[1]!, held.at(-1)!]
  const clients = listNodes([...new Set(held.map(({ client }) => client))].sort())
  const slowestUs = held.reduce((maxUs, { latencyUs }) => Math.max(maxUs, latencyUs), 0)
  const { seenUs, text } = findDelayBy(action, first.wait)!
  return {
    text: `At least ${pluralize(held.length, 'request')} from ${clients} were held up but answered in time, in up to ${milliseconds(slowestUs)} ms`,
    mechanism: `At ${milliseconds(seenUs)} ms, ${identifyRequest(first.wait!)} was waiting: ${text}.`,
    tone: 'event',
    topic: 'latency',
    isState: true,
    row: second.row,
    atUs: second.atUs,
    ...(last !== second && { until: { row: last.row, atUs: last.atUs } }),
  }
}
