// A coordinator of Paxos Commit is an acceptor as well: so it hears votes before anybody tells it that they were accepted.

import type { AcceptorGroup, Kept } from '../messages.ts'
import { isLastVoter } from '../phases/transaction.ts'
import { prepare } from '../phases/twoPhases.ts'
import type { Lead, SiteCtx, State, Transaction } from '../state.ts'

/** Under Paxos Commit, and not decided yet. */
export type Open = Transaction & { readonly council: AcceptorGroup; lead: Lead }

export function openTransaction({ memory }: State, tx: string): Open | null {
  const transaction = memory.deals[tx]
  if (transaction?.council === undefined || transaction.lead === undefined || transaction.phase === 'tells')
    return null
  return transaction as Open
}

/** It is an acceptor, so it hears votes. That of the last to work, which was not asked, says that the others can be. */
export function onEarlyVote(state: State, tx: string, { site, vote }: Kept, ctx: SiteCtx): void {
  const transaction = openTransaction(state, tx)
  if (transaction === null) return
  transaction.votes[site] ??= vote
  if (transaction.phase === 'works' && isLastVoter(transaction, site, ctx)) prepare(state, transaction, ctx)
}
