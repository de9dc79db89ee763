// Tracks the requests that a node is coordinating, and their shared timeout timer.

import type { QuorumCtx, Request, State } from './state.ts'

export function addRequest({ memory }: State, request: Request, ctx: QuorumCtx): void {
  memory.requests.push(request)
  if (memory.requests.length === 1) armRequestTimer(memory.requests, ctx)
}

export function removeRequest({ memory }: State, request: Request, ctx: QuorumCtx): void {
  memory.requests = memory.requests.filter((each) => each !== request)
  if (memory.requests.length === 0) ctx.clearTimer('patience')
}

/**
 * The request's next deadline. At the first deadline the coordinator tries fallback nodes, and at the second it gives
 * up.
 */
export function nextStepUs({ startedUs, hasStandIns }: Request, ctx: QuorumCtx): number {
  const { handoffAfterUs, giveUpAfterUs } = ctx.settings
  return startedUs + (hasStandIns ? giveUpAfterUs : Math.min(handoffAfterUs, giveUpAfterUs))
}

export function armRequestTimer(requests: readonly Request[], ctx: QuorumCtx): void {
  const nextUs = Math.min(...requests.map((request) => nextStepUs(request, ctx)))
  ctx.setTimer('patience', Math.max(1, nextUs - ctx.now()))
}
