// Participant timeouts and termination. Before voting, a participant may abort unilaterally. After voting yes, it can
// only request the outcome from the coordinator or, in cooperative termination, from the other participants (Bernstein,
// Hadzilacos and Goodman, section 7.4). If all reachable nodes are also in doubt, the participant blocks. No protocol
// can avoid this blocking.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Inquiry, TransactionMessage, Unsure } from '../messages.ts'
import { proposeOwn } from '../paxosCommit/voter.ts'
import { sendOutcome } from '../phases/outcome.ts'
import { isReplicated, isThreePhase } from '../phases/protocol.ts'
import { abortUnknown, conclude, drop, recordOf } from '../phases/task.ts'
import { log, post, setDeadline } from '../site/siteLog.ts'
import type { SiteCtx, State, Task } from '../state.ts'
import { onCoordinatorTimeout } from './threePhase.ts'

export function onTaskTimeout(state: State, task: Task, ctx: SiteCtx): void {
  task.dueUs = -1
  if (task.phase === 'prepared') return onDoubt(state, task, ctx)
  ctx.note(task.phase === 'waits' ? 'lockTimeout' : 'givesUp', task.tx)
  if (task.phase === 'waits')
    post(
      state,
      task.coordinator,
      { type: 'Worked', tx: task.tx, isDone: false, why: 'lockTimeout', values: [] },
      ctx,
    )
  drop(state, task, ctx)
}

function onDoubt(state: State, task: Task, ctx: SiteCtx): void {
  if (ctx.broken.abortsAfterYes === true) {
    ctx.note('abortsAlone', task.tx)
    log(state, recordOf(task, 'abort', true), ctx)
    return conclude(state, task, 'abort', ctx)
  }
  if (isThreePhase(ctx) && !task.isRecovered) return onCoordinatorTimeout(state, task, ctx)
  const { inquireUs } = ctx.settings
  const cooperative = ctx.settings.cooperative || isThreePhase(ctx)
  task.dueUs = setDeadline(state, 'tasks', task.tx, ctx.now() + inquireUs, ctx)
  if (ctx.broken.neverAsks === true) return ctx.note('waitsOn', task.tx)
  const coordinator = coordinatorToAsk(task, ctx)
  ctx.note('inquires', task.tx, cooperative ? 'everybody' : coordinator)
  sendInquiry(state, task, coordinator, 'coordinator', ctx)
  // Resend the vote to all acceptors. The original vote was sent to only some acceptors, and may have been lost.
  if (task.council !== undefined) proposeOwn(state, task.tx, task.council, 'yes', task.council.acceptors, ctx)
  if (cooperative)
    for (const peer of task.writers) if (peer !== ctx.id) sendInquiry(state, task, peer, 'peer', ctx)
}

/**
 * Picks the coordinator for the next inquiry. If the protocol lets any coordinator or acceptor determine the outcome,
 * those nodes are tried round robin.
 */
function coordinatorToAsk(task: Task, ctx: SiteCtx): NodeId {
  const all = ctx.group('coordinator')
  task.asked++
  const acceptors = task.council?.acceptors
  if (acceptors !== undefined) return acceptors[(task.asked - 1) % acceptors.length]!
  if (!isReplicated(ctx)) return task.coordinator
  return all[(all.indexOf(task.coordinator) + task.asked - 1) % all.length]!
}

function sendInquiry(
  state: State,
  { tx, presumption, council }: Task,
  to: NodeId,
  asks: Inquiry['asks'],
  ctx: SiteCtx,
): void {
  const inquiry = { type: 'Inquiry', tx, presumption, asks } as const
  post(state, to, council === undefined ? inquiry : { ...inquiry, council }, ctx)
}

/**
 * Handles a peer's inquiry. A participant that has not voted yet aborts, which resolves the transaction for all
 * participants.
 */
export function onPeerInquiry(state: State, from: NodeId, m: Inquiry, ctx: SiteCtx): void {
  const { memory } = state
  const { tx, presumption } = m
  const task = memory.tasks[tx]
  if (task?.phase === 'prepared') {
    ctx.note('unsureToo', from, tx)
    return post(state, from, inDoubtReply(task, ctx), ctx)
  }
  const known = memory.decided[tx]
  if (known === undefined) {
    ctx.note('abortsForPeer', from, tx)
    abortUnknown(state, tx, presumption, task?.coordinator ?? from, ctx, true)
    if (task !== undefined) conclude(state, task, 'abort', ctx)
  } else ctx.note('tellsPeer', from, tx, known)
  sendOutcome(state, from, m, known ?? 'abort', ctx)
}

/**
 * The reply of a participant that is also in doubt. In three-phase commit, a restarted participant reports its restart,
 * because it will not finish the transaction on its own.
 */
function inDoubtReply({ tx, isRecovered }: Task, ctx: SiteCtx): TransactionMessage {
  if (isRecovered && isThreePhase(ctx)) return { type: 'StateTell', tx, standing: 'recovered' }
  return { type: 'Unsure', tx }
}

export function onUnsure(state: State, from: NodeId, { tx }: Unsure, ctx: SiteCtx): void {
  const isOver = state.memory.tasks[tx] === undefined
  ctx.note(isOver ? 'notMine' : 'heardUnsure', from, tx, 'unsure')
}
