// Detects whether a commit completes an anomaly by closing a cycle in the dependency graph (Adya 1999). Only a window
// of recent commits is searched, so that the check can run at every commit. The tests compare the results with those of
// the whole-history checker in src/check.

import { covers, type Level, type Range, type Row } from '../protocol/sql.ts'

export type AnomalyKind = 'lost update' | 'non-repeatable read' | 'phantom read' | 'read skew' | 'write skew'

/**
 * A read whose snapshot includes the first `asOf` commits, not counting read-only transactions. `rows` is the result of
 * a SELECT. It is null for a write, which implicitly reads its key.
 */
export type Read = Range & {
  readonly asOf: number
  readonly rows: readonly Row[] | null
  readonly event: number
}
export type Write = readonly [key: string, value: number | null, event: number]

export interface CommittedTransaction {
  readonly xid: number
  readonly level: Level
  /** The trace row of the commit. Each read and write also records its own trace row. */
  readonly event: number
  /** The number of writing transactions committed so far, including this one. */
  readonly position: number
  readonly reads: readonly Read[]
  readonly writes: readonly Write[]
  /**
   * The commit position of the earliest transaction whose writes this one did not see, or this transaction's own
   * position if there is none. This transaction has no read-write dependency on any earlier commit.
   */
  readonly firstMissed: number
}

export interface Anomaly {
  readonly kind: AnomalyKind
  /** The other transactions on the cycle. The first is a transaction whose write the committing transaction missed. */
  readonly others: readonly CommittedTransaction[]
  /** For a lost update, the key of the overwritten row. */
  readonly key?: string
}

interface ChangedRead {
  readonly key: string
  readonly first: Read
  readonly second: Read
  /**
   * The row's value in the first read (`before`) and the second read (`after`). Undefined if that SELECT did not return
   * the row.
   */
  readonly before: number | undefined
  readonly after: number | undefined
}

/**
 * Whether `reader` missed a write by `writer`. If so, `reader` must precede `writer` in any serial order (a read-write
 * dependency).
 */
export function misses(
  { reads }: Pick<CommittedTransaction, 'reads'>,
  writer: CommittedTransaction,
): boolean {
  return reads.some((read) => read.asOf < writer.position && writer.writes.some(([key]) => covers(read, key)))
}

/** Whether `later` read or overwrote what `earlier` wrote. */
export function buildsOn(later: CommittedTransaction, earlier: CommittedTransaction): boolean {
  return earlier.writes.some(
    ([key]) =>
      later.reads.some((read) => read.asOf >= earlier.position && covers(read, key)) ||
      (later.position > earlier.position && later.writes.some((write) => write[0] === key)),
  )
}

/**
 * Finds two SELECTs in the same transaction that returned different results for a key because `writer` committed
 * between them.
 */
export function findChangedRead(
  { reads }: CommittedTransaction,
  writer: CommittedTransaction,
): ChangedRead | null {
  for (const [key] of writer.writes) {
    const selects = reads.filter((read) => read.rows !== null && covers(read, key))
    const first = selects.findLast(({ asOf }) => asOf < writer.position)
    const second = selects.find(({ asOf }) => asOf >= writer.position)
    if (first === undefined || second === undefined) continue
    const [before, after] = [first, second].map(({ rows }) => rows!.find((row) => row[0] === key)?.[1])
    if (before !== after) return { key, first, second, before, after }
  }
  return null
}

/**
 * Classifies a cycle with one read-write dependency. The anomaly is a phantom read if a row appears between two reads,
 * or disappears from a range query. It is a non-repeatable read if a row's value changes between two reads.
 */
function nameSingleCycle(changed: ChangedRead | null): AnomalyKind {
  if (changed === null) return 'read skew'
  const { second, before, after } = changed
  const isPhantom = before === undefined || (after === undefined && second.key !== second.lastKey)
  return isPhantom ? 'phantom read' : 'non-repeatable read'
}

/**
 * Finds and classifies a dependency cycle through `last`. A cycle with one read-write dependency (G-single) is read
 * skew or a special case of it. A cycle with more than one is write skew (G2).
 */
export function findAnomaly(
  last: CommittedTransaction,
  missed: readonly CommittedTransaction[],
  window: readonly CommittedTransaction[],
): Anomaly | null {
  if (missed.length === 0) return null
  const single = findPath(missed, last, window, (from, to) => buildsOn(to, from))
  if (single !== null) return { kind: nameSingleCycle(findChangedRead(last, single[0]!)), others: single }
  const cycle = findPath(missed, last, window, (from, to) => buildsOn(to, from) || misses(from, to))
  return cycle === null ? null : { kind: 'write skew', others: cycle }
}

/** A breadth-first search. The returned path excludes the target. */
function findPath(
  starts: readonly CommittedTransaction[],
  target: CommittedTransaction,
  window: readonly CommittedTransaction[],
  isEdge: (from: CommittedTransaction, to: CommittedTransaction) => boolean,
): CommittedTransaction[] | null {
  const paths = starts.map((start) => [start])
  const unvisited = new Set(window)
  for (const start of starts) unvisited.delete(start)
  for (const path of paths) {
    const from = path.at(-1)!
    if (isEdge(from, target)) return path
    for (const to of unvisited) if (isEdge(from, to) && unvisited.delete(to)) paths.push([...path, to])
  }
  return null
}

/**
 * Drops the commits that can no longer be part of a cycle. Every open transaction sees at least the first `oldestAsOf`
 * commits.
 */
export function trimWindow(
  window: readonly CommittedTransaction[],
  oldestAsOf: number,
): CommittedTransaction[] {
  let horizon = oldestAsOf + 1
  let start = window.length
  for (; start > 0 && window[start - 1]!.position >= horizon; start--)
    horizon = Math.min(horizon, window[start - 1]!.firstMissed)
  return window.slice(start)
}
