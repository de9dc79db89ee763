// Finds the reason for a failure from its recorded cause. A caller that times out cannot know why, so the observer
// follows the request down its open calls to the place where it has waited longest.

import { least } from 'd3-array'
import { boxPlan } from '../../../../src/design/plan.ts'
import { faultsAt } from '../../../../src/engine/faultsInForce.ts'
import type { RecordedReason } from '../../../../src/kit/outcome/findings.ts'
import type { Cause, Wait } from '../../model/requests/causes.ts'
import type { RequestId } from '../../model/requests/receipts.ts'
import { isReplicated, isServer } from '../../model/roles.ts'
import type { Job } from '../../model/servers/jobs.ts'
import { findExhausted, type Waiting } from '../../model/servers/service.ts'
import type { WorldView } from '../../system.ts'
import {
  describeDelay,
  describeObstacle,
  describeReason,
  nodeOf,
  type Server,
  type View,
} from './reasonText.ts'

/** The latest reason for each kind of cause. */
export type RecentReasons = Record<string, { readonly atUs: number; readonly reason: RecordedReason }>

/** Following a request searches queues, so the failures of this long with the same cause share one reason. */
const SAMPLE_US = 100_000
/** A flow can return to a component, so a chain of calls is followed only this far. */
const MAX_DEPTH = 12
/** A wait explains a call if it takes up this share of it. */
const MIN_SHARE = 0.25

export function explainCause(
  recent: RecentReasons,
  world: WorldView,
  cause: Cause,
  request: RequestId,
): RecordedReason {
  const key = `${cause.why} ${cause.node} ${cause.callee}`
  const latestUs = recent[key]?.atUs ?? Number.NEGATIVE_INFINITY
  if (world.nowUs - latestUs >= SAMPLE_US || latestUs < world.disturbedUs)
    recent[key] = Object.freeze({
      atUs: world.nowUs,
      reason: follow(world as WorldView & View, cause, request, 0),
    })
  return recent[key]!.reason
}

function follow(world: WorldView & View, cause: Cause, request: RequestId, depth: number): RecordedReason {
  const { why, node, waitUs = 0, failedOpen } = cause
  const callee = why === 'timeout' || why === 'call' ? nodeOf(world, cause.callee!) : null
  if (callee === null || depth === MAX_DEPTH || describeObstacle(world, node, callee) !== null)
    return describeReason(world, cause)
  const findAt = (which: RequestId | null) => (isServer(callee) ? findWait(callee, which, world.nowUs) : null)
  const isEnough = (wait: Wait | null) => wait !== null && wait.waitUs >= MIN_SHARE * waitUs
  const goOn = (wait: Wait) =>
    follow(world, { ...wait, ...(failedOpen && { failedOpen }) }, request, depth + 1)
  const own = findAt(request)
  if (isEnough(own)) return goOn(own!)
  if (describeDelay(world, node, callee.id) !== null) return describeReason(world, cause)
  // The fault that the call met may have been healed before the call timed out.
  const sentUs = cause.atUs - waitUs
  const then = { nodes: world.nodes, truth: world.truth, faults: faultsAt(world.interventions ?? [], sentUs) }
  if ((describeObstacle(then, node, callee) ?? describeDelay(then, node, callee.id)) !== null)
    return describeReason(then, { ...cause, atUs: sentUs })
  const oldest = own ?? findAt(null)
  return own !== null || isEnough(oldest) ? goOn(oldest!) : describeReason(world, cause)
}

/** Where the server's copy of a request has waited longest. Without a request, its oldest one stands in. */
function findWait(server: Server, request: RequestId | null, nowUs: number): Wait | null {
  const { queue, delayed, jobs } = server.memory!
  const matches = (each: RequestId) =>
    request === null || (each.n === request.n && each.size === request.size)
  const isAsked = (each: Waiting | null) => each?.ask.type === 'Ask' && matches(each.ask)
  const since = ({ atUs }: Waiting) => ({ node: server.id, atUs: nowUs, waitUs: nowUs - atUs })
  const queued = queue.items.find(isAsked)
  if (queued)
    return { why: 'queued', ...since(queued), resource: findExhausted(server.memory!, boxPlan(server)) }
  const held = delayed.find(({ waiting }) => isAsked(waiting))
  if (held) return { why: 'delayed', ...since(held.waiting) }
  const isOpen = (each: Job | null): each is Job => each !== null && !each.isDetached && matches(each)
  const job = request ? jobs.list.find(isOpen) : least(jobs.list.filter(isOpen), ({ atUs }) => atUs)
  const wait = job ? findJobWait(server, job, nowUs) : null
  return wait && job!.isUncounted ? { ...wait, failedOpen: server.id } : wait
}

function findJobWait(server: Server, job: Job, nowUs: number): Wait | null {
  const { tries, jobs, calls, workers } = server.memory!
  const at = jobs.list.indexOf(job)
  const attempt = tries.list.find((each) => each?.job === at)
  const finishedUs = job.wait?.waitUs ?? 0
  const here = { node: server.id, atUs: nowUs }
  if (attempt && nowUs - attempt.sentUs >= finishedUs) {
    const callee = boxPlan(server).calls[calls[attempt.call]!.box]!.to[attempt.server]!
    return { why: 'call', ...here, callee, waitUs: nowUs - attempt.sentUs }
  }
  const waitUs = nowUs - job.atUs - finishedUs
  const isCommitting = isReplicated(server) && !workers.jobs.includes(at) && waitUs > finishedUs
  return isCommitting ? { why: 'noQuorum', ...here, waitUs } : job.wait
}
