// The two-phase commit participant: a resource manager with rows, locks and a log. It does its work under locks and
// votes when asked to prepare. Before voting, it may abort at any time. After voting yes it is in doubt: it must hold
// its locks until it learns the decision, even across its own crash.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Abort, Cancel, Commit, Prepare, Vote, Work } from '../messages.ts'
import { firstAcceptors } from '../paxosCommit/acceptorGroup.ts'
import { proposeOwn } from '../paxosCommit/voter.ts'
import { isAuthorised } from '../payment/hold.ts'
import { isThreePhase } from '../phases/protocol.ts'
import { abortHere, abortUnknown, conclude, drop, recordOf } from '../phases/task.ts'
import { conflictOf, isOptimistic, lockValidated, mayLeaveAtVote, versionsOf } from '../phases/validation.ts'
import { acquire, firstMissingLock, holderOf } from '../site/locks.ts'
import { effectsOf, firstRowBelowMinimum, keysOf, modeOf, releaseLocks, valueIn } from '../site/rows.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import type { SiteCtx, State, Task } from '../state.ts'
import { sendProbes } from './probes.ts'
import { leadAfterUs } from './threePhase.ts'

// The work phase.

export function onWork(state: State, from: NodeId, m: Work, ctx: SiteCtx): void {
  const { memory } = state
  const known = memory.tasks[m.tx]
  if (known !== undefined || memory.decided[m.tx] !== undefined) {
    ctx.note('workAgain', from, m.tx)
    if (known?.phase === 'worked') sendWorked(state, known, ctx)
    return
  }
  const { tx, presumption, ops, writers, isLast, council } = m
  const sinceUs = ctx.now()
  const dueUs = setDeadline(state, 'tasks', tx, sinceUs + ctx.settings.lockTimeoutUs, ctx)
  const task: Task = {
    tx,
    presumption,
    ops,
    writers,
    isLast,
    coordinator: from,
    sinceUs,
    dueUs,
    phase: 'waits',
    effects: [],
    values: [],
    doubtUs: -1,
    asked: 0,
    isPre: false,
    isRecovered: false,
    standings: null,
    ...(council !== undefined && { council }),
  }
  memory.tasks[tx] = task
  touch(state, tx)
  if (isOptimistic(ctx)) {
    task.versions = versionsOf(memory, ops)
    return finishWork(state, task, ctx)
  }
  for (const key of keysOf(ops)) acquire(memory.locks, key, { tx, mode: modeOf(ops, key), sinceUs })
  const missing = firstMissingLock(memory.locks, tx, keysOf(ops))
  if (missing === undefined) finishWork(state, task, ctx)
  else {
    ctx.note('waitsForLock', tx, `${missing}, which ${holderOf(memory.locks, missing)} has`)
    sendProbes(state, task, ctx)
  }
}

/** Called after a lock is released. */
export function resumeIfLocksHeld(state: State, task: Task, ctx: SiteCtx): void {
  const { tx, ops, phase } = task
  if (phase === 'waits' && firstMissingLock(state.memory.locks, tx, keysOf(ops)) === undefined)
    finishWork(state, task, ctx)
}

/**
 * Performs the reads and computes the new row values without applying them. Called once all locks are held, or
 * immediately under optimistic concurrency control.
 */
function finishWork(state: State, task: Task, ctx: SiteCtx): void {
  const read = task.ops.filter(({ kind }) => kind === 'read')
  task.effects = effectsOf(state, task.ops, task.tx, 1)
  task.values = read.map(({ key }) => ({ key, value: valueIn(state, key) }))
  task.phase = 'worked'
  task.dueUs = setDeadline(state, 'tasks', task.tx, ctx.now() + ctx.settings.idleUs, ctx)
  touch(state, task.tx)
  ctx.note(task.versions === undefined ? 'worked' : 'workedFreely', task.tx, keysOf(task.ops).length)
  if (task.isLast) return castVote(state, task, ctx)
  sendWorked(state, task, ctx)
  // This bug violates two-phase locking, under which a transaction releases no lock until it has acquired all its locks
  // at every site.
  if (ctx.broken.readLocksEarly === true) releaseLocks(state, task.tx, task.ops, ctx, 'shared')
}

function sendWorked(state: State, { tx, coordinator, values }: Task, ctx: SiteCtx): void {
  post(state, coordinator, { type: 'Worked', tx, isDone: true, why: '', values }, ctx)
}

export function onCancel(state: State, from: NodeId, { tx }: Cancel, ctx: SiteCtx): void {
  const task = state.memory.tasks[tx]
  if (task === undefined || task.phase === 'prepared') return ctx.note('notMine', from, tx, 'cancel')
  ctx.note('cancelled', tx)
  drop(state, task, ctx)
}

// Phase one: voting.

export function onPrepare(state: State, from: NodeId, m: Prepare, ctx: SiteCtx): void {
  const { memory } = state
  const task = memory.tasks[m.tx]
  if (task?.phase === 'prepared') return sendPositiveVote(state, task, 'yes', ctx)
  if (memory.decided[m.tx] === 'commit') return ctx.note('notMine', from, m.tx, 'prepare')
  if (task === undefined || task.phase === 'waits') return refuse(state, from, m, ctx)
  castVote(state, task, ctx)
}

export function castVote(state: State, task: Task, ctx: SiteCtx): void {
  const { tx } = task
  const conflict = conflictOf(state, task, ctx)
  if (conflict !== null) {
    ctx.note(conflict.why === 'changed' ? 'rowChanged' : 'rowLocked', tx, conflict.key, conflict.by)
    return voteNo(state, task, conflict.why, ctx)
  }
  const broken = firstRowBelowMinimum(task.ops, task.effects)
  if (broken !== null) {
    ctx.note('votesNo', tx, 'tooFew', broken)
    return voteNo(state, task, 'tooFew', ctx)
  }
  if (!isAuthorised(state, task, ctx)) return
  if (!mayLeaveAtVote(task, ctx)) return prepareAndVoteYes(state, task, ctx)
  ctx.note('votesRead', tx)
  sendPositiveVote(state, task, 'read', ctx)
  drop(state, task, ctx)
}

export function voteNo(state: State, task: Task, why: string, ctx: SiteCtx): void {
  abortHere(state, task, ctx)
  vote(state, task.coordinator, task.tx, 'no', why, ctx)
}

/** Prepares and votes yes. The prepare record must be on disk before the vote is sent. */
function prepareAndVoteYes(state: State, task: Task, ctx: SiteCtx): void {
  lockValidated(state, task, ctx)
  task.phase = 'prepared'
  task.doubtUs = ctx.now()
  const patienceUs = isThreePhase(ctx) ? leadAfterUs(task, ctx) : ctx.settings.inquireUs
  task.dueUs = setDeadline(state, 'tasks', task.tx, task.doubtUs + patienceUs, ctx)
  ctx.note('votesYes', task.tx)
  if (ctx.broken.votesBeforeForce === true) sendPositiveVote(state, task, 'yes', ctx)
  log(state, recordOf(task, 'prepared', true), ctx)
  if (ctx.broken.votesBeforeForce !== true) sendPositiveVote(state, task, 'yes', ctx)
  if (ctx.broken.letsGoAtVote === true) releaseLocks(state, task.tx, task.ops, ctx)
}

/**
 * Votes no because this site has not completed the work. The work may have been lost in a crash, timed out or never
 * arrived, or it may still be waiting for locks.
 */
function refuse(state: State, from: NodeId, { tx, presumption, isReader }: Prepare, ctx: SiteCtx): void {
  const { memory } = state
  const task = memory.tasks[tx]
  ctx.note('votesNo', tx, task === undefined ? 'unknownHere' : 'stillWaits', '')
  if (task !== undefined) abortHere(state, task, ctx)
  else if (!isReader && memory.decided[tx] === undefined) abortUnknown(state, tx, presumption, from, ctx)
  vote(state, from, tx, 'no', 'unknownHere', ctx)
}

/** Sends a yes or read-only vote to the coordinator or, under Paxos Commit, to the acceptors. */
function sendPositiveVote(state: State, task: Task, choice: 'yes' | 'read', ctx: SiteCtx): void {
  const { tx, coordinator, council } = task
  if (council === undefined) vote(state, coordinator, tx, choice, '', ctx)
  else proposeOwn(state, tx, council, choice, firstAcceptors(council), ctx)
}

function vote(state: State, to: NodeId, tx: string, ballot: Vote['vote'], why: string, ctx: SiteCtx): void {
  post(state, to, { type: 'Vote', tx, vote: ballot, why }, ctx)
}

// Phase two.

export function onCommit(state: State, from: NodeId, m: Commit, ctx: SiteCtx): void {
  const { memory } = state
  const task = memory.tasks[m.tx]
  if (task?.phase === 'prepared') {
    ctx.note('commits', m.tx, from)
    log(state, recordOf(task, 'commit', m.presumption !== 'commit'), ctx)
    conclude(state, task, 'commit', ctx)
  } else if (memory.decided[m.tx] === undefined) {
    ctx.note('cannotCommit', m.tx, from)
    abortUnknown(state, m.tx, m.presumption, from, ctx)
  } else ctx.note('knowsAlready', m.tx, memory.decided[m.tx]!)
  if (m.presumption !== 'commit') acknowledge(state, ackRecipient(task, from), m.tx, ctx)
}

export function onAbort(state: State, from: NodeId, m: Abort, ctx: SiteCtx): void {
  const { memory } = state
  const task = memory.tasks[m.tx]
  if (memory.decided[m.tx] === 'commit' && ctx.broken.obeysLastWord === true)
    abortUnknown(state, m.tx, m.presumption, from, ctx)
  else if (memory.decided[m.tx] !== undefined) ctx.note('knowsAlready', m.tx, memory.decided[m.tx]!)
  else if (task === undefined) abortUnknown(state, m.tx, m.presumption, from, ctx)
  else {
    ctx.note('aborts', m.tx, from)
    abortHere(state, task, ctx)
  }
  if (m.presumption !== 'abort') acknowledge(state, ackRecipient(task, from), m.tx, ctx)
}

/**
 * Returns the recipient of the ack. The recipient is normally the coordinator, even if a peer relayed the outcome.
 * Under Paxos Commit, the recipient is the leader that sent the outcome.
 */
function ackRecipient(task: Task | undefined, from: NodeId): NodeId {
  if (task?.council?.acceptors.includes(from)) return from
  return task?.coordinator ?? from
}

/** Acknowledges the outcome. The ack is held until the outcome record is on disk. */
function acknowledge(state: State, to: NodeId, tx: string, ctx: SiteCtx): void {
  post(state, to, { type: 'Ack', tx }, ctx)
}
