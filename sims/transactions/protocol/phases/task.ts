// How a participant's part of a transaction ends, whoever brings the news: its rows change or do not, its locks go, and the log
// remembers it.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Presumption } from '../messages.ts'
import { closeHold } from '../payment/hold.ts'
import { copyOfAcceptorGroup } from '../requests.ts'
import { apply, letGo } from '../site/rows.ts'
import { log, touch } from '../site/siteLog.ts'
import type { Outcome, ParticipantRecord, SiteCtx, State, Task } from '../state.ts'
import { isThreePhase } from './protocol.ts'
import { readsToKeep } from './validation.ts'

/** The end of it here: rows change or do not, and the locks go. */
export function conclude(state: State, task: Task, outcome: Outcome, ctx: SiteCtx): void {
  state.memory.decided[task.tx] = outcome
  if (outcome === 'commit') apply(state, task.tx, task.effects)
  drop(state, task, ctx)
}

/** It must remember that it will not vote yes, or that it need not keep its promise; unless that is presumed anyway. */
export function abortHere(state: State, task: Task, ctx: SiteCtx): void {
  const hasWritten = task.ops.some(({ kind }) => kind === 'add')
  // In three-phase commit nothing is presumed: a promise that only reads rest on needs its end as well.
  if (hasWritten || (task.phase === 'prepared' && isThreePhase(ctx)))
    log(state, recordOf(task, 'abort', task.presumption !== 'abort'), ctx)
  conclude(state, task, 'abort', ctx)
}

/** It will never vote yes to this one, and must remember that. */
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
  letGo(state, tx, ops, ctx)
  closeHold(state, tx, state.memory.decided[tx], ctx)
}

/** Copies: what is on a log shares nothing with what may still change. */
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
