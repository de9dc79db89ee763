// A service that consumes jobs from queues, in addition to or instead of serving requests. The worker tells the queue
// how many jobs it can accept, processes each job like a request, and acknowledges the job when done. To consume a log,
// the worker joins a consumer group.

import { workerPlan } from '../../../../src/design/plan.ts'
import type { NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import { report } from '../actions/events.ts'
import { concludeAction } from '../actions/server.ts'
import { advanceJob } from '../calls/call.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import {
  advanceConsumer,
  awaitCrowds,
  type Consuming,
  consumersOf,
  endRecord,
  nextRecord,
  onConsumerMessage,
  onConsumerTimer,
  readsFrom,
  resetFetches,
} from '../logs/consumer.ts'
import { jobEpoch, stamp } from '../requests/epochs.ts'
import type { Ask, LoadMessage } from '../requests/messages.ts'
import { addReceipt, noReceipts, pathOf, type Receipts } from '../requests/receipts.ts'
import { countAffordableJobs } from '../sampling/server.ts'
import { activeJobCount, removeJob } from '../servers/jobs.ts'
import {
  defineService,
  finishRequest,
  type ServiceMemory,
  updateCrowd,
  type Waiting,
} from '../servers/service.ts'
import { countIdle } from '../servers/work.ts'
import { lengthOf } from '../structures/fifo.ts'
import { type JobDelivery, POISON_SIZE, POLL_US } from './messages.ts'

/** A queue that the worker consumes. */
interface Source {
  readonly box: string
  readonly queue: NodeId
  round: number
  /** The number of jobs requested and not yet received. */
  asked: number
}

export interface WorkerMemory extends ServiceMemory, Consuming {
  sources: Source[]
  /** Jobs whose work was finished in the latest event. */
  finished: number[]
  receipts: Receipts
}

type State = NodeState<Versions, WorkerMemory>

/** The mean on the default network and disk. The queue first syncs the previous job's deletion. */
const LOCAL_ROUND_TRIP_US = 3_500

const base = defineService<WorkerMemory>('worker', { begin, done: finish, rejected, pauseAfter }, () => ({
  sources: [],
  consumers: [],
  backlogSinceUs: null,
  finished: [],
  receipts: noReceipts(),
}))

export const worker: Process<Versions, WorkerMemory> = {
  ...base,

  boot(disk, ctx) {
    const memory = base.boot(disk, ctx)
    memory.sources = sourcesOf(ctx)
    memory.consumers = consumersOf(ctx)
    takeMore({ disk, memory }, ctx)
    return memory
  },

  onMessage(state, from, m, ctx) {
    const { memory } = state
    memory.finished = []
    const consumer = memory.consumers.find((each) => readsFrom(each, from, ctx))
    // A worker may also produce to the log that it consumes, so a message from the log can be a reply to one of the
    // worker's own calls.
    const isReply = m.type === 'Answer' || m.type === 'Alive' || m.type === 'Leaders'
    if (consumer !== undefined && m.type === 'Leaders') onConsumerMessage(consumer, m, ctx)
    if (consumer !== undefined && !isReply) onConsumerMessage(consumer, m, ctx)
    else if (m.type === 'Job') {
      onJobDelivered(memory, from, m, ctx)
      if (ctx.now() < (m.expiresUs ?? Infinity)) base.onMessage(state, from, asRequest(m), ctx)
    } else base.onMessage(state, from, m, ctx)
    takeMore(state, ctx)
  },

  onTimer(state, timer, ctx) {
    const { memory } = state
    memory.finished = []
    const source = memory.sources.find(({ box }) => timer === `extend ${box}`)
    if (timer === 'poll') resetPolls(memory, ctx)
    else if (source !== undefined) extendAll(memory, source.box, ctx)
    else if (timer !== 'partition' && !onConsumerTimer(memory.consumers, timer, isOn(memory, ctx), ctx))
      base.onTimer(state, timer, ctx)
    takeMore(state, ctx)
  },

  onPlan(state, ctx) {
    base.onPlan?.(state, ctx)
    keepExtending(ctx)
    takeMore(state, ctx)
  },

  onCrash(state, ctx) {
    base.onCrash!(state, ctx)
    const { sources, tries } = state.memory
    for (const { box, queue } of sources)
      if (workerPlan(ctx).takes[box]!.isConnected)
        ctx.sendAtOnce(queue, stamp({ type: 'Close' }, tries.bootUs))
  },
}

function sourcesOf(ctx: LoadCtx): Source[] {
  ctx.setTimer('poll', POLL_US)
  keepExtending(ctx)
  return Object.entries(workerPlan(ctx).takes).flatMap(([box, { from, commitUs }]) =>
    commitUs === undefined ? from.map((queue) => ({ box, queue, round: ctx.now(), asked: 0 })) : [],
  )
}

function keepExtending(ctx: LoadCtx): void {
  for (const [box, { extendUs }] of Object.entries(workerPlan(ctx).takes))
    if (extendUs > 0) ctx.setTimer(`extend ${box}`, extendUs)
}

/** Requests as many jobs as there is room for, and starts processing log records that are already fetched. */
function takeMore(state: State, ctx: LoadCtx): void {
  const { memory } = state
  const free = freeCapacityOf(memory, ctx)
  for (const source of memory.sources) {
    const more = free - source.asked
    if (more <= 0) continue
    source.asked += more
    ctx.send(source.queue, stamp({ type: 'Take', round: source.round, more }, memory.tries.bootUs))
  }
  for (const consumer of memory.consumers) advanceConsumer(consumer, isOn(memory, ctx), ctx)
  if (memory.consumers.length > 0) consume(state, ctx)
}

function consume(state: State, ctx: LoadCtx): void {
  for (let free = freeCapacityOf(state.memory, ctx); free > 0; free--) {
    const next = nextRecord(state.memory, ctx.now())
    if (next === null) break
    base.onMessage(state, next.log, asRequest(next.record), ctx)
  }
  if (workerPlan(ctx).sample !== undefined) awaitCrowds(state.memory, ctx)
}

/** Schedules a retry for a rejected log record, which would otherwise block its partition forever. */
function rejected({ consumers }: WorkerMemory, { from, ask }: Waiting<Ask>, ctx: LoadCtx): void {
  const consumer = consumers.find(({ log }) => log === from)
  if (consumer !== undefined) endRecord(consumer, ask.job!, false, ctx)
}

function isOn({ power = 'on', lease }: WorkerMemory, ctx: LoadCtx): boolean {
  return power === 'on' && lease?.term !== 0 && !workerPlan(ctx).isRemoved
}

function freeCapacityOf(memory: WorkerMemory, ctx: LoadCtx): number {
  const { workers, jobs, queue } = memory
  const { threads, hangs } = workerPlan(ctx)
  if (hangs || !isOn(memory, ctx)) return 0
  const crowd = updateCrowd(memory, ctx)
  if (crowd !== undefined) return countAffordableJobs(crowd, pauseFor(memory.sources[0], ctx), ctx)
  const idle = countIdle(workers, workerPlan(ctx).workers)
  const free = threads === 0 ? idle : Math.min(idle, threads - activeJobCount(jobs))
  return free - lengthOf(queue)
}

function pauseAfter(memory: WorkerMemory, { from, ask }: Waiting<Ask>, ctx: LoadCtx): number | null {
  const source = memory.sources.find(({ queue }) => queue === from)
  const isTaken = source !== undefined || memory.consumers.some(({ log }) => log === from)
  return isTaken && !('expiresUs' in ask) ? pauseFor(source, ctx) : null
}

/** A worker asks a queue for its next job only once it is free. The records of a log are fetched ahead. */
function pauseFor(source: Source | undefined, ctx: LoadCtx): number {
  return source === undefined
    ? 0
    : LOCAL_ROUND_TRIP_US + (workerPlan(ctx).takes[source.box]!.roundTripUs ?? 0)
}

/** Resets outstanding fetches so that they are sent again, because they may have been lost. */
function resetPolls({ sources, consumers }: WorkerMemory, ctx: LoadCtx): void {
  for (const consumer of consumers) resetFetches(consumer, ctx)
  for (const source of sources) if (source.asked > 0) Object.assign(source, { asked: 0, round: ctx.now() })
  ctx.setTimer('poll', POLL_US)
}

function onJobDelivered(
  { sources, receipts }: WorkerMemory,
  from: NodeId,
  given: JobDelivery,
  ctx: LoadCtx,
): void {
  const source = sources.find(({ queue }) => queue === from)!
  source.asked = Math.max(0, source.asked - 1)
  if (ctx.broken.deletesFirst !== true) return
  const { n, size, job } = given
  addReceipt(receipts, { kind: 'deleted', n, size, job }, ctx)
  ctx.send(from, stamp({ type: 'Done', n, job }, 0, jobEpoch(given)))
}

/** Converts a delivered job into an ordinary request, with no deadline and no waiting caller. */
function asRequest(given: JobDelivery): LoadMessage {
  return { ...given, type: 'Ask', c: 0, leftUs: 0 }
}

function begin(memory: WorkerMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  if (job.size === POISON_SIZE) job.why = 'error'
  const { job: id, tags } = job.about ?? {}
  if (id !== undefined && tags?.data) report(memory, { kind: 'consumed', data: tags.data }, ctx)
  advanceJob(memory, at, ctx, finish)
}

/**
 * Acknowledges only successful jobs, so the queue redelivers failed ones. In a log, a failed record blocks the rest of
 * its partition.
 */
function finish(memory: WorkerMemory, at: number, ctx: LoadCtx): void {
  const { from, n, size, about, why } = memory.jobs.list[at]!
  const consumer = memory.consumers.find(({ log }) => log === from)
  if (consumer !== undefined) endRecord(consumer, about!.job!, why === '', ctx)
  const isTaken = consumer !== undefined || memory.sources.some(({ queue }) => queue === from)
  if (!isTaken || why !== '') return finishRequest(memory, at, ctx)
  const job = about!.job!
  if (about!.tags?.data) concludeAction(memory, memory.jobs.list[at]!, ctx)
  removeJob(memory.jobs, at)
  memory.served++
  memory.finished.push(job)
  addReceipt(memory.receipts, { kind: 'processed', n, size, from: from!, job, path: pathOf(about) }, ctx)
  if (consumer === undefined && ctx.broken.deletesFirst !== true)
    ctx.send(from!, stamp({ type: 'Done', n, job }, 0, jobEpoch(about)))
}

function extendAll({ sources, jobs }: WorkerMemory, box: string, ctx: LoadCtx): void {
  const { extendUs } = workerPlan(ctx).takes[box]!
  if (extendUs === 0) return
  const queues = new Set(sources.filter((source) => source.box === box).map(({ queue }) => queue))
  for (const job of jobs.list)
    if (job !== null && queues.has(job.from!))
      ctx.send(job.from!, stamp({ type: 'Extend', n: job.n, job: job.about!.job! }, 0, jobEpoch(job.about)))
  ctx.setTimer(`extend ${box}`, extendUs)
}
