// Counts the requests that were seen waiting for a slowdown, but not for long enough to count as harm.

import { listNodes } from '../../../kit/account/reachability.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { type Action, isDegradation } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Horizon } from './consequences.ts'
import { isLate, listSuccesses } from './episodes.ts'
import { isCited } from './faultTerms.ts'
import type { Delay, Success, Wait } from './findings.ts'
import type { Consequence } from './picture.ts'
import { identifyRequest, listFinalDelays } from './requestStory.ts'

/** Each tested request costs one short rerun. */
const MAX_TESTED = 12
/** A smaller difference is ordinary jitter. */
const MIN_DELAY_US = 30_000

/** The first sample in which the request was seen waiting for this action's fault. */
export function findDelayBy(
  { interventions }: Action,
  wait: Wait | undefined,
  latencyUs?: number,
): Delay | undefined {
  return (
    wait &&
    listFinalDelays(wait, latencyUs).find(({ text, faults }) =>
      interventions.some((each) => faults.some(({ id }) => id === each.id) && isCited(each.do, text)),
    )
  )
}

/** The results of `isFasterWithout`, by action id. An edit of the run replaces the successes that it can change. */
const tested = new WeakMap<Success, Map<string, boolean>>()

/** A request can be seen waiting for a slow node and still be served in the usual time by another. */
function isFasterWithout({ oracle }: Blame, fault: Action, success: Success): boolean {
  const results = tested.get(success) ?? new Map<string, boolean>()
  tested.set(success, results)
  if (!results.has(fault.id)) {
    const { client, atUs, wait } = success
    const { invokedUs } = wait!.request
    const rerun = oracle.reruns.runRequestWithout(fault, wait!.request, atUs)
    results.set(fault.id, listSuccesses(rerun, client, invokedUs + 1, atUs - MIN_DELAY_US).length > 0)
  }
  return results.get(fault.id)!
}

/** Null for fewer than two requests, because the latency comparison reports a single one. */
export function describeHeldUp(
  blame: Blame,
  action: Action,
  { playheadRow, playheadUs }: Horizon,
): Consequence | null {
  if (!isDegradation(action)) return null
  const { log } = blame
  const seen = log.successes
    .between(action.atUs, Math.min(playheadUs, action.untilUs + STALL_MARGIN_US))
    .filter(
      ({ row, wait, latencyUs }) =>
        row <= playheadRow && latencyUs < STALL_MARGIN_US && findDelayBy(action, wait, latencyUs),
    )
    .filter((each) => !isLate(log, each))
  const held =
    seen.length < 2 ? [] : seen.slice(0, MAX_TESTED).filter((each) => isFasterWithout(blame, action, each))
  if (held.length < 2) return null
  // The line must still exist after seeking to its row.
  const [first, second, last] = [held[0]!, held[1]!, held.at(-1)!]
  const clients = listNodes([...new Set(held.map(({ client }) => client))].sort())
  const slowestUs = held.reduce((maxUs, { latencyUs }) => Math.max(maxUs, latencyUs), 0)
  const { seenUs, text } = findDelayBy(action, first.wait, first.latencyUs)!
  return {
    text: `At least ${pluralize(held.length, 'request')} from ${clients} were held up but answered in time. The slowest of those ${held.length} took ${milliseconds(slowestUs)} ms`,
    mechanism: `At ${milliseconds(seenUs)} ms, ${identifyRequest(first.wait!)} was waiting: ${text}.`,
    tone: 'event',
    topic: 'latency',
    isState: true,
    row: second.row,
    atUs: second.atUs,
    ...(last !== second && { until: { row: last.row, atUs: last.atUs } }),
  }
}
