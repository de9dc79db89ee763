// Says when the clients that a fault harmed were served normally again. A recovery
// is listed under the action without which it would not have happened, and otherwise under the fault.

import type { Condition } from '../../../kit/account/words.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { type Action, isDegradation, isEndedBy, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import type { Horizon, Ranked } from './consequences.ts'
import {
  type Episode,
  isAlternating,
  isBetweenBursts,
  isForOtherKey,
  isLate,
  isLull,
  isOfOtherKind,
  isStallOnly,
  listComparable,
  listSuccesses,
  wasSpared,
} from './episodes.ts'
import {
  countFailures,
  type Finding,
  type FindingLog,
  isSameRequest,
  requestHarmOf,
  type Success,
  TICK_US,
} from './findings.ts'
import { listOutages } from './outages.ts'
import type { Consequence } from './picture.ts'
import {
  describeAnswer,
  describeChange,
  describeRecovery,
  describeRelapse,
  lineKeyOf,
  MORE_HARM,
  nameRecovered,
  RECOVERY,
  type Recovery,
} from './recoveryText.ts'
import { findLastingUs, findRelief, isAnsweredUnrepaired, isWorkedAround } from './relief.ts'
import { SECOND_US } from './replay.ts'

/** A gap between two successful requests counts as a complete outage if it lasts at least this long. */
const MIN_OUTAGE_US = 500_000
/** To find the action that ended an outage, only this many of the outage's latest actions are tested. */
const MAX_TESTED = 3

/** Maps each action id to its lines about recoveries and ongoing outages. `episodes` are in the order of their causes. */
export function listRecoveries(
  blame: Blame,
  actions: readonly Action[],
  episodes: readonly Episode[],
  playhead: Playhead,
  horizon: Horizon,
): ReadonlyMap<string, readonly Ranked[]> {
  const { lastUs } = horizon
  // If one success ends the harm of several faults, it is reported once, for the latest of them.
  const bySuccess = new Map<Success, Episode>()
  for (const episode of episodes) {
    const success = findRecovery(blame, actions, episode, lastUs)
    if (success !== undefined && !episodes.some((other) => resumesFailing(other, success, playhead)))
      bySuccess.set(success, episode)
  }
  const judged = [...bySuccess].map(([success, episode]) => {
    const owner =
      findRelief(actions, episode, lastUs) ??
      findEnder(blame, actions, episode, success, true) ??
      findEarlierEnder(blame, actions, episode, success)
    const laterHarms = episodes.flatMap((other) => listLaterHarms(other, success, playhead))
    return {
      ...episode,
      success,
      owner,
      laterHarms,
      change: describeChange(blame.log, episode, success),
      noun: nameRecovered(blame.log, episode, success),
    }
  })
  const all = judged.map((each) => joinRepair(each, judged))
  const recoveries = all.filter(
    (each) => !all.some((other) => supersedes(other, each, playhead) || preempts(other, each)),
  )
  const past = recoveries.filter(({ success }) => success.row <= playhead.row)
  const unrecovered = episodes.filter(({ client }) => !past.some((each) => each.client === client))
  const partial = listPartialRecoveries(blame, actions, episodes, recoveries, horizon)
  const outages = listOutages(
    blame.log,
    episodes.filter(({ client }) => client !== undefined),
    playhead.row,
    Math.min(playhead.us, lastUs),
  )
  return new Map(
    actions.map((action) => {
      const own = recoveries.filter(({ owner, change }) => owner === action && change !== null)
      const recovered = splitAtPlayhead(own, playhead)
        .flatMap(splitByWording)
        .flatMap(splitAtLastHarm)
        .map((some) => describeRecovery(blame, some, unrecovered, playhead.us))
      const first = partial.get(action) ?? []
      const later = recovered.filter(
        ({ line }) => ![line, first[0]?.line].every((each) => each?.text.includes(MORE_HARM)),
      )
      return [action.id, [...first, ...later, ...(outages.get(action) ?? [])]]
    }),
  )
}

/** If one client needed a fault's repair, another that recovered after it may have escaped in the rerun only by luck. */
function joinRepair(recovery: Recovery, all: readonly Recovery[]): Recovery {
  const { cause, owner, success } = recovery
  const peer = all.find((each) => each.cause === cause && isEndedBy(cause, each.owner))
  return peer && owner === cause && peer.owner.atUs <= success.atUs
    ? { ...recovery, owner: peer.owner }
    : recovery
}

/** A recovery is not listed above the repair of its fault, or above the action that ended its outage. */
function findEarlierEnder(
  blame: Blame,
  actions: readonly Action[],
  episode: Episode,
  { atUs }: Success,
): Action {
  const { cause, client } = episode
  if (client === undefined) return cause
  const repair = actions.find((each) => isEndedBy(cause, each) && isRepair(each) && each.atUs <= atUs)
  const first = findFirstSuccess(blame.log, [episode], atUs)
  return (
    (first && findEnder(blame, actions, first, first.success, false)) ??
    (blame.log.tickAt(cause.untilUs - 1)?.blocking.length ? repair : undefined) ??
    cause
  )
}

/** Under load, a lull is no recovery if a fault from before it goes on to fail requests. */
function resumesFailing(
  { client, cause, harms }: Episode,
  { row, atUs }: Success,
  playhead: Playhead,
): boolean {
  const isLater = (harm: Finding) =>
    row < harm.row && harm.row <= playhead.row && requestHarmOf(harm) === 'errors'
  return client === undefined && cause.atUs <= atUs && harms.some(isLater)
}

function listLaterHarms({ client, cause, harms }: Episode, success: Success, playhead: Playhead): Finding[] {
  const isActive = client === success.client && cause.atUs <= success.atUs && success.atUs < cause.untilUs
  return isActive ? harms.filter(({ row }) => success.row < row && row <= playhead.row) : []
}

/** If one repair ends the harm of two faults, a client has recovered only when it has recovered from both. */
function supersedes(later: Recovery, { owner, client, success }: Recovery, playhead: Playhead): boolean {
  const { row } = later.success
  return (
    later.owner === owner &&
    later.client === client &&
    later.change !== null &&
    success.row < row &&
    row <= playhead.row
  )
}

/** A client that has recovered from a later fault needs no second recovery from an earlier one, whose harm had ended. */
function preempts(other: Recovery, { cause, client, harms, success, owner }: Recovery): boolean {
  if (isDegradation(cause) && cause.untilUs > other.cause.atUs) return false
  const isBetween = harms.at(-1)!.seenUs < other.cause.atUs && other.success.row < success.row
  return (
    other.client === client &&
    other.owner !== owner &&
    other.change !== null &&
    other.laterHarms.length === 0 &&
    isBetween
  )
}

function splitByWording(own: readonly Recovery[]): readonly (readonly Recovery[])[] {
  return [...new Set(own.map(lineKeyOf))].map((key) => own.filter((each) => lineKeyOf(each) === key))
}

function splitAtPlayhead(own: readonly Recovery[], { row }: Playhead): readonly (readonly Recovery[])[] {
  return [own.filter(({ success }) => success.row <= row), own.filter(({ success }) => success.row > row)]
}

/** Clients that recovered before the last failure of another, or long before its last delay, get a line of their own. */
function splitAtLastHarm(own: readonly Recovery[]): readonly (readonly Recovery[])[] {
  const marginUs = (harms: readonly Finding[]) =>
    harms.length === 1 && requestHarmOf(harms[0]!) !== 'errors' ? SECOND_US : 0
  const lastHarmUs = Math.max(...own.map(({ harms }) => harms.at(-1)!.seenUs - marginUs(harms)))
  const isEarly = ({ success }: Recovery) => success.seenUs < lastHarmUs
  return [own.filter(isEarly), own.filter((each) => !isEarly(each))].filter(({ length }) => length > 0)
}

/** Reports the first success while harm goes on: if it ended a complete outage, or no full recovery is known. */
function listPartialRecoveries(
  blame: Blame,
  actions: readonly Action[],
  episodes: readonly Episode[],
  recoveries: readonly Recovery[],
  { lastUs, playheadRow }: Horizon,
): ReadonlyMap<Action, readonly Ranked[]> {
  const lines = new Map<Action, readonly Ranked[]>()
  for (const cause of new Set(episodes.map((each) => each.cause))) {
    const own = episodes.filter(
      (each) => each.cause === cause && each.client !== undefined && !isStallOnly(each),
    )
    const first = findFirstSuccess(blame.log, own, lastUs)
    if (first === undefined || isAlternating(blame.log, cause, first.success, lastUs)) continue
    const { row, atUs } = first.success
    const isLast = own.every(
      ({ harms }) => harms.at(-1)!.row <= row || (harms.at(-1)!.wait?.request.invokedUs ?? atUs) < atUs,
    )
    const isTold = recoveries.some(
      ({ success, cause: other }) =>
        success.row === row || (other === cause && isLast && success.atUs - atUs < SECOND_US),
    )
    const isFinalKnown = recoveries.some((each) => each.cause === cause)
    if (isTold || (isFinalKnown && blame.log.successes.countBetween(atUs - MIN_OUTAGE_US, atUs - 1) > 0))
      continue
    const ender = findEnder(blame, actions, first, first.success, false)
    // While a fault harms only some requests, such as those for one node, an answer is no news.
    if (ender === undefined && !isLast && (!isFinalKnown || isStuckAfter(blame.log, first.client, atUs)))
      continue
    if (ender === undefined && [...lines.values()].flat().some(({ line }) => line.row === row)) continue
    const later = own.flatMap(({ harms }) =>
      harms.filter((each) => row < each.row && each.row <= playheadRow),
    )
    const line: Consequence = {
      text: `${first.client} got ${describeAnswer(blame.log, first, first.success)}${isLast ? '' : describeRelapse(later)}`,
      tone: 'event',
      topic: RECOVERY,
      isState: true,
      row,
      atUs,
    }
    lines.set(ender ?? cause, [{ line, rank: 0 }])
  }
  return lines
}

/** Returns the first success of any of these clients after its first harm. */
function findFirstSuccess(
  log: FindingLog,
  episodes: readonly Episode[],
  lastUs: number,
): (Episode & { readonly success: Success }) | undefined {
  const [first] = episodes
    .flatMap(({ cause, client, harms }) => {
      const [success] = listComparable(log, { cause, client, harms }, harms[0]!.seenUs, lastUs)
      return success === undefined ? [] : [{ cause, client, harms: harms.slice(0, 1), success }]
    })
    .sort((a, b) => a.success.row - b.success.row)
  return first
}

/**
 * Finds the client's first success after its last harm. While the fault still harms some requests and spares others,
 * a success is no recovery.
 */
function findRecovery(
  blame: Blame,
  actions: readonly Action[],
  episode: Episode,
  lastUs: number,
): Success | undefined {
  const { log } = blame
  const { cause, client, harms } = episode
  const lastHarmUs = harms.at(-1)!.seenUs
  // Under load, some requests succeed between failures, so the failures must be seen to stop.
  const isFailing = () =>
    countFailures(log, lastHarmUs + 1, lastHarmUs + SECOND_US) > 0 || isLull(log, actions, lastHarmUs, lastUs)
  if (client === undefined && (lastUs - lastHarmUs < SECOND_US || isFailing())) return undefined
  const fromUs = Math.max(lastHarmUs, findEndUs(blame, actions, episode, lastUs))
  if (fromUs > lastUs) return undefined
  // Damage that outlasts every fault, such as a corrupt read model, does not keep requests from succeeding.
  const isBlocked = (us: number) =>
    (client === undefined || cause.untilUs === cause.atUs || log.tickAt(us)?.effects !== null) &&
    isStuckAfter(log, client, us)
  // A late answer ends an outage. If the client was served in between, or only slowed down, only a timely answer is news.
  const isSlowed = (each: Action) =>
    isDegradation(each) && each.atUs <= lastHarmUs && lastHarmUs < each.untilUs
  const wasServed =
    (isStallOnly(episode) && actions.some(isSlowed)) ||
    listSuccesses(log, client, harms[0]!.seenUs, lastHarmUs - 1).some((each) => !isOfOtherKind(harms, each))
  const maxLatencyUs = wasServed && isStallOnly(episode) ? STALL_MARGIN_US : Number.POSITIVE_INFINITY
  const lateRow = wasServed ? harms.reduce((last, { wait }) => Math.max(last, wait?.endRow ?? -1), -1) : -1
  // A timely request that was sent before the relief may not have needed it.
  const sinceUs = (wasServed && findRelief(actions, episode, lastUs)?.atUs) || 0
  const successes = listComparable(log, episode, fromUs, lastUs).filter(
    (each) => each.atUs - each.latencyUs >= sinceUs,
  )
  const isNormal = (each: Success) =>
    each.row > lateRow &&
    each.latencyUs < maxLatencyUs &&
    !isBlocked(each.seenUs) &&
    !isForOtherKey(log, harms, each)
  return successes.find(
    (each) => isNormal(each) && !(wasServed && isLate(log, each)) && !wasSpared(log, episode, each),
  )
}

/** The time until which a fault could still harm a client, even if the client's requests happened to avoid it. */
function findEndUs(
  { log, oracle }: Blame,
  actions: readonly Action[],
  episode: Episode,
  lastUs: number,
): number {
  const { cause, client, harms } = episode
  // Another fault can hide this one's harm, so only the calm before it counts.
  const hiddenUs = actions.find((each) => each.atUs > harms.at(-1)!.seenUs && each.untilUs > each.atUs)?.atUs
  if (client === undefined)
    return isBetweenBursts(episode, Math.min(lastUs, hiddenUs ?? lastUs)) ? cause.untilUs : 0
  if (isDegradation(cause))
    return (
      findRelief(actions, episode, lastUs)?.atUs ??
      (isWorkedAround(log, episode, lastUs) ? 0 : findLastingUs(actions, cause))
    )
  const isIntermittent =
    listSuccesses(log, client, harms[0]!.seenUs, harms.at(-1)!.seenUs).length > harms.length
  if (!isIntermittent) return 0
  const next = actions.slice(actions.indexOf(cause) + 1).find(({ isRequest }) => !isRequest)
  if (next === undefined || !isEndedBy(cause, next) || next.atUs > lastUs || next.atUs < harms.at(-1)!.seenUs)
    return 0
  const untilUs = next.atUs + oracle.aheadUs
  const isAlike = (first: Finding) =>
    first.node === client && harms.some(({ topic }) => topic === first.topic)
  return oracle.logWithout(next, untilUs).countAll(isAlike, next.atUs, untilUs) > 0 ? next.atUs : 0
}

/** True if something still blocks requests after `us`, unless it concerns only other clients. */
function isStuckAfter(log: FindingLog, client: string | undefined, us: number): boolean {
  const concernsClient = ({ text, clients }: Condition) => {
    const named = clients ?? text.split(/[^\w-]+/).filter((word) => log.clients.has(word))
    return client === undefined || named.length === 0 || named.includes(client)
  }
  // The next check may show that the system was no longer stuck, unless an action came first.
  const isActedOn = [...log.occurrences.values()].some(({ atUs }) => us < atUs && atUs <= us + TICK_US)
  return (isActedOn ? [us] : [us, us + TICK_US]).every((at) => log.tickAt(at)?.blocking.some(concernsClient))
}

/** Returns the action without which the success would not have occurred or, if `isFinal`, the harm would have gone on. */
function findEnder(
  { oracle, log: actual }: Blame,
  actions: readonly Action[],
  episode: Episode,
  { seenUs, latencyUs, wait }: Success,
  isFinal: boolean,
): Action | undefined {
  const { cause, client, harms } = episode
  const untilUs = seenUs + oracle.aheadUs
  const isNeeded = (action: Action) => {
    const log = oracle.logWithout(action, untilUs)
    const isSentAfter = client === undefined || action.atUs <= seenUs - latencyUs
    const isItsHarm = (first: Finding) => requestHarmOf(first) !== null && first.node === client
    const isSpared = (harms: FindingLog) =>
      [...harms.topics.values()].every((series) =>
        series
          .between(seenUs - latencyUs, untilUs)
          .every((each) => !wait || !isSameRequest(each.wait?.request, wait.request)),
      )
    return (
      (isFinal && isSpared(actual) && !isSpared(log)) ||
      listSuccesses(log, client, Math.max(action.atUs, harms.at(-1)!.seenUs), seenUs + SECOND_US).length ===
        0 ||
      (isFinal &&
        ((isSentAfter && log.countAll(isItsHarm, seenUs, untilUs) > 0) || isStuckAfter(log, client, seenUs)))
    )
  }
  // A new fault can end an outage, as crashing a deaf leader does. In a working system it only shifts the timing.
  const canHelp = ({ atUs, untilUs }: Action) =>
    untilUs === atUs ||
    client === undefined ||
    (isStuckAfter(actual, client, atUs - 1) && !actual.tickAt(seenUs + TICK_US)?.blocking.length)
  const later = actions
    .slice(actions.indexOf(cause) + 1)
    .filter((each) => !each.isRequest && each.atUs <= seenUs && (each.ends.length > 0 || canHelp(each)))
  const repair = later.find((each) => each.atUs === cause.untilUs && !isDegradation(each))
  const isSlowdownEnded = repair && client !== undefined && isDegradation(cause)
  if (
    isSlowdownEnded &&
    !isWorkedAround(actual, episode, seenUs) &&
    !isAnsweredUnrepaired(oracle, repair, episode, seenUs)
  )
    return repair
  // An action that was followed by a success and then by more harm has not ended that harm, unless it ended the fault.
  // A client with several requests in flight can be harmed after a success, so what counts is when the request began.
  const lastStartUs = harms.at(-1)!.wait?.request.invokedUs ?? harms.at(-1)!.seenUs
  const isInTime = (action: Action) =>
    action === repair ||
    listSuccesses(actual, client, action.atUs, lastStartUs).length === 0 ||
    client === undefined
  return later.filter(isInTime).slice(-MAX_TESTED).findLast(isNeeded)
}
