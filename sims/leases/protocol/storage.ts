// The storage holds one file containing a number, and every write replaces the whole file. The storage knows nothing
// about the lock. It only remembers the newest token it has seen, and rejects requests with an older token.
//
// Reads are fenced as well as writes. A worker that reads the file is about to write a value based on that read, which
// would overwrite any write that an older holder makes in between. So the token of a read is persisted before the reply
// is sent.
//
// Each write has an idempotency key: the client, the job number and the write's index in the job. A write is applied
// only once, regardless of worker and token, so retries and delayed duplicates are harmless.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import type { Read, Refused, Write } from './messages.ts'

/** An accepted write. Its 1-based position in the log is its version. */
export interface Entry {
  readonly token: number
  readonly worker: NodeId
  readonly client: NodeId
  readonly n: number
  readonly k: number
  /** The version that the write was based on. */
  readonly base: number
  readonly value: number
}

export interface StorageDisk {
  readonly log: readonly Entry[]
  /** The newest fencing token seen in any request. */
  readonly token: number
  /** Each client's last write, for deduplication. */
  readonly last: Readonly<Record<NodeId, { readonly n: number; readonly k: number }>>
}

export interface StorageMemory {
  token: number
}

type State = NodeState<StorageDisk, StorageMemory>
type StorageCtx = Ctx<StorageDisk>

export const storage: Process<StorageDisk, StorageMemory> = {
  name: 'storage',

  format: () => ({ log: [], token: 0, last: {} }),

  boot(disk, ctx) {
    const token = ctx.broken.forgetsToken === true ? 0 : disk.token
    if (ctx.now() > 0) ctx.note('storageStarts', fileValueOf(disk), token)
    return { token }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'Read') onRead(state, from, message, ctx)
    if (message.type === 'Write') onWrite(state, from, message, ctx)
  },

  onTimer() {},
}

export function fileValueOf({ log }: Pick<StorageDisk, 'log'>): number {
  return log.at(-1)?.value ?? 0
}

function onRead(state: State, from: NodeId, { token }: Read, ctx: StorageCtx): void {
  const { disk, memory } = state
  if (isStaleToken(memory, token, ctx)) return refuse(from, 'read', 'token', token, memory.token, ctx)
  ctx.note('reads', from, fileValueOf(disk), token)
  if (ctx.broken.readsUnfenced !== true) recordToken(state, token, ctx)
  ctx.sync()
  ctx.send(from, { type: 'Value', token, value: fileValueOf(disk), version: disk.log.length })
}

function onWrite(state: State, from: NodeId, m: Write, ctx: StorageCtx): void {
  const { disk, memory } = state
  const { storage: compares } = ctx.settings
  if (isDuplicateWrite(disk, m) && ctx.broken.noDedup !== true) {
    ctx.note('isDoneAlready', from, m.client, m.n, m.k + 1)
    return acknowledgeWrite(state, from, m, ctx)
  }
  if (isStaleToken(memory, m.token, ctx) && ctx.broken.noFencing !== true) {
    ctx.note('refusesToken', from, m.token, memory.token)
    return refuse(from, 'write', 'token', m.token, memory.token, ctx)
  }
  if (compares === 'versions' && m.base !== disk.log.length) {
    ctx.note('refusesVersion', from, m.base, disk.log.length)
    return refuse(from, 'write', 'version', m.token, disk.log.length, ctx)
  }
  const { token, client, n, k, base, value } = m
  ctx.note('stores', from, value, token, base)
  ctx.append('log', { token, worker: from, client, n, k, base, value })
  ctx.write('last', { ...disk.last, [client]: { n, k } })
  recordToken(state, token, ctx)
  acknowledgeWrite(state, from, m, ctx)
}

function isStaleToken({ token }: StorageMemory, brought: number, ctx: StorageCtx): boolean {
  return ctx.settings.storage === 'tokens' && brought < token
}

function isDuplicateWrite({ last }: StorageDisk, { client, n, k }: Write): boolean {
  const done = last[client]
  return done !== undefined && (n < done.n || (n === done.n && k <= done.k))
}

function recordToken({ memory }: State, token: number, ctx: StorageCtx): void {
  if (token <= memory.token) return
  memory.token = token
  ctx.write('token', token)
}

/**
 * Acknowledges a write once it is on disk. The reply carries the file's current value and version, because this write
 * may be a duplicate and newer writes may have been applied since the original.
 */
function acknowledgeWrite({ disk }: State, to: NodeId, { token, k }: Write, ctx: StorageCtx): void {
  if (ctx.broken.answersBeforeSync !== true) ctx.sync()
  ctx.send(to, { type: 'Written', token, k, value: fileValueOf(disk), version: disk.log.length })
  ctx.sync()
}

function refuse(
  to: NodeId,
  what: Refused['what'],
  why: Refused['why'],
  token: number,
  newest: number,
  ctx: StorageCtx,
): void {
  if (what === 'read') ctx.note('refusesRead', to, token, newest)
  ctx.send(to, { type: 'Refused', what, why, token, newest })
}
