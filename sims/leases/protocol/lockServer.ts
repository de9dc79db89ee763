// The lock server: grants a single lock for a limited time, with an increasing token. Read this file first.
//
// A lease is a lock that expires (Gray and Cheriton 1989). The holder may act until the lease expires, and if the
// holder crashes, the other workers only have to wait. The server measures the lease on its own clock, which the holder
// cannot read, so two workers can briefly both believe that they hold the lock. The server cannot prevent that. But it
// can number its grants (Burrows 2006: sequencers; Kleppmann 2016: fencing tokens), so that the protected resource can
// reject an older holder.
//
// The server stores only the newest token and the newest lease's TTL on disk, and syncs both before it replies. A crash
// loses the leases, so after a restart the server waits one TTL, in case a lease is still valid. A lease that expires
// without being released can be followed by a period in which the lock is not granted (Chubby's lock-delay).

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import { clockUs } from '../settings.ts'
import type { Ctx, Process } from '../system.ts'
import type { Ask, Release, Renew } from './messages.ts'

export interface LockDisk {
  readonly token: number
  /** The TTL of the newest lease. Only this TTL is needed, because all earlier leases ended before it was granted. */
  readonly ttlUs: number
}

interface Lease {
  readonly worker: NodeId
  /** The number of the lock request that resulted in this lease. */
  readonly n: number
  readonly token: number
  readonly ttlUs: number
  /** The expiry time, on the server's clock. */
  readonly untilUs: number
}

/**
 * An action taken by the lock server, with times on the server's clock. Actions are recorded for the observer, which
 * cannot read that clock.
 */
export interface ServerAction {
  readonly what: 'starts' | 'granted' | 'extended' | 'renewed' | 'released' | 'ranOut' | 'opens'
  readonly worker: NodeId
  readonly token: number
  readonly untilUs: number
  readonly atUs: number
}

export interface LockMemory {
  lease: Lease | null
  /** The server does not grant the lock before this time, on its own clock. 0 means that there is no waiting period. */
  closedUntilUs: number
  /**
   * The reason for the waiting period. 'restart': a lease from before a restart may still be valid. 'delay': a lease
   * has expired, and the lock-delay is in effect.
   */
  closedFor: 'restart' | 'delay' | null
  said: ServerAction[]
  /** The number of server actions recorded since boot. `said` holds only those of the latest event. */
  saidCount: number
  /** Grants whose replies are delayed until the token is on disk. */
  pending: Lease[]
}

type LockState = NodeState<LockDisk, LockMemory>
type LockCtx = Ctx<LockDisk>

export const lock: Process<LockDisk, LockMemory> = {
  name: 'lock',

  format: () => ({ token: 0, ttlUs: 0 }),

  boot(disk, ctx) {
    const fresh = { said: [], saidCount: 0, pending: [] }
    const memory: LockMemory = { lease: null, closedUntilUs: 0, closedFor: null, ...fresh }
    recordAction(memory, 'starts', null, ctx)
    if (disk.ttlUs === 0) return memory
    if (ctx.broken.forgetsLeases === true) ctx.note('startsFree', disk.token)
    else {
      ctx.note('waitsOut', disk.ttlUs, disk.token)
      close(memory, 'restart', disk.ttlUs, ctx)
    }
    return memory
  },

  onMessage(state, from, message, ctx) {
    state.memory.said = []
    checkExpiry(state, ctx)
    if (message.type === 'Ask') onAsk(state, from, message, ctx)
    if (message.type === 'Renew') onRenew(state, from, message, ctx)
    if (message.type === 'Release') onRelease(state, from, message, ctx)
  },

  onTimer(state, _timer, ctx) {
    state.memory.said = []
    checkExpiry(state, ctx)
  },

  onSynced({ memory }, ctx) {
    memory.said = []
    if (!ctx.isSynced) return
    for (const lease of memory.pending) recordAction(memory, 'granted', lease, ctx)
    memory.pending = []
  },
}

/**
 * Ends the lease, or the period in which the lock cannot be granted, if it has expired on the server's clock. Then sets
 * the timer for the next deadline.
 */
function checkExpiry({ memory }: LockState, ctx: LockCtx): void {
  const nowUs = clockUs(ctx)
  const { lease } = memory
  if (lease !== null && lease.untilUs <= nowUs && ctx.broken.noTtl !== true) {
    ctx.note('runsOut', lease.worker, lease.token)
    memory.lease = null
    recordAction(memory, 'ranOut', lease, ctx)
    const { lockDelayUs } = ctx.settings
    if (lockDelayUs > 0) close(memory, 'delay', lockDelayUs, ctx)
  }
  if (memory.closedFor !== null && memory.closedUntilUs <= nowUs) open(memory, ctx)
  const dueUs = memory.lease?.untilUs ?? memory.closedUntilUs
  if (dueUs > nowUs) ctx.setTimer('expiry', dueUs - nowUs)
}

function close(memory: LockMemory, why: 'restart' | 'delay', forUs: number, ctx: LockCtx): void {
  memory.closedFor = why
  memory.closedUntilUs = clockUs(ctx) + forUs
  ctx.setTimer('expiry', forUs)
}

function open(memory: LockMemory, ctx: LockCtx): void {
  ctx.note('opens', memory.closedFor)
  memory.closedFor = null
  memory.closedUntilUs = 0
  recordAction(memory, 'opens', null, ctx)
}

function recordAction(
  memory: LockMemory,
  what: ServerAction['what'],
  lease: Pick<Lease, 'worker' | 'token' | 'untilUs'> | null,
  ctx: LockCtx,
): void {
  const { worker, token, untilUs } = lease ?? { worker: '', token: 0, untilUs: 0 }
  memory.said.push({ what, worker, token, untilUs, atUs: clockUs(ctx) })
  memory.saidCount++
}

function onAsk(state: LockState, from: NodeId, m: Ask, ctx: LockCtx): void {
  const { lease, closedFor, closedUntilUs } = state.memory
  const leftUs = (lease?.untilUs ?? closedUntilUs) - clockUs(ctx)
  if (lease !== null && lease.worker === from && lease.n === m.n) return extend(state, lease, m, ctx)
  if (lease !== null) {
    if (ctx.broken.noTtl === true && leftUs < 0) ctx.note('isHeldForever', from, lease.worker, lease.token)
    else ctx.note('isHeld', from, lease.worker, lease.token, leftUs)
    return ctx.send(from, { type: 'Held', n: m.n, by: lease.worker, leftUs })
  }
  if (closedFor !== null) {
    ctx.note('isClosed', from, leftUs, closedFor)
    return ctx.send(from, { type: 'Held', n: m.n, by: '', leftUs })
  }
  grant(state, from, m, ctx)
}

/** Grants the lock with a new token, which is synced to disk before the reply is sent. */
function grant({ disk, memory }: LockState, worker: NodeId, { n, atUs }: Ask, ctx: LockCtx): void {
  const { ttlUs } = ctx.settings
  const token = disk.token + 1
  ctx.write('token', token)
  ctx.write('ttlUs', ttlUs)
  const lease = { worker, n, token, ttlUs, untilUs: clockUs(ctx) + ttlUs }
  memory.lease = lease
  ctx.note('grants', worker, token, ttlUs)
  if (ctx.broken.tokenNotForced === true) recordAction(memory, 'granted', lease, ctx)
  else {
    ctx.sync()
    memory.pending.push(lease)
  }
  ctx.send(worker, { type: 'Granted', n, token, ttlUs, atUs })
  ctx.sync()
  ctx.setTimer('expiry', ttlUs)
}

/** Handles a retried request whose reply was lost or late: grants the same lease again, with its TTL restarted. */
function extend({ memory }: LockState, lease: Lease, { n, atUs }: Ask, ctx: LockCtx): void {
  const { worker, token, ttlUs } = lease
  const longer = { ...lease, untilUs: clockUs(ctx) + ttlUs }
  memory.lease = longer
  memory.pending = memory.pending.map((one) => (one.token === token ? longer : one))
  ctx.note('grantsAgain', worker, token)
  recordAction(memory, 'extended', longer, ctx)
  ctx.send(worker, { type: 'Granted', n, token, ttlUs, atUs })
}

/**
 * Renews a lease with the TTL that it was granted with, because that TTL is how long the server would wait after a
 * restart.
 */
function onRenew(state: LockState, from: NodeId, { token, atUs }: Renew, ctx: LockCtx): void {
  const { memory } = state
  const lease = memory.lease ?? restoreLease(state, from, token, ctx)
  const isIts = lease !== null && (lease.token === token || ctx.broken.renewsAnothers === true)
  if (!isIts) {
    ctx.note('renewsNot', from, token)
    return ctx.send(from, { type: 'Lost', token })
  }
  const { ttlUs } = lease
  memory.lease = { ...lease, untilUs: clockUs(ctx) + ttlUs }
  ctx.note('renews', from, token, ttlUs)
  recordAction(memory, 'renewed', { ...memory.lease, worker: from, token }, ctx)
  ctx.send(from, { type: 'Renewed', token, ttlUs, atUs })
}

/**
 * Restores a lease that was lost in a crash, or returns null. This is safe for two reasons: a worker that presents the
 * newest token must have been the last holder, and the server grants no new lease during its waiting period after a
 * restart.
 */
function restoreLease(
  { disk, memory }: LockState,
  worker: NodeId,
  token: number,
  ctx: LockCtx,
): Lease | null {
  if (memory.closedFor !== 'restart' || token !== disk.token) return null
  ctx.note('knowsAgain', worker, token)
  const untilUs = memory.closedUntilUs
  memory.closedFor = null
  memory.closedUntilUs = 0
  return { worker, n: 0, token, ttlUs: disk.ttlUs, untilUs }
}

/** Only the holder can release the lock. The holder is identified by its token, not by its node id. */
function onRelease(state: LockState, from: NodeId, { token }: Release, ctx: LockCtx): void {
  const { memory } = state
  const lease = memory.lease ?? restoreLease(state, from, token, ctx)
  // A release also ends a lease that the server has forgotten in a crash.
  recordAction(memory, 'released', { worker: from, token, untilUs: 0 }, ctx)
  if (lease === null) return ctx.note('wasFree', from, token)
  if (lease.token !== token && ctx.broken.releasesAnothers !== true)
    return ctx.note('notYours', from, token, lease.token, lease.worker)
  memory.lease = null
  if (lease.token === token) ctx.note('isLetGo', from, token)
  else ctx.note('deletes', from, token, lease.token, lease.worker)
}
