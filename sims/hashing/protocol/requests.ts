// Client requests. A replica of the key acts as the coordinator: it contacts the other replicas, and replies to the
// client once it has a quorum. Any other node looks up the key's primary in its own view, and forwards the request
// there.
//
// During rebalancing, a request needs a quorum of both the old and the new replicas, so that its quorums intersect
// those of requests under either layout.

import type { NodeId } from '../../../src/kit/index.ts'
import { allOwners, isOwner, type Layout, ownersOf, quorumSizeOf, type View } from './layout.ts'
import { isWaitingForTransfer, park } from './membership.ts'
import type { Get, Put, ReadReply, Stored } from './messages.ts'
import {
  countServed,
  dataAt,
  EMPTY_RECORD,
  isNewer,
  type Op,
  persist,
  type Rec,
  recordOf,
  type State,
  type StoreCtx,
  storeNewerRecords,
} from './state.ts'

/** The limit on forwarding hops, so that nodes with different views cannot bounce a request between them forever. */
const MAX_HOPS = 3
/**
 * The coordinator waits this long, plus a round trip, for replicas to respond. It then stores a hint for each replica
 * that missed a write.
 */
const LINGER_US = 80_000

export function onRequest(state: State, from: NodeId, request: Get | Put, ctx: StoreCtx): void {
  const { view } = state.disk
  if (view === null || (request.epoch > view.epoch && ctx.broken.noForwarding !== true))
    return park(state, from, request, ctx)
  countServed(state.memory, ctx.now())
  if (!isOwner(view, ctx.id, request.key)) return forwardToOwner(state, view, request, ctx)
  const isComing = view.was !== null && !ownersOf(view.was, request.key).includes(ctx.id)
  if (isComing && isWaitingForTransfer(state, ctx)) {
    const others = state.memory.waiting.filter(({ message }) => message.client !== request.client)
    state.memory.waiting = [...others, { from, message: request }]
    return ctx.note('waitsForKey', request.key, request.client)
  }
  if (isComing && request.type === 'Get' && ctx.settings.meanwhile === 'miss')
    return replyFromLocalData(state, request, ctx)
  coordinate(state, view, request, ctx)
}

function forwardToOwner(state: State, view: View, request: Get | Put, ctx: StoreCtx): void {
  const { key, client, hops, epoch } = request
  if (ctx.broken.noForwarding === true) return replyFromLocalData(state, request, ctx)
  const owner = ownersOf(view.now, key)[0]!
  if (hops >= MAX_HOPS) return ctx.note('wentRound', key, client)
  state.memory.forwarded++
  ctx.note('forwards', key, owner, epoch, view.epoch)
  ctx.send(owner, { ...request, hops: hops + 1, epoch: view.epoch })
}

/** Serves the request from local data only, without contacting other replicas. */
function replyFromLocalData(state: State, request: Get | Put, ctx: StoreCtx): void {
  const { key, n, client } = request
  const epoch = state.disk.view?.epoch ?? 0
  if (request.type === 'Put') {
    storeNewerRecords(state, [{ key, rec: recordOf(request) }], ctx)
    persist(ctx)
    ctx.note('answeredAlone', key, client, request.value)
    ctx.send(client, { type: 'Done', n, key, version: request.version, epoch })
    return
  }
  const found = dataAt(state.disk, key)
  ctx.note(found === null ? 'missed' : 'answeredAlone', key, client, found?.value ?? null)
  ctx.send(client, { type: 'Got', n, key, epoch, ...(found ?? { ...EMPTY_RECORD, value: null }) })
}

/** Starts a quorum operation, with this node as the coordinator. */
function coordinate(state: State, view: View, request: Get | Put, ctx: StoreCtx): void {
  const { memory } = state
  const { key } = request
  const op: Op = {
    id: ++memory.lastOp,
    request,
    epoch: view.epoch,
    best: request.type === 'Put' ? recordOf(request) : null,
    heard: {},
    isAnswered: false,
    dueUs: ctx.now() + LINGER_US + 2 * ctx.farthestUs,
  }
  memory.ops.push(op)
  const owners = askedOwners(view, key, request.type, ctx)
  if (owners.includes(ctx.id)) serveLocalReplica(state, op, ctx)
  for (const owner of owners) if (owner !== ctx.id) askOwner(op, owner, ctx)
  progress(state, view, op, ctx)
  // All pending operations share one timer, so set the timer only if this is the only pending operation.
  if (memory.ops.length === 1 && memory.ops[0] === op) ctx.setTimer('ops', LINGER_US + 2 * ctx.farthestUs)
}

/** The replicas to contact, from both the old and the new layout. */
function askedOwners(view: View, key: string, type: 'Get' | 'Put', ctx: StoreCtx): readonly NodeId[] {
  // With the `forgetsDuringMove` bug, writes during rebalancing do not reach the new owners.
  const isForgetful = ctx.broken.forgetsDuringMove === true && view.was !== null && type === 'Put'
  return isForgetful ? ownersOf(view.was!, key) : allOwners(view, key)
}

function serveLocalReplica(state: State, op: Op, ctx: StoreCtx): void {
  const { key } = op.request
  if (op.request.type === 'Put') {
    storeNewerRecords(state, [{ key, rec: op.best! }], ctx)
    persist(ctx)
    op.heard[ctx.id] = op.best
  } else recordReadReply(op, ctx.id, dataAt(state.disk, key))
}

function askOwner({ id, request, best, epoch }: Op, owner: NodeId, ctx: StoreCtx): void {
  const { key } = request
  if (request.type === 'Get') ctx.send(owner, { type: 'Read', op: id, key, epoch })
  else ctx.send(owner, { type: 'Store', op: id, key, epoch, ...best! })
}

function recordReadReply(op: Op, from: NodeId, rec: Rec | null): void {
  op.heard[from] = rec
  if (op.request.type === 'Get' && isNewer(rec, op.best)) op.best = rec
}

export function onReadReply(state: State, from: NodeId, m: ReadReply, ctx: StoreCtx): void {
  const rec = m.version === 0 ? null : recordOf({ ...m, value: m.value! })
  onAnswer(state, from, m, rec, ctx)
}

export function onStored(state: State, from: NodeId, m: Stored, ctx: StoreCtx): void {
  onAnswer(state, from, m, null, ctx)
}

function onAnswer(state: State, from: NodeId, m: ReadReply | Stored, rec: Rec | null, ctx: StoreCtx): void {
  const { view } = state.disk
  const op = state.memory.ops.find(({ id }) => id === m.op)
  if (view === null || op === undefined || op.epoch !== m.epoch) return ctx.note('lateAnswer', from)
  if (op.request.type === 'Get') recordReadReply(op, from, rec)
  else op.heard[from] = op.best
  ctx.note('heardFrom', from, op.request.key, Object.keys(op.heard).length)
  progress(state, view, op, ctx)
}

/** Replies to the client once a quorum has responded, and removes the operation once all replicas have responded. */
function progress(state: State, view: View, op: Op, ctx: StoreCtx): void {
  if (!op.isAnswered && hasRequiredQuorums(view, op, ctx)) {
    op.isAnswered = true
    answer(op, ctx)
    if (op.request.type === 'Get') repairStaleReplicas(state, op, ctx)
  }
  const asked = askedOwners(view, op.request.key, op.request.type, ctx)
  if (asked.every((owner) => Object.hasOwn(op.heard, owner)))
    state.memory.ops = state.memory.ops.filter((other) => other !== op)
}

function hasRequiredQuorums({ now, was }: View, op: Op, ctx: StoreCtx): boolean {
  if (ctx.broken.oneIsEnough === true) return Object.keys(op.heard).length > 0
  if (was === null) return isQuorum(now, op)
  const isForgetful = ctx.broken.forgetsDuringMove === true && op.request.type === 'Put'
  return isQuorum(was, op) && (isForgetful || isQuorum(now, op))
}

function isQuorum(layout: Layout, { request, heard }: Op): boolean {
  const owners = ownersOf(layout, request.key)
  const policy = request.type === 'Put' ? layout.writes : layout.reads
  return owners.filter((owner) => Object.hasOwn(heard, owner)).length >= quorumSizeOf(policy, owners.length)
}

function answer({ request, best, epoch, heard }: Op, ctx: StoreCtx): void {
  const { n, key, client } = request
  const isAlone = Object.keys(heard).length === 1
  if (request.type === 'Put') {
    ctx.note(isAlone ? 'wroteIt' : 'wrote', key, request.value, client)
    ctx.send(client, { type: 'Done', n, key, version: request.version, epoch })
    return
  }
  if (best === null) ctx.note('foundNothing', key, client)
  else ctx.note(isAlone ? 'hasIt' : 'found', key, best.value, client)
  ctx.send(client, { type: 'Got', n, key, epoch, ...(best ?? { ...EMPTY_RECORD, value: null }) })
}

/** Read repair: sends the newest record to the replicas that returned an older one. */
function repairStaleReplicas(state: State, { request, heard, best, epoch }: Op, ctx: StoreCtx): void {
  if (best === null) return
  const { key } = request
  for (const owner of Object.keys(heard)) {
    if (!isNewer(best, heard[owner]!)) continue
    ctx.note('mends', key, owner)
    if (owner === ctx.id) storeNewerRecords(state, [{ key, rec: best }], ctx)
    else ctx.send(owner, { type: 'Store', op: 0, key, epoch, ...best })
  }
}

/** Serves the requests that were waiting for incoming keys, once the transfer is complete. */
export function answerWaiting(state: State, ctx: StoreCtx): void {
  const { waiting } = state.memory
  if (waiting.length === 0 || isWaitingForTransfer(state, ctx)) return
  state.memory.waiting = []
  for (const { from, message } of waiting) onRequest(state, from, message, ctx)
}

/** After a view change, restarts all unanswered operations under the new view. */
export function restartOps(state: State, view: View, ctx: StoreCtx): void {
  const { memory } = state
  const unanswered = memory.ops.filter((op) => !op.isAnswered)
  memory.ops = []
  for (const { request } of unanswered) {
    ctx.note('startsOver', request.key, view.epoch)
    onRequest(state, request.client, request, ctx)
  }
}
