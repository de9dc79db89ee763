// Turns the recorded cause of a failure into a sentence. A caller that times out cannot know why, so the observer
// follows the request down its open calls to the place where it has waited longest.

import { greatest } from 'd3-array'
import { boxPlan } from '../../../src/design/plan.ts'
import { canTalk, haltedStatusOf, type NodeId, pluralize } from '../../../src/kit/index.ts'
import type { RecordedReason } from '../../../src/kit/outcome/findings.ts'
import { describeShard } from '../database/availability.ts'
import { listShards } from '../database/status.ts'
import type { Truth } from '../observer/observer.ts'
import type { Cause, Resource } from '../parts/causes.ts'
import { REASONS } from '../parts/failureWords.ts'
import { lengthOf } from '../parts/fifo.ts'
import { activeJobCount, type Job } from '../parts/jobs.ts'
import type { RequestId } from '../parts/receipts.ts'
import { isKafka, isReplicated, isServer } from '../parts/roles.ts'
import { findExhausted, type ServiceMemory, type Waiting } from '../protocol/components/service.ts'
import { listOutages } from '../stream/outages.ts'
import { clusterOf } from '../stream/status.ts'
import type { NodeView, ServerName, WorldView } from '../system.ts'

type View = WorldView & { readonly truth: Truth }
type Server = NodeView<ServerName>

/** The latest reason for each kind of cause. */
export type RecentReasons = Record<string, { readonly untilUs: number; readonly reason: RecordedReason }>

/** Following a request searches queues, so the failures of this long with the same cause share one reason. */
const SAMPLE_US = 20_000
/** A flow can return to a component, so a chain of calls is followed only this far. */
const MAX_DEPTH = 12

export function explainCause(
  recent: RecentReasons,
  world: WorldView,
  cause: Cause,
  request: RequestId,
): RecordedReason {
  const key = `${cause.why} ${cause.node} ${cause.callee}`
  if (world.nowUs >= (recent[key]?.untilUs ?? 0)) {
    const view = world as View
    const reason = describe(view, trace(view, cause, request))
    recent[key] = Object.freeze({ untilUs: world.nowUs + SAMPLE_US, reason })
  }
  return recent[key]!.reason
}

function nodeOf({ nodes }: Pick<View, 'nodes'>, id: NodeId): NodeView {
  return nodes.find((node) => node.id === id)!
}

function trace(view: View, first: Cause, request: RequestId): Cause {
  let cause = first
  for (let depth = 0; depth < MAX_DEPTH && (cause.why === 'timeout' || cause.why === 'call'); depth++) {
    const callee = nodeOf(view, cause.callee!)
    if (!isServer(callee) || describeObstacle(view, cause.node, callee) !== null) break
    const deeper =
      findWait(callee, request, view.nowUs) ??
      (describeDelay(view, cause.node, callee.id) ? null : findWait(callee, null, view.nowUs))
    if (deeper === null) break
    cause = { ...deeper, ...(cause.failedOpen && { failedOpen: cause.failedOpen }) }
  }
  return cause
}

/** Where the server's copy of a request has waited longest. Without a request, its oldest one stands in. */
function findWait(server: Server, request: RequestId | null, nowUs: number): Cause | null {
  const { queue, delayed, jobs } = server.memory!
  const matches = (each: RequestId) =>
    request === null || (each.n === request.n && each.size === request.size)
  const isAsked = (each: Waiting | null) => each?.ask.type === 'Ask' && matches(each.ask)
  const queued = queue.items.find(isAsked)
  if (queued)
    return {
      why: 'queued',
      node: server.id,
      atUs: nowUs,
      resource: findExhausted(server.memory!, boxPlan(server)),
    }
  if (delayed.some(({ waiting }) => isAsked(waiting))) return { why: 'delayed', node: server.id, atUs: nowUs }
  const job = jobs.list.reduce<Job | null>(
    (oldest, each) =>
      each && !each.isDetached && matches(each) && each.atUs < (oldest?.atUs ?? Infinity) ? each : oldest,
    null,
  )
  const cause = job && findJobWait(server, job, nowUs)
  return cause && job.isUncounted ? { ...cause, failedOpen: server.id } : cause
}

function findJobWait(server: Server, job: Job, nowUs: number): Cause | null {
  const { tries, jobs, calls, workers } = server.memory!
  const at = jobs.list.indexOf(job)
  const attempt = tries.list.find((each) => each?.job === at)
  const finishedUs = job.wait?.waitUs ?? 0
  if (attempt && nowUs - attempt.sentUs >= finishedUs) {
    const callee = boxPlan(server).calls[calls[attempt.call]!.box]!.to[attempt.server]!
    return { why: 'call', node: server.id, atUs: nowUs, callee }
  }
  const isCommitting = isReplicated(server) && !workers.jobs.includes(at) && nowUs - job.atUs > 2 * finishedUs
  return isCommitting ? { why: 'noQuorum', node: server.id, atUs: nowUs } : job.wait
}

function describe(view: View, cause: Cause): RecordedReason {
  const { node, resource, failedOpen, atUs } = cause
  const text = describeCause(view, cause)
  const isOverload = failedOpen !== undefined && resource !== undefined
  return {
    text: isOverload
      ? `${boxPlan(nodeOf(view, failedOpen)).box} fails open, and ${text[0]!.toLowerCase()}${text.slice(1)}`
      : text,
    atUs,
    ...(resource && { exhausted: { node, resource } }),
  }
}

function describeCause(view: View, cause: Cause): string {
  const { why, resource, callee } = cause
  const node = nodeOf(view, cause.node)
  const { box, calls, hangs } = boxPlan(node)
  switch (why) {
    case 'queued':
    case 'expired':
    case 'full':
      if (hangs) return describeHang(node)
      if (resource === undefined)
        return describeGroup(view, node) ?? describeRejection(node, why === 'full' ? why : 'expired')
      return describeQueue(view, node as Server, resource, why === 'full')
    case 'delayed':
      return `${box} delays requests ${boxPlan(node).limit > 0 ? 'to keep its rate limit' : 'by its latency'}`
    case 'work':
      return `${boxPlan(node).slower > 1 ? node.id : box} takes too long to process requests`
    case 'limit':
      return `${box} rejects requests over its rate limit`
    case 'pool':
      return `All connections from ${box} to ${callee} are in use`
    case 'open':
      return `The circuit breaker from ${box} to ${callee} is open`
    case 'nobody':
      return callee === undefined
        ? describeRejection(node, why)
        : (describeComponent(view, node.id, calls[callee]!.to) ?? `${box} has no healthy ${callee} server`)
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
): string {
  const plan = boxPlan(server)
  const isQueueing = (each: NodeView) =>
    each !== server &&
    isServer(each) &&
    boxPlan(each).box === plan.box &&
    each.memory !== null &&
    lengthOf(each.memory.queue) > 0
  const isShared = view.nodes.some(isQueueing)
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

function describeComponent(view: View, caller: NodeId, servers: readonly NodeId[]): string | null {
  return servers.length === 1 ? describeObstacle(view, caller, nodeOf(view, servers[0]!)) : null
}

/** What keeps a call from being handled at all. */
function describeObstacle(view: View, caller: NodeId, callee: NodeView): string | null {
  const halted = haltedStatusOf(view, callee.id) ?? (callee.up ? null : 'down')
  const name = boxPlan(nodeOf(view, caller)).box
  if (halted !== null)
    return describeGroup(view, callee) ?? `${name} cannot reach ${callee.id}, which is ${halted}`
  if (!canTalk(view, caller, callee.id)) return `${caller} cannot reach ${callee.id}`
  const slowed = [callee.id, caller].find((id) => hasFault(view, 'slow', id))
  return slowed === undefined ? null : `${slowed} is slow, and messages wait for it`
}

/** What can have held up a call that its callee does not have. */
function describeDelay(view: View, caller: NodeId, callee: NodeId): string | null {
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
