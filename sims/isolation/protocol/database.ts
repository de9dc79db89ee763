// The database server, which adds sessions, the write-ahead log and group commit to the store. Connections are modelled
// with request numbers, so that a retransmitted statement runs only once, and with the server's boot time, so that no
// connection survives a crash.

import type { NodeId } from '../../../src/kit/index.ts'
import { DEFAULT_ROWS } from '../settings.ts'
import type { Ctx, Process, Query, Result } from '../system.ts'
import { formatRows, isWrite, nameRange, type Range, type Row, type SqlError } from './sql.ts'
import { type Effect, findTransaction, type Store, type Transaction } from './store/mvcc.ts'
import {
  abort,
  begin,
  createStore,
  execute,
  finishCommit,
  resumeWaiters,
  startCommit,
} from './store/store.ts'
import { type Disk, diskWith, listCommitted, redo } from './store/wal.ts'

/** Checkpoints happen after far fewer records than in a real database, so that the log stays readable. */
const RECORDS_PER_CHECKPOINT = 32

interface Session {
  readonly client: NodeId
  request: number
  /** The result of the session's latest request, or null until that request has finished. */
  result: Result | null
  heardUs: number
}

export interface DatabaseMemory {
  readonly bootUs: number
  readonly store: Store
  readonly sessions: Session[]
  /** The commits covered by the fsync in progress, or null if there is none. */
  flushing: number[] | null
  /** The commits that wait for the next fsync. */
  unflushed: number[]
  isFlushDue: boolean
  isWalWriterArmed: boolean
  isSweepArmed: boolean
  checkpointAtLength: number
  /** Counts handled events, so that the observer processes each event's `store.effects` only once. */
  step: number
}

type DatabaseCtx = Ctx<Disk>

export const database: Process<Disk, DatabaseMemory> = {
  name: 'database',
  format: (isReplacement) => diskWith(isReplacement ? [] : DEFAULT_ROWS),
  boot: recover,
  onMessage({ disk, memory }, from, message, ctx) {
    handle(disk, memory, ctx, () => {
      if (message.type === 'Query') onQuery(memory, from, message, ctx)
      const session = memory.sessions.find(({ client }) => client === from)
      if (session !== undefined) session.heardUs = ctx.now()
    })
  },
  onTimer({ disk, memory }, timer, ctx) {
    handle(disk, memory, ctx, () => {
      if (timer === 'sweep') return closeDeadSessions(memory, ctx)
      memory.isWalWriterArmed = false
      memory.isFlushDue = true
    })
  },
  onSynced({ disk, memory }, ctx) {
    handle(disk, memory, ctx, () => {
      for (const xid of memory.flushing ?? []) finishCommit(memory.store, findTransaction(memory.store, xid)!)
      memory.flushing = null
    })
  },
}

function recover(disk: Readonly<Disk>, ctx: DatabaseCtx): DatabaseMemory {
  const redone = listCommitted(disk.wal).length
  const logged = new Set(disk.wal.map(({ xid }) => xid)).size
  if (ctx.now() > 0) ctx.note('recovered', redone, logged - redone)
  return {
    bootUs: ctx.now(),
    store: createStore(redo(disk, ctx.broken.replaysUncommitted)),
    sessions: [],
    flushing: null,
    unflushed: [],
    isFlushDue: false,
    isWalWriterArmed: false,
    isSweepArmed: false,
    checkpointAtLength: RECORDS_PER_CHECKPOINT,
    step: 0,
  }
}

/** Runs one event against the store, then writes the resulting log records and sends the resulting replies. */
function handle(disk: Readonly<Disk>, memory: DatabaseMemory, ctx: DatabaseCtx, run: () => void): void {
  const { store } = memory
  memory.step++
  store.effects = []
  run()
  resumeWaiters(store, ctx.broken)
  for (const effect of store.effects) apply(memory, effect, ctx)
  if (memory.isFlushDue && memory.flushing === null) flush(disk, memory, ctx)
  if (!memory.isSweepArmed && store.active.length > 0) {
    memory.isSweepArmed = true
    ctx.setTimer('sweep', Math.ceil(ctx.settings.sessionTimeoutUs / 4))
  }
}

function onQuery(memory: DatabaseMemory, from: NodeId, query: Query, ctx: DatabaseCtx): void {
  const { store, sessions } = memory
  const { n, verb, key, lastKey, value } = query
  if (!sessions.some(({ client }) => client === from))
    sessions.push({ client: from, request: -1, result: null, heardUs: 0 })
  const session = sessions.find(({ client }) => client === from)!
  if (n <= session.request) {
    ctx.note('duplicate', from)
    if (n === session.request) ctx.sendAtOnce(from, session.result ?? { type: 'Busy', n })
    return
  }
  session.request = n
  session.result = null
  const open = store.active.find((each) => each.session === from && !each.isCommitting)
  if (verb === 'begin') {
    if (open !== undefined) abort(store, open, 'connectionLost')
    return begin(store, from, n, ctx.settings.isolation)
  }
  if (open?.xid !== query.xid || query.bootUs !== memory.bootUs) {
    ctx.note('unknownTransaction', query.xid, from)
    const error = verb === 'rollback' ? null : 'connectionLost'
    return reply(memory, { xid: query.xid, session: from, request: n }, [], error, ctx)
  }
  open.request = n
  if (verb === 'commit') commit(memory, open, ctx)
  else if (verb === 'rollback') abort(store, open, null)
  else execute(store, open, { verb, key, lastKey, value }, ctx.broken)
}

function commit(memory: DatabaseMemory, transaction: Transaction, ctx: DatabaseCtx): void {
  const { store } = memory
  startCommit(store, transaction)
  if (!transaction.isCommitting) return
  if (transaction.writes.length === 0) return finishCommit(store, transaction)
  ctx.append('wal', { xid: transaction.xid, key: null, value: null })
  const { synchronousCommit, walWriterDelayUs } = ctx.settings
  // If synchronous commit has just been turned off, a new commit must not overtake earlier ones that are still waiting
  // for an fsync.
  const isBehindOthers = store.active.some((other) => other !== transaction && other.isCommitting)
  if ((synchronousCommit && !ctx.broken.commitsBeforeFlush) || isBehindOthers) {
    ctx.note('commitLogged', transaction.xid)
    memory.unflushed.push(transaction.xid)
    memory.isFlushDue = true
    return
  }
  finishCommit(store, transaction)
  if (!memory.isWalWriterArmed) ctx.setTimer('walWriter', walWriterDelayUs)
  memory.isWalWriterArmed = true
}

/** Group commit: one fsync covers every commit that arrived during the previous fsync. */
function flush(disk: Readonly<Disk>, memory: DatabaseMemory, ctx: DatabaseCtx): void {
  memory.isFlushDue = false
  if (ctx.isSynced) return
  if (disk.wal.length >= memory.checkpointAtLength) checkpoint(disk, memory, ctx)
  memory.flushing = memory.unflushed
  memory.unflushed = []
  ctx.sync()
}

/** Moves committed changes into the data file. Only the records of open transactions stay in the log. */
function checkpoint(disk: Readonly<Disk>, memory: DatabaseMemory, ctx: DatabaseCtx): void {
  const open = disk.wal.filter(({ xid }) => findTransaction(memory.store, xid)?.isCommitting === false)
  ctx.note('checkpoint', disk.wal.length - open.length)
  ctx.write('checkpoint', redo(disk))
  ctx.discard('wal', disk.wal.length)
  for (const record of open) ctx.append('wal', record)
  memory.checkpointAtLength = open.length + RECORDS_PER_CHECKPOINT
}

/**
 * Aborts the transactions of timed-out sessions. Otherwise a crashed or partitioned client would hold its locks
 * forever.
 */
function closeDeadSessions(memory: DatabaseMemory, ctx: DatabaseCtx): void {
  memory.isSweepArmed = false
  for (const transaction of memory.store.active) {
    const { heardUs } = memory.sessions.find(({ client }) => client === transaction.session)!
    if (!transaction.isCommitting && ctx.now() - heardUs > ctx.settings.sessionTimeoutUs)
      abort(memory.store, transaction, 'connectionLost')
  }
}

function apply(memory: DatabaseMemory, effect: Effect, ctx: DatabaseCtx): void {
  const { xid } = effect
  switch (effect.kind) {
    case 'began':
      ctx.note('began', xid, effect.session)
      return reply(memory, effect, [], null, ctx)
    case 'blocked':
      return ctx.note('blocked', xid, effect.key, effect.holder)
    case 'executed':
      logStatement(effect, ctx)
      return reply(memory, effect, effect.rows, null, ctx)
    case 'aborted':
      ctx.note('aborted', xid, effect.error ?? 'rollback')
      return reply(memory, effect, [], effect.error, ctx)
    case 'committed':
      ctx.note('committed', xid, effect.rowsWritten)
      return reply(memory, effect, [], null, ctx)
  }
}

function logStatement({ xid, statement, rows }: Effect & { kind: 'executed' }, ctx: DatabaseCtx): void {
  const { verb, key } = statement
  if (verb === 'select') return logSelect(xid, statement, rows, ctx)
  if (rows[0] === undefined) return ctx.note('noRow', xid, key)
  if (!isWrite(verb)) return ctx.note('locked', xid, formatRows(rows))
  const value = verb === 'delete' ? null : rows[0][1]
  ctx.append('wal', { xid, key, value })
  if (value === null) ctx.note('deleted', xid, key)
  else ctx.note('wrote', xid, key, value)
}

function logSelect(xid: number, range: Range, rows: readonly Row[], ctx: DatabaseCtx): void {
  if (!ctx.isRecorded) return
  if (range.key === range.lastKey && rows.length > 0) ctx.note('read', xid, formatRows(rows))
  else ctx.note('searched', xid, nameRange(range), formatRows(rows))
}

/**
 * Sends a statement's result. Does nothing if the request has been answered, or the client has sent a newer request.
 */
function reply(
  { sessions, bootUs }: DatabaseMemory,
  { xid, session: to, request }: Pick<Effect, 'xid' | 'session' | 'request'>,
  rows: readonly Row[],
  error: SqlError | null,
  ctx: DatabaseCtx,
): void {
  const session = sessions.find(({ client }) => client === to)!
  if (session.request !== request || session.result !== null) return
  session.result = { type: 'Result', n: request, xid, bootUs, rows, error }
  ctx.sendAtOnce(to, session.result)
}
