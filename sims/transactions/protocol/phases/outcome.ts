// Sends a transaction's outcome. Used by coordinators, leaders that took over, and peer participants.

import type { NodeId } from '../../../../src/kit/index.ts'
import { post } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Transaction } from '../state.ts'

export function sendOutcome(
  state: State,
  to: NodeId,
  { tx, presumption }: Pick<Transaction, 'tx' | 'presumption'>,
  outcome: Outcome | null,
  ctx: SiteCtx,
): void {
  post(state, to, { type: outcome === 'commit' ? 'Commit' : 'Abort', tx, presumption }, ctx)
}
