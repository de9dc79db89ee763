// The Paxos Commit participant. It proposes its vote in ballot 0 of its own instance. In faster Paxos Commit it also
// receives phase 2b messages directly, and commits once a majority has accepted a yes vote in every instance.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Accepted, AcceptorGroup, Choice } from '../messages.ts'
import { conclude, recordOf } from '../phases/task.ts'
import { log, post } from '../site/siteLog.ts'
import type { SiteCtx, State } from '../state.ts'
import { majorityOf } from './acceptorGroup.ts'

/** Proposes this site's vote in ballot 0. Before a yes vote, the prepare record must have been forced to the log. */
export function proposeOwn(
  state: State,
  tx: string,
  council: AcceptorGroup,
  vote: Choice,
  to: readonly NodeId[],
  ctx: SiteCtx,
): void {
  const kept = [{ site: ctx.id, vote, ballot: 0 }]
  for (const acceptor of to) post(state, acceptor, { type: 'Propose', tx, ballot: 0, council, kept }, ctx)
}

/**
 * Faster Paxos Commit: commits once a majority of acceptors has accepted all votes. The leader learns the outcome from
 * this participant's ack.
 */
export function onAcceptedHere(state: State, from: NodeId, { tx, ballot }: Accepted, ctx: SiteCtx): void {
  const task = state.memory.tasks[tx]
  if (task?.phase !== 'prepared' || ballot > 0 || !ctx.settings.faster) return
  task.heard = { ...task.heard, [from]: true }
  const left = majorityOf(task.council!) - Object.keys(task.heard).length
  if (left > 0) return ctx.note('heardAccepted', from, tx, left)
  ctx.note('commitsItself', tx)
  log(state, recordOf(task, 'commit', true), ctx)
  conclude(state, task, 'commit', ctx)
  post(state, task.coordinator, { type: 'Ack', tx, outcome: 'commit' }, ctx)
}
