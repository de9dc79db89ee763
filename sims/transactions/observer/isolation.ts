// Checks serializability. Tracks which version of each row a transaction read and the order of versions, and tests
// whether the most recent transactions have an equivalent serial order.
//
// Commit order is usually an equivalent serial order. Whether a transaction fits commit order can be tested using only
// that transaction's rows. The versions that it read must still be current when it commits, and no transaction later in
// commit order may already have used a row that it writes. A transaction that fails this test is called a suspect.
// Every dependency cycle contains an edge that contradicts commit order, and every such edge has a suspect at one end.
// The dependency graph is therefore built only while the window of recent transactions contains a suspect.

import type { Anomaly } from '../../../src/check/transactions/anomalies.ts'
import { anomalyIn } from '../../../src/check/transactions/anomalies.ts'
import type { Read, Transaction, TransactionHistory } from '../../../src/check/transactions/history.ts'
import { keysOf } from '../protocol/site/rows.ts'
import type { Effect } from '../protocol/state.ts'
import type { Report, SiteView } from '../system.ts'
import type { Fate, Truth } from './truth.ts'

/** A read of a row. `by` is the transaction that wrote the version read, or empty for the initial value. */
interface RowRead {
  readonly node: string
  readonly key: string
  readonly by: string
}

interface Write {
  readonly key: string
  /** The write's version number, taken from a single counter that all rows share. */
  readonly version: number
}

interface RowUse {
  /** The transaction that wrote the newest version, or empty for the initial value. */
  by: string
  /** The latest position in commit order of any transaction that read or wrote the row. */
  commitRank: number
}

export interface Isolation {
  /** The reads (`seen`) and writes (`wrote`) of each transaction. */
  seen: Record<string, RowRead[]>
  wrote: Record<string, Write[]>
  versions: number
  /** The most recent committed transactions, in the order in which they began. */
  latest: { readonly tx: string; readonly nth: number }[]
  commits: number
  rows: Record<string, RowUse>
  /**
   * The position in start order of the newest transaction that may not be serializable in commit order, or -1 if there
   * has been none.
   */
  lastSuspect: number
  isBroken: boolean
}

export function freshIsolation(): Isolation {
  return {
    seen: {},
    wrote: {},
    versions: 0,
    latest: [],
    commits: 0,
    rows: {},
    lastSuspect: -1,
    isBroken: false,
  }
}

/** How many transactions are checked together. Older writes are treated as initial values. */
const WINDOW = 48

/** Records the row versions that a transaction reads at a site once it holds all its locks there. */
export function watchReads(
  { isolation, fates }: Truth,
  { id, memory }: SiteView,
  touched: readonly string[],
): void {
  const { tasks, rows } = memory!
  for (const tx of touched) {
    const task = tasks[tx]
    if (task === undefined || task.phase === 'waits') continue
    isolation.seen[tx] ??= []
    const seen = isolation.seen[tx]
    if (seen.some(({ node }) => node === id)) continue
    for (const key of keysOf(task.ops)) seen.push({ node: id, key, by: rows[key]?.by ?? '' })
    const fate = fates[tx]
    if (fate !== undefined && fate.commitRank >= 0) markSuspect(isolation, fate)
  }
}

export function onInstalled(isolation: Isolation, fate: Fate, effects: readonly Effect[]): void {
  rank(isolation, fate)
  isolation.wrote[fate.tx] ??= []
  const wrote = isolation.wrote[fate.tx]!
  for (const { key } of effects) {
    if (versionOf(wrote, key) !== undefined) continue
    wrote.push({ key, version: isolation.versions++ })
    const row = rowIn(isolation, key)
    row.by = fate.tx
    if (row.commitRank > fate.commitRank) markSuspect(isolation, fate)
    else row.commitRank = fate.commitRank
  }
}

/**
 * Assigns the transaction the next position in commit order. Does nothing if the transaction already has a position.
 */
function rank(isolation: Isolation, fate: Fate): void {
  if (fate.commitRank >= 0) return
  fate.commitRank = isolation.commits++
  for (const { key, by } of isolation.seen[fate.tx] ?? []) {
    const row = rowIn(isolation, key)
    if (row.by !== by) markSuspect(isolation, fate)
    row.commitRank = fate.commitRank
  }
}

function rowIn({ rows }: Isolation, key: string): RowUse {
  rows[key] ??= { by: '', commitRank: -1 }
  return rows[key]
}

/** Marks a transaction that may not be serializable in commit order. */
export function markSuspect(isolation: Isolation, { nth }: Fate): void {
  isolation.lastSuspect = Math.max(isolation.lastSuspect, nth)
}

/**
 * Adds a committed transaction to the list of recent transactions, unless it is already there. A participant's commit
 * may be observed before the coordinator's.
 */
export function onCommitted(isolation: Isolation, fate: Fate): void {
  rank(isolation, fate)
  const { latest } = isolation
  const { tx, nth } = fate
  let place = latest.length
  while (place > 0 && latest[place - 1]!.nth > nth) place--
  if (latest[place - 1]?.tx === tx) return
  latest.splice(place, 0, { tx, nth })
  if (latest.length > WINDOW) latest.shift()
}

export function forget(isolation: Isolation, tx: string): void {
  delete isolation.seen[tx]
  delete isolation.wrote[tx]
  if (isolation.latest[0]?.tx === tx) isolation.latest.shift()
}

/** After a commit, checks that the most recent transactions are serializable. */
export function checkIsolation(truth: Truth, report: Report): void {
  const { isolation } = truth
  if (isolation.isBroken || isolation.lastSuspect < isolation.latest[0]!.nth) return
  const names = isolation.latest.map(({ tx }) => tx)
  const anomaly = anomalyIn(historyOf(isolation, names))
  if (anomaly === null) return
  isolation.isBroken = true
  const { one, other, key } = witnessOf(anomaly)
  report.violate('serializable', anomaly.name, names[one]!, names[other]!, key)
}

/** The two conflicting transactions of an anomaly, and the row on which they conflict. */
function witnessOf({ cycle, read }: Anomaly): {
  readonly one: number
  readonly other: number
  readonly key: string
} {
  if (read !== null) return { one: read.read.version!.writer, other: read.reader, key: read.read.key }
  const [first, second] = cycle
  return { one: first!.from, other: second!.from, key: first!.key }
}

function historyOf({ seen, wrote }: Isolation, names: readonly string[]): TransactionHistory {
  const place = new Map(names.map((tx, i) => [tx, i]))
  const installed = versionsOf(wrote, names)
  const transactions = names.map((name): Transaction => {
    const reads = (seen[name] ?? []).flatMap(({ key, by }): Read[] => {
      const writer = place.get(by)
      if (writer !== undefined) return [{ key, version: { writer, nth: 0 } }]
      const first = names[installed.get(key)?.[0] ?? -1]
      return isBefore(wrote, by, first, key) ? [{ key, version: null }] : []
    })
    return { name, isCommitted: true, reads, writes: (wrote[name] ?? []).map(({ key }) => key) }
  })
  return { transactions, installed }
}

/** Maps each row to its writers, as indexes into `names`, oldest version first. */
function versionsOf(wrote: Isolation['wrote'], names: readonly string[]): Map<string, number[]> {
  const installed = new Map<string, number[]>()
  for (const [i, name] of names.entries())
    for (const { key } of wrote[name] ?? []) installed.set(key, [...(installed.get(key) ?? []), i])
  for (const [key, writers] of installed)
    writers.sort((a, b) => versionOf(wrote[names[a]!], key)! - versionOf(wrote[names[b]!], key)!)
  return installed
}

/**
 * Whether `by` is known to have written `key` before `first` did. `by` is outside the window of recent transactions. If
 * the result is false, the caller ignores the read: either `by` ran for so long that it wrote after a transaction in
 * the window, or `by` is no longer tracked and the order is unknown.
 */
function isBefore(wrote: Isolation['wrote'], by: string, first: string | undefined, key: string): boolean {
  if (by === '' || first === undefined) return true
  const version = versionOf(wrote[by], key)
  return version !== undefined && version < versionOf(wrote[first], key)!
}

function versionOf(writes: readonly Write[] | undefined, key: string): number | undefined {
  return writes?.find((write) => write.key === key)?.version
}
