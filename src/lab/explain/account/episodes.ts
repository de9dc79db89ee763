// Groups failed and late requests by their cause and their client.

import type { Playhead } from '../../run/timeline/seek.ts'
import { type Action, isDegradation, isRandomFault } from './actions.ts'
import {
  countFailures,
  type Finding,
  type FindingLog,
  requestHarmOf,
  type Success,
  sumCounts,
  type Wait,
} from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import { SECOND_US } from './replay.ts'

/** Harm that resumes after this long without any is a new episode, which can have a new cause. */
export const MIN_CALM_US = 2_000_000
/** Harm that comes in bursts has ended only after a calm this many times its longest pause. */
const MIN_CALM_TO_PAUSE_RATIO = 2
const MAX_STRAGGLERS = 20
const MAX_LULL_US = 3_000_000
const MAX_STRAGGLER_SHARE = 0.02

/** The requests of one client that one action harmed. Under load, all users count as one client without a name. */
export interface Episode {
  readonly cause: Action
  readonly client: string | undefined
  readonly harms: readonly Finding[]
  /** The isolated harms that followed `harms`, under load. */
  readonly stragglers?: readonly Finding[]
}

export function listEpisodes(
  cause: Action,
  findings: readonly Finding[],
  playhead: Playhead,
): readonly Episode[] {
  const all = findings
    .filter((each) => requestHarmOf(each) !== null && !each.isAfterRecovery)
    .sort((a, b) => a.row - b.row)
  // A harm that is still to come does not withhold a recovery that has already lasted.
  const past = all.filter(({ row }) => row <= playhead.row)
  const harms = playhead.us - (past.at(-1)?.seenUs ?? playhead.us) > TOLERANCE_US ? past : all
  const clients = new Set(harms.map(({ node }) => node))
  return [...clients].map((client) => {
    const own = harms.filter(({ node }) => node === client)
    const end = client === undefined ? findEndOfBulk(own) : own.length
    return { cause, client, harms: own.slice(0, end), stragglers: own.slice(end) }
  })
}

/** A few isolated harms must not make an outage seem to have lasted until the last of them. */
function findEndOfBulk(harms: readonly Finding[]): number {
  let left = Math.min(MAX_STRAGGLERS, MAX_STRAGGLER_SHARE * sumCounts(harms))
  let end = harms.length
  for (let i = harms.length - 1; i > 0 && harms[i]!.count <= left; i--) {
    left -= harms[i]!.count
    if (harms[i]!.seenUs - harms[i - 1]!.seenUs > SECOND_US) end = i
  }
  return end
}

/** Lists the client's answers in a period. */
export function listSuccesses(
  log: FindingLog,
  client: string | undefined,
  fromUs: number,
  untilUs: number,
): Success[] {
  return log.successes.between(fromUs, untilUs).filter((each) => (client ?? each.client) === each.client)
}

/** True if the answer came after the client timeout. */
export function isLate(log: FindingLog, { wait, atUs, latencyUs }: Success): boolean {
  const isItsDelay = (each: Finding) => each.wait === wait && requestHarmOf(each) === 'slow'
  return (
    wait !== undefined &&
    [...log.topics.values()].some((series) => series.between(atUs - latencyUs, atUs).some(isItsDelay))
  )
}

/** True if the fault's harm has paused before, and the calm since then is not clearly longer than those pauses. */
export function isBetweenBursts({ cause, harms }: Episode, lastUs: number): boolean {
  const pauseUs = harms.reduce(
    (most, { seenUs }, i) => Math.max(most, seenUs - (harms[i - 1]?.seenUs ?? seenUs)),
    0,
  )
  const calmUs = Math.min(lastUs, cause.untilUs) - harms.at(-1)!.seenUs
  return pauseUs >= SECOND_US && calmUs < MIN_CALM_TO_PAUSE_RATIO * pauseUs
}

export function isStallOnly({ harms }: Episode): boolean {
  return harms.every((each) => requestHarmOf(each) === 'stalls')
}

/** If the last harm was a mere long wait, requests were already within the timeout before it ended. */
export function endsWithStall({ harms }: Episode): boolean {
  return requestHarmOf(harms.at(-1)!) === 'stalls'
}

/** True for a read if only writes were harmed, and the reverse. */
export function isOfOtherKind(harms: readonly Finding[], { f }: Success): boolean {
  return harms.every(({ wait }) => wait !== undefined && (wait.f === 'read') !== (f === 'read'))
}

/** While only some keys are blocked, a quick answer may be about one of the others. */
export function isForOtherKey(log: FindingLog, harms: readonly Finding[], success: Success): boolean {
  return (
    success.wait !== undefined &&
    harms.every(({ wait }) => wait?.key !== success.wait!.key) &&
    !isLate(log, success) &&
    log.tickAt(success.atUs - success.latencyUs)!.blocking.some(({ isPartial }) => isPartial)
  )
}

/** Lists the answers that can show a recovery. A read at another consistency level has other needs than the harmed ones. */
export function listComparable(
  log: FindingLog,
  { cause, client, harms }: Episode,
  fromUs: number,
  untilUs: number,
): Success[] {
  const levels = harms.flatMap(({ wait }) => (wait?.f === 'read' ? [wait.level] : []))
  const all = listSuccesses(log, client, fromUs, untilUs)
  const isOtherLevel = ({ wait }: Success) =>
    wait?.f === 'read' && levels.length > 0 && !levels.includes(wait.level)
  // After the repair of an outage that hit writes too, any read counts, unless its level had been working all along.
  const wasTotal =
    levels.length < harms.length &&
    !listSuccesses(log, client, harms[0]!.seenUs, harms.at(-1)!.seenUs).some(isOtherLevel)
  if (wasTotal) return all.filter((each) => !isOtherLevel(each) || each.atUs > cause.untilUs)
  // If only reads at one particular level were harmed, a write says nothing about them either.
  const omitsWrites = levels.length === harms.length && all.some(isOtherLevel)
  return all.filter((each) => !isOtherLevel(each) && (each.f === 'read' || !omitsWrites))
}

/** True if the harmed requests were all answered in the end, and none of them by the server behind this success. */
function usesOtherServer(harms: readonly Finding[], success: Success): boolean {
  const serverOf = (wait?: Wait) => wait?.attempts.latestAt(success.row)[0]?.server
  return harms.every(({ wait }) => wait?.answer !== undefined && serverOf(wait) !== serverOf(success.wait))
}

/** True if only reads or only writes were harmed, and this success is of the other kind, which worked all along. */
export function wasSpared(log: FindingLog, { cause, client, harms }: Episode, success: Success): boolean {
  // While the fault lasts, a write to one server does not show that reads from another have recovered, or the reverse.
  const latest = harms.slice(-1)
  if (success.atUs < cause.untilUs && isOfOtherKind(latest, success) && usesOtherServer(latest, success))
    return true
  if (!isOfOtherKind(harms, success)) return false
  const fromUs = harms[0]!.seenUs
  const isOther = (each: Success) => isOfOtherKind(harms, each)
  if (listSuccesses(log, client, fromUs, success.seenUs - 1).some(isOther)) return true
  // While the fault lasts, only a request of the harmed kind, from any client, shows that the system works around it.
  const isWorkedAround =
    !log.successes.between(harms.at(-1)!.seenUs, success.seenUs).every(isOther) &&
    !usesOtherServer(harms, success)
  if (success.atUs < cause.untilUs && (isDegradation(cause) || !isWorkedAround)) return true
  const served = log.successes.between(Math.min(fromUs, cause.atUs + SECOND_US), harms.at(-1)!.seenUs)
  // After the repair, other clients' requests are evidence only if the fault singled out one kind for them too.
  const othersHarms = [...log.topics.values()]
    .flatMap((series) => series.between(cause.atUs, success.seenUs))
    .filter((each) => requestHarmOf(each) !== null && each.node !== client)
  const isShared = served.every(isOther) && othersHarms.length > 0 && isOfOtherKind(othersHarms, success)
  const isGeneral = success.atUs < cause.untilUs || isShared
  return served.some((each) => isOther(each) && (each.client === client || isGeneral))
}

/** Under a slowdown or random loss, successes and failures alternate, unless the system works around the slow node. */
export function isAlternating(log: FindingLog, cause: Action, { atUs }: Success, lastUs: number): boolean {
  if (!isDegradation(cause) || atUs >= cause.untilUs) return false
  const untilUs = atUs + MIN_CALM_US
  if (isRandomFault(cause) || untilUs > Math.min(lastUs, cause.untilUs)) return true
  return log.countAll((first) => requestHarmOf(first) !== null, atUs, untilUs) > 0
}

/** Under load, true if many requests fail again soon after `us`, without a further action. */
export function isLull(log: FindingLog, actions: readonly Action[], us: number, lastUs: number): boolean {
  const nextUs = actions.find(({ atUs, isRequest }) => atUs > us && !isRequest)?.atUs ?? lastUs
  return countFailures(log, us + 1, Math.min(us + MAX_LULL_US, nextUs, lastUs)) > MAX_STRAGGLERS
}
