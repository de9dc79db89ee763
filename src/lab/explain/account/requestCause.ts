// Tells apart faults that overlap. `Oracle` compares rates, so it cannot say which of two faults harmed a particular
// request. These reruns leave everything before the request unchanged, and end one fault just before it starts.

import { type Action, isDegradation, isEndedBy, isRepair } from './actions.ts'
import { isCited } from './faultTerms.ts'
import {
  type Finding,
  type FindingLog,
  isSameRequest,
  type Request,
  requestHarmOf,
  type Series,
} from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import type { Reruns } from './reruns.ts'

/** Each tested fault costs one short rerun per harmed request. */
const MAX_TESTED = 4
/** A request that starts this soon after a fault has ended can still meet its aftereffects. */
export const AFTEREFFECT_US = 1_000_000
const COMMAND_EFFECT_US = 1_000_000
/** Requests are tested only this soon after a fault. In a longer outage, they keep the cause that `Oracle` finds. */
export const MAX_AGE_US = 20_000_000

/** A harm in a rerun still counts as the same harm if it occurs up to this much later. */
export const SLACK_US = 500_000

/**
 * Returns the latest fault without which this request is unharmed. A command or a random fault can make that difference
 * by chance, so a fault that dropped one of the request's messages comes before them. Null if no fault is to blame.
 */
export function findRequestCause(
  log: FindingLog,
  reruns: Reruns,
  suspects: readonly Action[],
  blamed: Action,
  finding: Finding,
): Action | null {
  const { wait, seenUs } = finding
  if (wait === undefined || seenUs - (suspects.at(-1)?.atUs ?? 0) > MAX_AGE_US) return blamed
  const { request } = wait
  const active = suspects.filter((each) => !isRepair(each) && mayAffect(each, request))
  const untilUs = seenUs + TOLERANCE_US
  if (active.every((each) => each === blamed)) {
    // A request that was already blocked, as in a deadlock, is harmed without the fault too.
    const other = blamed.atUs > request.invokedUs && reruns.runRequestWithout(blamed, request, untilUs)
    return other && findSame(other, request, finding, untilUs) ? null : blamed
  }
  const isSavedWithout = (fault: Action) =>
    isUnharmed(reruns.runRequestWithout(fault, request, untilUs), request, finding, untilUs)
  const savers = active.slice(-MAX_TESTED).filter(isSavedWithout)
  const hasDropped = (fault: Action) => hasBlocked(fault, finding)
  const direct = active.filter(hasDropped)
  // While the system is stuck, the request would have been harmed whichever node it went to.
  const isKept = isSteady(blamed) && (direct.includes(blamed) || Boolean(log.tickAt(seenUs)?.stuck.length))
  const fallback = isKept ? blamed : direct.findLast(isSteady)
  return savers.findLast(isSteady) ?? fallback ?? savers.findLast(hasDropped) ?? savers.at(-1) ?? blamed
}

/**
 * A repair can disrupt a system, as a node that rejoins with a higher term does. Returns that repair if this very request
 * is unharmed without it, and either the system had worked around `blamed` (the fault that it ends, or a slowdown), or
 * the request is still harmed without `blamed`, a fault that one of its attempts merely met.
 */
export function findDisruptiveRepair(
  reruns: Reruns,
  actions: readonly Action[],
  blamed: Action | undefined,
  finding: Finding,
): Action | undefined {
  const { wait, seenUs } = finding
  if (!wait || !blamed || isRepair(blamed) || seenUs - blamed.atUs > MAX_AGE_US) return undefined
  const { request } = wait
  const repair = actions.findLast(
    (each) => isRepair(each) && each.atUs <= (isEndedBy(blamed, each) ? seenUs : request.invokedUs),
  )
  if (!repair || repair.atUs < blamed.atUs || request.invokedUs - repair.atUs > AFTEREFFECT_US)
    return undefined
  const untilUs = seenUs + TOLERANCE_US
  const runWithout = (action: Action) => reruns.runEdited({ removed: [action] }, untilUs)
  const isOwn = isEndedBy(blamed, repair)
  if (isOwn && (hasBlocked(blamed, finding) || requestHarmOf(finding) === 'stalls')) return undefined
  if (!isUnharmed(runWithout(repair), request, finding, untilUs)) return undefined
  // A request that would only have been slow has been made to fail by the repair.
  const isHarm = (first: Finding) =>
    requestHarmOf(finding) === 'errors' ? requestHarmOf(first) === 'errors' : requestHarmOf(first) !== null
  const isWorkedAround = () =>
    runWithout(repair).countAll(isHarm, repair.atUs - AFTEREFFECT_US, seenUs + SLACK_US) === 0
  if (isOwn) return isWorkedAround() ? repair : undefined
  const hasTipped = requestHarmOf(finding) === 'errors' && isDegradation(blamed) && isSteady(blamed)
  return findSame(runWithout(blamed), request, finding, untilUs) || (hasTipped && isWorkedAround())
    ? repair
    : undefined
}

/**
 * Where long waits are ordinary, their rate does not tie one to a fault. A wait that begins after a fault has harmed
 * or blocked a request, and before any has succeeded again, is still part of that outage. So is one that begins
 * while such a request is pending.
 */
export function findOutageCause(
  {
    log,
    effects,
  }: { readonly log: FindingLog; readonly effects: ReadonlyMap<string, ReadonlyMap<string, Series>> },
  suspects: readonly Action[],
  finding: Finding,
): Action | null {
  if (finding.wait === undefined || requestHarmOf(finding) !== 'stalls') return null
  const { invokedUs } = finding.wait.request
  const fromUs = invokedUs - TOLERANCE_US
  // Once any client has been served again, the wait may be ordinary.
  const servedUs = log.successes.between(fromUs, invokedUs).at(-1)?.seenUs ?? fromUs
  const isHarm = (each: Finding) => requestHarmOf(each) !== null || each.tone === 'stuck'
  const { startRow } = finding.wait
  const isAhead = ({ wait }: Finding) =>
    wait !== undefined && wait.startRow < startRow && startRow < (wait.endRow ?? Number.POSITIVE_INFINITY)
  const hasCausedHarm = ({ id }: Action) =>
    [...(effects.get(id)?.values() ?? [])].some(
      (series) => series.between(servedUs, invokedUs).some(isHarm) || series.items.some(isAhead),
    )
  return suspects.filter((each) => !isRepair(each)).findLast(hasCausedHarm) ?? null
}

/** True if the fault kept one of the request's attempts from being answered. */
export function hasBlocked({ interventions }: Action, { wait, row }: Finding): boolean {
  const blocked = wait?.attempts.listBlocked(row) ?? []
  return interventions.some(({ id }) => blocked.some(({ obstacle }) => obstacle!.fault === id))
}

/** True if the system's own reason for the request's end names the fault, as for a lock that is held after a heal. */
export function isStatedReason({ interventions }: Action, { wait, row }: Finding): boolean {
  const reason = wait?.endRow === row ? wait.verdict?.reason : undefined
  return reason !== undefined && interventions.some((each) => isCited(each.do, reason))
}

/** True for a request that no fault was seen to block or slow down, and that ran while the system worked. */
export function isUnhindered(log: FindingLog, suspects: readonly Action[], finding: Finding): boolean {
  const { wait, row, seenUs } = finding
  if (wait === undefined || wait.attempts.listBlocked(row).length > 0) return false
  const { request, verdict } = wait
  const active = suspects.filter((each) => each.atUs <= seenUs && mayAffect(each, request))
  if (active.some(isDegradation)) return false
  const delays = wait.delays.filter((each) => each.row <= row)
  if (requestHarmOf(finding) === 'stalls' && !delays.some((each) => each.isBlocked)) return true
  const reasons = [
    ...delays.map(({ text }) => text),
    ...(verdict && wait.endRow === row ? [verdict.reason] : []),
  ]
  const isMentioned = ({ interventions }: Action) =>
    interventions.some((each) => reasons.some((text) => isCited(each.do, text)))
  const previous = log.successes.items.findLast(
    (each) => each.client === request.client && each.seenUs <= request.invokedUs,
  )
  if (previous === undefined) return false
  // Once every fault has been over for a while, the request cannot have met what blocked the client's previous ones.
  const isSettled = suspects.every((each) => each.atUs > seenUs || isLongOver(each, request))
  return (
    active.every((each) => each.atUs < previous.atUs && !isMentioned(each)) &&
    log.ticks
      .between(isSettled ? request.invokedUs : previous.atUs, seenUs)
      .every(({ blocking }) => blocking.every(({ isPartial }) => isPartial))
  )
}

/** True for a lasting fault that acts on every message, not on a random share. */
function isSteady({ atUs, untilUs, interventions }: Action): boolean {
  return untilUs > atUs && interventions.every((each) => !('probability' in each.do))
}

/** A command, such as a promotion, has no end, so it is assumed to act for `COMMAND_EFFECT_US`. */
function mayAffect({ atUs, untilUs }: Action, { invokedUs }: Request): boolean {
  return (untilUs === atUs ? atUs + COMMAND_EFFECT_US : untilUs) >= invokedUs
}

function findSame(
  log: FindingLog,
  request: Request,
  { topic }: Finding,
  untilUs: number,
): Finding | undefined {
  const harms = log.topics.get(topic)?.between(request.invokedUs, untilUs)
  return harms?.find(({ wait }) => isSameRequest(wait?.request, request))
}

/** True if the request was answered in this log without such harm. A clear failure is better than an unknown outcome. */
function isUnharmed(log: FindingLog, request: Request, finding: Finding, untilUs: number): boolean {
  const same = findSame(log, request, finding, untilUs)
  if (same !== undefined) return finding.isUnknown === true && !same.isUnknown
  return log.successes
    .between(request.invokedUs, untilUs)
    .some(({ client, atUs, latencyUs }) => isSameRequest({ client, invokedUs: atUs - latencyUs }, request))
}

/** An fsync that began before the repair still takes its full time. */
function lingerUs({ interventions }: Action): number {
  return Math.max(...interventions.map(({ do: each }) => (each.kind === 'slowDisk' ? each.syncUs : 0)))
}

/** What was queued at a slow node before the repair still runs at the slow speed. */
function findEndOfBacklogUs({ occurrences }: FindingLog, { interventions, untilUs }: Action): number {
  const isSlow = interventions.some((each) => each.do.kind === 'slow')
  const repair = isSlow ? [...occurrences.values()].find(({ atUs }) => atUs === untilUs) : undefined
  return Math.max(0, ...(repair?.busyUntilUs ?? []))
}

function isLongOver(fault: Action, { invokedUs }: Request): boolean {
  return fault.untilUs + lingerUs(fault) + AFTEREFFECT_US <= invokedUs
}

/** True if the request began after `fault` had ended, and after the system was seen to work again. */
export function isAfterRecovery(log: FindingLog, fault: Action, finding: Finding): boolean {
  const { wait, topic } = finding
  if (isStatedReason(fault, finding)) return false
  if (wait !== undefined && log.tickAt(wait.request.invokedUs)?.blocking.length) return false
  if (
    wait === undefined ||
    fault.untilUs === fault.atUs ||
    wait.request.invokedUs <= Math.max(fault.untilUs + lingerUs(fault), findEndOfBacklogUs(log, fault))
  )
    return false
  const isNewFailure = requestHarmOf(finding) === 'errors' && isLongOver(fault, wait.request)
  if (isNewFailure && isUnhindered(log, [fault], finding)) return true
  const since = log.successes.between(fault.untilUs, wait.request.invokedUs)
  // Ordinary contention can make a request wait, so for a mere wait any answer well before it counts.
  const isLongAgo = (us: number) =>
    requestHarmOf({ topic }) === 'stalls' && wait.request.invokedUs - us > SLACK_US
  return since.some(
    ({ client, atUs, latencyUs }) =>
      client === wait.request.client && (atUs - latencyUs > fault.untilUs || isLongAgo(atUs)),
  )
}
