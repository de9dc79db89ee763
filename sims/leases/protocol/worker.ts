// A worker runs one job at a time, under the lock. It requests the lock until the lock is granted, and then reads the
// file. Then it works, checks its lease and writes, repeating until the job is done. Finally it releases the lock.
//
// The worker measures its lease on its own clock, from when it sent the request. So the lease never lasts longer for
// the worker than for the lock server, unless one of the two clocks is wrong. But anything can cause a delay between
// the lease check and the write (garbage collection, a page fault, a message delayed in the network), and the worker
// cannot detect that delay.
//
// When the worker learns that it has lost the lock, it requests the lock again and finishes the job. Writes have
// idempotency keys, so no write is applied twice. The worker also releases its token after a failure, as a `finally`
// block would.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import { clockUs } from '../settings.ts'
import type { Ctx, Process } from '../system.ts'
import type { Granted, Held, Job, LeaseMessage, Lost, Refused, Renewed, Value, Written } from './messages.ts'

export type Phase = 'idle' | 'asks' | 'reads' | 'works' | 'poised' | 'writes'

/** The lease that the worker believes it holds. */
interface HeldLease {
  readonly token: number
  /** The expiry time, on the worker's own clock. */
  readonly untilUs: number
}

export interface WorkerMemory {
  phase: Phase
  job: Job | null
  /** The number of completed writes in the current job. */
  k: number
  queue: Job[]
  /** The sequence number of the current lock request. */
  n: number
  held: HeldLease | null
  /** The file's value as last seen by this worker. */
  value: number
  version: number
  /** The storage's last rejection, or null if a write has succeeded since. */
  refusal: { readonly why: Refused['why']; readonly token: number; readonly newest: number } | null
  /** For each client, its last finished job and the file's value when that job finished. */
  done: Record<NodeId, { readonly n: number; readonly value: number }>
}

type State = NodeState<object, WorkerMemory>
type WorkerCtx = Ctx<object>

const TIMERS = ['ask', 'renew', 'work', 'send', 'retry'] as const
const RENEWALS_PER_TTL = 3

export const worker: Process<object, WorkerMemory> = {
  name: 'worker',

  format: () => ({}),

  boot(_disk, ctx) {
    if (ctx.now() > 0) ctx.note('workerStarts')
    // Start request numbers above any that were used before a crash.
    const fresh = { n: ctx.now(), held: null, value: 0, version: 0, refusal: null, done: {} }
    return { phase: 'idle', job: null, k: 0, queue: [], ...fresh }
  },

  onMessage(state, _from, message, ctx) {
    switch (message.type) {
      case 'Job':
        return onJob(state, message, ctx)
      case 'Granted':
        return onGranted(state, message, ctx)
      case 'Held':
        return onHeld(state, message, ctx)
      case 'Renewed':
        return onRenewed(state, message, ctx)
      case 'Lost':
        return onLost(state, message, ctx)
      case 'Value':
        return onValue(state, message, ctx)
      case 'Written':
        return onWritten(state, message, ctx)
      case 'Refused':
        return onRefused(state, message, ctx)
    }
  },

  onTimer(state, timer, ctx) {
    if (timer === 'next') next(state, ctx)
    if (timer === 'ask') requestLock(state, ctx)
    if (timer === 'renew') renew(state, ctx)
    if (timer === 'work') checkLease(state, ctx)
    if (timer === 'send') write(state, ctx)
    if (timer === 'retry') retryStorageRequest(state, ctx)
  },
}

function toLock(ctx: WorkerCtx, message: LeaseMessage): void {
  for (const id of ctx.group('lock')) ctx.send(id, message)
}

function toStorage(ctx: WorkerCtx, message: LeaseMessage): void {
  for (const id of ctx.group('storage')) ctx.send(id, message)
}

// Handling of client jobs.

function onJob({ memory }: State, job: Job, ctx: WorkerCtx): void {
  const done = memory.done[job.client]
  if (done !== undefined && job.n <= done.n) {
    ctx.note('jobDone', job.client, job.n)
    if (job.n === done.n) ctx.send(job.client, { type: 'Done', n: job.n, value: done.value })
    return
  }
  const underWay = memory.job === null ? memory.queue : [memory.job, ...memory.queue]
  if (underWay.some(({ client, n }) => client === job.client && n === job.n))
    return ctx.note('jobKnown', job.client, job.n)
  // A client waits for only one job at a time, so earlier jobs from this client can be dropped. The client has either
  // given up on them or forgotten them in a crash.
  memory.queue = [...memory.queue.filter(({ client }) => client !== job.client), job]
  if (memory.phase === 'idle') ctx.setTimer('next', 0)
  ctx.note('takesJob', job.client, job.count)
}

function next(state: State, ctx: WorkerCtx): void {
  const { memory } = state
  const job = memory.queue.shift()
  if (job === undefined || memory.phase !== 'idle') return
  memory.job = job
  memory.k = 0
  startAcquiring(state, ctx)
}

// Acquiring, renewing and releasing the lock.

function startAcquiring(state: State, ctx: WorkerCtx): void {
  state.memory.phase = 'asks'
  state.memory.n++
  ctx.note('asks')
  requestLock(state, ctx)
}

function requestLock({ memory }: State, ctx: WorkerCtx): void {
  const { askEveryUs } = ctx.settings
  toLock(ctx, { type: 'Ask', n: memory.n, atUs: clockUs(ctx) })
  ctx.setTimer(
    'ask',
    ctx.randomInteger('ask pause', Math.ceil(askEveryUs / 2), askEveryUs + Math.floor(askEveryUs / 2)),
  )
}

function onHeld({ memory }: State, m: Held, ctx: WorkerCtx): void {
  if (memory.phase !== 'asks' || m.n !== memory.n) return ctx.note('ignores', 'Held')
  if (m.by === '') ctx.note('isToldClosed')
  else ctx.note('isToldHeld', m.by)
}

/**
 * A grant that is no longer needed is released at once, so that other workers need not wait for the lease to expire.
 */
function onGranted({ memory }: State, m: Granted, ctx: WorkerCtx): void {
  if (memory.held?.token === m.token) return extendLease(memory, memory.held, m, ctx)
  if (memory.phase !== 'asks' || m.n !== memory.n) {
    ctx.note('wantsNot', m.token)
    return toLock(ctx, { type: 'Release', token: m.token })
  }
  memory.held = { token: m.token, untilUs: leaseExpiryUs(m, ctx) }
  memory.phase = 'reads'
  ctx.note('holds', m.token)
  ctx.clearTimer('ask')
  if (ctx.settings.renews) ctx.setTimer('renew', Math.floor(m.ttlUs / RENEWALS_PER_TTL))
  readFile(memory, ctx)
}

function renew({ memory }: State, ctx: WorkerCtx): void {
  if (memory.held === null) return
  toLock(ctx, { type: 'Renew', token: memory.held.token, atUs: clockUs(ctx) })
  ctx.setTimer('renew', Math.floor(ctx.settings.ttlUs / RENEWALS_PER_TTL))
}

function onRenewed({ memory }: State, m: Renewed, ctx: WorkerCtx): void {
  if (memory.held?.token !== m.token) return ctx.note('ignores', 'Renewed')
  ctx.note('isRenewed', m.token)
  extendLease(memory, memory.held, m, ctx)
}

/** Extends the held lease. The expiry never moves backwards, even if replies arrive out of order. */
function extendLease(
  memory: WorkerMemory,
  { token, untilUs }: HeldLease,
  m: Granted | Renewed,
  ctx: WorkerCtx,
): void {
  memory.held = { token, untilUs: Math.max(untilUs, leaseExpiryUs(m, ctx)) }
}

/**
 * The lease's expiry time on the worker's clock. The TTL is measured from when the request was sent, because the worker
 * cannot know how long the reply was delayed.
 */
function leaseExpiryUs({ atUs, ttlUs }: Granted | Renewed, ctx: WorkerCtx): number {
  return ttlUs + (ctx.broken.countsFromAnswer === true ? clockUs(ctx) : atUs)
}

function onLost(state: State, m: Lost, ctx: WorkerCtx): void {
  if (state.memory.held?.token !== m.token) return ctx.note('ignores', 'Lost')
  ctx.note('hearsLost', m.token)
  startOver(state, ctx)
}

/** Abandons the current step and requests the lock again for the rest of the job. */
function startOver(state: State, ctx: WorkerCtx): void {
  for (const timer of TIMERS) ctx.clearTimer(timer)
  state.memory.held = null
  startAcquiring(state, ctx)
}

function releaseLock({ memory }: State, ctx: WorkerCtx): void {
  if (memory.held !== null) toLock(ctx, { type: 'Release', token: memory.held.token })
}

// Reading and writing the file.

function readFile({ held }: WorkerMemory, ctx: WorkerCtx): void {
  toStorage(ctx, { type: 'Read', token: held?.token ?? 0 })
  ctx.setTimer('retry', ctx.settings.retryUs)
}

function onValue({ memory }: State, m: Value, ctx: WorkerCtx): void {
  if (memory.phase !== 'reads' || memory.held?.token !== m.token) return ctx.note('ignores', 'Value')
  memory.value = m.value
  memory.version = m.version
  ctx.note('knows', m.value, m.version)
  work(memory, ctx)
}

function work(memory: WorkerMemory, ctx: WorkerCtx): void {
  memory.phase = 'works'
  ctx.clearTimer('retry')
  ctx.setTimer('work', ctx.settings.workUs)
}

/**
 * Checks the lease and schedules the write. The check and the write are separate events, so a pause can fall between
 * them.
 */
function checkLease(state: State, ctx: WorkerCtx): void {
  const { memory } = state
  const { checksClock, gapUs } = ctx.settings
  const { token, untilUs } = memory.held!
  const leftUs = untilUs - clockUs(ctx)
  if (checksClock && leftUs <= 0) {
    ctx.note('leaseOut', token)
    releaseLock(state, ctx)
    return startOver(state, ctx)
  }
  if (checksClock) ctx.note('looks', token, leftUs)
  memory.phase = 'poised'
  ctx.setTimer('send', gapUs)
}

function write({ memory }: State, ctx: WorkerCtx): void {
  memory.phase = 'writes'
  ctx.note('writes', memory.value + 1, memory.held!.token)
  sendWrite(memory, ctx)
}

function sendWrite({ job, k, held, value, version }: WorkerMemory, ctx: WorkerCtx): void {
  const { client, n } = job!
  toStorage(ctx, { type: 'Write', token: held!.token, client, n, k, base: version, value: value + 1 })
  ctx.setTimer('retry', ctx.settings.retryUs)
}

function retryStorageRequest({ memory }: State, ctx: WorkerCtx): void {
  ctx.note('retries', memory.phase === 'reads' ? 'Read' : 'Write')
  if (memory.phase === 'reads') readFile(memory, ctx)
  else sendWrite(memory, ctx)
}

function onWritten(state: State, m: Written, ctx: WorkerCtx): void {
  const { memory } = state
  if (memory.phase !== 'writes' || memory.held?.token !== m.token || memory.k !== m.k)
    return ctx.note('ignores', 'Written')
  memory.value = m.value
  memory.version = m.version
  memory.k++
  memory.refusal = null
  if (memory.k < memory.job!.count) {
    ctx.note('goesOn', memory.k, memory.job!.count)
    return work(memory, ctx)
  }
  finish(state, ctx)
}

function finish(state: State, ctx: WorkerCtx): void {
  const { memory } = state
  const { client, n } = memory.job!
  ctx.note('finishes', client, memory.value, memory.held!.token)
  memory.done[client] = { n, value: memory.value }
  ctx.send(client, { type: 'Done', n, value: memory.value })
  releaseLock(state, ctx)
  for (const timer of TIMERS) ctx.clearTimer(timer)
  memory.held = null
  memory.job = null
  memory.phase = 'idle'
  if (memory.queue.length > 0) ctx.setTimer('next', 0)
}

function onRefused(state: State, { why, token, newest }: Refused, ctx: WorkerCtx): void {
  const { memory } = state
  if (memory.held?.token !== token) return ctx.note('ignores', 'Refused')
  if (why === 'token') ctx.note('isFenced', token, newest)
  else ctx.note('isBehind', memory.version, newest)
  memory.refusal = { why, token, newest }
  releaseLock(state, ctx)
  startOver(state, ctx)
}
