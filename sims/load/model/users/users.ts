// The load generator. In an open loop, requests arrive whether or not earlier ones have completed, as they do from many
// independent users. In a closed loop, a fixed number of users each wait for a reply, think, and send the next request.
// A request succeeds only if its reply arrives in time, and latency is measured from when the request was created.

import { usersPlan } from '../../../../src/design/plan.ts'
import { ln, type NodeState } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Process } from '../../system.ts'
import { beginAction, endAction } from '../actions/workload.ts'
import { emptyAttempts } from '../calls/attempts.ts'
import { advanceJob, onCallMessage, onCallTimer } from '../calls/call.ts'
import { adaptCalls, callsOf, type LoadCtx, type Versions } from '../calls/callState.ts'
import { hopsIn } from '../calls/hops.ts'
import type { CallerMemory } from '../calls/transmit.ts'
import { POISON_SIZE } from '../queues/messages.ts'
import { addReceipt, noReceipts, type Receipts, type UserReceipt } from '../requests/receipts.ts'
import { flowOf, NO_FLOW } from '../requests/requestMetadata.ts'
import { type Block, drawGap } from '../sampling/gaps.ts'
import { addJob, type Job, newJob, noJobs, removeJob } from '../servers/jobs.ts'
import { type Entry, nextDue, schedule } from '../structures/agenda.ts'
import { latencyBucketOf, noLatencies } from '../structures/latency.ts'
import {
  arrivalRateOf,
  drawFlow,
  drawFlowRequest,
  type FlowCounters,
  noFlowCounters,
  peopleOf,
} from './flows.ts'

export interface UsersMemory extends CallerMemory {
  /** The sequence number of the latest request. */
  n: number
  /** The request rate that was in effect when the next arrival was drawn. `nextUs` is the time of that arrival. */
  rate: number
  nextUs: number
  /** Absent unless the requests are a sample. */
  block?: Block
  /** The number of closed-loop users. Those over the plan's number leave when their think time ends. */
  people: number
  /** The closed-loop users that are currently thinking, ordered by when their think time ends. */
  thinking: Entry[]
  /**
   * For each job slot, whether the job belongs to a closed-loop user. Such a user sends another request after the job
   * completes.
   */
  isClosedLoop: boolean[]
  // Running totals: requests, their outcomes and their latencies, including those of failed requests.
  wanted: number
  inTime: number
  failed: number
  waitedUs: number
  latencies: number[]
  readonly flows: Record<number, FlowCounters>
  /** The latest request sampled for the client history. At most one request is sampled every `KEEP_EVERY_US`. */
  kept: { job: number; operation: number; sinceUs: number }
  receipts: Receipts<UserReceipt>
  /** The numbers of the pending requests that were sent by a command. */
  ordered: number[]
}

type State = NodeState<Versions, UsersMemory>

const TWO_32 = 4294967296
const KEEP_EVERY_US = 250_000
/**
 * The minimum think time after a request that completes instantly, such as one rejected by an open circuit breaker.
 * Without this minimum, simulated time could stop advancing.
 */
const MIN_THINK_US = 1_000

export const users: Process<Versions, UsersMemory> = {
  name: 'users',

  format: () => ({}),

  boot(_disk, ctx) {
    const memory: UsersMemory = {
      jobs: noJobs(),
      tries: emptyAttempts(ctx.now()),
      calls: callsOf(ctx),
      agenda: [],
      n: 0,
      rate: 0,
      nextUs: 0,
      people: 0,
      thinking: [],
      isClosedLoop: [],
      wanted: 0,
      inTime: 0,
      failed: 0,
      waitedUs: 0,
      latencies: noLatencies(),
      flows: noFlowCounters(usersPlan(ctx)),
      kept: { job: -1, operation: -1, sinceUs: -KEEP_EVERY_US },
      receipts: noReceipts(),
      ordered: [],
    }
    waitForNext(memory, ctx)
    addPeople(memory, ctx)
    return memory
  },

  onMessage: ({ memory }, from, message, ctx) => onCallMessage(memory, from, message, ctx, completeRequest),

  onTimer({ memory }, timer, ctx) {
    if (timer === 'next') onNext(memory, ctx)
    else if (timer === 'think') onThinkTimer(memory, ctx)
    else onCallTimer(memory, timer, ctx, completeRequest)
  },

  onOrder(state, order, ctx) {
    if (order.name !== 'ask') return
    startRequest(state.memory, ctx, {
      isBroken: order.isBroken === true,
      manyJobs: Number(order.jobs ?? 0),
      isOrdered: true,
      ...(typeof order.flow === 'number' &&
        order.flow >= 0 &&
        hopsIn(ctx, order.flow).length > 0 && { flow: order.flow }),
    })
  },

  onPlan: onUsersPlanChange,
}

/**
 * Applies changed options. The time until the next arrival is rescaled rather than redrawn, so that later arrivals
 * still use the same random numbers.
 */
function onUsersPlanChange({ memory }: State, ctx: LoadCtx): void {
  adaptCalls(memory.calls, ctx)
  addPeople(memory, ctx)
  const rate = arrivalRateOf(usersPlan(ctx))
  if (rate === memory.rate) return
  if (memory.rate === 0 || rate === 0) return waitForNext(memory, ctx)
  const leftUs = Math.floor(((memory.nextUs - ctx.now()) * memory.rate) / rate)
  memory.rate = rate
  memory.nextUs = ctx.now() + leftUs
  ctx.setTimer('next', leftUs)
}

function addPeople(memory: UsersMemory, ctx: LoadCtx): void {
  for (const people = peopleOf(usersPlan(ctx)); memory.people < people; memory.people++) think(memory, ctx)
}

function waitForNext(memory: UsersMemory, ctx: LoadCtx): void {
  const rate = arrivalRateOf(usersPlan(ctx))
  memory.rate = rate
  if (rate === 0) return ctx.clearTimer('next')
  const waitUs = Math.floor((drawGaps(memory, ctx) * S) / rate + 0.5)
  memory.nextUs = ctx.now() + waitUs
  ctx.setTimer('next', waitUs)
}

function drawGaps(memory: UsersMemory, ctx: LoadCtx): number {
  const { arrivals, sample = 1 } = usersPlan(ctx)
  if (arrivals === 'even') return 1
  if (sample === 1) return -ln(1 - ctx.random('arrival'))
  memory.block ??= { requests: 0, gaps: 0 }
  return drawGap(memory.block, ctx.random('arrival'))
}

function onNext(memory: UsersMemory, ctx: LoadCtx): void {
  waitForNext(memory, ctx)
  startRequest(memory, ctx)
}

interface RequestOptions {
  readonly isBroken?: boolean
  readonly manyJobs?: number
  readonly isClosedLoop?: boolean
  readonly isOrdered?: boolean
  readonly flow?: number
}

function startRequest(memory: UsersMemory, ctx: LoadCtx, options: RequestOptions = {}): void {
  const { isBroken = false, manyJobs = 0, isClosedLoop = false } = options
  const plan = usersPlan(ctx)
  const flow = options.flow ?? drawFlow(plan, memory.n, ctx)
  if (flow === null) return
  const plain = drawFlowRequest(plan, flow, ctx)
  const hasAction = plan.flows?.[flow]?.action !== undefined
  const drawnAbout = hasAction ? beginAction(memory, plain!, plan.flows![flow]!, ctx) : plain
  if (hasAction && drawnAbout === null) return isClosedLoop ? think(memory, ctx, MIN_THINK_US) : undefined
  if (options.isOrdered) memory.ordered.push(memory.n + 1)
  const drawn = Math.floor(ctx.random('size') * TWO_32)
  const size = isBroken ? POISON_SIZE : drawn
  const atUs = ctx.now()
  memory.wanted++
  if (flow !== NO_FLOW) memory.flows[flow]!.sent++
  const jobs = manyJobs > 0 ? manyJobs : plan.jobs
  const about = jobs === 1 ? drawnAbout : Object.freeze({ ...drawnAbout, jobs })
  const job = newJob({ n: ++memory.n, size, about, atUs })
  const at = addJob(memory.jobs, job)
  addReceipt(
    memory.receipts,
    { kind: 'started', slot: at, n: job.n, flow, isWrite: isWriteRequest(about, ctx) },
    ctx,
  )
  if (plan.people > 0) {
    while (memory.isClosedLoop.length < at) memory.isClosedLoop.push(false)
    memory.isClosedLoop[at] = isClosedLoop
  }
  if (memory.kept.job < 0 && atUs - memory.kept.sinceUs >= KEEP_EVERY_US) {
    const operation = ctx.invoke({ f: 'ask', key: ctx.id, value: job.n })
    memory.kept = { job: at, operation, sinceUs: atUs }
  }
  advanceJob(memory, at, ctx, completeRequest)
}

function completeRequest(memory: UsersMemory, at: number, ctx: LoadCtx): void {
  const { n, why, atUs, about } = memory.jobs.list[at]!
  const waitedUs = ctx.now() - atUs
  addReceipt(memory.receipts, receiptFor(memory.jobs.list[at]!, at, ctx), ctx)
  if (about?.tags?.data) endAction(memory, about.tags.data, why === '', ctx)
  removeJob(memory.jobs, at)
  memory.waitedUs += waitedUs
  memory.latencies[latencyBucketOf(waitedUs)]!++
  if (flowOf(about) !== NO_FLOW) countResult(memory.flows[flowOf(about)]!, why === '', waitedUs)
  if (why === '') memory.inTime++
  else {
    memory.failed++
    ctx.note('gaveUp', n, why, waitedUs)
  }
  if (memory.ordered.includes(n)) {
    memory.ordered = memory.ordered.filter((each) => each !== n)
    if (why === '') ctx.note('orderedSucceeds', n, waitedUs)
    else ctx.note('orderedFails', n, why, waitedUs)
  }
  if (memory.kept.job === at) {
    ctx.complete(memory.kept.operation, why === '' ? 'ok' : 'fail', why === '' ? waitedUs : why)
    memory.kept.job = -1
  }
  if (usersPlan(ctx).people > 0 && memory.isClosedLoop[at])
    think(memory, ctx, waitedUs === 0 ? MIN_THINK_US : 0)
}

function countResult(counters: FlowCounters, isOk: boolean, waitedUs: number): void {
  if (isOk) counters.latencies[latencyBucketOf(waitedUs)]!++
  else counters.failed++
}

function isWriteRequest(about: Job['about'], ctx: LoadCtx): boolean {
  return about?.writes === true || usersPlan(ctx).flows?.[flowOf(about)]?.hasWriteHop === true
}

function receiptFor(
  { n, size, why, cause, wait, about, found }: Job,
  slot: number,
  ctx: LoadCtx,
): UserReceipt {
  const flow = flowOf(about)
  const hasWriteHop = usersPlan(ctx).flows?.[flow]?.hasWriteHop === true
  const isWrite = isWriteRequest(about, ctx)
  if (why !== '')
    return {
      kind: 'failed',
      slot,
      n,
      size,
      flow,
      isWrite,
      cause: cause ?? { why, node: ctx.id, atUs: ctx.now() },
    }
  // The version that a request wrote says nothing about what it read before.
  const version = hasWriteHop ? 0 : (found?.version ?? 0)
  return {
    kind: 'succeeded',
    slot,
    n,
    size,
    isWrite,
    isDeclined: about?.tags?.data?.verdict === 'declined',
    version,
    cause: wait,
  }
}

function think(memory: UsersMemory, ctx: LoadCtx, minUs = 0): void {
  const waitUs = Math.floor(-ln(1 - ctx.random('think')) * usersPlan(ctx).thinkUs + 0.5)
  schedule(memory.thinking, { atUs: ctx.now() + Math.max(minUs, waitUs), of: 0, what: 0 })
  ctx.setTimer('think', memory.thinking[0]!.atUs - ctx.now())
}

function onThinkTimer(memory: UsersMemory, ctx: LoadCtx): void {
  while (nextDue(memory.thinking, ctx.now()) !== null) {
    if (memory.people > peopleOf(usersPlan(ctx))) memory.people--
    else startRequest(memory, ctx, { isClosedLoop: true })
  }
  const next = memory.thinking[0]
  if (next !== undefined) ctx.setTimer('think', next.atUs - ctx.now())
}
