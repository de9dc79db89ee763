// The invariants of a chat: messages arrive, they are shown in order, and presence is right.

import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { isIdSource } from '../../model/actions/rows.ts'
import { isConfirmed, type Request, readsOf, writesOf } from './history.ts'
import {
  byDesign,
  bySubject,
  type Explanation,
  explainWith,
  type Invariant,
  type Reason,
  type Violation,
} from './invariant.ts'

/** A user whose last confirmed heartbeat is older than this may be shown either way. */
const RECENT_HEARTBEAT_US = 1.5 * S

const isDelivered = (message: Request): boolean => isConfirmed(message) && message.told!.kind === 'pushed'
const ackRowOf = ({ answered }: Request): number => answered?.row ?? Number.POSITIVE_INFINITY

/** A message must be shown after every message of its conversation that was acknowledged before it was sent. */
export const misorderedMessages: Invariant = {
  action: 'send-message',
  noun: 'misordered message',
  check: ({ requestsOf }) =>
    [...bySubject(requestsOf('send-message').filter(isDelivered)).values()].flatMap(findOvertakers),
}

function findOvertakers(messages: Request[]): Violation[] {
  const lastFirst = messages.sort(
    ({ told: a }, { told: b }) => (b!.data.id ?? 0) - (a!.data.id ?? 0) || b!.row - a!.row,
  )
  let oldestBelow = lastFirst[0]!
  return lastFirst.flatMap((message) => {
    const overtaken = oldestBelow
    if (ackRowOf(message) < ackRowOf(oldestBelow)) oldestBelow = message
    if (ackRowOf(overtaken) > message.sent.row) return []
    const at = overtaken.told!.row > message.told!.row ? overtaken.told! : message.told!
    return { at, explain: () => explainOrder(overtaken, message) }
  })
}

const ID_ORDERS = {
  random: 'Recipients sort by id, and random ids have no order.',
  snowflake:
    'Recipients sort by id, and Snowflake ids from the same clock tick have no order across servers.',
  range: 'Recipients sort by id, and each server counts within its own range.',
}

function explainOrder(earlier: Request, later: Request): Explanation {
  const summary = `In conversation ${later.subject}, message ${numberOf(later.id)} is shown above message ${numberOf(earlier.id)}, which was acknowledged before message ${numberOf(later.id)} was sent.`
  return explainWith(summary, explainNumbering(earlier, later), [earlier, later])
}

function explainNumbering(earlier: Request, later: Request): Reason {
  if (later.told!.data.id === undefined)
    return {
      text: 'It reached the recipient without a sequence number (from an atomic increment) to sort by, and nothing kept the deliveries in order.',
    }
  const numbered = earlier.events.find(({ data }) => data.id === earlier.told!.data.id)!
  const made = later.events.find(({ data }) => data.id === later.told!.data.id)!
  if (numbered.row > (made.kind === 'generated' ? made.row : ackRowOf(earlier)))
    return { text: 'The earlier one got its number only after it was acknowledged.' }
  if (made.kind !== 'generated') {
    const counter = writesOf(later).find(({ key }) => isIdSource(key))
    return {
      text: `The counter went back or stood still: the earlier message got ${earlier.told!.data.id}, and the later one ${later.told!.data.id}.`,
      ...(counter && { cause: { kind: 'lostWrite', box: counter.box } }),
    }
  }
  const skewUs =
    numbered.kind === 'generated' ? numbered.wallUs - numbered.atUs - (made.wallUs - made.atUs) : 0
  if (made.generator !== 'snowflake' || skewUs < MS) return byDesign(ID_ORDERS[made.generator])
  const skew = `${Math.round(skewUs / MS)} ms`
  return {
    text: `Recipients sort by Snowflake id, which starts with a timestamp, and ${made.node === numbered.node ? `the clock of ${made.node} went back ${skew} between the two` : `clock skew put ${made.node} ${skew} behind ${numbered.node}`}.`,
    cause: { kind: 'clock', node: made.node },
  }
}

export const undeliveredMessages: Invariant = {
  action: 'send-message',
  noun: 'undelivered message',
  check: ({ requestsOf, deadlineFor }) =>
    requestsOf('send-message').flatMap((message) => {
      const { answered, sent, told, id } = message
      const at = answered && answered.data.verdict !== 'declined' && deadlineFor(answered)
      if (!at || (isDelivered(message) && told!.row <= at.row)) return []
      const summary = `Message ${numberOf(id)} was acknowledged, but had not reached its recipient ${GRACE_US / S} s later.`
      const text = sent.awaitsPush ? '' : 'The flow calls no service that notifies users.'
      return { at, explain: () => explainWith(summary, { text }, [message]) }
    }),
}

export const wrongPresence: Invariant = {
  action: 'check-presence',
  noun: 'wrong presence check',
  check({ requestsOf }) {
    const heartbeats = bySubject(requestsOf('heartbeat'))
    return requestsOf('check-presence').flatMap((check) =>
      check.answered ? checkPresence(check, heartbeats.get(check.subject) ?? []) : [],
    )
  },
}

function checkPresence(check: Request, heartbeats: readonly Request[]): Violation[] {
  const [asked, at] = [check.sent, check.answered!]
  if (at.data.value !== undefined) {
    const last = heartbeats.findLast(({ sent }) => sent.row < at.row)
    return last && asked.atUs - last.sent.atUs > GRACE_US
      ? [{ at, explain: () => explainPresence(last, check, true) }]
      : []
  }
  const last = heartbeats.findLast((each) => ackRowOf(each) < asked.row)
  const isOnline =
    last && at.atUs - last.sent.atUs < RECENT_HEARTBEAT_US && asked.atUs - heartbeats[0]!.sent.atUs > GRACE_US
  return isOnline ? [{ at, explain: () => explainPresence(last, check, false) }] : []
}

function explainPresence(heartbeat: Request, check: Request, isShownOnline: boolean): Explanation {
  const ageUs = check.answered!.atUs - heartbeat.sent.atUs
  const [write] = writesOf(heartbeat)
  const ttlUs = write?.access.ttlUs
  const isTtlWrong = ttlUs !== undefined && (isShownOnline ? ttlUs > GRACE_US - S : ttlUs < ageUs)
  const cause =
    write === undefined
      ? 'That heartbeat wrote nothing.'
      : isTtlWrong
        ? `The row’s TTL is ${ttlUs / S} s.`
        : isShownOnline && ttlUs === undefined
          ? 'A client that vanishes never clears its row, and the write sets no TTL.'
          : `The check got its answer from ${readsOf(check).at(-1)?.node ?? 'a cache'}, which did not have the current row.`
  const summary = `User ${check.subject} was shown as ${isShownOnline ? 'online' : 'offline'} ${(ageUs / S).toFixed(1)} s after their last heartbeat.`
  return explainWith(summary, { text: cause }, [heartbeat, check])
}
