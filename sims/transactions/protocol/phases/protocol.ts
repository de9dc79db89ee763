// Predicates that identify the run's commit protocol and where its decisions are stored.

import type { SiteCtx } from '../state.ts'

export function isThreePhase(ctx: SiteCtx): boolean {
  return ctx.settings.protocol === 'threePhase'
}

export function isPaxosCommit(ctx: Pick<SiteCtx, 'settings'>): boolean {
  return ctx.settings.protocol === 'paxosCommit'
}

export function isReplicated(ctx: SiteCtx): boolean {
  return ctx.settings.place === 'replicated' && !isPaxosCommit(ctx) && ctx.group('server').length > 0
}
