// A cache in front of a store. It serves valid entries and fetches the rest from the store. Writes pass through the
// cache, which either invalidates the old value (cache-aside), stores the new value (write-through), flushes the new
// value later (write-back), or keeps the old value until it expires (TTL only).
//
// A lookaside cache makes no calls. It only reports a miss, and its caller reads the origin and fills the cache.
//
// Every cache is exposed to the stale fill race: the store replies to a read, the key is then written, and the old
// value reaches the cache after the write. Here the race is prevented with version numbers, whereas Facebook uses
// leases (Nishtala et al. 2013).

import { type CachePlan, cachePlan } from '../../../../src/design/plan.ts'
import { ln } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import { concludeMiss } from '../actions/server.ts'
import { findAttempt } from '../calls/attempts.ts'
import { advanceJob } from '../calls/call.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import { keyField } from '../databases/store.ts'
import { stamp } from '../requests/epochs.ts'
import type { Answer, Fill, Invalidate, Tags } from '../requests/messages.ts'
import { addReceipt, noReceipts, pathOf, type Receipts } from '../requests/receipts.ts'
import { foundVersionOf, withFlow, withLeg } from '../requests/requestMetadata.ts'
import { simulatedSizeOf } from '../sampling/keys.ts'
import { addJob, newJob, removeJob } from '../servers/jobs.ts'
import { defineService, finishRequest, type ServiceMemory } from '../servers/service.ts'
import { applyToEntry, isLookaside, keyOfReply, startArrivalHops } from './cacheFlows.ts'
import {
  drop,
  type Entries,
  type Entry,
  entryOf,
  floorOf,
  isValid,
  type MissReason,
  noEntries,
  putEntry,
  raiseFloor,
  touchEntry,
} from './entries.ts'

/** A fetch in progress for one key: the request that started it, and the requests coalesced with it. */
interface Fetch {
  readonly leader: number
  readonly waiting: number[]
}

export interface CacheMemory extends ServiceMemory {
  entries: Entries
  fills: Record<string, Fetch>
  /** Write-back keys that have not been flushed to the store yet. */
  unsaved: number[]
  /** For each key, the flow and leg of its last buffered write, whose hops the flush follows. */
  flushTags: Record<number, Tags>
  /** The boot time. Replies to requests sent before this time must not fill the cache. */
  sinceUs: number
  // Running totals of reads.
  hits: number
  misses: number
  /** The fills that the version check discarded. */
  outdatedFills: number
  /** If a hit rate is configured, this is the number of misses still needed to match that rate. */
  missesDue?: number
  /**
   * The key and version of the last cache hit, or null if the hit returned a write-back value that had not been
   * flushed.
   */
  told: { readonly key: number; readonly version: number } | null
  /** The last read that missed. */
  missed: { readonly n: number; readonly key: number; readonly why: MissReason } | null
  receipts: Receipts
}

const MAX_MISSES_AHEAD = 10

const box = defineService<CacheMemory>('cache', { begin, done: onCallsDone }, (_disk, ctx) => ({
  entries: noEntries(),
  fills: {},
  unsaved: [],
  flushTags: {},
  sinceUs: ctx.now(),
  hits: 0,
  misses: 0,
  outdatedFills: 0,
  told: null,
  missed: null,
  receipts: noReceipts(),
}))

export const cache: Process<Versions, CacheMemory> = {
  ...box,

  onMessage(state, from, message, ctx) {
    if (message.type === 'Invalidate') return invalidate(state.memory, message, ctx)
    if (message.type === 'Fill') return onFill(state.memory, message, ctx)
    if (message.type === 'Answer') onOriginReply(state.memory, message, ctx)
    box.onMessage(state, from, message, ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer === 'save') flushDirtyKeys(state.memory, ctx)
    else box.onTimer(state, timer, ctx)
  },
}

// Handling reads.

function begin(memory: CacheMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  startArrivalHops(memory, job, ctx)
  const isDirect =
    job.about?.writes &&
    ((job.about.tags?.flow ?? job.about.tags?.branch) !== undefined || cachePlan(ctx).takesChanges)
  if (isDirect && isLookaside(job, ctx)) writeDirectly(memory, at, job.about!.key!, ctx)
  else lookUp(memory, at, ctx)
}

function lookUp(memory: CacheMemory, at: number, ctx: LoadCtx): void {
  const { key, writes = false } = memory.jobs.list[at]!.about ?? {}
  const plan = cachePlan(ctx)
  if (key === undefined || (writes && plan.policy !== 'back')) return advanceJob(memory, at, ctx, onCallsDone)
  if (writes) return bufferWrite(memory, at, key, plan, ctx)
  if (plan.hitRate !== undefined) memory.missesDue = (memory.missesDue ?? 0) + 1 - plan.hitRate
  const entry = entryOf(memory.entries, key)
  if (entry === null)
    return miss(memory, at, key, floorOf(memory.entries, key) > 0 ? 'written' : 'absent', ctx)
  if (!isValid(entry, plan.ttlUs, ctx.now())) return miss(memory, at, key, 'stale', ctx)
  if ((memory.missesDue ?? 0) >= 1 && !entry.isUnsaved) return miss(memory, at, key, 'longTail', ctx)
  if (
    refreshesEarly(entry, plan, ctx) &&
    memory.fills[keyField(key)] === undefined &&
    !isLookaside(memory.jobs.list[at]!, ctx)
  )
    return refresh(memory, at, key, ctx)
  hit(memory, at, key, entry, ctx)
}

function hit(memory: CacheMemory, at: number, key: number, entry: Entry, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  touchEntry(memory.entries, key)
  memory.hits++
  const isVersioned = !entry.isUnsaved && !entry.isDirect
  memory.told = !isVersioned ? null : { key, version: entry.version }
  job.found = entry
  if (isVersioned)
    addReceipt(memory.receipts, { kind: 'hit', n: job.n, size: job.size, key, version: entry.version }, ctx)
  ctx.note('hit', job.n, key, entry.version)
  finishRequest(memory, at, ctx)
}

function miss(memory: CacheMemory, at: number, key: number, why: MissReason, ctx: LoadCtx): void {
  const { n } = memory.jobs.list[at]!
  countMiss(memory)
  memory.missed = { n, key, why }
  if (isLookaside(memory.jobs.list[at]!, ctx)) return reportMiss(memory, at, key, why, ctx)
  const fill = memory.fills[keyField(key)]
  if (fill !== undefined) {
    fill.waiting.push(at)
    return ctx.note('joins', n, key)
  }
  ctx.note('miss', n, key, why)
  fetchFromOrigin(memory, at, key, ctx)
}

/**
 * Counts a cache miss. To simulate a configured hit rate, the cache forces extra misses, and real misses reduce the
 * number to force. That credit is capped, or a cold start would be followed by a long run of hits.
 */
function countMiss(memory: CacheMemory): void {
  memory.misses++
  if (memory.missesDue !== undefined) memory.missesDue = Math.max(-MAX_MISSES_AHEAD, memory.missesDue - 1)
}

function reportMiss(memory: CacheMemory, at: number, key: number, why: MissReason, ctx: LoadCtx): void {
  const { n, c, from, callEpoch, about } = memory.jobs.list[at]!
  removeJob(memory.jobs, at)
  memory.served++
  concludeMiss(memory, about, why === 'stale', ctx)
  ctx.note('lookupMiss', n, key, why)
  ctx.send(from!, stamp(withFlow({ type: 'Answer', n, c, why: '', missedUs: ctx.now() }, about), callEpoch))
}

/**
 * Stores a value that a caller read from the origin. The TTL is measured from the miss, so a delayed fill does not
 * extend the entry's lifetime. A fill is ignored if the cache has restarted since the miss, because the cache has
 * forgotten any invalidations from before the restart.
 */
function onFill(memory: CacheMemory, { key, version, missedUs, ageUs, row }: Fill, ctx: LoadCtx): void {
  if (missedUs < memory.sinceUs) return
  fill(
    memory,
    key,
    {
      version,
      asOfUs: missedUs - ageUs,
      tookUs: ctx.now() - missedUs,
      isUnsaved: false,
      ...(row && { row }),
    },
    ctx,
  )
}

function fetchFromOrigin(memory: CacheMemory, at: number, key: number, ctx: LoadCtx): void {
  if (cachePlan(ctx).oneFill) memory.fills[keyField(key)] = { leader: at, waiting: [] }
  advanceJob(memory, at, ctx, onCallsDone)
}

/**
 * Probabilistic early refresh (Vattani et al. 2015). The probability grows as the entry nears expiry, so two reads
 * rarely refresh at once. Values that are slow to fetch are refreshed earlier.
 */
function refreshesEarly(
  { asOfUs, tookUs, isUnsaved }: Entry,
  { beta, ttlUs }: CachePlan,
  ctx: LoadCtx,
): boolean {
  if (beta === 0 || isUnsaved) return false
  return ctx.now() - tookUs * beta * ln(1 - ctx.random('refresh')) >= asOfUs + ttlUs
}

function refresh(memory: CacheMemory, at: number, key: number, ctx: LoadCtx): void {
  countMiss(memory)
  ctx.note('refreshes', memory.jobs.list[at]!.n, key)
  fetchFromOrigin(memory, at, key, ctx)
}

/** Completes a request that was forwarded to the origin, and all requests coalesced with it. */
function onCallsDone(memory: CacheMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  const { key, writes = false } = job.about ?? {}
  if (key !== undefined && job.why === '' && job.found === null && cachePlan(ctx).isUnversioned)
    cacheResponse(memory, at, key, ctx)
  const { why, cause, found } = job
  if (key !== undefined && writes && found === null) memory.entries.purgedUs[key] = ctx.now()
  finishRequest(memory, at, ctx)
  if (key === undefined) return
  if (writes) return afterWrite(memory, key, why !== '', job.from === null, ctx)
  const fill = memory.fills[keyField(key)]
  if (fill?.leader !== at) return
  delete memory.fills[keyField(key)]
  // A read that arrives after a write must not return the value that the write replaced.
  const isOld = found !== null && found.version < floorOf(memory.entries, key) && checksVersions(ctx)
  for (const one of fill.waiting) {
    if (why === '' && isOld) lookUp(memory, one, ctx)
    else {
      Object.assign(memory.jobs.list[one]!, { why, cause, found })
      finishRequest(memory, one, ctx)
    }
  }
}

/**
 * Updates the cache from an unversioned response: a read caches whatever the origin returned, and a write invalidates
 * the entry.
 */
function cacheResponse(memory: CacheMemory, at: number, key: number, ctx: LoadCtx): void {
  const { about, atUs } = memory.jobs.list[at]!
  if (about!.writes && cachePlan(ctx).policy === 'ttl') return
  if (about!.writes || about!.tags?.data) return drop(memory.entries, key)
  const entry = { version: 0, asOfUs: atUs, tookUs: ctx.now() - atUs, isUnsaved: false }
  memory.jobs.list[at]!.found = entry
  fill(memory, key, entry, ctx)
}

// Cache updates from the origin's replies. These apply even if no request is still waiting for the reply.

function onOriginReply(memory: CacheMemory, m: Answer, ctx: LoadCtx): void {
  const found = foundVersionOf(m)
  const { writes = false, askedUs = 0 } = m
  const key = keyOfReply(memory, m, ctx)
  if (found === null || key === undefined || askedUs < memory.sinceUs) return
  const entry = Object.assign({ tookUs: ctx.now() - askedUs, isUnsaved: false }, found)
  if (writes) return onWriteAcknowledged(memory, key, entry, ctx)
  if (findAttempt(memory.tries, m.c) === null) {
    if (ctx.broken.coldStart === true) return
    ctx.note('fillsLate', m.n, key)
  }
  fill(memory, key, entry, ctx)
}

function checksVersions(ctx: LoadCtx): boolean {
  return ctx.broken.fillsBlindly !== true && cachePlan(ctx).versionCheck !== false
}

function fill(memory: CacheMemory, key: number, entry: Entry, ctx: LoadCtx): void {
  const min = Math.max(floorOf(memory.entries, key), entryOf(memory.entries, key)?.version ?? 0)
  if (entryOf(memory.entries, key)?.isUnsaved === true) return
  if (entry.version < min) {
    if (checksVersions(ctx)) {
      memory.outdatedFills++
      return ctx.note('outdated', key, entry.version, min)
    }
    ctx.note('keepsOld', key, entry.version, min)
  }
  put(memory, key, entry, ctx)
}

function put(memory: CacheMemory, key: number, entry: Entry, ctx: LoadCtx): void {
  const gone = putEntry(memory.entries, key, entry, simulatedSizeOf(cachePlan(ctx)))
  if (gone !== null && memory.unsaved.includes(gone)) flushDirtyKeys(memory, ctx)
}

// Handling writes.

/** Handles a write that ends at the cache. It stores a row or the only copy, and otherwise deletes the cached value. */
function writeDirectly(memory: CacheMemory, at: number, key: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  const access = job.about!.tags?.access
  if (access !== undefined) {
    job.found = applyToEntry(memory.entries, key, access, ctx)
    if (!job.found.isRefused)
      put(memory, key, { tookUs: 0, isUnsaved: false, isDirect: true, ...job.found }, ctx)
  } else if (cachePlan(ctx).origins!.length === 0)
    put(memory, key, { version: 0, asOfUs: ctx.now(), tookUs: 0, isUnsaved: false }, ctx)
  else if (entryOf(memory.entries, key)?.isUnsaved === false) {
    drop(memory.entries, key)
    ctx.note('invalidates', key, 0)
  }
  finishRequest(memory, at, ctx)
}

function onWriteAcknowledged(memory: CacheMemory, key: number, entry: Entry, ctx: LoadCtx): void {
  const { policy, tellsOthers } = cachePlan(ctx)
  const { version } = entry
  if (policy === 'ttl') return
  if (tellsOthers) for (const other of ctx.peers) ctx.send(other, { type: 'Invalidate', key, version })
  if (policy === 'aside') return invalidate(memory, { key, version }, ctx)
  const isNewest = version >= floorOf(memory.entries, key)
  raiseFloor(memory.entries, key, version)
  if (isNewest && !memory.unsaved.includes(key)) put(memory, key, entry, ctx)
}

function invalidate(
  memory: CacheMemory,
  { key, version }: Pick<Invalidate, 'key' | 'version'>,
  ctx: LoadCtx,
): void {
  const entry = entryOf(memory.entries, key)
  raiseFloor(memory.entries, key, version)
  if (version === 0) memory.entries.purgedUs[key] = ctx.now()
  if (entry === null || (entry.version >= version && !cachePlan(ctx).isUnversioned)) return
  drop(memory.entries, key)
  ctx.note('invalidates', key, version)
}

/**
 * Updates the cache after a write to the origin. A failed write may still have been applied, so the cached value is
 * dropped. If the write was the cache's own write-back flush (`isOwn`), it is rescheduled instead.
 */
function afterWrite(
  memory: CacheMemory,
  key: number,
  hasFailed: boolean,
  isOwn: boolean,
  ctx: LoadCtx,
): void {
  if (isOwn && !hasFailed) addReceipt(memory.receipts, { kind: 'flushed', key }, ctx)
  if (!hasFailed || cachePlan(ctx).policy === 'ttl') return
  if (isOwn) markDirty(memory, key, ctx)
  else if (entryOf(memory.entries, key)?.isUnsaved !== true) drop(memory.entries, key)
}

/**
 * Handles a write under write-back. The write is acknowledged before any store has it, so it is lost if the cache
 * crashes.
 */
function bufferWrite(memory: CacheMemory, at: number, key: number, plan: CachePlan, ctx: LoadCtx): void {
  const version = Math.max(floorOf(memory.entries, key), entryOf(memory.entries, key)?.version ?? 0)
  const entry = { version, asOfUs: ctx.now(), tookUs: 0, isUnsaved: true }
  const gone = putEntry(memory.entries, key, entry, simulatedSizeOf(plan))
  memory.jobs.list[at]!.found = entry
  const { n, size, from, about } = memory.jobs.list[at]!
  const [job, path] = [about?.job ?? 0, pathOf(about)]
  addReceipt(memory.receipts, { kind: 'buffered', n, size, from: from!, job, path, key }, ctx)
  if (about?.tags?.flow !== undefined)
    memory.flushTags[key] = Object.freeze(
      withLeg({ flow: about.tags.flow, operation: 'write' }, about.tags.leg),
    )
  markDirty(memory, key, ctx)
  finishRequest(memory, at, ctx)
  if (gone !== null && memory.unsaved.includes(gone)) flushDirtyKeys(memory, ctx)
}

function markDirty({ unsaved }: CacheMemory, key: number, ctx: LoadCtx): void {
  if (unsaved.length === 0) ctx.setTimer('save', cachePlan(ctx).saveUs)
  if (!unsaved.includes(key)) unsaved.push(key)
}

/** Flushes each dirty key once, however often it was written. */
function flushDirtyKeys(memory: CacheMemory, ctx: LoadCtx): void {
  const keys = memory.unsaved
  memory.unsaved = []
  ctx.clearTimer('save')
  for (const key of keys) {
    memory.came++
    addReceipt(memory.receipts, { kind: 'flushing', key }, ctx)
    const tags = memory.flushTags[key]
    const about = { key, writes: true, ...(tags && { tags }) }
    const job = newJob({ n: 0, size: key, about, atUs: ctx.now() })
    advanceJob(memory, addJob(memory.jobs, job), ctx, onCallsDone)
  }
}
