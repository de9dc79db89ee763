// The commit rule of primary-backup replication. Alsberg and Day (1976) acknowledge a write once two hosts have it;
// here the primary waits for none, one, k or all of the backups. If a timeout is configured, the primary falls back to
// async when the backups do not reply and resumes waiting once they catch up, like MySQL's semisynchronous replication
// (rpl_semi_sync_source_timeout).

import { commit } from './apply.ts'
import { shipAfterAck } from './shipping.ts'
import {
  configurationOf,
  durableLength,
  isFirst,
  membersAfter,
  type ReplicaCtx,
  type State,
} from './state.ts'

/**
 * If the `fallsBackSilently` bug is enabled, the primary falls back to async after this timeout. A correct primary
 * would keep waiting.
 */
const SILENT_FALLBACK_US = 60_000

/** Advances the primary's commit index. Called after a backup acknowledges entries or the local disk syncs. */
export function onBackupProgress(state: State, ctx: ReplicaCtx): void {
  const { memory } = state
  const configuration = configurationOf(state)
  if (configuration?.shape !== 'star' || !isFirst(state, ctx.id) || !memory.isActive) return
  if (memory.isAsync && storedBy(state, configuration.acks, ctx) >= state.disk.log.length) {
    memory.isAsync = false
    ctx.note('waitsAgain', configuration.acks)
  }
  const acks = memory.isAsync ? 0 : configuration.acks
  const index = Math.min(durableLength(state, ctx), storedBy(state, acks, ctx))
  if (index <= memory.commitIndex) return
  ctx.note('committed', index, acks, countBackupCopies(state, index, ctx))
  shipAfterAck(state, index, ctx)
  commit(state, index, ctx)
}

/**
 * The highest index that at least `backups` backups have stored. A primary without a standby gets no further than the
 * log that it took over, from which it serves reads.
 */
export function storedBy(state: State, backups: number, ctx: ReplicaCtx): number {
  if (backups === 0) return state.disk.log.length
  const matches = matchesOf(state, ctx).sort((a, b) => b - a)
  return matches[backups - 1] ?? state.memory.inherited
}

function matchesOf(state: State, ctx: ReplicaCtx): number[] {
  const configuration = configurationOf(state)
  if (configuration === null) return []
  return membersAfter(configuration, ctx.id).map((id) => state.memory.hops[id]?.match ?? 0)
}

function countBackupCopies(state: State, index: number, ctx: ReplicaCtx): number {
  return matchesOf(state, ctx).filter((match) => match >= index).length
}

// Fallback from semi-sync to async.

/** Starts the semi-sync timeout when the first pending write is accepted. */
export function startFallbackTimer(state: State, ctx: ReplicaCtx): void {
  const us = fallbackTimeoutUs(ctx)
  if (us > 0 && state.memory.waiting.length === 1) ctx.setTimer('patience', us)
}

function fallbackTimeoutUs(ctx: ReplicaCtx): number {
  if (ctx.broken.fallsBackSilently === true) return SILENT_FALLBACK_US
  return ctx.settings.semiSyncTimeoutUs
}

/** Falls back to async replication if the oldest pending write has timed out waiting for backups. */
export function onFallbackTimer(state: State, ctx: ReplicaCtx): void {
  const { memory } = state
  const oldest = memory.waiting[0]
  const us = fallbackTimeoutUs(ctx)
  if (oldest === undefined || us === 0 || configurationOf(state)?.shape !== 'star') return
  const leftUs = oldest.sinceUs + us - ctx.now()
  if (leftUs > 0) return ctx.setTimer('patience', leftUs)
  if (!isFirst(state, ctx.id) || !memory.isActive) return
  memory.isAsync = true
  const waitedUs = ctx.now() - oldest.sinceUs
  ctx.note(ctx.broken.fallsBackSilently === true ? 'answersAnyway' : 'fallsBack', waitedUs)
  onBackupProgress(state, ctx)
}
