// Words a recovery so that it claims no more than the answers that mark it.

import { listNodes } from '../../../kit/account/reachability.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Action } from './actions.ts'
import { isBlocked } from './attempts.ts'
import type { Ranked } from './consequences.ts'
import { type Episode, endsWithStall, isStallOnly, listSuccesses } from './episodes.ts'
import { type Finding, type FindingLog, isSafetyHarm, requestHarmOf, type Success } from './findings.ts'
import { SECOND_US } from './replay.ts'

export const RECOVERY = 'recovery'
export const MORE_HARM = 'some later requests were still slow or unsuccessful'
/** A recovery that comes this long after its repair or the last harm is explained. */
const NOTABLE_GAP_US = 800_000

export interface Recovery extends Episode {
  readonly success: Success
  readonly owner: Action
  /** What recovered: "Requests", or only "Reads" or "Writes". */
  readonly noun: string
  /** True if another fault was already in force, and harmed the client afterwards. */
  readonly isTemporary: boolean
}

export function describeRecovery(log: FindingLog, own: readonly Recovery[]): Ranked {
  const successes = own.map(({ success }) => success).sort((a, b) => a.row - b.row)
  const { row, atUs } = findSampledEnd(own.at(-1)!) ?? successes[0]!
  const last = successes.at(-1)!
  const clients = [...new Set(own.flatMap(({ client }) => client ?? []))].sort()
  const { noun, isTemporary } = own[0]!
  const subject =
    clients.length > 0 && clients.length < log.clients.size ? `${noun} from ${listNodes(clients)}` : noun
  const first = own.find(({ success }) => success === successes[0])!
  const mechanism = explainEarlierAnswer(log, first) ?? explainGap(first)
  const text = isTemporary
    ? `${listNodes(clients)} got an answer again, but ${MORE_HARM}`
    : `${subject} ${describeChange(log, own)}`
  const until = last.row > row && clients.length > 0 && { until: { row: last.row, atUs: last.atUs } }
  return {
    line: {
      text,
      tone: isTemporary ? 'event' : 'safe',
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

/** Under load only a sample of the successes is recorded, so the last failure marks the recovery more precisely. */
function findSampledEnd({ client, harms, success, owner }: Recovery): Finding | undefined {
  const last = harms.at(-1)!
  const isClose = success.seenUs - last.seenUs < SECOND_US && last.atUs > owner.atUs
  return client === undefined && isClose ? last : undefined
}

/** Distinguishes the end of an outage from the end of a period in which only some requests were harmed. */
function describeChange(log: FindingLog, own: readonly Recovery[]): string {
  const wasServed = ({ client, harms, success }: Recovery) =>
    listSuccesses(log, client, harms[0]!.seenUs, success.seenUs - 1).length > 0
  if (own.some((each) => each.client !== undefined && isWrong(log, each)))
    return 'were answered again, but not always correctly'
  if (
    own.every(
      (each) =>
        isStallOnly(each) || (endsWithStall(each) && wasServed(each) && each.success.latencyUs < SECOND_US),
    )
  )
    return 'took less than 1 s again'
  if (!own.every(wasServed))
    return own.some(({ success }) => success.isDeclined) ? 'were answered again' : 'succeeded again'
  // Latency can stay high while a queue drains, so this does not claim that service is normal.
  const hasFailed = own.some(
    ({ client, harms }) => client === undefined && requestHarmOf(harms.at(-1)!) === 'errors',
  )
  return hasFailed ? 'stopped failing' : 'were answered within the timeout again'
}

/** True if the client's first answer after its recovery was itself an anomaly, such as a stale read. */
function isWrong(log: FindingLog, { success: { row, atUs } }: Recovery): boolean {
  return [...log.topics.values()].some((series) =>
    series.between(atUs, atUs).some((each) => each.row === row && isSafetyHarm(each)),
  )
}

/** An answer during a fault that harms only some requests is no recovery, but the line must not deny that answer. */
function explainEarlierAnswer(log: FindingLog, { client, harms, success, noun }: Recovery): string | null {
  if (client === undefined || noun !== 'Requests') return null
  const earlier = listSuccesses(log, client, harms.at(-1)!.seenUs, success.seenUs - 1).find(({ wait }) =>
    harms.every((each) => each.wait !== wait),
  )
  return earlier
    ? `${client} had already got an answer at ${milliseconds(earlier.atUs)} ms, while other requests were still at risk.`
    : null
}

/** A client notices a repair only at its next attempt, which makes a recovery look slower than it was. */
function explainGap({ owner, cause, harms, success }: Recovery): string | null {
  const { wait, client, atUs, latencyUs } = success
  const sinceUs = owner === cause ? harms.at(-1)!.seenUs : owner.atUs
  if (wait === undefined || atUs - sinceUs < NOTABLE_GAP_US) return null
  const { name, attempts, request } = wait
  if (request.invokedUs >= sinceUs)
    return `That began with ${client}’s ${name}, which was sent at ${milliseconds(request.invokedUs)} ms and took ${milliseconds(latencyUs)} ms.`
  const retry = attempts.latestAt(success.row)[0]
  if (retry === undefined || retry.sentUs - sinceUs < (atUs - sinceUs) / 2) return null
  return attempts.latestAt(retry.row - 1).every((each) => isBlocked(each, retry.row))
    ? `${client} was waiting out a timeout, and sent its successful retry to ${retry.server} only at ${milliseconds(retry.sentUs)} ms.`
    : null
}
