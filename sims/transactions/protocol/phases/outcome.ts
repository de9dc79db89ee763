// How a transaction ended, in one message, whoever sends it: its coordinator, a leader that took over, or another participant.

import type { NodeId } from '../../../../src/kit/index.ts'
import { post } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Transaction } from '../state.ts'

export function tellOutcome(
  state: State,
  to: NodeId,
  { tx, presumption }: Pick<Transaction, 'tx' | 'presumption'>,
  outcome: Outcome | null,
  ctx: SiteCtx,
): void {
  post(state, to, { type: outcome === 'commit' ? 'Commit' : 'Abort', tx, presumption }, ctx)
}
