// The participant's part of three-phase commit. A pre-commit phase between the votes and the commit ensures that no
// participant commits while another is uncertain. The survivors of a coordinator crash can therefore finish: they
// commit if any of them has the pre-commit, and abort if all are uncertain. This is correct only if nodes fail by
// crashing and no message is late. In a partition, the two sides may reach different outcomes.
// Based on Skeen 1981, and on termination rules TR1 to TR4 of Bernstein, Hadzilacos and Goodman, section 7.5.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { PreCommit, StateAsk, StateTell, TerminationState } from '../messages.ts'
import { sendOutcome } from '../phases/outcome.ts'
import { abortUnknown, conclude, recordOf } from '../phases/task.ts'
import { log, post, setDeadline } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Task } from '../state.ts'

/** An upper bound on one round trip, including a disk sync at each end. */
function roundUs(ctx: SiteCtx): number {
  const { latencyMinUs, latencyMaxUs, diskSyncUs } = ctx.settings
  return 2 * (Math.max(latencyMinUs, latencyMaxUs) + ctx.farthestUs) + 2 * diskSyncUs + 1_000
}

/**
 * How long a participant waits before starting the termination protocol. Participants later in the `writers` list wait
 * longer, so that only the first surviving one takes over.
 */
export function leadAfterUs({ writers }: Task, ctx: SiteCtx): number {
  return ctx.settings.inquireUs + 4 * writers.indexOf(ctx.id) * roundUs(ctx)
}

export function onPreCommit(state: State, from: NodeId, { tx }: PreCommit, ctx: SiteCtx): void {
  const task = state.memory.tasks[tx]
  if (task?.phase !== 'prepared') return ctx.note('notMine', from, tx, 'pre-commit')
  if (!task.isPre) ctx.note('preCommits', tx, from)
  task.isPre = true
  task.dueUs = setDeadline(state, 'tasks', task.tx, ctx.now() + leadAfterUs(task, ctx), ctx)
  post(state, from, { type: 'PreAck', tx }, ctx)
}

// The termination protocol, which participants run when the coordinator stops responding.

/**
 * Runs one round of the termination protocol after a participant times out waiting for the coordinator. The first round
 * collects the peers' states, and later rounds decide the outcome.
 */
export function onCoordinatorTimeout(state: State, task: Task, ctx: SiteCtx): void {
  task.dueUs = setDeadline(state, 'tasks', task.tx, ctx.now() + roundUs(ctx), ctx)
  if (task.standings === null) {
    task.standings = {}
    ctx.note('takesLead', task.tx)
    for (const peer of others(task, ctx)) post(state, peer, { type: 'StateAsk', tx: task.tx }, ctx)
    return
  }
  const heard = Object.values(task.standings)
  if (heard.includes('commit')) return finish(state, task, 'commit', ctx)
  if (heard.includes('abort')) return finish(state, task, 'abort', ctx)
  if (!task.isPre && !heard.includes('pre')) return finish(state, task, 'abort', ctx)
  const uncertain = others(task, ctx).filter((peer) => task.standings?.[peer] === 'uncertain')
  if (uncertain.length === 0) return finish(state, task, 'commit', ctx)
  // Termination rule TR4: no participant commits until all survivors have the pre-commit.
  task.isPre = true
  for (const peer of uncertain) {
    task.standings[peer] = 'pre'
    post(state, peer, { type: 'PreCommit', tx: task.tx }, ctx)
  }
}

function others({ writers }: Task, ctx: SiteCtx): readonly NodeId[] {
  return writers.filter((site) => site !== ctx.id)
}

function finish(state: State, task: Task, outcome: Outcome, ctx: SiteCtx): void {
  ctx.note('finishesAlone', task.tx, outcome)
  log(state, recordOf(task, outcome, true), ctx)
  conclude(state, task, outcome, ctx)
  for (const peer of others(task, ctx)) sendOutcome(state, peer, task, outcome, ctx)
}

export function onStateAsk(state: State, from: NodeId, { tx }: StateAsk, ctx: SiteCtx): void {
  const standing = standingOf(state, from, tx, ctx)
  if (standing === null) return ctx.note('unsureToo', from, tx)
  ctx.note('tellsStanding', from, tx, standing)
  post(state, from, { type: 'StateTell', tx, standing }, ctx)
}

/**
 * Returns the state to report to a peer that is running the termination protocol. A participant that has not voted
 * aborts now. Returns null after a restart, because the participant may have missed messages and must not influence the
 * outcome.
 */
function standingOf(state: State, from: NodeId, tx: string, ctx: SiteCtx): TerminationState | null {
  const { tasks, decided } = state.memory
  const task = tasks[tx]
  if (decided[tx] !== undefined) return decided[tx]
  if (task?.phase !== 'prepared') {
    abortUnknown(state, tx, 'nothing', task?.coordinator ?? from, ctx, true)
    if (task !== undefined) conclude(state, task, 'abort', ctx)
    return 'abort'
  }
  if (task.isRecovered) return null
  task.dueUs = setDeadline(
    state,
    'tasks',
    task.tx,
    ctx.now() + 4 * roundUs(ctx) + leadAfterUs(task, ctx),
    ctx,
  )
  return task.isPre ? 'pre' : 'uncertain'
}

export function onStateTell(state: State, from: NodeId, { tx, standing }: StateTell, ctx: SiteCtx): void {
  const task = state.memory.tasks[tx]
  if (task === undefined || task.standings === null) return ctx.note('notMine', from, tx, 'standing')
  task.standings[from] = standing
  ctx.note('heardStanding', from, tx, standing)
}
