// Checks that a flow's rows stay right after a drill has ended: when they expire, or are written again much later.

import { type Component, type Flow, findComponent, type Hop } from '../../../src/design/design.ts'
import { isQueueKind } from '../../../src/design/kinds.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { S } from '../../../src/kit/util/time.ts'
import { reachableHops } from '../compile/flowCalls.ts'
import { MAX_POST_AGE_US } from '../measure/invariants/feeds.ts'
import { GRACE_US, NETWORK } from '../model/actions/population.ts'
import { followHops, isShortLived, listCertainHops, listFeedHops, listRecordHops } from './records.ts'
import type { GradedDesign } from './roles.ts'

const CONDITIONAL = ['insert', 'update', 'increment']

const keyOf = ({ options }: Hop): unknown => options?.key ?? 'subject'

function isBlindWrite({ hops }: Flow, hop: Hop): boolean {
  const readsFirst = hops
    .slice(0, hops.indexOf(hop))
    .some((each) => each.to === hop.to && each.operation === 'read')
  return (hop.operation ?? 'write') === 'write' && !readsFirst
}

/** A reservation that expires must hand over to a permanent row, whose write is conditional. */
export function checkReservation(graded: GradedDesign, flow: Flow): string | null {
  const hops = reachableHops(graded.design, flow)
  const componentAt = ({ to }: Hop) => findComponent(graded.design, to)!
  const isRandom = (hop: Hop) =>
    hop.operation === 'id' && componentAt(hop).kind === 'service' && hop.options?.generator !== 'snowflake'
  const subject =
    actionOf(flow) === 'request-ride'
      ? 'driver'
      : actionOf(flow) === 'shorten' && hops.some(isRandom) && 'code'
  const isClaim = (hop: Hop) => keyOf(hop) === 'subject' || (keyOf(hop) === 'id' && subject === 'code')
  const lock = hops.find(
    (hop) =>
      isClaim(hop) &&
      !isBlindWrite(flow, hop) &&
      (isShortLived(hop) || (hop.operation === 'insert' && componentAt(hop).kind === 'cache')),
  )
  if (
    !subject ||
    !lock ||
    listRecordHops(graded, flow).some((hop) => isClaim(hop) && CONDITIONAL.includes(hop.operation!))
  )
    return null
  return `In “${flow.name}”, only a temporary row at ${lock.to} reserves the ${subject}. If that expires or is lost, even between a read and a write, another request gets the same ${subject}. Insert a permanent row keyed by the ${subject}.`
}

export function checkCounter({ design }: GradedDesign, flow: Flow): string | null {
  const isCached = ({ to }: Hop) => findComponent(design, to)!.kind === 'cache'
  const certain = listCertainHops(design, flow)
  // Each of these steps replaces the request's id, so the last one makes the code.
  const counter = flow.hops
    .filter(({ operation }) => operation === 'increment' || operation === 'id')
    .findLast((hop) => isCached(hop) || certain.includes(hop))
  return counter && isCached(counter) && actionOf(flow) === 'shorten'
    ? `In “${flow.name}”, the counter exists only in the cache ${counter.to}. After a restart, it repeats every code ever issued. Keep it in a replicated database.`
    : null
}

export function checkPaymentRows(graded: GradedDesign, flow: Flow): string | null {
  if (actionOf(flow) !== 'pay') return null
  const optionsOf = (name: string) => findComponent(graded.design, name)!.options
  const expiring = reachableHops(graded.design, flow).find(
    (hop) =>
      isShortLived(hop) &&
      hop.operation === 'write' &&
      listRecordHops(graded, flow).some(({ to }) => to === hop.to),
  )
  if (expiring)
    return `In “${flow.name}”, a write to ${expiring.to} has a TTL under a day, so the payment’s record expires. Remove the TTL.`
  const [first] = listRecordHops(graded, flow)
  if (first === undefined || optionsOf(first.to).idempotencyKeys || optionsOf(first.from).idempotencyKeys)
    return null
  const advice = 'Use an insert, keyed by the payment.'
  if (keyOf(first) === 'id')
    return `In “${flow.name}”, ${first.to} keys the record by a generated id, so each retry records the payment again. ${advice}`
  const precedesCharge = flow.hops
    .slice(flow.hops.indexOf(first))
    .some(({ to }) => optionsOf(to).chargesCards)
  return precedesCharge && isBlindWrite(flow, first)
    ? `In “${flow.name}”, a late retry overwrites “charged” at ${first.to} with “pending”. ${advice}`
    : null
}

/** A drill exposes any shorter TTL. */
const expiresUnseen = (ttlUs: number): boolean => ttlUs >= GRACE_US && ttlUs < MAX_POST_AGE_US

export function checkPostRows(graded: GradedDesign, flow: Flow): string | null {
  if (actionOf(flow) !== 'post' && actionOf(flow) !== 'celebrity-post') return null
  const feeds = listFeedHops(graded.design, flow)
  const replacesList = (hop: Hop) =>
    keyOf(hop) === 'subject' && hop.operation !== 'append' && hop.operation !== 'update'
  const [lossy] = [listRecordHops(graded, flow), feeds].filter((hops) => hops.every(replacesList)).flat()
  if (lossy)
    return `In “${flow.name}”, the row at ${lossy.to} is a whole list, and a plain ${lossy.operation ?? 'write'} can lose posts from it. Use Append.`
  if (feeds.length === 0) return null
  const flaws = feeds.map(({ to }) => describeFeedLoss(findComponent(graded.design, to)!))
  if (flaws.every(Boolean))
    return `The feeds exist only in ${feeds[0]!.to}, ${flaws[0]}, and nothing rebuilds them. Raise that limit, or keep them in a database.`
  return checkFanOutQueue(graded, flow, feeds[0]!)
}

function describeFeedLoss({ count, options: { ttlUs, entries } }: Component): string | null {
  if (expiresUnseen(Number(ttlUs))) return `whose TTL is under ${MAX_POST_AGE_US / S} s`
  return entries && count * Number(entries) < NETWORK.users
    ? `which has room for ${count * Number(entries)} of them`
    : null
}

/** Posts are too rare for a drill's fault to catch one halfway. */
function checkFanOutQueue(graded: GradedDesign, flow: Flow, feed: Hop): string | null {
  const earlier = flow.hops.slice(0, flow.hops.indexOf(feed))
  // A post that another consumer of the queue stores is already durable.
  const isBehindQueue = (hop: Hop) =>
    !followHops(
      graded.design,
      flow,
      ({ to }) => !isQueueKind(findComponent(graded.design, to)!.kind),
    ).includes(hop)
  if (!listRecordHops(graded, flow).some((hop) => earlier.includes(hop) || isBehindQueue(hop)))
    return `“${flow.name}” fans a post out before storing it, so feeds can show a post that was never stored. Store it first.`
  const slow = earlier.find(
    ({ to }) => Number(findComponent(graded.design, to)!.options.visibilityUs) >= GRACE_US,
  )
  return slow
    ? `If a worker crashes, its post waits out the visibility timeout of ${slow.to}. Set that below ${GRACE_US / S} s.`
    : null
}
