// Tells apart faults that overlap. `Oracle` compares rates, so it cannot say which of two faults harmed a particular
// request. These reruns leave everything before the request unchanged, and end one fault just before it starts.

import type { Command } from '../../../engine/intervention.ts'
import { type Action, isRepair } from './actions.ts'
import { type Finding, type FindingLog, isSameRequest, type Request, requestHarmOf } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import type { Reruns } from './reruns.ts'

/** Each tested fault costs one short rerun per harmed request. */
const MAX_TESTED = 4
/** Requests are tested only this soon after a fault. In a longer outage, they keep the cause that `Oracle` finds. */
const MAX_AGE_US = 20_000_000

/** Returns the latest fault without which this request is unharmed, or `blamed` if no single fault makes the difference. */
export function findRequestCause(
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  finding: Finding,
): Action {
  const { wait, seenUs } = finding
  if (wait === undefined || seenUs - (suspects.at(-1)?.atUs ?? 0) > MAX_AGE_US) return blamed
  const { request } = wait
  const active = suspects.filter((each) => !isRepair(each) && each.untilUs >= request.invokedUs)
  if (active.every((each) => each === blamed)) return blamed
  const untilUs = seenUs + TOLERANCE_US
  const isSavedWithout = (fault: Action) =>
    isUnharmed(reruns.runWithoutFrom(fault, request.invokedUs, untilUs), request, finding, untilUs)
  return active.slice(-MAX_TESTED).findLast(isSavedWithout) ?? blamed
}

/** True if the request was answered in this log without a harm of the finding's kind. */
function isUnharmed(log: FindingLog, request: Request, finding: Finding, untilUs: number): boolean {
  const harms = log.topics.get(finding.topic)?.between(request.invokedUs, untilUs) ?? []
  const isIts = (each: Request | undefined) => isSameRequest(each, request)
  const answers = log.successes.between(request.invokedUs, untilUs)
  return (
    requestHarmOf(finding) !== 'stalls' &&
    !harms.some(({ wait }) => isIts(wait?.request)) &&
    answers.some(({ client, atUs, latencyUs }) => isIts({ client, invokedUs: atUs - latencyUs }))
  )
}

/**
 * For a wrong answer from `server`, prefers a fault on that server to `blamed`, provided that such answers still occur
 * without `blamed`.
 */
export function findAnswerCause(
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  { topic, seenUs }: Finding,
  server: string,
): Action {
  const isOnServer = (action: Action) =>
    !isRepair(action) && action.interventions.some((each) => isTarget(server, each.do))
  const own = suspects.findLast(isOnServer)
  if (own === undefined || isOnServer(blamed) || seenUs - own.atUs > MAX_AGE_US) return blamed
  const untilUs = seenUs + TOLERANCE_US
  const occursWithout = (removed: readonly Action[]) =>
    reruns.runEdited({ removed }, 'outcome', untilUs).countBetween(topic, own.atUs, untilUs) > 0
  return occursWithout([blamed]) && !occursWithout([blamed, own]) ? own : blamed
}

function isTarget(node: string, command: Command): boolean {
  if ('node' in command) return command.node === node
  return 'links' in command && command.links !== 'all' && command.links.every((link) => link.includes(node))
}
