// Executes statements with the semantics of PostgreSQL (chapter 13 of its manual). Readers use a snapshot and never
// wait. Writers hold a row lock until their transaction ends. The isolation levels differ in two ways: when the
// snapshot is taken, and how a writer handles a row that has changed since the snapshot. Serializable adds the SSI
// check.

import type { Rules } from '../../system.ts'
import { covers, isWrite, type Level, type Row, type SqlError, type Statement } from '../sql.ts'
import {
  findTransaction,
  isVisible,
  type Store,
  type Transaction,
  takeSnapshot,
  type Version,
  type VersionedRow,
  vacuum,
} from './mvcc.ts'
import { isInDangerousStructure, rememberCommit } from './ssi.ts'
import type { Checkpoint } from './wal.ts'

/** The result of trying to run a statement: its rows, an error, or the xid of a lock holder to wait for. */
type Attempt = readonly Row[] | SqlError | number

export function createStore({ rows, xmins, nextXid }: Checkpoint): Store {
  const versioned = rows.map(([key, value], i) => ({
    key,
    versions: [{ value, xmin: xmins[i]![1], xmax: null, isDeleted: false }],
    lockedBy: null,
  }))
  return { nextXid, rows: versioned, active: [], waiters: [], committed: [], effects: [] }
}

export function begin(store: Store, session: string, request: number, level: Level): void {
  const xid = store.nextXid++
  store.active.push({
    xid,
    session,
    level,
    request,
    snapshot: null,
    reads: [],
    writes: [],
    isCommitting: false,
  })
  store.effects.push({ kind: 'began', xid, session, request, level })
}

/** Executes a statement. The snapshot is taken at the first statement, not at BEGIN. */
export function execute(store: Store, transaction: Transaction, statement: Statement, rules: Rules): void {
  transaction.snapshot ??= takeSnapshot(store)
  const { xid, session, request, level } = transaction
  const result = attempt(store, transaction, statement, rules)
  if (typeof result === 'string') return abort(store, transaction, result)
  if (typeof result === 'number') return wait(store, transaction, statement, result, rules)
  stopWaiting(store, xid)
  if (level === 'read-committed') transaction.snapshot = null
  if (level === 'serializable') {
    if (!rules.noRangeLocks || statement.verb !== 'select') transaction.reads.push(statement)
    else transaction.reads.push(...result.map(([key]) => ({ key, lastKey: key })))
    if (isInDangerousStructure(store, transaction)) return abort(store, transaction, 'dependencyCycle')
  }
  store.effects.push({ kind: 'executed', xid, session, request, statement, rows: result })
}

function attempt(store: Store, transaction: Transaction, statement: Statement, rules: Rules): Attempt {
  if (statement.verb === 'select') return select(store, transaction, statement, rules)
  if (statement.verb === 'insert') return insert(store, transaction, statement)
  return modify(store, transaction, statement, rules)
}

function select(store: Store, { xid, snapshot }: Transaction, range: Statement, rules: Rules): Attempt {
  const view = rules.readsUncommitted ? { nextXid: store.nextXid, active: [] } : snapshot!
  const found: Row[] = []
  for (const { key, versions } of store.rows) {
    if (!covers(range, key)) continue
    for (const version of versions) if (isVisible(version, view, xid)) found.push([key, version.value])
  }
  return found
}

/** Executes an UPDATE, a DELETE or a SELECT FOR UPDATE. */
function modify(store: Store, transaction: Transaction, statement: Statement, rules: Rules): Attempt {
  const { xid, snapshot, level } = transaction
  const { verb, key } = statement
  const row = store.rows.find((each) => each.key === key)
  let index = row?.versions.findIndex((version) => isVisible(version, snapshot!, xid)) ?? -1
  if (row === undefined || index < 0) return []
  for (; isSuperseded(store, row.versions[index]!, xid); index++) {
    // Another transaction has updated this row, and the first updater wins, so abort. Under read committed, continue
    // with the newer version instead.
    if (level !== 'read-committed' && !rules.noWriteConflictCheck) return 'writeConflict'
    if (row.versions[index]!.isDeleted) return []
  }
  if (row.lockedBy !== null && row.lockedBy !== xid) return row.lockedBy
  row.lockedBy = xid
  const old = row.versions[index]!
  if (!isWrite(verb)) return [[key, old.value]]
  old.xmax = xid
  old.isDeleted = verb === 'delete'
  const value = verb === 'delete' ? null : statement.value + (verb === 'add' ? old.value : 0)
  write(store, transaction, row, value)
  return [[key, value ?? old.value]]
}

function isSuperseded(store: Store, { xmax }: Version, reader: number): boolean {
  return xmax !== null && (xmax === reader || findTransaction(store, xmax) === undefined)
}

/** The uniqueness check uses the newest version of the row, even if the snapshot cannot see that version. */
function insert(store: Store, transaction: Transaction, { key, value }: Statement): Attempt {
  const row = findOrAddRow(store, key)
  const holder = findTransaction(store, row.lockedBy)
  if (holder !== undefined && holder !== transaction && holder.writes.includes(key)) return holder.xid
  if (row.versions.at(-1)?.xmax === null) return 'duplicateKey'
  row.lockedBy = transaction.xid
  write(store, transaction, row, value)
  return [[key, value]]
}

function findOrAddRow({ rows }: Store, key: string): VersionedRow {
  const next = rows.findIndex((row) => row.key >= key)
  const index = next < 0 ? rows.length : next
  if (rows[index]?.key !== key) rows.splice(index, 0, { key, versions: [], lockedBy: null })
  return rows[index]!
}

function write(store: Store, { xid, writes }: Transaction, row: VersionedRow, value: number | null): void {
  vacuum(store, row)
  if (value !== null) row.versions.push({ value, xmin: xid, xmax: null, isDeleted: false })
  if (!writes.includes(row.key)) writes.push(row.key)
}

/**
 * Makes the transaction wait for the lock holder. If waiting would close a cycle in the wait-for graph, the transaction
 * is the deadlock victim.
 */
function wait(
  store: Store,
  transaction: Transaction,
  statement: Statement,
  holder: number,
  rules: Rules,
): void {
  const { xid, session, request } = transaction
  if (!rules.noDeadlockDetection && waitsFor(store, holder, xid)) return abort(store, transaction, 'deadlock')
  const waiter = store.waiters.find((each) => each.xid === xid)
  if (waiter === undefined) store.waiters.push({ xid, statement, holder })
  else waiter.holder = holder
  store.effects.push({ kind: 'blocked', xid, session, request, key: statement.key, holder })
}

function waitsFor({ waiters }: Store, from: number, to: number): boolean {
  let next: number | undefined = from
  for (let hops = 0; hops < waiters.length && next !== to; hops++)
    next = waiters.find(({ xid }) => xid === next)?.holder
  return next === to
}

function stopWaiting(store: Store, xid: number): void {
  if (store.waiters.length > 0) store.waiters = store.waiters.filter((waiter) => waiter.xid !== xid)
}

/** Retries the blocked statements whose lock holder has finished. */
export function resumeWaiters(store: Store, rules: Rules): void {
  for (;;) {
    const waiter = store.waiters.find(({ holder }) => findTransaction(store, holder) === undefined)
    if (waiter === undefined) return
    execute(store, findTransaction(store, waiter.xid)!, waiter.statement, rules)
  }
}

/**
 * Decides whether the transaction commits or aborts. If `isCommitting` is set afterwards, the caller must log the
 * commit and call `finishCommit`.
 */
export function startCommit(store: Store, transaction: Transaction): void {
  const { xid, session, request, level } = transaction
  if (level === 'serializable') {
    if (isInDangerousStructure(store, transaction)) return abort(store, transaction, 'dependencyCycle')
    rememberCommit(store, transaction)
  }
  transaction.isCommitting = true
  store.effects.push({ kind: 'committing', xid, session, request })
}

export function finishCommit(store: Store, { xid, session, request, writes }: Transaction): void {
  release(store, xid)
  store.effects.push({ kind: 'committed', xid, session, request, rowsWritten: writes.length })
}

/** Aborts the transaction. `error` is null for an explicit ROLLBACK. */
export function abort(store: Store, { xid, session, request }: Transaction, error: SqlError | null): void {
  for (const row of store.rows) {
    if (row.lockedBy !== xid) continue
    row.versions = row.versions.filter(({ xmin }) => xmin !== xid)
    const newest = row.versions.at(-1)
    if (newest?.xmax === xid) Object.assign(newest, { xmax: null, isDeleted: false })
  }
  stopWaiting(store, xid)
  release(store, xid)
  store.effects.push({ kind: 'aborted', xid, session, request, error })
}

function release(store: Store, xid: number): void {
  store.active = store.active.filter((transaction) => transaction.xid !== xid)
  for (const row of store.rows) if (row.lockedBy === xid) row.lockedBy = null
}
