// What a leader knows of its majority: each heartbeat round is numbered, and a round that a majority acknowledged
// proves that no newer leader was elected before it was sent. Reads, leases and CheckQuorum stand on it.

import { reachedByQuorum } from './configuration.ts'
import type { RaftCtx, State } from './state.ts'

/** A new leader has heard from nobody yet. */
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

/** Has a majority acknowledged this round, or a later one? */
export function isAcked(state: State, round: number, ctx: RaftCtx): boolean {
  const { configuration, ackedRound } = state.memory
  return reachedByQuorum(configuration, ackedRound, round, ctx) >= round
}

/** Dissertation §6.4.1: the lease runs from the moment its round was sent. */
export function extendLease(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.leaseRound === 0 || !isAcked(state, memory.leaseRound, ctx)) return
  memory.leaseFromUs = memory.leaseSentUs
  memory.leaseUntilUs = memory.leaseSentUs + leaseTermUs(ctx)
  memory.leaseRound = 0
}

/** A tenth less than a follower waits before it votes for another, so clocks may drift apart by that much. */
function leaseTermUs(ctx: RaftCtx): number {
  const { electionMinUs } = ctx.settings
  return electionMinUs - Math.floor(electionMinUs / 10)
}

/** Where the election timeout has been made shorter since, followers wait no longer than that. */
export function hasLease({ memory }: State, ctx: RaftCtx): boolean {
  // Voters do not wait for a successor. TimeoutNow may arrive however late, so there is no more lease in this term.
  if (memory.hasSentTimeoutNow && ctx.broken.keepsLease !== true) return false
  return ctx.now() < Math.min(memory.leaseUntilUs, memory.leaseFromUs + leaseTermUs(ctx))
}

/** Dissertation §6.2: true if a majority acknowledged some round since this was last asked. */
export function hearsMajority(state: State, ctx: RaftCtx): boolean {
  const { memory } = state
  const hears = isAcked(state, memory.quorumRound + 1, ctx)
  memory.quorumRound = memory.round
  return hears
}
