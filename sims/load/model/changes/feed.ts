// Change data capture. A feed reads a shard's committed writes in order and delivers each at least once. Its position
// is saved only now and then, so a restart or failover sends some changes again.
//
// A queue or log gets one batch at a time, which keeps the shard's order. Other targets process changes concurrently,
// so they get one change per key at a time.

import type { StreamPlan } from '../../../../src/design/stream.ts'
import { rowKeyOf, withStep } from '../actions/caller.ts'
import type { RequestData } from '../actions/request.ts'
import { isIdSource } from '../actions/rows.ts'
import { startDetached } from '../calls/call.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { type Hop, hopsIn } from '../calls/hops.ts'
import { isInShare } from '../calls/steps.ts'
import type { CallerMemory } from '../calls/transmit.ts'
import { branchId } from '../requests/branches.ts'
import type { Change } from '../requests/messages.ts'
import { addReceipt, type DataReceipt, type Proposal, type Receipts } from '../requests/receipts.ts'
import { flowOf, legOf, NO_FLOW, withLeg } from '../requests/requestMetadata.ts'
import { placeKey } from '../sampling/keys.ts'
import { type Job, newJob } from '../servers/jobs.ts'
import { hashOf } from '../structures/hash.ts'

/** What a database stores with a write. `key` is 0 if the request has none. */
export type ChangeRecord = readonly [
  id: number,
  n: number,
  size: number,
  key: number,
  flow: number,
  jobs: number,
  leg?: number,
  data?: RequestData,
]

/** A shard's committed writes, and the durable positions of its feeds. */
export interface ChangeLog {
  readonly length: number
  recordAt(position: number): ChangeRecord | null
  loadCursor(name: string): number
  saveCursor(name: string, position: number): void
}

interface PendingChange {
  readonly position: number
  readonly hop: number
  readonly change: Change
  readonly readUs: number
}

interface Feed {
  readonly call: number
  /** The first position that has not been read. */
  next: number
  /** The changes that the target has not acknowledged, oldest first. */
  readonly pending: PendingChange[]
  readonly deliveries: { readonly job: number; readonly changes: readonly PendingChange[] }[]
  hasUnsavedProgress: boolean
  /** Set from a failure until the next tick. */
  isBackingOff: boolean
}

export interface Capture {
  readonly feeds: Feed[]
  isTimerSet: boolean
}

interface CapturingMemory extends CallerMemory {
  capture: Capture | null
  readonly receipts: Receipts<DataReceipt | Proposal>
}

export const CURSOR_PREFIX = 'cursor '
const TICK_US = 100_000
const MAX_BATCH = 500
const MAX_DELIVERIES = 32

/** Returns the record for a write, or null if no feed captures it. `identity` must be unique to the write. */
export function recordChange({ n, size, about }: Job, identity: string, ctx: LoadCtx): ChangeRecord | null {
  const flow = flowOf(about)
  if (!hopsIn(ctx, legOf(about)).some((hop) => hop.asyncMode === 'changes')) return null
  const record = [hashOf(identity), n, size, about!.key ?? 0, flow, about!.jobs ?? 1] as const
  const data = about!.tags?.data
  if (data) {
    // A replicated log stores the record as text, in which `$meta` would be hashed.
    const { $meta: _, ...stored } = data
    return isIdSource(about!.key!) ? null : Object.freeze([...record, legOf(about), stored] as const)
  }
  return Object.freeze(legOf(about) === flow ? record : ([...record, legOf(about)] as const))
}

/** Runs after every event on the server that owns the shard. `isTick` is true if the feeds' own timer fired. */
export function advanceFeeds(memory: CapturingMemory, log: ChangeLog, isTick: boolean, ctx: LoadCtx): void {
  const calls = hopsIn(ctx, NO_FLOW)
  memory.capture ??= {
    feeds: calls.filter((call) => call.asyncMode === 'changes').map((call) => openFeed(call, log)),
    isTimerSet: false,
  }
  const { capture } = memory
  if (isTick) capture.isTimerSet = false
  for (const feed of capture.feeds) {
    collectResults(memory, feed, ctx)
    readChanges(feed, log, ctx)
    if (isTick) onTick(feed, calls[feed.call]!, log)
    const stream = calls[feed.call]!.streams?.[0]
    if (stream) sendByPartition(memory, feed, stream, ctx)
    else if (calls[feed.call]!.takesBatches) sendBatch(memory, feed, ctx)
    else sendByKey(memory, feed, calls[feed.call]!, ctx)
  }
  if (capture.isTimerSet || !capture.feeds.some((feed) => feed.hasUnsavedProgress || feed.isBackingOff))
    return
  capture.isTimerSet = true
  ctx.setTimer('changes', TICK_US)
}

function openFeed({ call, box }: Hop, log: ChangeLog): Feed {
  const next = log.loadCursor(CURSOR_PREFIX + box)
  return { call, next, pending: [], deliveries: [], hasUnsavedProgress: false, isBackingOff: false }
}

function onTick(feed: Feed, { box }: Hop, log: ChangeLog): void {
  if (feed.hasUnsavedProgress) log.saveCursor(CURSOR_PREFIX + box, feed.pending[0]?.position ?? feed.next)
  feed.hasUnsavedProgress = false
  feed.isBackingOff = false
}

function readChanges(feed: Feed, log: ChangeLog, ctx: LoadCtx): void {
  for (; feed.next < log.length; feed.next++) {
    const record = log.recordAt(feed.next)
    if (record === null) continue
    const [id, n, size, key, flow, jobs, leg, data] = record
    const hops = hopsIn(ctx, leg ?? flow)
    const hop = hops.findIndex((each) => each.call === feed.call && isInShare(size, each))
    if (hop < 0) continue
    // The lineage is the change's idempotency key.
    const branch = branchId(id + feed.call, 'changes')
    const tags = { lineage: branch, branch, ...(flow !== NO_FLOW && { flow, operation: 'write' as const }) }
    const change = {
      n,
      size,
      tags: withLeg(data ? { data, ...tags } : tags, leg),
      ...(key > 0 && { key, writes: true }),
      ...(jobs !== 1 && { jobs }),
    }
    feed.pending.push(Object.freeze({ position: feed.next, hop, change, readUs: ctx.now() }))
  }
}

function sendBatch(memory: CapturingMemory, feed: Feed, ctx: LoadCtx): void {
  if (feed.isBackingOff || feed.deliveries.length > 0 || feed.pending.length === 0) return
  deliver(memory, feed, feed.pending.slice(0, MAX_BATCH), ctx)
}

/** Each partition has its own leader, and gets one batch at a time. */
function sendByPartition(memory: CapturingMemory, feed: Feed, stream: StreamPlan, ctx: LoadCtx): void {
  const { pending, deliveries } = feed
  if (feed.isBackingOff || pending.length === deliveries.length) return
  const partOf = ({ change, hop }: PendingChange) =>
    placeKey(
      rowKeyOf(change, hopsIn(ctx, legOf(change))[hop]!) ?? change.key ?? change.size,
      stream.partitions,
      stream.tiers,
    )
  const oldest = pending.slice(0, MAX_BATCH)
  const ready = new Set(oldest.map(partOf))
  for (const { changes } of deliveries) ready.delete(partOf(changes[0]!))
  for (const part of ready)
    deliver(
      memory,
      feed,
      oldest.filter((each) => partOf(each) === part),
      ctx,
    )
}

function sendByKey(memory: CapturingMemory, feed: Feed, { pool }: Hop, ctx: LoadCtx): void {
  const { pending, deliveries } = feed
  const hasRoom = () => !feed.isBackingOff && deliveries.length < (pool || MAX_DELIVERIES)
  if (pending.length === deliveries.length || !hasRoom()) return
  const keyOf = ({ change }: PendingChange) => change.tags?.data?.subject ?? change.key ?? change.size
  const busyKeys = new Set(deliveries.map(({ changes }) => keyOf(changes[0]!)))
  for (let i = 0; i < Math.min(pending.length, MAX_BATCH) && hasRoom(); i++) {
    if (busyKeys.has(keyOf(pending[i]!))) continue
    busyKeys.add(keyOf(pending[i]!))
    deliver(memory, feed, [pending[i]!], ctx)
  }
}

/** The changes in one batch can belong to different visits to the target. */
function toBatchItem({ change, hop }: PendingChange, ctx: LoadCtx): Change {
  const plan = hopsIn(ctx, legOf(change))[hop]!
  const key = rowKeyOf(change, plan)
  return withStep(
    { ...change, tags: withLeg(change.tags!, plan.legs?.[0]), ...(key && { key }) },
    plan,
  ) as Change
}

function deliver(memory: CapturingMemory, feed: Feed, changes: readonly PendingChange[], ctx: LoadCtx): void {
  const { hop, change } = changes[0]!
  const about = Object.freeze({ batch: changes.map((each) => toBatchItem(each, ctx)), ...change })
  const job = newJob({ n: change.n, size: change.size, about, atUs: ctx.now() })
  feed.deliveries.push(Object.freeze({ job: startDetached(memory, job, hop, ctx), changes }))
  // The call may have failed fast.
  collectResults(memory, feed, ctx)
}

function collectResults({ calls, receipts }: CapturingMemory, feed: Feed, ctx: LoadCtx): void {
  const { box, detached } = calls[feed.call]!
  for (const { job, isOk } of detached!.ended.splice(0)) {
    const at = feed.deliveries.findIndex((delivery) => delivery.job === job)
    // The delivery began in an earlier term.
    if (at < 0) continue
    const { changes } = feed.deliveries.splice(at, 1)[0]!
    if (!isOk) {
      feed.isBackingOff = true
      ctx.note('changesWait', box)
      continue
    }
    removeDelivered(feed, changes)
    feed.hasUnsavedProgress = true
    for (const { n, size, tags } of changes.map(({ change }) => change))
      addReceipt(receipts, { kind: 'published', n, size, branch: tags!.branch! }, ctx)
  }
}

function removeDelivered({ pending }: Feed, changes: readonly PendingChange[]): void {
  const delivered = new Set(changes.map(({ position }) => position))
  const end = pending.findIndex(({ position }) => position === changes.at(-1)!.position) + 1
  pending.splice(0, end, ...pending.slice(0, end).filter(({ position }) => !delivered.has(position)))
}
