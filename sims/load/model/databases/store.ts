// A service that reads and writes keys. Each write increments its key's version. A write is synced to disk before the
// reply is sent, so a crash cannot lose an acknowledged write, unless the store has a persist interval.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Process } from '../../system.ts'
import { applyAccess, type Row } from '../actions/rows.ts'
import { type Agent, dropTable, isForAgent, onAgentMessage } from '../backups/agent.ts'
import { agentOf, appendToLog, applyMarker, bootAgent, storeWriteId } from '../backups/standalone.ts'
import { advanceJob } from '../calls/call.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import { advanceFeeds, type Capture } from '../changes/feed.ts'
import { appendToOutbox, outboxOf } from '../changes/outbox.ts'
import { applyRateLimit, sharedLimitRequestOf } from '../limits/limits.ts'
import { jobEpoch, markField } from '../requests/epochs.ts'
import { addReceipt, type DataReceipt, noReceipts, pathOf, type Receipts } from '../requests/receipts.ts'
import { isWrite } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'
import { defineService, finishRequest, type ServiceMemory } from '../servers/service.ts'
import { mix } from '../structures/hash.ts'
import { isMarked, withMark } from '../structures/marks.ts'
import { usesIdempotencyKey } from './idempotency.ts'
import { type PersistingMemory, withPersistInterval } from './persistence.ts'

export interface StoreMemory extends ServiceMemory, PersistingMemory {
  /** The contents of the disk, including writes that are not synced yet. */
  versions: Record<string, number>
  /** `writes` is the number of writes since boot, and `written` is the latest write. */
  writes: number
  written: { readonly key: number; readonly version: number } | null
  /** `effects` is the number of jobs applied since boot, and `effect` is the latest such job. */
  effects: number
  effect: number
  effectEpoch: number
  receipts: Receipts
  capture: Capture | null
  backup?: Agent
}

const base = defineService<StoreMemory>(
  'store',
  { begin: (memory, at, ctx) => advanceJob(memory, at, ctx, readOrWrite), done: readOrWrite },
  (disk, ctx) => ({
    versions: { ...disk },
    writes: 0,
    written: null,
    effects: 0,
    effect: 0,
    effectEpoch: 0,
    receipts: noReceipts(),
    capture: null,
    ...bootAgent(disk, ctx),
  }),
)

const durableStore: Process<Versions, StoreMemory> = {
  ...base,

  boot(disk, ctx) {
    if (boxPlan(ctx).capturesChanges) ctx.setTimer('changes', 0)
    return base.boot(disk, ctx)
  },

  onMessage(state, from, message, ctx) {
    const { memory } = state
    if (isForAgent(message))
      onAgentMessage(agentOf(memory), message, (marker) => applyMarker(memory, marker, ctx), ctx)
    else base.onMessage(state, from, message, ctx)
    publishChanges(memory, false, ctx)
  },

  onOrder({ memory }, { name }, ctx) {
    if (name === 'dropTable') dropTable(agentOf(memory), (marker) => applyMarker(memory, marker, ctx), ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer !== 'changes') base.onTimer(state, timer, ctx)
    publishChanges(state.memory, timer === 'changes', ctx)
  },
}

export const store: Process<Versions, StoreMemory> = withPersistInterval(durableStore, {
  save: (disk: Versions): Versions => Object.freeze({ ...disk }),
  rollBack: (_disk, saved) => ({ ...saved }),
})

function publishChanges(memory: StoreMemory, isTick: boolean, ctx: LoadCtx): void {
  if (boxPlan(ctx).capturesChanges) advanceFeeds(memory, outboxOf(memory.versions, ctx), isTick, ctx)
}

/** Looking up a field by a newly built name hashes the name again, so those of the most popular keys are built once. */
const KEY_FIELDS = new Array<string>(16_384).fill('')

/** The name of the disk field that stores a key's version. The prefix keeps field names from being numeric. */
export function keyField(key: number): string {
  if (key < 0 || key >= KEY_FIELDS.length) return `k${key}`
  KEY_FIELDS[key] ||= `k${key}`
  return KEY_FIELDS[key]
}

/**
 * If the request is for a shared rate limit counter in this store, counts it against the limit that it specifies and
 * returns true. Otherwise returns false.
 */
export function countRequest({ limits }: ServiceMemory, job: Job, ctx: LoadCtx): boolean {
  const counted = job.about === null ? null : sharedLimitRequestOf(job.about)
  if (counted === null || job.why !== '') return false
  if (
    applyRateLimit(limits, counted.whose, counted, ctx.broken.fixedWindow === true, ctx.now()) === 'refused'
  )
    job.why = 'limit'
  return true
}

function readOrWrite(memory: StoreMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  const { key, writes = false, tags } = job.about ?? {}
  const isCounted = countRequest(memory, job, ctx)
  const status = memory.backup?.table.marker.status ?? 'online'
  if (status !== 'online' && !isCounted && tags?.swap === undefined) job.why ||= status
  if (tags !== undefined && job.why === '') applyTags(memory, job, ctx)
  if (tags?.access !== undefined && job.why === '') return accessRow(memory, at, ctx)
  const isKnown = job.why === '' && isWrite(job.about) && isRepeated(memory, job, ctx)
  if (key !== undefined && job.why === '' && tags?.swap === undefined) {
    const version = writes && !isKnown ? write(memory, key, ctx) : (memory.versions[keyField(key)] ?? 0)
    job.found = { version, asOfUs: ctx.now() }
  }
  const hasWritten = job.why === '' && isWrite(job.about)
  if (hasWritten) recordWrite(memory, receiptFor(job, isKnown), ctx)
  if (boxPlan(ctx).capturesChanges && hasWritten && !isKnown) appendToOutbox(memory.versions, job, ctx)
  if (syncsLast(ctx)) ctx.sync()
  finishRequest(memory, at, ctx)
}

/** With an outbox or a log, the request's one sync comes last, so that a write never survives without its record. */
function syncsLast(ctx: LoadCtx): boolean {
  return boxPlan(ctx).capturesChanges === true || boxPlan(ctx).backupStorage !== undefined
}

function recordWrite(memory: StoreMemory, receipt: DataReceipt, ctx: LoadCtx): void {
  addReceipt(memory.receipts, receipt, ctx)
  if (memory.backup === undefined || receipt.kind !== 'stored') return
  const { key, version } = receipt
  const row = memory.versions[rowField(key)]
  const rows = { [keyField(key)]: version, ...(row && { [rowField(key)]: row }) }
  appendToLog(memory, { id: storeWriteId(receipt), rows }, ctx)
}

/** The disk field that holds a key's row. */
export function rowField(key: number): string {
  return `row ${key}`
}

function accessRow(memory: StoreMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  const { key = 0, tags } = job.about!
  // A bad delete leaves 0 in the field.
  const stored = (memory.versions[rowField(key)] || undefined) as unknown as Row | undefined
  const result = tags!.access!.operation === 'read' ? stored : writeRow(memory, job, stored, ctx)
  const row = result ?? stored
  job.found = {
    version: memory.versions[keyField(key)] ?? 0,
    asOfUs: ctx.now(),
    ...(row && { row }),
    ...(result === null && { isRefused: true }),
  }
  finishRequest(memory, at, ctx)
}

/** Returns null if the write is refused. An idempotency key is stored with its result, which a retry then gets again. */
function writeRow(memory: StoreMemory, job: Job, stored: Row | undefined, ctx: LoadCtx): Row | null {
  const { versions } = memory
  const { key = 0, tags } = job.about!
  const resultField = `result ${job.n}:${job.size}:${tags!.lineage}`
  if (resultField in versions) {
    ctx.note('knownKey', job.n)
    return versions[resultField] as unknown as Row
  }
  const row = applyAccess(stored, tags!.access!, ctx.wallNow())
  if (row === null) return null
  const version = (versions[keyField(key)] ?? 0) + 1
  const store = (field: string, value: Row | number) => {
    ctx.write(field, value as number)
    versions[field] = value as number
  }
  store(keyField(key), version)
  store(rowField(key), row)
  if (boxPlan(ctx).dedupe === 'requests') store(resultField, row)
  appendToOutbox(versions, job, ctx)
  memory.writes++
  memory.written = { key, version }
  job.found = { version, asOfUs: ctx.now() }
  recordWrite(memory, receiptFor(job, false), ctx)
  ctx.sync()
  return row
}

function receiptFor({ n, size, from, about, found }: Job, isKnown: boolean): DataReceipt {
  const { key = 0, writes = false, job = 0 } = about!
  if (isKnown) return { kind: 'deduplicated', n, size, from: from!, job, path: pathOf(about) }
  return {
    kind: 'stored',
    n,
    size,
    from: from!,
    job,
    path: pathOf(about),
    epoch: jobEpoch(about),
    key: writes ? key : 0,
    version: writes ? found!.version : 0,
  }
}

function write(memory: StoreMemory, key: number, ctx: LoadCtx): number {
  const name = keyField(key)
  const version = (memory.versions[name] ?? 0) + 1
  memory.writes++
  memory.written = { key, version }
  ctx.note('writes', key, version)
  // The reply is sent only after the disk has synced.
  save(memory.versions, name, version, ctx)
  return version
}

function applyTags({ versions }: StoreMemory, job: Job, ctx: LoadCtx): void {
  const { swap, fence } = job.about!.tags!
  if (swap !== undefined) {
    if ((versions[swap.name] ?? 0) === swap.expected) save(versions, swap.name, swap.next, ctx)
    job.found = { version: versions[swap.name] ?? 0, asOfUs: ctx.now() }
  } else if (fence !== undefined && isWrite(job.about)) {
    if (passesFence(job, versions[fence.name] ?? 0, ctx)) save(versions, fence.name, fence.token, ctx)
  }
}

export function passesFence(job: Job, highestToken: number, ctx: LoadCtx): boolean {
  const { token } = job.about!.tags!.fence!
  if (token >= highestToken) return true
  ctx.note('fenced', job.n, token, highestToken)
  job.why = 'fenced'
  return false
}

function save(versions: Record<string, number>, name: string, value: number, ctx: LoadCtx): void {
  versions[name] = value
  ctx.write(name, value)
  if (!syncsLast(ctx)) ctx.sync()
}

function isRepeated(memory: StoreMemory, job: Job, ctx: LoadCtx): boolean {
  const isKnown = usesIdempotencyKey(ctx, job.n, job.about!.job) && !recordKey(memory, job, ctx)
  if (isKnown) ctx.note('knownKey', job.n)
  return isKnown || (job.about!.job !== undefined && !recordJob(memory, job, job.about!.job, ctx))
}

const REQUESTS_PER_FIELD = 64
const FIELDS_PER_FAN_OUT = 1024
const TWO_32 = 4294967296

/**
 * Records the request's idempotency key. Returns false if the key was already recorded. Idempotency keys are stored in
 * short frozen lists, so that checkpoints can share the lists instead of copying them.
 */
function recordKey({ versions }: StoreMemory, { n, size, about }: Job, ctx: LoadCtx): boolean {
  const lineage = about!.tags?.lineage ?? 0
  const name = `keys ${Math.floor(n / REQUESTS_PER_FIELD)}.${lineage % FIELDS_PER_FAN_OUT}`
  const key = (n % REQUESTS_PER_FIELD) * TWO_32 + mix(size ^ lineage)
  const known = (versions[name] ?? []) as unknown as readonly number[]
  if (known.includes(key)) return false
  save(versions, name, Object.freeze([...known, key]) as unknown as number, ctx)
  return true
}

/**
 * Marks the job as applied, by setting one bit in a 32-bit field that is stored with the job's write. Returns false if
 * the job is a duplicate and must be skipped.
 */
function recordJob(memory: StoreMemory, { n, about }: Job, job: number, ctx: LoadCtx): boolean {
  const name = markField(job, jobEpoch(about))
  const before = memory.versions[name] ?? 0
  // A job in a flow may write twice on purpose, so only its idempotency keys can tell a duplicate.
  const dedupes = boxPlan(ctx).dedupe !== 'none' && about!.tags?.flow === undefined
  if (dedupes && isMarked(before, job) && ctx.broken.noJobKey !== true) {
    ctx.note('knownJob', n)
    return false
  }
  save(memory.versions, name, withMark(before, job), ctx)
  if (dedupes) memory.effects++
  memory.effect = job
  memory.effectEpoch = jobEpoch(about)
  return true
}
