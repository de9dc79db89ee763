// The acceptor of single-decree Paxos (Lamport 2001, "Paxos Made Simple"). Each write-once register is a separate Paxos
// instance.
//
// An acceptor promises to reject ballots below the highest one it has seen, and reports what it has already accepted. A
// value is chosen once a majority has accepted it in the same ballot. Promises and accepted proposals are written to a
// log, and the reply waits for the fsync. If an acceptor forgot a promise or an accepted proposal, a second value could
// be chosen.

import type { NodeId } from '../../../src/kit/index.ts'
import {
  type Accept,
  type AcceptorDisk,
  type AcceptorMemory,
  ALL_KEYS,
  type Ctx,
  type LogRecord,
  type Prepare,
  type Process,
  type Query,
} from '../system.ts'

type AcceptorCtx = Ctx<AcceptorDisk>

export const acceptor: Process<AcceptorDisk, AcceptorMemory> = {
  name: 'acceptor',
  format: () => ({ log: [] }),
  boot({ log }, ctx) {
    const memory = replay(log)
    if (ctx.now() > 0) ctx.note('recovered', Object.keys(memory.accepted).length)
    return memory
  },
  onMessage({ memory }, from, message, ctx) {
    if (message.type === 'Prepare') onPrepare(memory, from, message, ctx)
    else if (message.type === 'Accept') onAccept(memory, from, message, ctx)
    else if (message.type === 'Query') onQuery(memory, from, message, ctx)
  },
  onTimer() {},
  // This handler is empty, but it must exist so that the observer runs after a sync. A value is chosen when its
  // acceptance becomes durable, and the engine calls the observer only after a handler has run.
  onSynced() {},
}

export function replay(log: readonly LogRecord[]): AcceptorMemory {
  const memory = { promised: {}, accepted: {}, highestPromised: 0 }
  for (const record of log) index(memory, record)
  return memory
}

export function promisedFor({ promised, highestPromised }: AcceptorMemory, key: string): number {
  return key === ALL_KEYS ? highestPromised : Math.max(promised[key] ?? 0, promised[ALL_KEYS] ?? 0)
}

/** Phase 1b: promises to reject lower ballots. A duplicate Prepare gets the same promise again. */
function onPrepare(memory: AcceptorMemory, from: NodeId, m: Prepare, ctx: AcceptorCtx): void {
  const { key, ballot } = m
  if (ballot < promisedFor(memory, key)) return reject(memory, from, m, ctx)
  if (memory.promised[key] !== ballot) persist(memory, { key, ballot, value: null }, ctx)
  const last = memory.accepted[key]
  if (key === ALL_KEYS) ctx.note('promisesAll', ballot)
  else if (last === undefined) ctx.note('promises', key, ballot)
  else ctx.note('promisesAndReports', key, ballot, last.value, last.ballot)
  const accepted = key === ALL_KEYS ? Object.values(memory.accepted) : last === undefined ? [] : [last]
  ctx.send(from, { type: 'Promised', key, ballot, accepted, value: last?.value ?? null })
}

/** Phase 2b: accepts the proposal, unless a higher ballot has been promised. */
function onAccept(memory: AcceptorMemory, from: NodeId, m: Accept, ctx: AcceptorCtx): void {
  const { key, ballot, value } = m
  if (ballot < promisedFor(memory, key) && ctx.broken.ignoresPromise !== true)
    return reject(memory, from, m, ctx)
  const last = memory.accepted[key]
  if (last?.ballot !== ballot || last.value !== value) persist(memory, { key, ballot, value }, ctx)
  ctx.note('accepts', key, value, ballot)
  ctx.send(from, { type: 'Accepted', key, ballot })
}

/** An acceptor makes no promise when it answers a read, so reads do not preempt writers. */
function onQuery(memory: AcceptorMemory, from: NodeId, { client, n, key }: Query, ctx: AcceptorCtx): void {
  ctx.send(from, { type: 'Report', client, n, key, value: memory.accepted[key]?.value ?? null })
}

/** Rejects a request. The reply does not wait for the disk, because it is only a hint to retry with a higher ballot. */
function reject(
  memory: AcceptorMemory,
  to: NodeId,
  { key, ballot }: Prepare | Accept,
  ctx: AcceptorCtx,
): void {
  const promised = promisedFor(memory, key)
  ctx.note('rejects', to, ballot, promised)
  ctx.sendAtOnce(to, { type: 'Rejected', key, ballot, promised })
}

function persist(memory: AcceptorMemory, record: LogRecord, ctx: AcceptorCtx): void {
  ctx.append('log', record)
  index(memory, record)
  if (ctx.broken.skipsFsync !== true) ctx.sync()
}

/**
 * Applies a log record to the in-memory state. Accepting a proposal also counts as a promise for the proposal's ballot.
 */
function index(memory: AcceptorMemory, { key, ballot, value }: LogRecord): void {
  memory.promised[key] = Math.max(memory.promised[key] ?? 0, ballot)
  memory.highestPromised = Math.max(memory.highestPromised, ballot)
  if (value !== null) memory.accepted[key] = Object.freeze({ key, ballot, value })
}
