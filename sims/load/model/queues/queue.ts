// A job queue modeled on SQS. A job is on disk before the producer gets an acknowledgment. It is delivered to a
// consumer with spare capacity, stays invisible to other consumers for the visibility timeout, and is deleted once it
// has been processed.

import { type QueuePlan, queuePlan } from '../../../../src/design/plan.ts'
import type { NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import { adaptServers, type Call, callsOf, type LoadCtx } from '../calls/callState.ts'
import { isSubscribed, legAtConsumer } from '../calls/hops.ts'
import { callEpoch, jobEpoch } from '../requests/epochs.ts'
import type { Ask } from '../requests/messages.ts'
import { noReceipts, type Receipts } from '../requests/receipts.ts'
import { legOf, replyTo } from '../requests/requestMetadata.ts'
import {
  addCell,
  type Cell,
  type Cells,
  expireNext,
  extend,
  nextDueUs,
  nextVisible,
  remove,
  requeueJobsOf,
  take,
} from './cells.ts'
import { acceptJobs, cellsFrom, emptyDisk, type QueueDisk } from './disk.ts'
import { idOf, jobIndexOf, queuesOf } from './ids.ts'
import { type Close, type Extend, type JobDone, jobDeliveryOf, POLL_US, type Take } from './messages.ts'

/** A consumer of the queue. `room` is the number of additional jobs that it can accept. */
interface QueueConsumer {
  readonly id: NodeId
  /** `call` and `server` locate this consumer's counters in `QueueMemory.calls`. */
  readonly call: number
  readonly server: number
  round: number
  room: number
  /** The time of the consumer's last poll. */
  askedUs: number
  /** The boot time of the consumer's process, which identifies its connection. */
  connectionUs: number
}

export interface QueueMemory {
  cells: Cells
  takers: QueueConsumer[]
  /** By leg, the index of the consumer that received the last job, for round robin. */
  turns: Record<number, number>
  /** The number of jobs that are synced to disk and so survive a crash. */
  safe: number
  /** Delivery counts per consumer. They reuse the `Call` type that counts a component's outgoing calls. */
  calls: Call[]
  receipts: Receipts
  readonly bootUs: number
}

type State = NodeState<QueueDisk, QueueMemory>
type QueueCtx = Ctx<QueueDisk>

const MAX_IN_FLIGHT = 120_000
/** A consumer that has not polled for this long is considered gone. */
const POLL_EXPIRY_US = 1.5 * POLL_US

export const queue: Process<QueueDisk, QueueMemory> = {
  name: 'queue',

  format: emptyDisk,

  boot(disk, ctx) {
    const calls = callsOf(ctx as unknown as LoadCtx)
    return {
      cells: cellsFrom(disk),
      takers: consumersOf(queuePlan(ctx)),
      turns: {},
      safe: disk.jobs.length,
      calls,
      receipts: noReceipts(),
      bootUs: ctx.now(),
    }
  },

  onMessage(state, from, m, ctx) {
    if (m.type === 'Ask') put(state, from, m, ctx)
    else if (m.type === 'Take') onTake(state, from, m, ctx)
    else if (m.type === 'Close') onClose(state, from, m, ctx)
    else if (m.type === 'Done' && isOnDisk(state.disk, m, ctx)) onDone(state, from, m.job, ctx)
    else if (m.type === 'Extend' && isOnDisk(state.disk, m, ctx)) onExtend(state.memory, m.job, ctx)
    else if (m.type === 'Check') ctx.send(from, { type: 'Alive', round: m.round })
    deliverJobs(state, ctx)
  },

  onTimer(state, _timer, ctx) {
    requeueExpiredJobs(state, ctx)
    deliverJobs(state, ctx)
  },

  onPlan(state, ctx) {
    const { calls, takers } = state.memory
    const plan = queuePlan(ctx)
    adaptServers(calls, ctx)
    takers.push(...consumersOf(plan).filter(({ id }) => takers.every((taker) => taker.id !== id)))
    for (const taker of takers) if (calls[taker.call]!.servers[taker.server]!.isOff) taker.room = 0
    deliverJobs(state, ctx)
  },

  onSynced({ disk, memory }, ctx) {
    if (ctx.isSynced) memory.safe = disk.jobs.length
  },
}

function consumersOf({ calls }: QueuePlan): QueueConsumer[] {
  return Object.values(calls).flatMap(({ to }, call) =>
    to.map((id, server) => ({ id, call, server, round: 0, room: 0, askedUs: 0, connectionUs: 0 })),
  )
}

function put({ disk, memory }: State, from: NodeId, ask: Ask, ctx: QueueCtx): void {
  for (const job of acceptJobs(memory, disk.jobs.length, from, ask, ctx)) {
    ctx.append('jobs', job)
    addCell(memory.cells, 0, legOf(job.about))
  }
  ctx.sync()
  ctx.send(from, replyTo(ask, ''))
}

function onTake(state: State, from: NodeId, m: Take, ctx: QueueCtx): void {
  const { round, more } = m
  const taker = state.memory.takers.find(({ id }) => id === from)
  if (taker === undefined || round < taker.round || callEpoch(m) < taker.connectionUs) return
  // A new connection means that the old one is gone, even if the message that closed it was lost.
  if (queuePlan(ctx).requeueOnDisconnect && callEpoch(m) > taker.connectionUs)
    disconnect(state, taker, callEpoch(m), ctx)
  taker.room = round > taker.round ? more : taker.room + more
  taker.round = round
  taker.askedUs = ctx.now()
}

function onClose(state: State, from: NodeId, m: Close, ctx: QueueCtx): void {
  const taker = state.memory.takers.find(({ id }) => id === from)
  if (taker !== undefined && callEpoch(m) >= taker.connectionUs)
    disconnect(state, taker, callEpoch(m) + 1, ctx)
}

/** Requeues the consumer's jobs, and from then on ignores its connections from before `nextUs`. */
function disconnect({ disk, memory }: State, taker: QueueConsumer, nextUs: number, ctx: QueueCtx): void {
  Object.assign(taker, { room: 0, connectionUs: nextUs })
  for (const { at, receives } of requeueJobsOf(memory.cells, memory.takers.indexOf(taker))) {
    memory.calls[taker.call]!.servers[taker.server]!.bad++
    ctx.note('requeued', disk.jobs[at]!.n, taker.id, receives)
  }
}

/** Whether the job is still on disk. A newer job that reuses a lost job's id does not count as that job. */
function isOnDisk({ jobs }: QueueDisk, m: JobDone | Extend, ctx: QueueCtx): boolean {
  const stored = jobs[jobIndexOf(queuesOf(ctx), m.job)]
  return stored !== undefined && jobEpoch(stored) === jobEpoch(m)
}

/** Deletes the job, even if it has since been redelivered to another consumer. */
function onDone({ disk, memory }: State, from: NodeId, job: number, ctx: QueueCtx): void {
  const at = jobIndexOf(queuesOf(ctx), job)
  const { n } = disk.jobs[at]!
  if (!remove(memory.cells, at)) return ctx.note('deletedBefore', n, from)
  ctx.append('done', at)
  ctx.sync()
  ctx.note('deleted', n, from)
}

function onExtend({ cells }: QueueMemory, job: number, ctx: QueueCtx): void {
  extend(cells, jobIndexOf(queuesOf(ctx), job), ctx.now() + queuePlan(ctx).visibleUs)
}

/** Makes jobs visible again after their visibility timeout has expired. */
function requeueExpiredJobs({ disk, memory }: State, ctx: QueueCtx): void {
  const { cells, takers, calls } = memory
  const nowUs = ctx.now()
  for (let cell = expireNext(cells, nowUs); cell !== null; cell = expireNext(cells, nowUs)) {
    const taker = takers[cell.by]!
    calls[taker.call]!.servers[taker.server]!.bad++
    ctx.note('visibleAgain', disk.jobs[cell.at]!.n, taker.id, cell.receives)
  }
}

function deliverJobs(state: State, ctx: QueueCtx): void {
  const { cells, takers, turns } = state.memory
  const isWanted = ({ leg }: Cell) =>
    cells.inFlight < MAX_IN_FLIGHT && nextConsumer(state.memory, leg, ctx) >= 0
  for (let cell = nextVisible(cells, isWanted); cell !== null; cell = nextVisible(cells, isWanted)) {
    const by = nextConsumer(state.memory, cell.leg, ctx)
    turns[Math.max(0, cell.leg)] = by
    if (hasReachedMaxReceives(cell, queuePlan(ctx))) deadLetter(state, cell, ctx)
    else {
      takers[by]!.room--
      deliverTo(state, by, cell.leg, ctx)
    }
  }
  const dueUs = nextDueUs(cells)
  if (dueUs === null) ctx.clearTimer('visible')
  else ctx.setTimer('visible', Math.max(0, dueUs - ctx.now()))
}

/** The index of the leg's next consumer in round-robin order, or -1 if none has room. */
function nextConsumer({ takers, turns }: QueueMemory, leg: number, ctx: QueueCtx): number {
  const turn = turns[Math.max(0, leg)] ?? 0
  for (let i = 1; i <= takers.length; i++) {
    const at = (turn + i) % takers.length
    const { room, askedUs, call } = takers[at]!
    if (room !== 0 && ctx.now() - askedUs <= POLL_EXPIRY_US && isSubscribed(ctx, leg, call)) return at
  }
  return -1
}

function hasReachedMaxReceives({ receives }: Cell, { mostReceives }: QueuePlan): boolean {
  return mostReceives > 0 && receives >= mostReceives
}

function deadLetter({ disk, memory }: State, { at, receives }: Cell, ctx: QueueCtx): void {
  remove(memory.cells, at)
  ctx.append('dead', at)
  ctx.sync()
  ctx.note('setAside', disk.jobs[at]!.n, receives)
}

function deliverTo({ disk, memory }: State, by: number, leg: number, ctx: QueueCtx): void {
  const { visibleUs } = queuePlan(ctx)
  const { at, receives } = take(memory.cells, ctx.now() + visibleUs, by, leg)
  const { id, call, server } = memory.takers[by]!
  const job = disk.jobs[at]!
  ctx.append('taken', at)
  const known = memory.calls[call]!.servers[server]!
  known.asked++
  if (receives > 1) {
    known.again++
    ctx.note('givenAgain', job.n, id, receives)
  }
  ctx.send(id, jobDeliveryOf(job, idOf(queuesOf(ctx), ctx.id, at), receives, legAtConsumer(ctx, job, call)))
}
