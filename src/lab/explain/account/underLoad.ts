// Attribution under load, for findings whose rates would mislead: lasting states, backlogs, and requests that were
// already bound to fail when a fault began.

import { type Action, isOfKind, isRepair, lastsPast } from './actions.ts'
import { MIN_BACKLOG_SHARE } from './backlogGrowth.ts'
import { listCitedFaults } from './citedFaults.ts'
import {
  countFailures,
  type Finding,
  type FindingLog,
  requestHarmOf,
  type Series,
  TICK_US,
} from './findings.ts'
import { isWithinExpected, type Oracle, type Question, TOLERANCE_US } from './oracle.ts'
import { SECOND_US } from './replay.ts'
import { type Edit, LUCK_SALTS } from './reruns.ts'

/** Events of one topic that are at most this far apart form a series. */
const MAX_SERIES_GAP_US = 1_500_000
/** Work that a fault held up reaches the next queue within this time after its end. */
const MAX_BACKLOG_DELAY_US = 5_000_000
const MAX_BURST_SHIFT_US = 2_000_000
const MAX_DIRECT_EFFECT_US = 2_000_000
const MAX_BASELINE_RERUN_US = 30_000_000
const MAX_PAIRED_US = 60_000_000
/** A harm is rare if it occurs at most this often within `TOLERANCE_US`. */
const MAX_RARE_COUNT = 5
/** A healthy system answers nearly every request within this time. */
const OVERDUE_US = 100_000

/** Reruns enter and leave a state such as panic mode at different times, so an unbroken series keeps its cause. */
export function continuesSeries(
  { tone, seenUs, isCondition }: Finding,
  previous: Finding | undefined,
): boolean {
  const maxGapUs = isCondition ? TICK_US : MAX_SERIES_GAP_US
  return tone === 'event' && previous !== undefined && seenUs - previous.seenUs <= maxGapUs
}

/** The events of an earlier series must not make a new one look frequent. Returns 0 unless the series has just begun. */
export function findBurstStartUs({ tone, seenUs, isCondition }: Finding, series: Series): number {
  const startUs = seenUs - TICK_US
  return tone === 'event' && !isCondition && series.countBetween(startUs - MAX_SERIES_GAP_US, startUs) === 0
    ? startUs
    : 0
}

/** A series never passes to a fault that has ended, or to a repair that was some time ago. */
export function canInheritSeries(action: Action, seenUs: number): boolean {
  return isRepair(action)
    ? seenUs - action.atUs <= MAX_DIRECT_EFFECT_US
    : action.atUs === action.untilUs || seenUs <= action.untilUs
}

/**
 * An earlier fault can suppress something ordinary, such as replica lag. The action that brings it back
 * is not its cause, so this compares with a rerun that has no action at all.
 */
export function isBackgroundNoise(
  oracle: Oracle,
  actions: readonly Action[],
  blamed: Action,
  finding: Finding,
  question: Question,
): boolean {
  const { topic, seenUs } = question
  const first = actions[0]!
  const isQueue = finding.isCondition === true && finding.node !== undefined
  const isLate = seenUs - blamed.atUs > MAX_DIRECT_EFFECT_US
  if (isLate && isRepair(blamed) && finding.isMinor && question.countSince(seenUs - TOLERANCE_US) === 1)
    return true
  // Near saturation, queues come and go by chance, so a late one counts only if it lasts, and never under a repair.
  if (isQueue)
    return (
      isLate && (isRepair(blamed) || (blamed !== first && question.countSince(seenUs - TOLERANCE_US) === 1))
    )
  if (
    !isLate ||
    blamed === first ||
    seenUs - first.atUs > MAX_BASELINE_RERUN_US ||
    question.baseRate(first) === 0
  )
    return false
  const untilUs = seenUs + oracle.aheadUs
  const usual = oracle.reruns
    .runEdited({ removed: actions }, untilUs)
    .countBetween(topic, seenUs - TOLERANCE_US, untilUs)
  return isWithinExpected(question.countSince(seenUs - TOLERANCE_US), usual)
}

/**
 * Rates cannot tell a rare harm from a fault's. Every rerun has the same arrivals, so this looks for the same harm to the
 * same request in a run without any action.
 */
export function isInBaseline(
  oracle: Oracle,
  log: FindingLog,
  actions: readonly Action[],
  finding: Finding,
): boolean {
  const { request, topic, seenUs } = finding
  if (request === undefined || seenUs > MAX_PAIRED_US || actions.every(({ atUs }) => atUs > seenUs))
    return false
  if (requestHarmOf(finding) !== null && !isRare(log, finding)) return false
  const kind = topic.split(' ')[0]!
  const rerun = oracle.reruns.runEdited({ removed: actions }, seenUs + TICK_US)
  return [...rerun.topics].some(
    ([other, series]) =>
      other.startsWith(kind) &&
      series.between(seenUs - TICK_US, seenUs + TICK_US).some((each) => each.request === request),
  )
}

/**
 * A change during an outage, such as shedding traffic, alters how the requests fail. It is no cause unless it makes more of
 * them fail.
 */
export function isMitigation(oracle: Oracle, log: FindingLog, action: Action, seenUs: number): boolean {
  const { atUs } = action
  if (!isOfKind(action, 'degrade') || countFailures(log, atUs - SECOND_US, atUs - 1) === 0) return false
  const without = countFailures(oracle.logWithout(action, seenUs), atUs, seenUs)
  return isWithinExpected(countFailures(log, atUs, seenUs), without)
}

/**
 * Any action changes which messages random loss hits. Returns the loss fault if it causes such findings by itself, and
 * `blamed` neither does nor is mentioned.
 */
export function findUnderlyingLoss(
  { reruns, aheadUs }: Oracle,
  suspects: readonly Action[],
  blamed: Action,
  finding: Finding,
): Action | undefined {
  const { seenUs, mechanism = '' } = finding
  const loss = suspects.findLast(
    (each) => isOfKind(each, 'loss') && each.atUs < blamed.atUs && lastsPast(each, blamed.atUs),
  )
  if (loss === undefined || isRepair(blamed) || requestHarmOf(finding) !== null) return undefined
  if (listCitedFaults([blamed], finding, { faults: [], reasons: [mechanism] }).length > 0) return undefined
  const untilUs = seenUs + aheadUs
  const isAlike = ({ group, topic }: Finding) => (group ?? topic) === (finding.group ?? finding.topic)
  const occursIn = (edit: Edit) => reruns.runEdited(edit, untilUs).countAll(isAlike, loss.atUs, untilUs) > 0
  if (occursIn({ removed: [loss] })) return undefined
  const removed = [blamed]
  return occursIn({ removed }) || LUCK_SALTS.some((salt) => occursIn({ removed, salt })) ? loss : undefined
}

export function isRare(log: FindingLog, { topic, seenUs }: Finding): boolean {
  return log.countBetween(topic, seenUs - TOLERANCE_US, seenUs) <= MAX_RARE_COUNT
}

/** Removes the suspects one by one, latest first, and returns the first that accounts for much of the backlog. */
export function findBacklogCause(
  oracle: Oracle,
  suspects: readonly Action[],
  { topic, seenUs, size = 0 }: Finding,
): Action | undefined {
  let remaining = size
  for (const suspect of suspects.filter((each) => lastsPast(each, seenUs - MAX_BACKLOG_DELAY_US)).reverse()) {
    // An action that only postpones a burst, such as a cache's flush, has not caused it.
    const sizes = oracle
      .logWithout(suspect, seenUs)
      .ticks.between(Math.max(suspect.atUs - TICK_US, seenUs - MAX_BURST_SHIFT_US), seenUs)
      .flatMap(({ backlogs }) => backlogs.find((each) => each.topic === topic)?.size ?? [])
    const without = sizes.length === 0 ? remaining : Math.max(...sizes)
    if (remaining - without >= MIN_BACKLOG_SHARE * size) return suspect
    remaining = Math.min(remaining, without)
  }
  return undefined
}

/**
 * A crash erases what its node was waiting for. If a request that was already overdue fails at the same instant without
 * `blamed`, that rerun shows what held it up.
 */
export function findEarlierFailure(
  oracle: Oracle,
  actions: readonly Action[],
  blamed: Action,
  finding: Finding,
): { readonly fault: Action; readonly finding: Finding } | undefined {
  const { atUs, waitUs = 0, row } = finding
  if (atUs - waitUs > blamed.atUs - OVERDUE_US || waitUs === 0) return undefined
  const earlier = actions.filter((each) => each.atUs < blamed.atUs && lastsPast(each, atUs - waitUs))
  if (earlier.length === 0) return undefined
  const findSame = ({ topics }: FindingLog) =>
    [...topics.values()]
      .flatMap((series) => series.between(atUs, atUs))
      .find((each) => requestHarmOf(each) === 'errors' && each.waitUs === waitUs)
  const same = findSame(oracle.logWithout(blamed, atUs))
  if (same === undefined) return undefined
  // The mechanism of an overload mentions no fault.
  const fault =
    listCitedFaults(earlier, same, { faults: [], reasons: [same.mechanism ?? ''] }).at(-1) ??
    earlier.findLast((each) => !findSame(oracle.reruns.runEdited({ removed: [each, blamed] }, atUs)))
  return fault && { fault, finding: { ...same, row } }
}
