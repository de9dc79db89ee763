// Which protocol brings transactions to their end in this run, and where its decisions are kept.

import { type SiteCtx, settingsOf } from '../state.ts'

export function isThreePhase(ctx: SiteCtx): boolean {
  return settingsOf(ctx).protocol === 'threePhase'
}

export function isPaxosCommit(ctx: Pick<SiteCtx, 'settings'>): boolean {
  return settingsOf(ctx).protocol === 'paxosCommit'
}

export function isReplicated(ctx: SiteCtx): boolean {
  return settingsOf(ctx).place === 'replicated' && !isPaxosCommit(ctx) && ctx.group('server').length > 0
}
