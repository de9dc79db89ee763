// Handles timeouts on the coordinator. The coordinator first tries fallback nodes in place of the replicas that have
// not replied (§4.6). It then either rejects the request or completes it with the replies received so far, which is the
// CAP choice between consistency and availability.

import type { NodeId } from '../../../src/kit/index.ts'
import { advance, finish, recordReadReply } from './coordinate.ts'
import { refuse } from './replies.ts'
import { armRequestTimer, nextStepUs, removeRequest } from './requests.ts'
import { fallbackNodesOf, persist, type QuorumCtx, quorumSizesIn, type Request, type State } from './state.ts'
import { readLocally, storeHint } from './store.ts'
import { tallyReads, tallyWrites } from './tally.ts'
import { sendHint, sendWrites } from './writes.ts'

export function onRequestTimer(state: State, ctx: QuorumCtx): void {
  const isDue = (request: Request) => nextStepUs(request, ctx) <= ctx.now()
  const due = state.memory.requests.filter(isDue)
  for (const request of due) if (!request.hasStandIns) tryFallbackNodes(state, request, ctx)
  for (const request of state.memory.requests.filter(isDue)) giveUp(state, request, ctx)
  if (state.memory.requests.length > 0) armRequestTimer(state.memory.requests, ctx)
}

/** Sends the request to the next nodes on the ring, in place of the home replicas that have not replied. */
function tryFallbackNodes(state: State, request: Request, ctx: QuorumCtx): void {
  request.hasStandIns = true
  if (!ctx.settings.hints) return
  const { asked, heard, stored } = request
  const standIns = fallbackNodesOf(ctx, request.key)
  const answered = request.kind === 'put' ? stored : heard
  const silent = asked.filter((node) => !Object.hasOwn(answered, node)).slice(0, standIns.length)
  for (const [i, owner] of silent.entries()) {
    if (request.kind === 'put') sendHint(state, request, owner, standIns[i]!, ctx)
    else if (request.stage === 'reading' && mayBeSloppy(request, ctx))
      readFromFallback(state, request, standIns[i]!, ctx)
  }
  advance(state, request, ctx)
}

/** Whether replies from fallback nodes count toward the quorum. They do not count for strict operations. */
function mayBeSloppy({ level }: Request, ctx: QuorumCtx): boolean {
  return !quorumSizesIn(ctx, level).isStrict || ctx.broken.countsStandIns === true
}

function readFromFallback(state: State, request: Request, node: NodeId, ctx: QuorumCtx): void {
  ctx.note('asksStandIn', node, request.key)
  if (node === ctx.id) recordReadReply(state, request, node, readLocally(state, request.key, ctx), ctx)
  else ctx.send(node, { type: 'Read', request: request.id, key: request.key })
}

/**
 * Handles the final timeout. An unfinished request is rejected or completed with a sloppy quorum, and the request is
 * then removed.
 */
function giveUp(state: State, request: Request, ctx: QuorumCtx): void {
  const needs = quorumSizesIn(ctx, request.level)
  if (request.stage !== 'done' && !needs.isStrict) serveLocally(state, request, ctx)
  if (request.stage !== 'done') {
    if (needs.isStrict || !hasAnyReply(request)) refuse(request, needs, ctx)
    else {
      request.isSloppy = true
      finish(request, needs, ctx)
    }
  }
  removeRequest(state, request, ctx)
}

/** As a last resort, the coordinator serves a read from its own data, or stores the hints that no other node took. */
function serveLocally(state: State, request: Request, ctx: QuorumCtx): void {
  const { kind, key, heard } = request
  if (kind === 'put' && ctx.settings.hints) storeRemainingHints(state, request, ctx)
  if (kind === 'get' && Object.keys(heard).length === 0)
    recordReadReply(state, request, ctx.id, readLocally(state, key, ctx), ctx)
}

function hasAnyReply(request: Request): boolean {
  const { home, standIns } = request.kind === 'put' ? tallyWrites(request) : tallyReads(request)
  return home + standIns > 0
}

function storeRemainingHints(state: State, request: Request, ctx: QuorumCtx): void {
  const { home, asked, stored, kept, key, versions } = request
  // If the coordinator is a home replica, it stores the write itself, even if the coordinator was not among the
  // replicas picked for this request.
  if (home.includes(ctx.id)) sendWrites(state, request, [ctx.id], 'put', ctx)
  for (const owner of asked) {
    if (owner === ctx.id || Object.hasOwn(stored, owner) || Object.hasOwn(kept, owner)) continue
    storeHint(state, owner, key, versions, ctx)
    kept[owner] = true
  }
  persist(ctx)
}
