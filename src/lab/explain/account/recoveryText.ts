// Words a recovery so that it claims no more than the answers that mark it.

import { listNodes } from '../../../kit/account/reachability.ts'
import type { EventRef } from '../../../kit/outcome/findings.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Action } from './actions.ts'
import { isBlocked } from './attempts.ts'
import type { Blame } from './blame.ts'
import type { Ranked } from './consequences.ts'
import {
  type Episode,
  endsWithStall,
  isBetweenBursts,
  isForOtherKey,
  isLate,
  isOfOtherKind,
  listComparable,
  listSuccesses,
} from './episodes.ts'
import {
  type Finding,
  type FindingLog,
  requestHarmOf,
  type Success,
  sumCounts,
  TICK_US,
  type Wait,
} from './findings.ts'
import { describeResidualLatency } from './latencyRecovery.ts'
import { SECOND_US } from './replay.ts'

export const RECOVERY = 'recovery'
export const MORE_HARM = ', but some later requests were still'
/** A recovery that comes this long after its repair or the last harm is explained. */
const NOTABLE_GAP_US = 800_000
const MIN_UNTESTED_US = 1_500_000
const ANSWERED = 'were answered again'
const SUCCEEDED = 'succeeded again'
const STOPPED = 'stopped failing'
export const UNINTERRUPTED = 'continued to be answered in time'

export interface Recovery extends Episode {
  readonly success: Success
  readonly owner: Action
  /** What recovered: "Requests", or only "Reads" or "Writes". */
  readonly noun: string
  /** A predicate such as "succeeded again". Null if nothing changed. */
  readonly change: string | null
  /** What other faults that were already in force did to the client afterwards. */
  readonly laterHarms: readonly Finding[]
}

/** Recoveries with the same key share a line. A request that succeeded was also answered. */
export function lineKeyOf({ noun, change, laterHarms }: Recovery): string {
  return laterHarms.length > 0 ? '' : `${noun} ${change === SUCCEEDED ? ANSWERED : change}`
}

export function describeRecovery(
  blame: Blame,
  own: readonly Recovery[],
  unrecovered: readonly Episode[],
  playheadUs: number,
): Ranked {
  const { log } = blame
  const successes = own.map(({ success }) => success).sort((a, b) => a.row - b.row)
  const { row, atUs } = findSampledEnd(log, own.at(-1)!) ?? successes[0]!
  const last = successes.at(-1)!
  const clients = [...new Set(own.flatMap(({ client }) => client ?? []))].sort()
  const { noun } = own[0]!
  const relapse = describeRelapse(own.flatMap(({ laterHarms }) => laterHarms))
  const subject =
    clients.length > 0 && clients.length < log.clients.size ? `${noun} from ${listNodes(clients)}` : noun
  const first = own.find(({ success }) => success === successes[0])!
  const isStillFaulty =
    first.owner === first.cause || blame.suspects.some((each) => each.atUs < atUs && atUs < each.untilUs)
  const mechanism =
    first.change === UNINTERRUPTED
      ? describeEarlierAnswer(log, first)
      : [
          explainGap(first),
          describeLastHarm(log, first),
          describeUntested(log, first),
          findCaveat(log, atUs) ?? describeLull(log, first),
          isStillFaulty && describeResidualLatency(blame, atUs, playheadUs),
          ...new Set(unrecovered.map((each) => describeUnconfirmed(log, each, first, playheadUs))),
        ]
          .filter(Boolean)
          .join(' ')
  const text = relapse
    ? `${listNodes(clients)} got an answer again${relapse}`
    : `${subject} ${own.some(({ change }) => change === ANSWERED) ? ANSWERED : first.change}${describeStragglers(own, playheadUs)}`
  const until = last.row > row && clients.length > 0 && { until: { row: last.row, atUs: last.atUs } }
  return {
    line: {
      text,
      tone: relapse ? 'event' : 'safe',
      topic: RECOVERY,
      isState: true,
      row,
      atUs,
      ...until,
      ...(mechanism && { mechanism }),
    },
    rank: 0,
  }
}

/** A suffix for a recovery that a few isolated harms followed. May be empty. */
function describeStragglers(own: readonly Recovery[], playheadUs: number): string {
  const later = own.flatMap(({ stragglers = [] }) => stragglers).filter(({ seenUs }) => seenUs <= playheadUs)
  const kinds = new Set(later.map((each) => (requestHarmOf(each) === 'errors' ? 'failed' : 'timed out')))
  return later.length === 0
    ? ''
    : `, except for ${sumCounts(later)} that ${[...kinds].sort().join(' or ')} later`
}

/** A suffix for an answer after which the harm went on. Empty if it did not. */
export function describeRelapse(later: readonly Finding[]): string {
  const kinds = new Set(later.map((each) => (requestHarmOf(each) === 'errors' ? 'unsuccessful' : 'slow')))
  return later.length === 0 ? '' : `${MORE_HARM} ${[...kinds].sort().join(' or ')}`
}

/** If the other kind of request was answered first, the recovery is that of reads or of writes alone. */
export function nameRecovered(log: FindingLog, episode: Episode, success: Success): string {
  const { client, harms } = episode
  // An answer that took long marks the end of the timeouts, not of the long waits.
  const ended =
    success.latencyUs < STALL_MARGIN_US
      ? undefined
      : harms.findLast((each) => requestHarmOf(each) !== 'stalls')
  const fromUs = (isLate(log, success) ? harms[0]! : (ended ?? harms.at(-1)!)).seenUs
  const earlier = listSuccesses(log, client, fromUs, success.seenUs - 1)
  const level = success.f === 'read' && success.wait?.level
  if (level && earlier.some(({ f, wait }) => f === 'read' && wait?.level !== level))
    return 'Reads at the affected consistency level'
  if (isOfOtherKind(harms, success) || !earlier.some((each) => isOfOtherKind(harms, each))) return 'Requests'
  if (success.f === 'read') return 'Reads'
  // A query or an audit is neither a plain read nor a write.
  const isWrite = success.f === 'write' || harms.some(({ wait }) => wait?.f === success.f)
  if (isWrite) return 'Writes'
  // No request of this kind has failed.
  return describeChange(log, episode, success) === STOPPED ? 'Requests' : `“${success.f}” requests`
}

/** Under load only a sample of the successes is recorded, so the last failure marks the recovery more precisely. */
function findSampledEnd(log: FindingLog, { client, harms, success, owner }: Recovery): EventRef | undefined {
  const last = harms.at(-1)!
  const isUnblocked =
    owner.atUs < last.atUs &&
    requestHarmOf(last) === 'errors' &&
    !log.tickAt(last.seenUs + TICK_US)?.blocking.length
  if (client !== undefined || (success.seenUs - last.seenUs >= SECOND_US && !isUnblocked)) return undefined
  return last.atUs > owner.atUs ? last : log.occurrences.get(owner.id)
}

/** Distinguishes the end of an outage from the end of a period in which only some requests were harmed. */
export function describeChange(log: FindingLog, episode: Episode, success: Success): string | null {
  const { client, harms } = episode
  // The end of one long wait that began after the repair is no second recovery.
  const isOnlyHarm = harms.every(({ wait }) => wait !== undefined && wait === success.wait)
  if (isOnlyHarm && endsWithStall(episode) && success.atUs - success.latencyUs > episode.cause.untilUs)
    return null
  const answers = listComparable(log, episode, harms[0]!.seenUs, success.seenUs - 1)
  const earlier = client && findEarlierAnswer(log, episode, success)
  // Timely answers are no recovery if they were wrong, and the end of the wrong answers has its own line.
  if (earlier && answers.some((each) => isWrongAnswer(log, each))) return null
  if (earlier) return UNINTERRUPTED
  if (client !== undefined && isWrongAnswer(log, success))
    return `were answered ${answers.length > 0 ? 'in time ' : ''}again, starting with ${nameWrongAnswer(log, success)}`
  // Latency can stay high while a queue drains, so this does not claim that service is normal.
  if (client === undefined && requestHarmOf(harms.at(-1)!) === 'errors') return STOPPED
  if (answers.length === 0 || isLate(log, success))
    return success.isDeclined || harms.every((each) => requestHarmOf(each) !== 'errors')
      ? ANSWERED
      : SUCCEEDED
  // A late answer, whichever fault delayed it, has already ended the failures.
  const wasLate =
    harms.some((each) => requestHarmOf(each) === 'slow') ||
    answers.some((each) => each.atUs > harms.at(-1)!.seenUs && isLate(log, each))
  if (!endsWithStall(episode) && !wasLate && !success.isDeclined) return STOPPED
  return endsWithStall(episode) && success.latencyUs < SECOND_US
    ? 'took less than 1 s again'
    : 'were answered within the timeout again'
}

function findEarlierAnswer(log: FindingLog, episode: Episode, success: Success): Success | undefined {
  return listComparable(log, episode, episode.harms[0]!.seenUs, success.seenUs - 1).find(
    (each) => !isOfOtherKind(episode.harms, each) && isUnharmedSince(log, each, success),
  )
}

/** Without this, the client would seem to have been harmed until the line's time. */
function describeEarlierAnswer(log: FindingLog, recovery: Recovery): string {
  const { client, harms, noun, success } = recovery
  const timely = findEarlierAnswer(log, recovery, success)!
  const first = listComparable(log, recovery, harms[0]!.seenUs, timely.seenUs).find(
    (each) => !isOfOtherKind(harms, each),
  )!
  // A client that was answered between its harms had no single moment at which answers resumed.
  const hasResumed = harms.every(({ wait, seenUs }) => (wait?.request.invokedUs ?? seenUs) < first.atUs)
  const kind = noun === 'Reads' || noun === 'Writes' ? ` to ${noun.toLowerCase()}` : ''
  return [
    describeLastHarm(log, recovery),
    hasResumed && `${client} had been getting answers${kind} again since ${milliseconds(first.atUs)} ms.`,
    first !== timely &&
      `${client}’s ${timely.wait?.name ?? timely.f} had been answered in time at ${milliseconds(timely.atUs)} ms.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function findCaveat(log: FindingLog, atUs: number): string | undefined {
  const { seenUs, row } = log.tickAt(atUs)!
  return [...log.topics.values()]
    .flatMap((series) => series.between(seenUs, seenUs))
    .find((each) => each.row === row && each.caveat)?.caveat
}

/** If requests also succeeded between the harms, the next ones may only have avoided the fault. */
function describeLull(
  log: FindingLog,
  { client, cause, owner, change, success, harms }: Recovery,
): string | null {
  if (owner !== cause || success.atUs >= cause.untilUs) return null
  if (client === undefined)
    return isBetweenBursts({ client, cause, harms }, success.atUs)
      ? 'The harm had come in bursts, and the fault was still in force.'
      : null
  // Each late request but the last is answered in this period too.
  const answers = listSuccesses(log, client, harms[0]!.seenUs, harms.at(-1)!.seenUs)
  const isLull = change === STOPPED || answers.length >= harms.length
  return isLull ? 'The fault was still in force at that time.' : null
}

/** The answer that confirms a recovery can come long after the harm, which must not seem to have lasted until then. */
function describeLastHarm(log: FindingLog, recovery: Recovery): string | null {
  const { client, harms, success } = recovery
  const last = harms.at(-1)!
  if (client === undefined)
    return requestHarmOf(last) === 'errors' && findSampledEnd(log, recovery) === undefined
      ? `The last failure had been at ${milliseconds(last.atUs)} ms.`
      : null
  // A client with several requests in flight can get their answers in any order.
  const latest = harms.reduce((a, b) => (endOf(b) >= endOf(a) ? b : a))
  const endUs = endOf(latest)
  const isOther = (first: Finding) => requestHarmOf(first) !== null && first.node === client
  if (success.atUs - endUs < TICK_US) return null
  if (log.countAll(isOther, endUs + 1, success.atUs) > 0) return null
  const harm = { errors: 'unsuccessful request', slow: 'slow request', stalls: 'wait of 1 s or more' }[
    requestHarmOf(latest)!
  ]
  return `${client}’s last ${harm} had ended at ${milliseconds(endUs)} ms.`
}

/** A recovery is dated by a request, so a client that sends none makes it look late. */
function describeUntested(
  log: FindingLog,
  { client, harms, success: { wait }, noun }: Recovery,
): string | null {
  if (client === undefined || wait === undefined) return null
  const fromUs = Math.max(...harms.map(endOf))
  const untilUs = wait.request.invokedUs
  const isAlike = ({ request, f }: Wait) =>
    request.client === client && (noun === 'Requests' || (f === 'read') === (wait.f === 'read'))
  const isBetween = ({ request: { invokedUs } }: Wait) =>
    harms.at(-1)!.wait!.request.invokedUs < invokedUs && invokedUs < untilUs
  if (
    untilUs - fromUs < MIN_UNTESTED_US ||
    [...log.waits.values()].some((each) => isAlike(each) && isBetween(each))
  )
    return null
  const kind = noun === 'Requests' ? 'request' : wait.f === 'read' ? 'read' : 'write'
  return `${client} sent no further ${kind} until ${milliseconds(untilUs)} ms.`
}

/** A client whose reads work, but which has finished no write since its failures (or the reverse), has no line of its own. */
function describeUnconfirmed(
  log: FindingLog,
  { client, harms }: Episode,
  other: Recovery,
  playheadUs: number,
): string | null {
  if (client === undefined) return null
  const endUs = Math.max(...harms.map(endOf))
  if (Math.abs(endUs - other.success.atUs) > MIN_UNTESTED_US) return null
  const later = listSuccesses(log, client, endUs + 1, playheadUs)
  const isItsHarm = (first: Finding) => requestHarmOf(first) !== null && first.node === client
  if (later.length === 0 || !later.every((each) => isOfOtherKind(harms, each))) return null
  if (log.countAll(isItsHarm, endUs + 1, playheadUs) > 0) return null
  const [answered, harmed] = later[0]!.f === 'read' ? ['reads', 'write'] : ['writes', 'read']
  return `Only ${answered} from ${client} have finished since ${milliseconds(endUs)} ms, so no ${harmed} has confirmed that for ${client} yet.`
}

function endOf({ wait, atUs }: Finding): number {
  return wait?.answer ? wait.request.invokedUs + wait.answer.latencyUs : atUs
}

/** An answer during a fault that harms only some requests is no recovery, but "again" would deny that answer. */
function isUnharmedSince(log: FindingLog, { client, atUs, latencyUs }: Success, until: Success): boolean {
  const isItsHarm = (first: Finding) => requestHarmOf(first) !== null && first.node === client
  return log.countAll(isItsHarm, atUs - latencyUs + 1, until.atUs) === 0
}

/** A read says nothing about writes that were harmed, and the reverse. */
export function describeAnswer(log: FindingLog, { harms }: Episode, success: Success): string {
  const isRead = success.f === 'read'
  if (isRead && isWrongAnswer(log, success))
    return `an answer again, but it was ${nameWrongAnswer(log, success)}`
  if (isForOtherKey(log, harms, success))
    return `an answer to its ${success.wait!.name}, whose key was available`
  if (!isOfOtherKind(harms, success)) return 'an answer again'
  return `an answer to its ${success.wait?.name ?? success.f}`
}

/** True if the answer was itself an anomaly, such as a stale read. */
export function isWrongAnswer(log: FindingLog, success: Success): boolean {
  return log.listAnomaliesAt(success).length > 0
}

function nameWrongAnswer(log: FindingLog, success: Success): string {
  const has = (kind: string) => log.listAnomaliesAt(success).some(({ topic }) => topic.startsWith(kind))
  if (has('lostWrites') && success.f !== 'read') return 'a write that was lost'
  return has('staleReads')
    ? 'a stale result'
    : has('conflictingReads')
      ? 'conflicting values'
      : 'a wrong result'
}

/** A client notices a repair only at its next attempt, which makes a recovery look slower than it was. */
function explainGap({ owner, cause, harms, success }: Recovery): string | null {
  const { wait, client, atUs, latencyUs } = success
  const sinceUs = owner === cause ? harms.at(-1)!.seenUs : owner.atUs
  if (wait === undefined || atUs - sinceUs < NOTABLE_GAP_US) return null
  const { name, attempts, request } = wait
  if (request.invokedUs >= sinceUs)
    return `This is the time of the reply to ${client}’s ${name}, which was sent at ${milliseconds(request.invokedUs)} ms and took ${milliseconds(latencyUs)} ms.`
  const retry = attempts.latestAt(success.row)[0]
  if (retry === undefined || retry.sentUs - sinceUs < (atUs - sinceUs) / 2) return null
  const previous = attempts.latestAt(retry.row - 1)
  return previous.length > 0 && previous.every((each) => isBlocked(each, retry.row))
    ? `${client} was waiting out a timeout, and retried at ${retry.server} only at ${milliseconds(retry.sentUs)} ms.`
    : null
}
