// Follows a request that timed out along the open calls, and says where it was held up and why.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountView,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  hasLinkFault,
  isLossy,
  isSlow,
  listNodes,
  meanRoundTripUs,
  type NodeId,
} from '../../../src/kit/index.ts'
import {
  countNeeded,
  hasLease,
  leaderTitle,
  listOutOfSync,
  listShards,
  managerOf,
  memberSetTitle,
  nameMissingQuorum,
} from '../database/status.ts'
import { lengthOf } from '../parts/fifo.ts'
import { activeJobCount } from '../parts/jobs.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import { isServer } from '../parts/roles.ts'
import { explainBroker } from '../stream/outages.ts'
import type { LoadSystem, NodeView } from '../system.ts'
import {
  BURST_US,
  describeRetryLoad,
  explainMisses,
  explainResends,
  hasDiscarded,
  isHeld,
} from './arrivals.ts'
import { explainLateFailover, explainSlowPeer, explainUnreachableLeader } from './databasePeers.ts'
import {
  DROPPED,
  describeSlowOnwardLink,
  explainNetwork,
  explainSlowPath,
  hasFaultBetween,
  SLOW_ROUND_TRIP_US,
} from './network.ts'
import { followRequest, type Hop, listHops, MAX_HOPS, sequenceNumberOf } from './openCalls.ts'

export type View = AccountView<LoadSystem>
type Faults = Pick<View, 'faults'>

/** A queue is reported once it reaches this length. Shorter queues are normal in a healthy system. */
export const LONG_QUEUE = 10
const OVERLOAD = 'requests arrived faster than it could serve them'
/** A queue may drain a little while its rejection travels to the user. */
const NEARLY_FULL = 0.7
/** A primary renews its lease within this time after its link has healed. */
const RENEWAL_US = 200_000
/** A healthy system answers nearly every request within this time. */
export const OVERDUE_US = 100_000

export function findNode({ nodes }: Pick<View, 'nodes'>, id: NodeId): NodeView {
  return nodes.find((node) => node.id === id)!
}

/** The flow of a request that the users gave up on in the current event. */
export function flowOfFailure(users: NodeView, request: number): number {
  if (users.process !== 'users' || boxPlan(users).hops === undefined) return NO_FLOW
  const receipt = users.memory?.receipts.latest.findLast(({ n }) => n === request)
  return receipt?.kind === 'failed' ? receipt.flow : NO_FLOW
}

/** Health checks share the queue, but do not count as requests. */
export function countQueued(node: NodeView): number {
  return isServer(node) && node.memory !== null ? lengthOf(node.memory.queue) - node.memory.checks : 0
}

export function isNearlyFull(node: NodeView): boolean {
  return countQueued(node) >= NEARLY_FULL * boxPlan(node).places
}

/** Explains a call's timeout as a clause, such as "lb waited for api1, which was down". */
export function explainTimeout(view: View, first: Hop, flow: number): string | null {
  const { request, sentUs: sinceUs } = first
  const waitUs = view.nowUs - sinceUs
  let hop: Hop | undefined = first
  // Following every request twice is costly in an overload, where no link is slow.
  const hasLatency = view.faults.some(({ command }) => command.kind === 'latency')
  const path = hasLatency ? [hop, ...followRequest(view, hop.server, request, flow)] : []
  const slowPath = hasLatency && explainSlowPath(view, path, waitUs)
  if (slowPath) return slowPath
  const followed: Hop[] = []
  // A slow server may forward the request so late that nothing further down the chain explains the timeout.
  let slowHop: string | null = null
  for (let depth = 0; hop !== undefined && depth < MAX_HOPS; depth++) {
    const { caller, server, sentUs } = hop
    followed.push(hop)
    if (isSlow(faultsDuring(view, sentUs, view.nowUs), server.id)) slowHop ??= describeSlow(caller, server.id)
    // A call that took less than half of the wait is not the reason for the timeout.
    const open = listHops(view, server, flow)
    const next: readonly Hop[] = open.filter((each) => 2 * each.sentUs <= view.nowUs + sentUs)
    const own: Hop | undefined = next.find((each) => each.request === request)
    const clause: string | null =
      own === undefined
        ? explainLastHop(view, hop, open)
        : explainUnreachable(keepOlder(view, midpointOf(view, hop)), hop)
    if (clause !== null) return clause + describeSlowOnwardLink(view, path.slice(depth + 1))
    if (next.length === 0)
      return (
        slowHop ??
        explainNetwork(view, [...followed, ...followRequest(view, server, request, flow)], waitUs) ??
        explainUnreachable(faultsDuring(view, sinceUs, view.nowUs), hop)
      )
    hop = own ?? next[0]
  }
  return slowHop
}

function midpointOf({ nowUs }: View, { sentUs }: Hop): number {
  return (sentUs + nowUs) / 2
}

function keepOlder({ faults }: Faults, atUs: number): Faults {
  return { faults: faults.filter(({ sinceUs }) => sinceUs <= atUs) }
}

/** Explains a call that the server did not pass on in time. A fault that began late in the wait is the last resort. */
function explainLastHop(view: View, hop: Hop, open: readonly Hop[]): string | null {
  const { caller, server, sentUs, isParked, request } = hop
  const midUs = midpointOf(view, hop)
  const midway = faultsDuring(view, midUs)
  if (isParked)
    return (
      explainEarlierOutage(view, hop, midway) ??
      explainOutage(view, server.id, midway) ??
      explainUnreachable(view, hop) ??
      explainShard(view, server.id) ??
      explainUnreachableLeader(view, caller, server.id) ??
      `${caller} was still looking for a node of ${boxPlan(server).box} that could serve the call`
    )
  // A brief crash or cut loses a call for good, whereas a brief pause only delays it.
  const losses = faultsDuring(view, sentUs, midUs).faults.filter(({ command }) => command.kind !== 'pause')
  const forwarded = open.find((each) => each.request === request)
  return (
    explainEarlierOutage(view, hop, midway) ??
    (forwarded ? null : explainUnreachable({ faults: losses }, hop)) ??
    explainUnreachable(midway, hop) ??
    explainDrop(view, hop) ??
    explainServer(view, hop, midway, forwarded?.server) ??
    explainLateBypass(forwarded) ??
    explainUnreachable(view, hop)
  )
}

/** A node's crash, pause or cut link is not what holds up calls if its shard had already stopped serving. */
function explainEarlierOutage(view: View, { caller, server }: Hop, { faults }: Faults): string | null {
  const block = faults.findIndex((fault) => !canTalk({ faults: [fault] }, caller, server.id))
  return block > 0 ? explainOutage(view, server.id, { faults: faults.slice(0, block) }) : null
}

/** A call over a lossy link that its server does not hold was dropped, whatever else is wrong with that server. */
function explainDrop(view: View, { caller, server, sentUs, request }: Hop): string | null {
  const past = faultsDuring(view, sentUs, view.nowUs)
  if (!hasLinkFault(faultsDuring(view, sentUs), 'loss', caller, server.id)) return null
  const isDelayed =
    meanRoundTripUs(past, caller, server.id) >= SLOW_ROUND_TRIP_US ||
    hasFaultBetween(past, 'reorder', caller, server.id) ||
    isSlow(past, server.id) ||
    hasSlowDisk(past, server)
  if (isDelayed || !canTalk(past, caller, server.id) || !isServer(server)) return null
  return isHeld(server, request) || (view.broken?.dropsSilently && hasDiscarded(server)) ? null : DROPPED
}

function explainLateBypass(hop: Hop | undefined): string | null {
  return hop === undefined || (hop.bypassedAfterUs ?? 0) < OVERDUE_US
    ? null
    : `${hop.caller} waited for the cache before bypassing it, and ${hop.server.id} did not answer in the time that was left`
}

export function isDiskless({ process }: NodeView): boolean {
  return ['balancer', 'service', 'cache'].includes(process)
}

function hasSlowDisk(faults: Faults, node: NodeView): boolean {
  return hasFault(faults, 'slowDisk', node.id) && !isDiskless(node)
}

function describeSlow(caller: NodeId, server: NodeId): string {
  return `${caller} waited for ${server}, which was running slowly`
}

/** Returns how long the node's call for this request has waited, or 0 if it is not among the oldest. */
export function measureWait(view: View, id: NodeId, request: number): number {
  const hop = listHops(view, findNode(view, id)).find((each) => sequenceNumberOf(each.request) === request)
  return hop === undefined ? 0 : view.nowUs - hop.sentUs
}

function explainUnreachable(faults: Faults, { caller, server: { id } }: Hop): string | null {
  if (canTalk(faults, caller, id)) return null
  const status = haltedStatusOf(faults, id)
  if (status !== null) return `${caller} waited for ${id}, which was ${status}`
  const own = haltedStatusOf(faults, caller)
  if (own !== null) return `${caller} was ${own}`
  if (!hasFaultBetween(faults, 'cut', caller, id))
    return hasFaultBetween(faults, 'hold', caller, id)
      ? `messages were held on the link between ${caller} and ${id}`
      : DROPPED
  return canSend(faults, caller, id)
    ? `the replies from ${id} to ${caller} were blocked`
    : `the network between ${caller} and ${id} was cut`
}

/** `midway` has the faults from the middle of the wait. `next` is the server to which the request was passed on late. */
function explainServer(
  view: View,
  { caller, server, sentUs, request }: Hop,
  midway: Faults,
  next?: NodeView,
): string | null {
  const { id, memory } = server
  const { hangs, slower } = boxPlan(server)
  if (hangs || isDegraded(midway, id, 'hangs')) return `${caller} waited for ${id}, which was unresponsive`
  if (memory !== null && 'tries' in memory && memory.tries.bootUs > sentUs)
    return `${caller} waited for ${id}, which was down`
  const roundTripUs = meanRoundTripUs(midway, caller, id)
  // An outage is not the reason if even an idle server's reply could not have arrived by now.
  const isReplyDue = sentUs + roundTripUs < view.nowUs
  const outage =
    isReplyDue &&
    (explainOutage(view, id, midway) ?? explainLateFailover(view, server, (sentUs + view.nowUs) / 2))
  if (outage) return outage
  const slowPeer = isReplyDue && explainSlowPeer(view, midway, server, (view.nowUs - sentUs) / 2)
  if (slowPeer) return slowPeer
  // Nor is a queue, if a slow link took most of the wait.
  if (countQueued(server) >= LONG_QUEUE && sentUs + 2 * roundTripUs < view.nowUs) {
    const isNextBusy = next && countQueued(next) >= LONG_QUEUE && isOverloaded(view, server)
    return explainLongQueue(view, isNextBusy ? next : server)
  }
  if (slower > 1 || isSlow(midway, id)) return describeSlow(caller, id)
  if (hasSlowDisk(midway, server)) return `${caller} waited for ${id}, whose disk was slow`
  if (view.broken?.dropsSilently && !next && hasDiscarded(server) && !isHeld(server, request))
    return `${id}’s queue had filled up, and it dropped the excess without a reply`
  return isReplyDue && canTalk(view, caller, id) ? explainShard(view, id) : null
}

/** Names the service instead of the server if several of its servers are overloaded. */
function explainLongQueue(view: View, server: NodeView): string {
  const { box } = boxPlan(server)
  const reason = explainQueueGrowth(view, server)
  if (view.broken?.dropsSilently && isNearlyFull(server))
    return `${server.id}’s queue filled up because ${reason}, and it dropped the excess without a reply`
  const isOverloadedPeer = (node: NodeView) =>
    node !== server &&
    node.process === 'service' &&
    boxPlan(node).box === box &&
    countQueued(node) >= LONG_QUEUE &&
    isOverloaded(view, node)
  return isOverloaded(view, server) && view.nodes.some(isOverloadedPeer)
    ? `${box} was overloaded, and long queues built up at its servers${describeRetryLoad(server)}`
    : `a long queue built up at ${server.id}, because ${reason}`
}

/** True if the caller's messages reach a running server, whether or not its replies get back. */
export function canSend(view: Faults, caller: NodeId, server: NodeId): boolean {
  const faults = view.faults.filter(
    ({ command }) =>
      !('links' in command) ||
      command.links === 'all' ||
      command.links.some(([from, to]) => from === caller && to === server),
  )
  return canTalk({ faults }, caller, server)
}

export function isDegraded({ faults }: Faults, id: NodeId, option: 'hangs' | 'errors' | 'slower'): boolean {
  return faults.some(
    ({ command }) => command.kind === 'degrade' && command.node === id && command.plan[option],
  )
}

/** Faults are tested oldest first, so the server may have been halted by a later one. */
function describeMinority(view: View, id: NodeId): string {
  const status = haltedStatusOf(view, id)
  return status === null ? `${id} could not reach` : `with ${id} ${status}, it also lacked`
}

/** Explains why these faults leave the database shard of this server unable to serve, or returns null if they do not. */
export function explainOutage(view: View, id: NodeId, faults: Faults): string | null {
  const shard = listShards(view.nodes).find(({ plan }) => plan.members.includes(id))
  if (shard === undefined) return null
  const { name, plan } = shard
  const { members, manager } = plan
  const absent = members.filter((other) => !canTalk(faults, id, other))
  const needed = countNeeded(plan)
  const withState = (other: NodeId) => {
    const status = haltedStatusOf(faults, other)
    return `${other} (${status ? `it was ${status}` : 'the link was cut'})`
  }
  if (!absent.includes(id) && members.length - absent.length < needed)
    return `${name} needed ${needed} of its ${members.length} nodes ${plan.protocol === 'quorum' ? `for ${nameMissingQuorum(plan, members.length - absent.length)}` : 'to commit a write or fail over'}, but ${describeMinority(view, id)} ${listNodes(absent.map(withState))}`
  if (manager === null) return null
  if (!members.some((member) => canTalk(faults, member, manager)))
    return `${name} had no primary, because no node could be promoted or get a lease without ${haltedStatusOf(faults, manager) ? withState(manager) : manager}`
  const { inSync, leaseUs } = managerOf(view.nodes, plan)!
  const [primary, ...replicas] = inSync ?? []
  const needsReplica = plan.settings.acks === 'one' && !plan.settings.semiSyncTimeoutUs && replicas.length > 0
  if (
    needsReplica &&
    primary === id &&
    !absent.includes(id) &&
    replicas.every((each) => haltedStatusOf(faults, each))
  )
    return `${id} could not confirm writes without ${listNodes(replicas.map(withState))}, and ${manager} had to fence it to change the in-sync set`
  const roundTripUs = meanRoundTripUs(faults, id, manager)
  return inSync?.[0] === id && roundTripUs >= leaseUs && canTalk(faults, id, manager)
    ? `${id} could not renew its lease in time over the slow link to ${manager}`
    : null
}

/** Names what delays the primary's lease renewals, as an adverbial phrase. */
export function nameLeaseObstacle(
  { settings }: View,
  { faults }: Faults,
  id: NodeId,
  manager: NodeId,
): string | null {
  const network = { faults, settings }
  if (meanRoundTripUs(network, id, manager) >= SLOW_ROUND_TRIP_US) return `over the slow link to ${manager}`
  if (hasFault(network, 'slowDisk', id)) return 'while its disk was slow'
  const slow = [id, manager].find((each) => isSlow(network, each))
  if (slow) return `while ${slow === id ? 'it' : slow} was running slowly`
  if (isLossy(network, id, manager)) return `over the lossy link to ${manager}`
  if (hasFaultBetween(network, 'reorder', id, manager)) return 'while reordering kept messages in transit'
  return settings.latencyMaxUs >= SLOW_ROUND_TRIP_US ? 'at this network latency' : null
}

/** Explains why the database shard of this server cannot serve requests now, or returns null if it can. */
export function explainShard(view: View, id: NodeId): string | null {
  const shard = listShards(view.nodes).find(({ plan }) => plan.members.includes(id))
  const outage = explainOutage(view, id, view)
  if (shard === undefined || outage !== null) return outage ?? explainBroker(view, id)
  const { name, plan, leader } = shard
  const absent = plan.members.filter((other) => !canTalk(view, id, other))
  if (plan.protocol === 'quorum') return null
  const why = managerOf(view.nodes, plan)?.change?.why
  if (leader === null && why !== undefined && why !== 'primarySilent')
    return `${name} had no primary while ${plan.manager} was changing its ${memberSetTitle(plan)}`
  if (leader === null && plan.manager !== null && isSlow(view, plan.manager))
    return `${name} had no working primary while ${plan.manager} was running slowly`
  if (leader === null || leader.paused) return `${name} had no working ${leaderTitle(plan)}`
  const recent = faultsDuring(view, view.nowUs - RENEWAL_US, view.nowUs)
  const obstacle =
    plan.manager !== null &&
    !hasLease(leader, view.nowUs) &&
    nameLeaseObstacle(view, recent, leader.id, plan.manager)
  if (obstacle) return `${leader.id} could not renew its lease in time ${obstacle}`
  const awaited = absent.filter((other) => !listOutOfSync(view.nodes, plan).includes(other))
  return plan.settings.acks === 'all' && leader.id === id && awaited.length > 0
    ? `sync writes on ${id} waited for ${listNodes(awaited)}`
    : null
}

/** Explains why a server's queue grows, as a clause in which "it" is the server. */
export function explainQueueGrowth(view: View, node: NodeView): string {
  const { hangs, slower, threads } = boxPlan(node)
  if (hangs) return 'it was unresponsive'
  const pace = slower > 1 ? `${slower} times slower` : isSlow(view, node.id) && 'slowly'
  if (pace) return [`it was running ${pace}`, explainMisses(view, node) ?? []].flat().join(', and ')
  const isPoolFull = isServer(node) && threads > 0 && activeJobCount(node.memory!.jobs) >= threads
  const awaited = isPoolFull && node.memory!.workers.idle.length > 0 ? listHops(view, node)[0] : undefined
  if (awaited !== undefined) return `its threads were tied up in calls to ${awaited.server.id}`
  return (
    explainPileUp(view, node) ??
    explainResends(view, node) ??
    explainMisses(view, node) ??
    OVERLOAD + describeRetryLoad(node)
  )
}

/** True if nothing but the amount of traffic explains a server's queue. */
export function isOverloaded(view: View, node: NodeView): boolean {
  return explainQueueGrowth(view, node).startsWith(OVERLOAD)
}

/** Explains a queue whose oldest request was held up by a fault that has since ended. */
function explainPileUp(view: View, node: NodeView): string | null {
  if (!isServer(node) || countQueued(node) === 0) return null
  const { items, head } = node.memory!.queue
  // The oldest request of a LIFO queue may be starved long after the fault.
  const sinceUs = boxPlan(node).order === 'newest' ? view.nowUs : items[head]!.atUs
  const past = faultsDuring(view, sinceUs - BURST_US)
  if (past.faults.every(({ id }) => view.faults.some((fault) => fault.id === id))) return null
  if (haltedStatusOf(past, node.id) === 'paused') return 'requests had piled up while it was paused'
  if (isDegraded(past, node.id, 'hangs')) return 'requests had piled up while it was unresponsive'
  if (isDegraded(past, node.id, 'slower') || isSlow(past, node.id))
    return 'requests had piled up while it was slow'
  return explainOutage(view, node.id, past) && 'the calls that had waited out the outage arrived all at once'
}
