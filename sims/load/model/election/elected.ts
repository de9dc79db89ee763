// Leader election using a lease stored in one of the design's databases, as Kubernetes controllers do (client-go's
// leaderelection). The lease is a single integer that is changed only by compare-and-set. The holder renews the lease
// by changing that value. A standby takes over once it has seen the value stay unchanged for a full lease duration, so
// clocks need not agree. The value that a server writes to acquire the lease is its fencing token.
//
// The lease is checked when a request arrives. A holder that pauses after that check still finishes the request.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import { advanceJob } from '../calls/call.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import { callEpoch } from '../requests/epochs.ts'
import type { Answer, LoadMessage } from '../requests/messages.ts'
import { addJob, newJob } from '../servers/jobs.ts'
import { finishRequest, type ServiceMemory } from '../servers/service.ts'
import { answerProbe, redirectCaller, setTerm } from './leadership.ts'
import { type Lease, startLease } from './lease.ts'

const LEASE_KEY = -1
const RENEWALS_PER_LEASE = 5
/**
 * The holder treats the lease as valid for only this fraction of the lease duration, because the holder's clock may run
 * slower than a standby's.
 */
const VALID_SHARE = 0.8

export function withLeaderElection<Memory extends ServiceMemory>(
  base: Process<Versions, Memory>,
): Process<Versions, Memory> {
  /**
   * Handles the server acquiring or losing the lease (`term` is 0 on a loss). If the server consumes a queue, it starts
   * or stops taking jobs accordingly.
   */
  const update = (state: NodeState<Versions, Memory>, term: number, ctx: LoadCtx): void => {
    const lease = state.memory.lease!
    if (term === lease.term) return
    if (term === 0) ctx.note('losesLease')
    else ctx.note('acquires', term, boxPlan(ctx).election!.members.length)
    lease.token = term || lease.token
    setTerm(lease, term, ctx)
    base.onPlan!(state, ctx)
  }
  const expire = (state: NodeState<Versions, Memory>, ctx: LoadCtx): void => {
    if (ctx.now() >= state.memory.lease!.validUntilUs) update(state, 0, ctx)
  }
  return {
    ...base,

    onMessage(state, from, m, ctx) {
      const { lease } = state.memory
      if (lease === undefined) return base.onMessage(state, from, m, ctx)
      expire(state, ctx)
      if (m.type === 'Answer' && m.key === LEASE_KEY && callEpoch(m) === state.memory.tries.bootUs)
        update(state, onLeaseAnswer(lease, m, ctx), ctx)
      if (admits(lease, from, m, ctx)) base.onMessage(state, from, m, ctx)
    },

    onTimer(state, timer, ctx) {
      if (state.memory.lease !== undefined) expire(state, ctx)
      if (timer === 'renew') renew(state.memory, ctx)
      else base.onTimer(state, timer, ctx)
    },

    onPlan(state, ctx) {
      if (boxPlan(ctx).election !== undefined) state.memory.lease ??= startLease(boxPlan(ctx), ctx)
      base.onPlan!(state, ctx)
    },
  }
}

/** True if the message should be passed to the base process. A standby ignores jobs, and the queue redelivers them. */
function admits(lease: Lease, from: NodeId, m: LoadMessage, ctx: LoadCtx): boolean {
  if (m.type === 'Probe') answerProbe(lease, from, ctx)
  else if (m.type === 'Ask' && lease.term === 0) redirectCaller(lease, from, m, ctx)
  else return m.type !== 'Job' || lease.term > 0
  return false
}

/**
 * Renews or acquires the lease. If a standby is not yet allowed to take over, it only reads the lease, by sending a
 * compare-and-set that cannot succeed.
 */
function renew(memory: ServiceMemory, ctx: LoadCtx): void {
  const lease = memory.lease!
  const { box, election } = boxPlan(ctx)
  const { leaseUs, members } = election!
  const [index, count] = [members.indexOf(ctx.id), members.length]
  const mayTake =
    lease.seen === 0 ||
    (lease.seen > 0 && (lease.seen % count === index || ctx.now() - lease.seenUs >= leaseUs))
  if (mayTake) {
    lease.highest = (Math.floor(lease.highest / count) + 1) * count + index
    lease.proposed = lease.highest
    lease.proposedUs = ctx.now()
  }
  const swap = { name: `${box} lease`, expected: mayTake ? lease.seen : -1, next: lease.highest }
  const job = newJob({
    n: 0,
    size: lease.calls++,
    about: { key: LEASE_KEY, tags: { swap } },
    atUs: ctx.now(),
  })
  memory.came++
  advanceJob(memory, addJob(memory.jobs, job), ctx, finishRequest)
  ctx.setTimer('renew', leaseUs / RENEWALS_PER_LEASE)
}

/**
 * Returns the node's term after this reply, or 0 if the node is not the leader. The lease duration is measured from
 * when the renewal was sent.
 */
function onLeaseAnswer(lease: Lease, { version }: Answer, ctx: LoadCtx): number {
  const { leaseUs, members } = boxPlan(ctx).election!
  const value = version!
  if (value !== lease.seen) Object.assign(lease, { seen: value, seenUs: ctx.now() })
  const isOwn = value > 0 && value % members.length === members.indexOf(ctx.id)
  lease.highest = Math.max(lease.highest, value)
  if (value !== lease.proposed) return isOwn ? lease.term : 0
  lease.validUntilUs = lease.proposedUs + VALID_SHARE * leaseUs
  return ctx.now() < lease.validUntilUs ? lease.term || value : 0
}
