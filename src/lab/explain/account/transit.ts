// Adds what the network did to the reason for a wait. A system knows whom a request waits for, but not what delays the message.

import type { World } from '../../../engine/world.ts'
import { faultsDuring } from '../../../kit/account/faultHistory.ts'
import { haltedStatusOf } from '../../../kit/account/reachability.ts'
import type { AccountWords } from '../../../kit/account/words.ts'
import {
  findLatency,
  hasFault,
  hasLatencyBetween,
  hasLinkFault,
  isSlow,
  meanLatencyUs,
  meanRoundTripUs,
} from '../../../kit/explain/delivery.ts'
import { clientTimeoutUs } from '../../../kit/outcome/measure.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Attempt, isBlocked } from './attempts.ts'
import { type Delay, TICK_US, type Wait } from './findings.ts'
import { IN_TRANSIT, mentionsFault } from './requestStory.ts'

type Flight = ReturnType<World['inFlight']>[number]

/** A message counts as delayed if it takes this much longer than its link's latency. */
const MIN_EXTRA_US = 100_000
/** A retry that comes sooner after a repair needs no explanation. */
const MIN_RETRY_LAG_US = 500_000

export function withTransitFault(sampled: Delay, wait: Wait, world: World): Delay {
  const delay = withUnsentMessages(withSlowAttempt(sampled, wait, world), wait, world)
  const own = withClientLinkFault(delay, wait, world)
  if (own !== delay || mentionsFault(delay)) return own
  const [holdup] = listAwaited(delay, wait, world).flatMap((flight) => describeHoldup(flight, world) ?? [])
  const cause = holdup ?? describeEndedHalt(delay, wait, world)
  return cause === undefined ? delay : { ...delay, text: `${delay.text}; ${cause}` }
}

/** Whatever is wrong at the server, it does not hold up a request that has yet to get there. */
function withSlowAttempt(delay: Delay, { attempts }: Wait, world: World): Delay {
  const attempt = attempts.findOnly()
  const flight = delay.isBlocked && attempt && world.inFlight().find(({ id }) => id === attempt.message)
  if (!flight || flight.doom !== null || flight.isHeld || flight.arrivesUs <= delay.seenUs) return delay
  return flight.arrivesUs - flight.sentUs < TICK_US
    ? delay
    : { ...delay, text: `the request was on its way to ${flight.to}`, isBlocked: false }
}

/** A server can seem to wait for replies to messages that the engine still holds until an fsync finishes. */
function withUnsentMessages(delay: Delay, { attempts, request }: Wait, world: World): Delay {
  const [attempt, ...others] = attempts.latestAt(world.row)
  if (attempt === undefined || others.length > 0 || !hasFault(world, 'slowDisk', attempt.server)) return delay
  const { server } = attempt
  const receivers = world.nodes
    .find(({ id }) => id === server)!
    .outbox.filter(({ cause }) => cause === attempt.deliveredRow)
    .map(({ to }) => world.nodes[to]!.id)
    .filter((id) => id !== request.client)
  const words = delay.text.split(/[^\w-]+/)
  const isNews = receivers.some((id) => words.includes(id) || !mentionsFault(delay))
  const text = `${delay.text}; ${server}’s messages for this request had not left yet, because they were queued behind an fsync on its slow disk`
  return isNews ? { ...delay, text } : delay
}

/** A system sees only the present, and so not that a node which it names was halted earlier in the same attempt. */
function describeEndedHalt({ text }: Delay, { attempts, request }: Wait, world: World): string | undefined {
  const [attempt] = attempts.latestAt(world.row)
  const then = faultsDuring(world, attempt?.sentUs ?? world.nowUs)
  const isOtherClient = (id: string) =>
    id !== request.client && world.history.some(({ client }) => client === id)
  const node = text
    .split(/[^\w-]+/)
    .find((id) => haltedStatusOf(then, id) && !haltedStatusOf(world, id) && !isOtherClient(id))
  return node && `${node} had been ${haltedStatusOf(then, node)} when that attempt was sent`
}

/** The messages in flight that a wait is about, slowest first: those between its server and the nodes it names, or the request's own. */
function listAwaited(
  { text }: Delay,
  { attempts, request: { client } }: Wait,
  world: World,
): readonly Flight[] {
  const words = [...text.split(/[^\w-]+/), ...attempts.latestAt(world.row).map(({ server }) => server)]
  const isNamed = (id: string) => id !== client && words.includes(id)
  const isAwaited = ({ id, from, to }: Flight) =>
    (isNamed(from) && isNamed(to)) ||
    (attempts.includes(id) && [from, to].some((end) => end === client || isNamed(end)))
  // While the request or its reply is in flight, no message between servers holds it up.
  const isOwn = ({ id, from, to }: Flight) =>
    attempts
      .latestAt(world.row)
      .some(
        ({ message, server, replySentRow }) =>
          id === message || (replySentRow && from === server && to === client),
      )
  const flights = world.inFlight()
  return flights
    .filter(flights.some(isOwn) ? isOwn : isAwaited)
    .sort((a, b) => b.arrivesUs - b.sentUs - (a.arrivesUs - a.sentUs))
}

function describeHoldup({ from, to, sentUs, arrivesUs, isHeld, doom }: Flight, world: World): string | null {
  if (isHeld) return `a message from ${from} to ${to} was held on the link`
  const then = faultsDuring(world, sentUs)
  const normalUs = meanLatencyUs(then, from, to) || Number(world.settings.latencyMaxUs)
  return doom === null &&
    hasLinkFault(then, 'reorder', from, to) &&
    arrivesUs - sentUs >= normalUs + MIN_EXTRA_US
    ? `reordering kept a message from ${from} to ${to} in transit for ${milliseconds(arrivesUs - sentUs)} ms`
    : null
}

/** "In flight" does not say what slows a message down, or that the reply cannot arrive in time. */
function withClientLinkFault(delay: Delay, { attempts, request: { client } }: Wait, world: World): Delay {
  const [attempt, ...others] = attempts.latestAt(world.row)
  if (delay.isBlocked || attempt === undefined || others.length > 0) return delay
  const { server, sentUs } = attempt
  const requestUs = meanLatencyUs(faultsDuring(world, sentUs), client, server)
  const roundTripUs = requestUs + meanLatencyUs(world, server, client)
  const timeoutUs = clientTimeoutUs(world.settings)
  const isConstant = (findLatency(world, server, client)?.kind ?? 'constant') === 'constant'
  const trip =
    requestUs > 0 ? `round trip over the slow link to ${server}` : `reply over the slow link from ${server}`
  const text = `${isConstant ? 'a' : 'an average'} ${trip} took ${milliseconds(roundTripUs)} ms, ${roundTripUs > timeoutUs ? 'more than' : 'which used up'} the ${milliseconds(timeoutUs)} ms client timeout`
  const otherwise = `it had been sent over the slow link to ${server}`
  if (roundTripUs >= timeoutUs) return { ...delay, text, forecast: { timeoutUs, otherwise } }
  const fault = !mentionsFault(delay) && describeTransitFault(delay, attempt, client, world)
  return fault ? { ...delay, text: `${delay.text}, and ${fault}` } : delay
}

function describeTransitFault(
  { text }: Delay,
  { server, sentUs }: Attempt,
  client: string,
  world: World,
): string | null {
  if (hasFault(world, 'pause', client)) return `${client} was paused`
  const slow = IN_TRANSIT.test(text) && [client, server].find((id) => isSlow(world, id))
  if (slow) return `${slow} was slow`
  if (meanRoundTripUs(faultsDuring(world, sentUs), client, server) <= TICK_US) return null
  return `the link between ${client} and ${server} ${hasLatencyBetween(world, client, server) ? 'was' : 'had been'} slow`
}

/** Explains why a request failed although its last attempt got through, or the fault that blocked it had ended. */
export function describeLastAttempt(wait: Wait, words: AccountWords, world: World): string | undefined {
  const [last, ...others] = wait.attempts.latestAt(world.row)
  if (last === undefined || others.length > 0) return undefined
  if (isBlocked(last, world.row)) return describeMissedRepair(last, wait.request.client, world)
  // Only where servers redirect clients is every reply short of an answer a rejection.
  const isRejected = words.redirectOf && last.replyRow !== undefined && !wait.verdict
  if (!isRejected || wait.attempts.listBlocked(world.row).length === 0) return undefined
  const reply = last.redirect ? `only redirected it to ${last.redirect}` : 'rejected it'
  return `Its last attempt reached ${last.server}, which ${reply} at ${milliseconds(last.replySentUs!)} ms.`
}

/** A repair does not bring back a lost message, so a request can fail well after it. */
function describeMissedRepair(
  { obstacle, sentUs }: Attempt,
  client: string,
  { faults }: World,
): string | undefined {
  const { fault, isDelay } = obstacle!
  return fault === null || isDelay || faults.some(({ id }) => id === fault)
    ? undefined
    : `${client} had last sent the request at ${milliseconds(sentUs)} ms, before the fault ended, and then waited out the timeout.`
}

/** A client that retries rarely can be answered long after the repair of the fault that dropped its previous attempt. */
export function describeLateRetry({ attempts, request }: Wait, world: World): string | undefined {
  const [last] = attempts.latestAt(world.row)
  const [previous, ...others] = last ? attempts.latestAt(last.row - 1) : []
  if (!last || !previous || others.length > 0 || !isBlocked(previous, world.row)) return undefined
  const { fault, isDelay, label } = previous.obstacle!
  const recent = faultsDuring(world, last.sentUs - MIN_RETRY_LAG_US, world.nowUs).faults
  return fault === null || isDelay || recent.some(({ id }) => id === fault)
    ? undefined
    : `After its attempt at ${milliseconds(previous.sentUs)} ms got no reply from ${previous.server} (${label}), ${request.client} waited until ${milliseconds(last.sentUs)} ms to retry, although that fault had ended meanwhile.`
}
