// Words a cause as one sentence. The sentence has no measured figures, so requests with the same cause share it.

import { greatest } from 'd3-array'
import { boxPlan } from '../../../../src/design/plan.ts'
import { canTalk, haltedStatusOf, type NodeId, pluralize } from '../../../../src/kit/index.ts'
import type { RecordedReason } from '../../../../src/kit/outcome/findings.ts'
import { listShards } from '../../model/databases/status.ts'
import { listOutages } from '../../model/kafka/outages.ts'
import { clusterOf } from '../../model/kafka/status.ts'
import type { Cause, Resource } from '../../model/requests/causes.ts'
import { REASONS } from '../../model/requests/failureWords.ts'
import { isKafka, isReplicated, isServer } from '../../model/roles.ts'
import { serversBehind } from '../../model/sampling/weight.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import { queuedRequestCount, type ServiceMemory } from '../../model/servers/service.ts'
import { lengthOf } from '../../model/structures/fifo.ts'
import type { NodeView, ServerName, WorldView } from '../../system.ts'
import type { Truth } from '../observer/observer.ts'
import { describeShard } from '../shardAvailability.ts'

export type View = Pick<WorldView, 'nodes' | 'faults'> & { readonly truth: Truth }
export type Server = NodeView<ServerName>

export function nodeOf({ nodes }: Pick<View, 'nodes'>, id: NodeId): NodeView {
  return nodes.find((node) => node.id === id)!
}

export function describeReason(view: View, cause: Cause): RecordedReason {
  const { node, resource, failedOpen, atUs } = cause
  const isOverload = failedOpen !== undefined && Boolean(resource)
  const complete = (text: string) =>
    isOverload
      ? `${boxPlan(nodeOf(view, failedOpen)).box} fails open, and ${text[0]!.toLowerCase()}${text.slice(1)}`
      : text
  const text = complete(describeCause(view, cause))
  const partOf = resource ? complete(describeCause(view, cause, true)) : text
  return {
    text,
    ...(partOf !== text && { partOf }),
    atUs,
    ...(resource && { exhausted: { node, resource } }),
  }
}

function describeCause(view: View, cause: Cause, namesComponent = false): string {
  const { why, resource, callee } = cause
  const node = nodeOf(view, cause.node)
  const { box, hangs } = boxPlan(node)
  switch (why) {
    case 'queued':
    case 'expired':
    case 'full':
      if (hangs) return describeHang(node)
      if (!resource)
        return describeGroup(view, node) ?? describeRejection(node, why === 'full' ? why : 'expired')
      return describeQueue(view, node as Server, resource, why === 'full', namesComponent)
    case 'delayed':
      return `${box} delays requests ${boxPlan(node).limit > 0 ? 'to keep its rate limit' : 'by its latency'}`
    case 'work':
      return `${boxPlan(node).slower > 1 ? node.id : box} takes too long to process requests`
    case 'error': {
      const isShared = view.nodes.some(
        (each) => each !== node && boxPlan(each).box === box && boxPlan(each).errors > 0,
      )
      return `${isShared ? box : node.id} returns errors`
    }
    case 'limit':
      return `${box} rejects requests over its rate limit`
    case 'pool':
      return `All connections from ${box} to ${callee} are in use`
    case 'open':
      return `The circuit breaker from ${box} to ${callee} is open`
    case 'nobody':
      return callee === undefined ? describeRejection(node, why) : `${box} has no healthy ${callee} server`
    case 'noQuorum':
      return describeGroup(view, node) ?? `${node.id} waits for the other nodes of ${box}`
    case 'call':
    case 'timeout':
    case 'noLeader':
    case 'refused':
    case 'reset':
      return describeCall(view, cause)
    default:
      return describeGroup(view, node) ?? describeRejection(node, why)
  }
}

function describeRejection(node: NodeView, why: string): string {
  return `${node.id} fails requests: ${REASONS[why]}`
}

export function describeHang(node: NodeView): string {
  return `${node.id} accepts requests, but serves none`
}

/** Names the component if several of its servers have a queue, and otherwise the one server. */
export function describeQueue(
  view: Pick<View, 'nodes'>,
  server: Server,
  resource: Resource,
  isFull = false,
  namesComponent = false,
): string {
  const plan = boxPlan(server)
  if (plan.isServerless)
    return `${plan.box} ${isFull ? 'throttles' : 'queues'} requests at its concurrency limit of ${plan.threads}`
  const isQueueing = (each: NodeView) =>
    each !== server &&
    isServer(each) &&
    boxPlan(each).box === plan.box &&
    each.memory !== null &&
    lengthOf(each.memory.queue) + queuedRequestCount(each.memory) > 0
  const isShared = namesComponent || serversBehind(server, server.memory) > 1 || view.nodes.some(isQueueing)
  const owned = `${isShared ? '' : 'its '}${pluralize(plan[resource], resource.slice(0, -1))}${isShared ? ' per server' : ''}`
  const awaited = resource === 'threads' && findAwaited(server.memory)
  const name = isShared ? plan.box : server.id
  const text = isFull
    ? `The queue at ${name} overflows, with ${owned} busy`
    : `Requests queue at ${name} for ${owned}`
  return awaited ? `${text}, waiting for ${awaited}` : text
}

/** The dependency that holds most of a server's threads. */
function findAwaited(memory: ServiceMemory | null): string | undefined {
  const calls = memory?.calls.filter(
    ({ detached, active }) => detached === null && 2 * active >= activeJobCount(memory.jobs),
  )
  return greatest(calls ?? [], ({ active }) => active)?.box
}

function describeCall(view: View, { why, node, callee: id }: Cause): string {
  const callee = nodeOf(view, id ?? node)
  const obstacle = describeObstacle(view, node, callee) ?? describeDelay(view, node, callee.id)
  if (obstacle !== null) return obstacle
  if (why === 'noLeader')
    return `${boxPlan(nodeOf(view, node)).box} finds no leader of ${boxPlan(callee).box}`
  return why === 'refused' || why === 'reset'
    ? `${callee.id} has crashed`
    : `${boxPlan(callee).box} does not reply in time`
}

/** What keeps a call from being handled at all. */
export function describeObstacle(view: View, caller: NodeId, callee: NodeView): string | null {
  const halted = haltedStatusOf(view, callee.id)
  const name = boxPlan(nodeOf(view, caller)).box
  if (halted !== null) {
    const { box } = boxPlan(callee)
    const peers = view.nodes.filter((each) => boxPlan(each).box === box)
    const isAll = peers.length > 1 && peers.every(({ id }) => haltedStatusOf(view, id) !== null)
    return (
      describeGroup(view, callee) ??
      `${name} cannot reach ${isAll ? `any ${box} server` : `${callee.id}, which is ${halted}`}`
    )
  }
  if (!canTalk(view, caller, callee.id)) return `${caller} cannot reach ${callee.id}`
  const slowed = [callee.id, caller].find((id) => hasFault(view, 'slow', id))
  return slowed === undefined ? null : `${slowed} is slow, and messages wait for it`
}

/** What can have held up a call that its callee does not have. */
export function describeDelay(view: View, caller: NodeId, callee: NodeId): string | null {
  if (hasFault(view, 'slowDisk', callee)) return `${callee} waits for its slow disk`
  const isBetween = ([a, b]: readonly [string, string]) =>
    (a === caller && b === callee) || (a === callee && b === caller)
  const kind = view.faults.find(
    ({ command }) =>
      ['loss', 'latency', 'reorder'].includes(command.kind) &&
      'links' in command &&
      (command.links === 'all' || command.links.some(isBetween)),
  )?.command.kind
  if (kind === undefined) return describeGroup(view, nodeOf(view, callee))
  const [from, to] = [caller, callee].map((id) => boxPlan(nodeOf(view, id)).box)
  return `Messages between ${from} and ${to} are ${kind === 'loss' ? 'being lost' : 'delayed'}`
}

function hasFault({ faults }: View, kind: 'slow' | 'slowDisk', id: NodeId): boolean {
  return faults.some(({ command }) => command.kind === kind && command.node === id)
}

/** What stops the replicated shard or the Kafka cluster that the node belongs to. */
function describeGroup(view: View, node: NodeView): string | null {
  if (isKafka(node))
    return (
      listOutages(view, clusterOf(node, view.nodes)).find(({ blocksProducers }) => blocksProducers)?.text ??
      null
    )
  const shard =
    isReplicated(node) && listShards(view.nodes).find(({ plan }) => plan.members.includes(node.id))
  const status = shard ? describeShard(view, shard) : null
  return status?.tone === 'stuck' ? status.text : null
}
