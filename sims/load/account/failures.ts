// Explains why a user's request failed. An error reply does not name the server that raised it, so the server is
// inferred from the state in which the reply arrives.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import { listAwaited } from '../ledger/design.ts'
import type { FailureReason } from '../parts/messages.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import { isReplicated, isServer } from '../parts/roles.ts'
import type { Call } from '../protocol/call/callState.ts'
import { explainBroker } from '../stream/outages.ts'
import type { NodeView } from '../system.ts'
import { REASONS } from '../view/words.ts'
import { describeRetryLoad, nameBurst } from './arrivals.ts'
import {
  findFirstHop,
  findTimedOutCall,
  followRequest,
  type Hop,
  listHops,
  listTimeouts,
  uniqueIdOf,
} from './openCalls.ts'
import {
  countQueued,
  explainOutage,
  explainQueueGrowth,
  explainShard,
  explainTimeout,
  findNode,
  flowOfFailure,
  isDegraded,
  isNearlyFull,
  isOverloaded,
  LONG_QUEUE,
  OVERDUE_US,
  type View,
} from './waits.ts'

interface Failure {
  readonly request: number
  readonly why: FailureReason
  readonly waitUs: number
}

/** Returns the reason for a failure as a clause. */
export function explainFailure(view: View, id: NodeId, { request, why, waitUs }: Failure): string {
  const users = findNode(view, id)
  if (why !== 'timeout')
    return (
      explainError(view, findPath(view, users, request), why, waitUs) ??
      REASONS[why]!.replace(' is ', ' was ').replace(' has ', ' had ')
    )
  const flow = flowOfFailure(users, request)
  const path = findPath(view, users, request).filter(
    (node) => node.process !== 'users' && node.process !== 'worker',
  )
  const uniqueId = identifyFailed(users, request)
  const call = findTimedOutCall(view, [users, ...path], uniqueId)
  const first = findFirstHop(view, users, uniqueId, flow, view.nowUs - waitUs)
  const reason =
    (call && call.caller !== id ? explainTimeout(view, call, flow) : null) ??
    (first && explainTimeout(view, first, flow)) ??
    (call ? describeTimedOutCall(view, call, flow) : 'no reply arrived within the timeout')
  return reason + describeEarlierAttempt(view, path, uniqueId, reason)
}

/** A suffix for a request that was repeated only because it had met a halted server, unless `reason` says so. */
function describeEarlierAttempt(
  view: View,
  path: readonly NodeView[],
  request: number,
  reason: string,
): string {
  const isHalted = (id: NodeId) => haltedStatusOf(view, id) !== null
  if (view.nodes.every(({ id }) => !isHalted(id)) || /\b(down|paused)\b/.test(reason)) return ''
  const earlier = listTimeouts(path, request).find(
    ({ server, caller }) =>
      isHalted(server) &&
      !boxPlan(findNode(view, caller)).calls[boxPlan(findNode(view, server)).box]?.optional,
  )
  return earlier
    ? `. Another attempt had timed out on ${earlier.server}, which was ${haltedStatusOf(view, earlier.server)}`
    : ''
}

/** Identifies the request that the users gave up on in the current event. */
export function identifyFailed(users: NodeView, n: number): number {
  const receipt = users.process === 'users' && users.memory?.receipts.latest.findLast((each) => each.n === n)
  return uniqueIdOf(receipt && receipt.kind === 'failed' ? receipt : { n, size: 0 })
}

/** Names components instead of servers, so that the failures of a whole service share one sentence. */
function describeTimedOutCall(
  view: View,
  { caller, server, request, sentUs, timeoutUs }: Hop & { readonly timeoutUs: number },
  flow: number,
): string {
  const then = faultsDuring(view, sentUs)
  const outage = explainOutage(view, server.id, then)
  if (outage !== null) return outage
  const awaited = followRequest(view, server, request, flow).at(-1)
  const status = awaited && haltedStatusOf(then, awaited.server.id)
  if (status) return `${awaited.caller} waited for ${awaited.server.id}, which was ${status}`
  // Each attempt is too short to explain the timeout, but together they do.
  const retried = awaited?.isRetry && explainTimeout(view, awaited, flow)
  if (retried) return retried
  const wait = awaited ? `, with a call to ${boxPlan(awaited.server).box} still open` : ''
  return `the call from ${boxPlan(findNode(view, caller)).box} to ${boxPlan(server).box} exceeded its ${milliseconds(timeoutUs)} ms timeout${wait}`
}

/** A request that began during an outage can fail after the repair. */
function explainEndedOutage(view: View, servers: readonly NodeView[], waitUs: number): string | undefined {
  const then = { nodes: view.nodes, ...faultsDuring(view, view.nowUs - waitUs) }
  return filterReachedByCallers(then, servers.filter(isReplicated)).flatMap(
    ({ id }) => explainOutage(view, id, then) ?? [],
  )[0]
}

/** A node that no caller can reach has sent no error. */
function filterReachedByCallers(
  view: Pick<View, 'nodes' | 'faults'>,
  servers: readonly NodeView[],
): readonly NodeView[] {
  const answering = servers.filter((server) =>
    view.nodes.some((node) => boxPlan(node).calls[boxPlan(server).box] && canTalk(view, node.id, server.id)),
  )
  return answering.length > 0 ? answering : servers
}

export function nameFailedFlow(view: View, id: NodeId, request: number): Pick<AccountEvent, 'flow'> {
  const { flows } = view.truth.ledger.tally
  const name = flows[flowOfFailure(findNode(view, id), request)]?.name
  // Without flows, each group of users counts as one.
  if (name === undefined)
    return { flow: { name: id, among: nodesRunning(view.nodes, 'users').map((node) => node.id) } }
  return { flow: { name, among: flows.filter(({ requests }) => requests > 0).map((flow) => flow.name) } }
}

/** The nodes that can have failed the request: those that its flow waits for. */
function findPath({ nodes }: View, users: NodeView, request: number): readonly NodeView[] {
  const flow = flowOfFailure(users, request)
  if (flow === NO_FLOW && !nodes.some(({ memory }) => memory?.calls.some((call) => call.detached)))
    return nodes
  const path = listAwaited(users, nodes, flow)
  return nodes.filter((node) => path.includes(node))
}

export function explainError(
  view: View,
  path: readonly NodeView[],
  why: FailureReason,
  waitUs: number,
): string | null {
  const servers = path.filter(isServer).filter(({ memory, paused }) => memory !== null && !paused)
  const named = (nodes: readonly NodeView[], text: string) =>
    nodes.length === 0 ? null : `${listNodes(nodes.map(({ id }) => id))} ${text}`
  switch (why) {
    case 'full':
      return explainFull(
        view,
        servers.filter(({ memory }) => memory!.refused > 0),
        waitUs,
      )
    case 'expired': {
      const late = servers.filter((node) => node.memory!.expired > 0 && countQueued(node) >= LONG_QUEUE)
      return late.length === 1
        ? `the deadline passed in ${late[0]!.id}’s queue, because ${explainQueueGrowth(view, late[0]!)}`
        : 'the deadline passed before a server could do the work'
    }
    case 'error': {
      const past = faultsDuring(view, view.nowUs - waitUs, view.nowUs)
      const faulty = servers.filter(
        (node) =>
          node.memory!.failed > 0 && (boxPlan(node).errors > 0 || isDegraded(past, node.id, 'errors')),
      )
      // Callers bypass a cache that returns errors.
      const decisive = faulty.filter((node) => node.process !== 'cache' && isRoutedTo(view, node))
      return named(decisive.length > 0 ? keepReachable(view, decisive, waitUs) : faulty, 'returned errors')
    }
    case 'limit':
      return named(
        servers.filter((node) => boxPlan(node).limit > 0 && node.memory!.refused > 0),
        'enforced the rate limit',
      )
    case 'open':
      return describeCall(path, 'the circuit breaker for calls to', 'was open', ({ breakers }) =>
        breakers.some(({ state }) => state !== 'closed'),
      )
    case 'pool':
      return explainPool(view, path)
    case 'nobody':
      // A server may rejoin the rotation while the rejection travels to the user.
      return (
        describeCall(path, 'no server of', 'was in the rotation', ({ usable }) => usable.length === 0) ??
        describeCall(
          path,
          'no server of',
          'was in the rotation',
          ({ usable, servers }, { process }) => process === 'balancer' && usable.length < servers.length,
        )
      )
    case 'underMinIsr':
      return (
        path.map(({ id }) => explainBroker(view, id)).find((text) => text?.includes('min.insync')) ?? null
      )
    case 'noLeader':
    case 'noQuorum':
      return (
        filterReachedByCallers(view, servers.filter(isReplicated))
          .map(({ id }) => explainShard(view, id))
          .find(Boolean) ??
        path.map(({ id }) => explainBroker(view, id)).find(Boolean) ??
        explainEndedOutage(view, servers, waitUs) ??
        null
      )
    default:
      return null
  }
}

/** A connection may have been freed while the rejection traveled to the user. */
function explainPool(view: View, path: readonly NodeView[]): string | null {
  const isBusy = ({ box, active }: Call, node: NodeView) => {
    const { pool } = boxPlan(node).calls[box]!
    return pool > 0 && 2 * active >= pool
  }
  const text = describeCall(path, 'the connection pool for', 'was exhausted', isBusy)
  const [oldest] = path.flatMap(
    (node) =>
      listHops(view, node).find(({ server }) =>
        node.memory!.calls.some((call) => call.box === boxPlan(server).box && isBusy(call, node)),
      ) ?? [],
  )
  if (text === null || oldest === undefined || view.nowUs - oldest.sentUs < OVERDUE_US) return text
  return `${text}, because calls to ${oldest.server.id} held their connections while they waited for a reply`
}

function explainFull(view: View, servers: readonly NodeView[], waitUs: number): string | null {
  const nearlyFull = servers.filter(isNearlyFull)
  const routed = nearlyFull.filter((node) => isRoutedTo(view, node))
  // A server may leave the rotation while its rejection travels to the user.
  const candidates = routed.length > 0 ? routed : nearlyFull
  const full = keepReachable(view, candidates, waitUs)
  const [first] = full
  // A hung server's queue empties at once when the fault ends, because its requests have expired.
  if (first === undefined) {
    const past = faultsDuring(view, view.nowUs - waitUs, view.nowUs)
    const hung = servers.find(({ id }) => isDegraded(past, id, 'hangs'))
    return hung === undefined ? null : `${hung.id}’s queue was full, because it was unresponsive`
  }
  const reason = explainQueueGrowth(view, first)
  // The queues of an overloaded service fill one after another. One sentence covers them all, so it is not repeated.
  const { box } = boxPlan(first)
  const isPool =
    first.process === 'service' && view.nodes.some((node) => node !== first && boxPlan(node).box === box)
  if (isPool && full.every((node) => boxPlan(node).box === box && isOverloaded(view, node))) {
    const burst = nameBurst(view, first)
    return burst === null
      ? `${box} was overloaded, and rejected the requests that did not fit in a server’s queue${describeRetryLoad(first)}`
      : `${box} was overloaded by ${burst}`
  }
  if (full.length === 1) return `${first.id}’s queue was full, because ${reason}`
  // Naming a service instead of its servers keeps the sentence the same while their queues take turns being full.
  const isMixed = full.some((node) => boxPlan(node).box !== box)
  const names = full.map((node) => (isMixed && node.process === 'service' ? boxPlan(node).box : node.id))
  const ids = listNodes([...new Set(names)])
  const causes = full
    .filter((node) => !isOverloaded(view, node))
    .map((node) => ({ id: node.id, reason: explainQueueGrowth(view, node) }))
    .filter(({ reason }, i, all) => all.findLastIndex((each) => each.reason === reason) === i)
    .slice(-2)
    .map(({ id, reason }) => `${id} fell behind because ${reason}`)
  return causes.length === 0
    ? `the queues of ${ids} were full, because requests arrived faster than they were served${describeRetryLoad(first)}`
    : `the queues of ${ids} were full. ${causes.join(', and ')}`
}

/** Drops the servers that a request cannot have reached in `waitUs`, past a longer queue or a failing server. */
function keepReachable(view: View, servers: readonly NodeView[], waitUs: number): readonly NodeView[] {
  if (servers.length < 2) return servers
  const reached = new Set<NodeView>(view.nodes.filter(({ process }) => process === 'users'))
  for (const node of reached) {
    if (measureQueueDelay(node) > 2 * waitUs || boxPlan(node).errors >= 1) continue
    const targets = Object.values(boxPlan(node).calls).flatMap(({ to }) => to)
    for (const next of view.nodes) if (targets.includes(next.id) && isRoutedTo(view, next)) reached.add(next)
  }
  const kept = servers.filter((node) => reached.has(node))
  return kept.length > 0 ? kept : servers
}

/** Estimates how long a request waits in the node's queue. A LIFO queue may serve it at once. */
function measureQueueDelay(node: NodeView): number {
  if (!isServer(node) || countQueued(node) === 0 || boxPlan(node).order === 'newest') return 0
  const { items, head } = node.memory!.queue
  return items.at(-1)!.atUs - items[head]!.atUs
}

export function isRoutedTo({ nodes }: View, server: NodeView): boolean {
  const { box } = boxPlan(server)
  const isSkipped = (node: NodeView) => (call: Call) =>
    call.box === box && !call.usable.includes(boxPlan(node).calls[box]!.to.indexOf(server.id))
  const callers = nodes.filter(({ memory }) => memory?.calls.some((call) => call.box === box))
  return callers.length === 0 || callers.some((node) => !node.memory!.calls.some(isSkipped(node)))
}

function describeCall(
  nodes: readonly NodeView[],
  before: string,
  after: string,
  isMeant: (call: Call, node: NodeView) => boolean,
): string | null {
  const boxes = nodes.flatMap((node) =>
    (node.memory?.calls ?? [])
      .filter(
        (call) =>
          call.detached === null && boxPlan(node).calls[call.box]!.cache === undefined && isMeant(call, node),
      )
      .map(({ box }) => box),
  )
  return boxes.length === 0 ? null : `${before} ${[...new Set(boxes)].join(' or ')} ${after}`
}

/** Explains how requests could take longer than the client timeout without failing. */
export function explainLateReplies({ nodes }: View, isAnswered: boolean): string | null {
  const users = nodes.filter(({ process }) => process === 'users')
  if (users.some(({ memory }) => memory?.calls.some(({ again }) => again > 0)))
    return `The first attempt failed or timed out, and ${isAnswered ? 'only a retry succeeded' : 'the request was being retried'}.`
  return users.every((node) => Object.values(boxPlan(node).calls).every(({ tries }) => tries === 1))
    ? 'The users were paused or slowed down, so they handled the replies late.'
    : null
}
