// Serializability, whoever looks: which version of each row a transaction saw, in which order versions came to stand, and
// whether the latest transactions fit into any order one after the other.
//
// Mostly the order of their commits is such an order, and each transaction shows that by its own rows: what it read is still the
// newest when it commits, and nobody who committed later has used a row that it writes. One that cannot show it is a suspect.
// Every cycle has a dependency against the order of commits, and every such dependency has a suspect at one end, so the graph is
// built only while there is a suspect among the latest.

import {
  type Anomaly,
  anomalyIn,
  type Read,
  type Transaction,
  type TransactionHistory,
} from '../../../src/kit/index.ts'
import { keysOf } from '../protocol/site/rows.ts'
import type { Effect } from '../protocol/state.ts'
import type { Report, SiteView } from '../system.ts'
import type { Fate, Truth } from './truth.ts'

/** Of a row: its name, and the transaction that wrote what was seen; empty for what was there at the start. */
export interface Sight {
  readonly node: string
  readonly key: string
  readonly by: string
}

interface Write {
  readonly key: string
  /** The how many-th of all rows. */
  readonly version: number
}

interface RowUse {
  /** Who wrote the newest version; empty for what was there at the start. */
  by: string
  /** The highest `commitRank` of those who read or wrote it. */
  commitRank: number
}

export interface Isolation {
  /** By transaction. */
  seen: Record<string, Sight[]>
  wrote: Record<string, Write[]>
  versions: number
  /** The latest that are committed, in the order in which they began. */
  latest: { readonly tx: string; readonly nth: number }[]
  commits: number
  rows: Record<string, RowUse>
  /** The `nth` of the suspect that began last; -1 if there was none. */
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

/** Transactions that are judged together. What lies further back is taken for what was there at the start. */
const WINDOW = 48

/** A transaction that has all its locks at a site sees its rows there as they stand. */
export function watchSight(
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
    if (fate !== undefined && fate.commitRank >= 0) suspect(isolation, fate)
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
    if (row.commitRank > fate.commitRank) suspect(isolation, fate)
    else row.commitRank = fate.commitRank
  }
}

/** At the first sign of its commit it takes the next place in the order of commits. */
function rank(isolation: Isolation, fate: Fate): void {
  if (fate.commitRank >= 0) return
  fate.commitRank = isolation.commits++
  for (const { key, by } of isolation.seen[fate.tx] ?? []) {
    const row = rowIn(isolation, key)
    if (row.by !== by) suspect(isolation, fate)
    row.commitRank = fate.commitRank
  }
}

function rowIn({ rows }: Isolation, key: string): RowUse {
  rows[key] ??= { by: '', commitRank: -1 }
  return rows[key]
}

/** It may not fit into the order of commits. */
export function suspect(isolation: Isolation, { nth }: Fate): void {
  isolation.lastSuspect = Math.max(isolation.lastSuspect, nth)
}

/** Somebody says that it is committed: a site may know before the coordinator is seen to. */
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

/** Nobody will ask any more what it saw and wrote. */
export function forget(isolation: Isolation, tx: string): void {
  delete isolation.seen[tx]
  delete isolation.wrote[tx]
  if (isolation.latest[0]?.tx === tx) isolation.latest.shift()
}

/** After every commit: the latest transactions are still as if each had been alone. */
export function checkIsolation(truth: Truth, report: Report): void {
  const { isolation } = truth
  if (isolation.isBroken || isolation.lastSuspect < isolation.latest[0]!.nth) return
  const names = isolation.latest.map(({ tx }) => tx)
  const anomaly = anomalyIn(historyOf(isolation, names))
  if (anomaly === null) return
  isolation.isBroken = true
  const { one, other, key } = shownBy(anomaly)
  report.violate('serializable', anomaly.name, names[one]!, names[other]!, key)
}

/** Two transactions that do not go together, and the row that shows it. */
function shownBy({ cycle, read }: Anomaly): {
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

/** By row: which of these wrote it, oldest version first. */
function versionsOf(wrote: Isolation['wrote'], names: readonly string[]): Map<string, number[]> {
  const installed = new Map<string, number[]>()
  for (const [i, name] of names.entries())
    for (const { key } of wrote[name] ?? []) installed.set(key, [...(installed.get(key) ?? []), i])
  for (const [key, writers] of installed)
    writers.sort((a, b) => versionOf(wrote[names[a]!], key)! - versionOf(wrote[names[b]!], key)!)
  return installed
}

/**
 * A version of somebody who began long ago may stand between those that are judged: then it says nothing of them, and nor does
 * one of somebody who is forgotten.
 */
function isBefore(wrote: Isolation['wrote'], by: string, first: string | undefined, key: string): boolean {
  if (by === '' || first === undefined) return true
  const version = versionOf(wrote[by], key)
  return version !== undefined && version < versionOf(wrote[first], key)!
}

function versionOf(writes: readonly Write[] | undefined, key: string): number | undefined {
  return writes?.find((write) => write.key === key)?.version
}
