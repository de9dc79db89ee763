// Optimistic concurrency control. A participant works without locks and records the version of each row that it reads.
// It validates these reads when asked to prepare. If every row is unchanged and has no conflicting lock, the
// participant locks them all and may vote yes; otherwise it votes no. The locks are then held as usual, so when the
// last site votes yes, all rows that the transaction read are locked and unchanged. Based on Kung and Robinson 1981
// (backward validation). Holding locks after the vote follows Härder 1984.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Op } from '../messages.ts'
import { acquire, canAcquire, holderOf } from '../site/locks.ts'
import { keysOf, modeOf } from '../site/rows.ts'
import type { Memory, SiteCtx, State, Task } from '../state.ts'

export function isOptimistic(ctx: Pick<SiteCtx, 'settings'>): boolean {
  return ctx.settings.concurrency === 'validation'
}

/**
 * Maps each row to the transaction that wrote the row's current value. No transaction writes a row twice, so the writer
 * identifies the version.
 */
export function versionsOf({ rows }: Memory, ops: readonly Op[]): Readonly<Record<string, string>> {
  return Object.fromEntries(keysOf(ops).map((key) => [key, rows[key]?.by ?? '']))
}

export interface Conflict {
  readonly why: 'changed' | 'locked'
  readonly key: string
  /** The transaction that changed or locked the row. */
  readonly by: string
}

/** The conflict that makes an optimistic task fail validation. null if there is none or if the task uses locking. */
export function conflictOf({ memory }: State, { ops, versions }: Task, ctx: SiteCtx): Conflict | null {
  if (versions === undefined) return null
  const { rows, locks } = memory
  for (const key of keysOf(ops)) {
    const by = rows[key]?.by ?? ''
    if (by !== versions[key] && ctx.broken.noValidation !== true) return { why: 'changed', key, by }
    if (!canAcquire(locks, key, modeOf(ops, key))) return { why: 'locked', key, by: holderOf(locks, key) }
  }
  return null
}

/** Locks the rows of a task that passed validation. The locks are held until the transaction ends. */
export function lockValidated({ memory }: State, { tx, ops, versions }: Task, ctx: SiteCtx): void {
  if (versions === undefined) return
  for (const key of keysOf(ops))
    acquire(memory.locks, key, { tx, mode: modeOf(ops, key), sinceUs: ctx.now() })
  ctx.note('validates', tx, keysOf(ops).length)
}

/**
 * Whether the read-only optimization applies, so that this participant can drop out after voting. The optimization is
 * safe if the participant held locks during its work or if the whole transaction is read-only, because all reads were
 * then valid at a single instant. Otherwise, if two transactions each read a row that the other writes, both could pass
 * validation (write skew).
 */
export function mayLeaveAtVote({ effects, writers, versions }: Task, ctx: SiteCtx): boolean {
  return effects.length === 0 && readersLeave(writers, versions !== undefined, ctx)
}

/**
 * Whether the read-only optimization applies, so that read-only participants drop out after voting and skip phase two.
 * `isFree` means that the participants worked without locks (optimistic concurrency control).
 */
export function readersLeave(writers: readonly NodeId[], isFree: boolean, ctx: SiteCtx): boolean {
  return ctx.settings.readOnly && (!isFree || writers.length === 0)
}

/**
 * The rows that an optimistic task read but did not write. They must be locked again after a crash. undefined for a
 * task that uses locking.
 */
export function readsToKeep({ ops, versions }: Task): readonly string[] | undefined {
  return versions === undefined ? undefined : keysOf(ops).filter((key) => modeOf(ops, key) === 'shared')
}
