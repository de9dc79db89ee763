// Tracks the leader's contact with a majority. Heartbeat rounds are numbered. If a majority acknowledges a round, no
// newer leader can have been elected before that round was sent. Reads, leases and CheckQuorum depend on this.

import { reachedByQuorum } from './configuration.ts'
import type { RaftCtx, State } from './state.ts'

/** Resets the round and lease state of a new leader. */
export function freshRounds(state: State): void {
  const { memory } = state
  memory.round = 0
  memory.quorumRound = 0
  memory.leaseRound = 0
  memory.leaseFromUs = -1
  memory.leaseUntilUs = -1
  memory.hasSentTimeoutNow = false
}

export function beginRound(state: State, ctx: RaftCtx): void {
  const { memory } = state
  memory.round++
  if (memory.leaseRound > 0 || ctx.settings.reads !== 'lease') return
  memory.leaseRound = memory.round
  memory.leaseSentUs = ctx.now()
}

/** Whether a majority has acknowledged this round or a later one. */
export function isAcked(state: State, round: number, ctx: RaftCtx): boolean {
  const { configuration, ackedRound } = state.memory
  return reachedByQuorum(configuration, ackedRound, round, ctx) >= round
}

/**
 * Extends the lease once a majority has acknowledged the heartbeat round that was sent to renew it. The lease is
 * measured from when that round was sent (dissertation §6.4.1).
 */
export function extendLease(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.leaseRound === 0 || !isAcked(state, memory.leaseRound, ctx)) return
  memory.leaseFromUs = memory.leaseSentUs
  memory.leaseUntilUs = memory.leaseSentUs + leaseTermUs(ctx)
  memory.leaseRound = 0
}

/**
 * The lease duration: 10% less than the time a follower waits before voting for another server, to allow for clock
 * drift.
 */
function leaseTermUs(ctx: RaftCtx): number {
  const { electionMinUs } = ctx.settings
  return electionMinUs - Math.floor(electionMinUs / 10)
}

/**
 * Whether the lease is valid. If the election timeout has been shortened since the lease began, the lease is shortened
 * too.
 */
export function hasLease({ memory }: State, ctx: RaftCtx): boolean {
  // Voters will vote for a transfer target without waiting for the lease to expire. TimeoutNow can arrive arbitrarily
  // late, so leases are disabled for the rest of this term.
  if (memory.hasSentTimeoutNow && ctx.broken.keepsLease !== true) return false
  return ctx.now() < Math.min(memory.leaseUntilUs, memory.leaseFromUs + leaseTermUs(ctx))
}

/** Dissertation §6.2: true if a majority has acknowledged a new heartbeat round since this function was last called. */
export function hearsMajority(state: State, ctx: RaftCtx): boolean {
  const { memory } = state
  const hears = isAcked(state, memory.quorumRound + 1, ctx)
  memory.quorumRound = memory.round
  return hears
}
