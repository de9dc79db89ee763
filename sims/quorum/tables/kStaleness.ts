// Measures k-staleness: how many versions behind a read is when read and write quorums are chosen at random and writes
// do not propagate further. A read misses a write if their quorums do not overlap. The read misses each earlier write
// independently, with the same probability.

import type { Table, TableRow } from '../../../src/kit/index.ts'
import { measure } from './trials.ts'

/**
 * The probability that a read misses a write, because it contacts only replicas that did not receive the write: C(N-W,
 * R) / C(N, R).
 */
export function missedShare(n: number, r: number, w: number): number {
  let share = 1
  for (let i = 0; i < r; i++) share *= Math.max(0, n - w - i) / (n - i)
  return share
}

/** The fraction of reads that return one of the latest k versions. */
export function fractionWithinVersions(n: number, r: number, w: number, k: number): number {
  let missed = 1
  for (let i = 0; i < k; i++) missed *= missedShare(n, r, w)
  return 1 - missed
}

const CASES: readonly (readonly [n: number, r: number, w: number, ks: readonly number[]])[] = [
  [3, 1, 1, [1, 2, 3, 5, 10]],
  [3, 1, 2, [1, 2, 5]],
  [3, 2, 1, [1, 2, 5]],
  [3, 2, 2, [1]],
  [5, 2, 2, [1, 2, 3]],
]

const TRIALS = { short: 10_000, full: 200_000 } as const

function rowsOf(trials: number, [n, r, w, ks]: (typeof CASES)[number]): readonly TableRow[] {
  const { behind } = measure({
    seed: 'k-staleness',
    n,
    r,
    w,
    asks: 'enough',
    pauseUs: 0,
    pairs: trials,
    moreWrites: 0,
    moreReads: 0,
    nodes: n,
    coordinators: ['n1'],
    legs: () => ({}),
  })
  // Skip the first ten trials, in which there are too few earlier versions to return.
  const settled = behind.slice(10)
  return ks.map((k) => {
    const expected = 100 * fractionWithinVersions(n, r, w, k)
    return {
      label: `N=${n} R=${r} W=${w}: within ${k} ${k === 1 ? 'version' : 'versions'}`,
      measured: (100 * settled.filter((versions) => versions < k).length) / settled.length,
      published: expected,
      allowed: 3 * Math.sqrt((expected * (100 - expected)) / settled.length),
      unit: '%',
    }
  })
}

export const kStaleness: Table = {
  id: 'k-staleness',
  title: 'How many versions behind reads of partial quorums are, nobody telling the others',
  source: 'closed form of Bailis and others, VLDB 2012, §3.1: 1 - (C(N-W, R) / C(N, R))^k',
  rows: (effort) => CASES.flatMap((each) => rowsOf(TRIALS[effort], each)),
}
