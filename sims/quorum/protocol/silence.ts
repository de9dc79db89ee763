// What a coordinator does about silence: first others stand in for those who do not answer (§4.6), then it refuses, or
// answers with what there is. That is all of CAP: which of the two.

import type { NodeId } from '../../../src/kit/index.ts'
import { advance, finish, hear } from './coordinate.ts'
import { refuse } from './replies.ts'
import { armPatience, forget, nextStepUs } from './requests.ts'
import { needsIn, persist, type QuorumCtx, type Request, type State, standInsOf } from './state.ts'
import { keepHint, readLocally } from './store.ts'
import { readsOf, writesOf } from './tally.ts'
import { sendHint, sendWrites } from './writes.ts'

export function onPatienceTimer(state: State, ctx: QuorumCtx): void {
  const isDue = (request: Request) => nextStepUs(request, ctx) <= ctx.now()
  const due = state.memory.requests.filter(isDue)
  for (const request of due) if (!request.hasStandIns) callStandIns(state, request, ctx)
  for (const request of state.memory.requests.filter(isDue)) giveUp(state, request, ctx)
  if (state.memory.requests.length > 0) armPatience(state.memory.requests, ctx)
}

/** The next nodes on the ring take the place of those of the N that are silent. */
function callStandIns(state: State, request: Request, ctx: QuorumCtx): void {
  request.hasStandIns = true
  if (!ctx.settings.hints) return
  const { asked, heard, stored } = request
  const standIns = standInsOf(ctx, request.key)
  const answered = request.kind === 'put' ? stored : heard
  const silent = asked.filter((node) => !Object.hasOwn(answered, node)).slice(0, standIns.length)
  for (const [i, owner] of silent.entries()) {
    if (request.kind === 'put') sendHint(state, request, owner, standIns[i]!, ctx)
    else if (request.stage === 'reading' && mayBeSloppy(request, ctx))
      askStandIn(state, request, standIns[i]!, ctx)
  }
  advance(state, request, ctx)
}

/** Strict operations have no use for what stand-ins say. */
function mayBeSloppy({ level }: Request, ctx: QuorumCtx): boolean {
  return !needsIn(ctx, level).isStrict || ctx.broken.countsStandIns === true
}

function askStandIn(state: State, request: Request, node: NodeId, ctx: QuorumCtx): void {
  ctx.note('asksStandIn', node, request.key)
  if (node === ctx.id) hear(state, request, node, readLocally(state, request.key, ctx), ctx)
  else ctx.send(node, { type: 'Read', request: request.id, key: request.key })
}

/** The end of its patience. */
function giveUp(state: State, request: Request, ctx: QuorumCtx): void {
  const needs = needsIn(ctx, request.level)
  if (request.stage !== 'done' && !needs.isStrict) doAlone(state, request, ctx)
  if (request.stage !== 'done') {
    if (needs.isStrict || !hasSomething(request)) refuse(request, needs, ctx)
    else {
      request.isSloppy = true
      finish(request, needs, ctx)
    }
  }
  forget(state, request, ctx)
}

/** In the last resort this node itself says what it has, and keeps what nobody else took. */
function doAlone(state: State, request: Request, ctx: QuorumCtx): void {
  const { kind, key, heard } = request
  if (kind === 'put' && ctx.settings.hints) keepTheRest(state, request, ctx)
  if (kind === 'get' && Object.keys(heard).length === 0)
    hear(state, request, ctx.id, readLocally(state, key, ctx), ctx)
}

/** Is there anything to answer with? */
function hasSomething(request: Request): boolean {
  const { home, standIns } = request.kind === 'put' ? writesOf(request) : readsOf(request)
  return home + standIns > 0
}

function keepTheRest(state: State, request: Request, ctx: QuorumCtx): void {
  const { home, asked, stored, kept, key, versions } = request
  // One of the N has a copy of its own, also of what it was not drawn for.
  if (home.includes(ctx.id)) sendWrites(state, request, [ctx.id], 'put', ctx)
  for (const owner of asked) {
    if (owner === ctx.id || Object.hasOwn(stored, owner) || Object.hasOwn(kept, owner)) continue
    keepHint(state, owner, key, versions, ctx)
    kept[owner] = true
  }
  persist(ctx)
}
