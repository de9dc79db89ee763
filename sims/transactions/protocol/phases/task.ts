// Ends a participant's part of a transaction: applies or discards its writes, releases its locks and logs the outcome.
// Shared by all commit protocols.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Presumption } from '../messages.ts'
import { closeHold } from '../payment/hold.ts'
import { copyOfAcceptorGroup } from '../requests.ts'
import { apply, releaseLocks } from '../site/rows.ts'
import { log, touch } from '../site/siteLog.ts'
import type { Outcome, ParticipantRecord, SiteCtx, State, Task } from '../state.ts'
import { isThreePhase } from './protocol.ts'
import { readsToKeep } from './validation.ts'

/** Finishes the task: applies its writes if it committed, and releases its locks. */
export function conclude(state: State, task: Task, outcome: Outcome, ctx: SiteCtx): void {
  state.memory.decided[task.tx] = outcome
  if (outcome === 'commit') apply(state, task.tx, task.effects)
  drop(state, task, ctx)
}

/**
 * Aborts the task at this site. If the task has writes, logs an abort record. The record is forced unless the
 * transaction uses presumed abort.
 */
export function abortHere(state: State, task: Task, ctx: SiteCtx): void {
  const hasWritten = task.ops.some(({ kind }) => kind === 'add')
  // Three-phase commit has no presumed outcome, so a prepared read-only task needs an abort record too.
  if (hasWritten || (task.phase === 'prepared' && isThreePhase(ctx)))
    log(state, recordOf(task, 'abort', task.presumption !== 'abort'), ctx)
  conclude(state, task, 'abort', ctx)
}

/** Logs an abort for a transaction that is not prepared here, so that this site never votes yes on it. */
export function abortUnknown(
  state: State,
  tx: string,
  presumption: Presumption,
  coordinator: NodeId,
  ctx: SiteCtx,
  isForced = presumption !== 'abort',
): void {
  const common = { role: 'participant', kind: 'abort', tx, presumption, coordinator } as const
  log(state, { ...common, isForced, writers: [], effects: [] }, ctx)
  state.memory.decided[tx] = 'abort'
}

export function drop(state: State, { tx, ops }: Task, ctx: SiteCtx): void {
  delete state.memory.tasks[tx]
  touch(state, tx)
  releaseLocks(state, tx, ops, ctx)
  closeHold(state, tx, state.memory.decided[tx], ctx)
}

/** Builds a log record from copies of the task's fields, so that the record shares no mutable state with the task. */
export function recordOf(task: Task, kind: ParticipantRecord['kind'], isForced: boolean): ParticipantRecord {
  const { tx, presumption, coordinator, council } = task
  const effects = task.effects.map(({ key, value }) => ({ key, value }))
  const reads = readsToKeep(task)
  const writers = [...task.writers]
  const role = 'participant'
  const record = { role, kind, tx, isForced, presumption, coordinator, writers, effects } as const
  if (kind !== 'prepared' || (reads === undefined && council === undefined)) return record
  return {
    ...record,
    ...(reads !== undefined && { reads }),
    ...(council !== undefined && { council: copyOfAcceptorGroup(council) }),
  }
}
