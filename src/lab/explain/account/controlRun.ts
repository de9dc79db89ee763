// Compares a run with a control run that lacks one action. Each harm is listed under one action only, so where actions
// interact, their lines do not show how much difference each of them made.

import { parseTriggerId } from '../../run/document/trigger.ts'
import { type Action, isDegradation, isEndedBy, isOfKind, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import { isAtMost } from './faultSets.ts'
import { type FindingLog, sumCounts, type Total, VIOLATION } from './findings.ts'
import type { HarmLine } from './harmLines.ts'
import { floorToSecond } from './latency.ts'
import { isWithinExpected, TOLERANCE_US } from './oracle.ts'
import { chooseTense } from './pastTense.ts'
import type { ComparedTotal, ControlRun } from './picture.ts'
import { SECOND_US } from './replay.ts'
import { lowerFirst } from './replyText.ts'
import type { Edit } from './reruns.ts'

const COMPARED_US = 20 * SECOND_US
const LOADED_COMPARED_US = 15 * SECOND_US
const MAX_COMPARED_US = 60 * SECOND_US
/** Only the latest actions are compared, because each costs up to five reruns. */
const MAX_ACTIONS = 6
const MIN_BLOCKAGE_US = 3 * SECOND_US
/** A small difference must also show under these other random numbers. */
const SALTS = ['first', 'second']
/** A repair stops these harms. It does not undo any other, even if it lets a later action do so. */
const STOPPABLE_TOPICS = ['errors', 'slow', 'staleReads']

type HarmsByAction = ReadonlyMap<string, readonly HarmLine[]>
type Counts = Pick<ComparedTotal, 'count' | 'without'>

interface Subject {
  readonly blame: Blame
  readonly actions: readonly Action[]
}

interface Comparison {
  readonly blame: Blame
  readonly action: Action
  readonly untilUs: number
  /** A later action whose trigger picks its moment again in each rerun. */
  readonly rearmed: Action | undefined
}

/** Returns null if the control run shows no more than the action's own harms do. */
export function compareWithControl(
  subject: Subject,
  action: Action,
  harms: HarmsByAction,
  playheadUs: number,
): ControlRun | null {
  const comparison = planComparison(
    subject,
    action,
    Math.min(playheadUs, findLimitUs(subject, action, harms)),
  )
  const control = comparison && rerun(comparison, { removed: [action] })
  if (comparison === null || control === null) return null
  const { untilUs } = comparison
  const listedOf = ({ topic }: ComparedTotal) => countListed(harms.get(action.id) ?? [], topic, untilUs)
  // A fault that stops a client, or makes each request wait longer, lowers the failure count without helping anyone.
  const [served, servedWithout] = [subject.blame.log, control].map(({ successes }) =>
    successes.countBetween(action.atUs, untilUs),
  )
  const isFlattering = ({ topic, count, without }: ComparedTotal) =>
    ['errors', 'unknown'].includes(topic) &&
    count < without &&
    (served! <= servedWithout! || (action.isOnClient && action.untilUs > action.atUs)) &&
    !subject.blame.system.isSampled
  const all = compareTotals(comparison, control)
  // A late request that fails counts only as failed, so more failures can look like fewer delays.
  const failsMore = all.some(({ topic, count, without }) => topic === 'errors' && count > without)
  const isOffset = (each: ComparedTotal) =>
    listedOf(each) > 0 && each.count <= each.without && !(each.topic === 'slow' && failsMore)
  const notable = all
    .filter(
      (each) =>
        !isFlattering(each) && !(each.topic === VIOLATION && revealsViolation(subject, action, harms)),
    )
    .filter((each) => listedOf(each) > 0 || (isRelevant(action, each) && isClear(comparison, each)))
    .map(
      (each): ComparedTotal =>
        isOffset(each) ? { ...each, isOffset: true } : addListed(each, listedOf(each)),
    )
  // Unknown outcomes are among the errors, so they matter only if an action changed nothing but the kind of error.
  const shown = notable.filter(
    ({ topic }) => topic !== 'unknown' || notable.every((each) => each.topic !== 'errors'),
  )
  // A repair that ends an outage can do so at the price of data, as an unclean election does.
  const price = all.filter(
    ({ topic, count, without }) =>
      topic === 'lostWrites' &&
      count > without &&
      isRepair(action) &&
      shown.length > 0 &&
      shown.every((each) => each.topic !== topic),
  )
  const totals = [...shown, ...findHiddenFailures(all, shown), ...price].map((each) =>
    addReversal(comparison, control, each),
  )
  const blockage = findAvertedBlockage(comparison, control)
  if (blockage !== undefined) return { untilUs, totals, blockage }
  return totals.every((each) => isAbout(each.count - each.without, listedOf(each)))
    ? null
    : { untilUs, totals }
}

function addListed(total: ComparedTotal, listed: number): ComparedTotal {
  // The outcome counts only the jobs that are still waiting, whereas the lines count every job that waited.
  if (total.topic === 'backlog') return total
  const extra = total.count - total.without
  const isFewer = listed < extra && isSignificant({ count: total.count - listed, without: total.without })
  const isMore = 0 < extra && extra < listed && isSignificant({ count: listed, without: extra })
  return listed > 0 && (isFewer || isMore) ? { ...total, listed } : total
}

/** An action can hurt under one fault and help under the next, which the final totals hide. */
function addReversal(
  { blame, action, untilUs }: Comparison,
  control: FindingLog,
  total: ComparedTotal,
): ComparedTotal {
  const countAt = (log: FindingLog, us: number) => totalsAt(log, us)?.get(total.topic)?.count ?? 0
  const agreement = ({ count, without }: Counts) => (count - without) * (total.count - total.without)
  // At first, a request that is bound to time out has not failed yet.
  const [reversal] = blame.log.audits
    .between(action.atUs + TOLERANCE_US, untilUs)
    .map(({ seenUs }) => ({
      atUs: seenUs,
      count: countAt(blame.log, seenUs),
      without: countAt(control, seenUs),
    }))
    .filter((each) => agreement(each) < 0 && isSignificant(each))
    .sort((a, b) => agreement(a) - agreement(b))
  return reversal ? { ...total, reversal } : total
}

function isSignificant({ count, without }: Counts): boolean {
  return !isWithinExpected(Math.max(count, without), Math.max(1, Math.min(count, without)))
}

/**
 * A late request that fails is no longer counted as late, so fewer delays alone can pass for an improvement. More
 * unknown outcomes alone can pass for more failures.
 */
function findHiddenFailures(
  all: readonly ComparedTotal[],
  shown: readonly ComparedTotal[],
): readonly ComparedTotal[] {
  const errors = all.filter(({ topic }) => topic === 'errors' && shown.every((each) => each.topic !== topic))
  if (shown.some(({ topic }) => topic === 'unknown')) return errors
  const hasFewerDelays = shown.some(({ topic, count, without }) => topic === 'slow' && count < without)
  return errors.filter(({ count, without }) => hasFewerDelays && count > without)
}

/** Some guarantees are checked only once a fault has ended. The repair does not break them. */
function revealsViolation({ actions }: Subject, repair: Action, harms: HarmsByAction): boolean {
  const isViolator = ({ id }: Action) => harms.get(id)?.some(({ line }) => line.topic === VIOLATION)
  return isRepair(repair) && actions.some((fault) => isEndedBy(fault, repair) && isViolator(fault))
}

/** A comparison goes on for as long as requests fail while the action is in force. */
function findLimitUs({ blame }: Subject, { atUs, untilUs }: Action, harms: HarmsByAction): number {
  const lastsUs = [...harms.values()]
    .flat()
    .filter(({ line, findings }) => line.topic === 'errors' && findings[0]!.seenUs < untilUs)
    .map(({ findings }) => Math.min(untilUs + TOLERANCE_US, findings.at(-1)!.seenUs + SECOND_US))
  const usualUs = atUs + (blame.system.isSampled ? LOADED_COMPARED_US : COMPARED_US)
  return Math.min(atUs + MAX_COMPARED_US, Math.max(usualUs, ...lastsUs))
}

/** A lone fault needs no comparison, and a rerun can rearm only one trigger. */
function planComparison({ blame, actions }: Subject, action: Action, limitUs: number): Comparison | null {
  const untilUs = floorToSecond(limitUs)
  const all = actions.filter(({ isRequest }) => !isRequest)
  if (untilUs - action.atUs < SECOND_US || !all.slice(-MAX_ACTIONS).includes(action)) return null
  const past = all.filter(({ atUs }) => atUs <= untilUs)
  const triggered = past.slice(past.indexOf(action) + 1).filter(({ id }) => parseTriggerId(id) !== null)
  const isAlone = past.every((each) => each === action || isRepair(each))
  return isAlone || triggered.length > 1 ? null : { blame, action, untilUs, rearmed: triggered[0] }
}

/** Returns null if the trigger did not fire in time. */
function rerun({ blame, untilUs, rearmed }: Comparison, edit: Edit): FindingLog | null {
  const log = blame.oracle.reruns.runEdited({ ...edit, ...(rearmed && { rearmed }) }, untilUs)
  const firedUs = rearmed === undefined ? 0 : log.occurrences.get(rearmed.id)?.atUs
  return firedUs !== undefined && firedUs <= untilUs ? log : null
}

function compareTotals({ blame, untilUs }: Comparison, control: FindingLog): readonly ComparedTotal[] {
  const [actual, other] = [blame.log, control].map((log) => totalsAt(log, untilUs))
  if (actual === undefined || other === undefined) return []
  return [...actual].map(([topic, total]) => ({ topic, ...total, without: other.get(topic)?.count ?? 0 }))
}

/** Undefined if the replay ended early, at a size limit. */
function totalsAt(log: FindingLog | null, us: number): ReadonlyMap<string, Total> | undefined {
  return log?.audits.between(us, us)[0]?.totals
}

function countListed(harms: readonly HarmLine[], topic: string, untilUs: number): number {
  const counts = harms
    .filter(({ line }) => line.topic === topic)
    .map(({ line: { count = 0 }, findings }) => ({
      count: Math.min(count, sumCounts(findings.filter(({ seenUs }) => seenUs <= untilUs))),
    }))
  return sumCounts(counts)
}

/** An outage hides lesser harm. That does not make a fault helpful, or its repair harmful, unless a guarantee breaks. */
function isRelevant(action: Action, { topic, count, without }: ComparedTotal): boolean {
  if (isRepair(action))
    return topic === VIOLATION ? count > without : count < without && STOPPABLE_TOPICS.includes(topic)
  const isTraffic = action.isOnClient && isOfKind(action, 'degrade')
  const isFault = action.untilUs > action.atUs && !isTraffic
  return count > without || (count < without && (!isFault || topic === 'errors'))
}

/** Any action shifts the timing of a run, which by itself changes small counts. */
function isClear(comparison: Comparison, { topic, count, without }: ComparedTotal): boolean {
  const { blame, action, untilUs } = comparison
  if (isSignificant({ count, without })) return true
  if (blame.system.isSampled) return topic === 'lostWrites' && count > 2 * without + 1
  const countWith = (edit: Edit) =>
    totalsAt(rerun(comparison, edit), untilUs)?.get(topic)?.count ?? Number.NaN
  const agrees = (salt: string) =>
    (countWith({ saltedAt: action, salt }) - countWith({ removed: [action], salt })) * (count - without) > 0
  return Math.abs(count - without) > 1 ? SALTS.some(agrees) : SALTS.every(agrees)
}

function isAbout(a: number, b: number): boolean {
  return isAtMost(a, b) && isAtMost(b, a)
}

/** A fault can unblock a system, as a crash does if the restart clears a node's state. */
function findAvertedBlockage(
  { blame, action, untilUs }: Comparison,
  { ticks }: FindingLog,
): string | undefined {
  // A fault that only shifts the timing averts a blockage by luck.
  if (isRepair(action) || isDegradation(action) || blame.log.tickAt(untilUs)?.stuck.length !== 0)
    return undefined
  const [first, ...later] = ticks.between(untilUs - MIN_BLOCKAGE_US, untilUs)
  const lasting = first?.stuck.find((text) => later.every(({ stuck }) => stuck.includes(text)))
  return (
    lasting && `In a rerun without this action, ${lowerFirst(chooseTense(lasting, false), blame.spec.nodes)}.`
  )
}
