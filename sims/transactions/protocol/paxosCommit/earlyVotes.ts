// Handles votes that a Paxos Commit coordinator sees early. The coordinator is also an acceptor, so it receives each
// vote before the acceptors report that vote as accepted.

import type { AcceptedVote, AcceptorGroup } from '../messages.ts'
import { isLastVoter } from '../phases/transaction.ts'
import { prepare } from '../phases/twoPhases.ts'
import type { Lead, SiteCtx, State, Transaction } from '../state.ts'

/** A Paxos Commit transaction that is not decided yet. */
export type OpenTransaction = Transaction & { readonly council: AcceptorGroup; lead: Lead }

export function openTransaction({ memory }: State, tx: string): OpenTransaction | null {
  const transaction = memory.deals[tx]
  if (transaction?.council === undefined || transaction.lead === undefined || transaction.phase === 'tells')
    return null
  return transaction as OpenTransaction
}

/**
 * Records a vote that the coordinator received in its acceptor role. The last participant votes without waiting for a
 * Prepare. Its vote shows that all the work is done, so the others can be asked to prepare.
 */
export function onEarlyVote(state: State, tx: string, { site, vote }: AcceptedVote, ctx: SiteCtx): void {
  const transaction = openTransaction(state, tx)
  if (transaction === null) return
  transaction.votes[site] ??= vote
  if (transaction.phase === 'works' && isLastVoter(transaction, site, ctx)) prepare(state, transaction, ctx)
}
