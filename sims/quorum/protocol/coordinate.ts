// The coordinator role (Dynamo §4.5). The coordinator sends a request to the key's N replicas and replies to the client
// once enough have responded. Fallback nodes replace replicas that do not respond (§4.6). For a read, the coordinator
// stores the result on enough replicas before replying (write-back: Attiya, Bar-Noy and Dolev), so that no later read
// returns an older value.
//
// A request is `reading` until R replicas have replied. With write-back, it is then `writing` until W replicas have
// stored the result. Once the request is `done`, the coordinator only waits for late replicas in order to repair them.
// A put starts at `writing`.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Get, Put, ReadReply, WriteReply } from './messages.ts'
import { repair } from './repair.ts'
import { replyToGet, replyToPut } from './replies.ts'
import { addRequest, removeRequest } from './requests.ts'
import { homeOf, type QuorumCtx, type QuorumSizes, quorumSizesIn, type Request, type State } from './state.ts'
import { readLocally } from './store.ts'
import { hasHomeQuorum, hasQuorum, readsNeeded, tallyReads, tallyWrites } from './tally.ts'
import { hasAll, mergeVersions, NO_VERSIONS, type Version } from './versions.ts'
import { sendWrites } from './writes.ts'

type ClientRequest = Get | Put

export function onGet(state: State, client: NodeId, m: Get, ctx: QuorumCtx): void {
  const request = begin(state, client, m, ctx)
  ctx.note('coordinatesGet', client, m.key, quorumSizesIn(ctx, m.level).r, request.asked.length)
  for (const node of request.asked)
    if (node !== ctx.id) ctx.send(node, { type: 'Read', request: request.id, key: m.key })
  if (request.asked.includes(ctx.id))
    recordReadReply(state, request, ctx.id, readLocally(state, m.key, ctx), ctx)
}

export function onPut(state: State, client: NodeId, m: Put, ctx: QuorumCtx): void {
  const request = begin(state, client, m, ctx)
  request.versions = Object.freeze([withWallClockStamp(m.version, ctx)])
  request.stage = 'writing'
  ctx.note('coordinatesPut', client, m.key, quorumSizesIn(ctx, m.level).w, m.shows)
  sendWrites(state, request, request.asked, 'put', ctx)
  advance(state, request, ctx)
}

/**
 * If last-write-wins (LWW) is configured with wall-clock timestamps, stamps the version with the coordinator's time.
 * Otherwise returns the version unchanged.
 */
function withWallClockStamp(version: Version, ctx: QuorumCtx): Version {
  const isByClock = ctx.settings.conflicts === 'lww' && ctx.broken.trustsClock === true
  return isByClock ? Object.freeze({ ...version, stamp: ctx.wallNow() }) : version
}

function begin(state: State, client: NodeId, m: ClientRequest, ctx: QuorumCtx): Request {
  const home = homeOf(ctx, m.key)
  const needs = quorumSizesIn(ctx, m.level)
  const request: Request = {
    id: state.memory.nextId++,
    kind: m.type === 'Get' ? 'get' : 'put',
    client,
    serial: m.serial,
    key: m.key,
    level: m.level,
    isAsk: m.type === 'Get' && m.isAsk,
    home,
    asked:
      ctx.settings.asks === 'all' ? home : pickRandomNodes(home, m.type === 'Get' ? needs.r : needs.w, ctx),
    startedUs: ctx.now(),
    stage: 'reading',
    versions: NO_VERSIONS,
    newest: NO_VERSIONS,
    heard: {},
    stored: {},
    kept: {},
    hasStandIns: false,
    isSloppy: false,
  }
  addRequest(state, request, ctx)
  return request
}

function pickRandomNodes(nodes: readonly NodeId[], count: number, ctx: QuorumCtx): readonly NodeId[] {
  const left = [...nodes]
  return Array.from(
    { length: count },
    () => left.splice(ctx.randomInteger('asked', 0, left.length - 1), 1)[0]!,
  )
}

// Replies from replicas.

export function onReadReply(state: State, from: NodeId, m: ReadReply, ctx: QuorumCtx): void {
  const request = state.memory.requests.find(({ id }) => id === m.request)
  if (request === undefined) return ctx.note('tooLate', from, m.key)
  if (!Object.hasOwn(request.heard, from)) recordReadReply(state, request, from, m.versions, ctx)
}

export function recordReadReply(
  state: State,
  request: Request,
  node: NodeId,
  versions: readonly Version[],
  ctx: QuorumCtx,
): void {
  const { conflicts } = ctx.settings
  request.heard[node] = versions
  request.newest = mergeVersions(request.newest, versions, conflicts)
  if (request.stage === 'reading') request.versions = request.newest
  if (
    request.stage === 'writing' &&
    request.home.includes(node) &&
    hasAll(versions, request.versions, conflicts)
  )
    request.stored[node] = true
  advance(state, request, ctx)
}

export function onWriteReply(state: State, from: NodeId, m: WriteReply, ctx: QuorumCtx): void {
  const request = state.memory.requests.find(({ id }) => id === m.request)
  if (request === undefined) return ctx.note('tooLate', from, m.key)
  if (m.why === 'repair') return
  if (m.hintFor === null) request.stored[from] = true
  else request.kept[m.hintFor] = true
  advance(state, request, ctx)
}

// Quorum checks.

/** Moves the request through as many stages as the replies so far allow. */
export function advance(state: State, request: Request, ctx: QuorumCtx): void {
  const needs = quorumSizesIn(ctx, request.level)
  if (request.stage === 'reading' && hasQuorum(tallyReads(request), readsNeeded(needs, ctx), needs, ctx))
    finishReading(state, request, needs, ctx)
  if (request.stage === 'writing' && hasQuorum(tallyWrites(request), needs.w, needs, ctx)) {
    if (!hasHomeQuorum(tallyWrites(request), needs.w, ctx)) request.isSloppy = true
    finish(request, needs, ctx)
  }
  if (request.stage === 'done') repairAndCleanUp(state, request, ctx)
}

/**
 * Called when R replicas have replied. A read of the causal context is complete at this point. An ordinary read with
 * write-back must first ensure that W replicas store its result.
 */
function finishReading(state: State, request: Request, needs: QuorumSizes, ctx: QuorumCtx): void {
  const { conflicts, writeBack } = ctx.settings
  // The result uses only the replies received so far. If too few came from home replicas, the quorum is sloppy, even if
  // more home replicas reply later.
  if (!hasHomeQuorum(tallyReads(request), readsNeeded(needs, ctx), ctx)) request.isSloppy = true
  if (request.isAsk || !writeBack) return finish(request, needs, ctx)
  for (const node of request.home) {
    const has = request.heard[node]
    if (has !== undefined && hasAll(has, request.versions, conflicts)) request.stored[node] = true
  }
  request.stage = 'writing'
  if (tallyWrites(request).home >= needs.w) return
  if (ctx.broken.unawaitedWriteBack !== true)
    ctx.note('writesBack', request.key, request.client, tallyWrites(request).home, needs.w)
  sendWrites(state, request, request.home, 'writeBack', ctx)
  if (ctx.broken.unawaitedWriteBack === true) finish(request, needs, ctx)
}

export function finish(request: Request, needs: QuorumSizes, ctx: QuorumCtx): void {
  request.stage = 'done'
  if (request.kind === 'get') replyToGet(request, needs, ctx)
  else replyToPut(request, needs, ctx)
}

/** Repairs stale replicas after a read, and removes the request once every contacted replica has replied. */
function repairAndCleanUp(state: State, request: Request, ctx: QuorumCtx): void {
  if (request.kind === 'get') repair(state, request, ctx)
  const { asked, heard, stored } = request
  const isOver = asked.every((node) => Object.hasOwn(request.kind === 'get' ? heard : stored, node))
  if (isOver) removeRequest(state, request, ctx)
}
