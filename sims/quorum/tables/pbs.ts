// Reproduces the staleness and latency table of Bailis et al. by running the store with the four latency distributions
// that they fitted to production data. A read that begins some time after a write completed is consistent if it returns
// that write or a newer one.

import { type NodeId, percentile, type Table, type TableRow } from '../../../src/kit/index.ts'
import { type LatencyFit, messageLatenciesOf } from '../latencyFits.ts'
import { type Experiment, measure } from './trials.ts'

/** `wan` uses the spinning-disk fit in three sites that are 75 ms apart, with one replica in each. */
type Profile = LatencyFit | 'wan'

/**
 * A row of table 4 in Bailis et al.: p99.9 read and write latency, and how long a write takes to become visible to
 * 99.9% of reads.
 */
interface Published {
  readonly r: number
  readonly w: number
  readonly readMs: number
  readonly writeMs: number
  /** How long a write takes to become visible to 99.9% of reads. 0 means immediately. */
  readonly tMs: number
}

const published = (r: number, w: number, readMs: number, writeMs: number, tMs: number): Published => ({
  r,
  w,
  readMs,
  writeMs,
  tMs,
})

const TABLE_4: Readonly<Record<Profile, readonly Published[]>> = {
  ssd: [
    published(1, 1, 0.66, 0.66, 1.85),
    published(1, 2, 0.66, 1.63, 1.79),
    published(2, 1, 1.63, 0.65, 0),
    published(2, 2, 1.62, 1.64, 0),
    published(3, 1, 4.14, 0.65, 0),
    published(1, 3, 0.65, 4.09, 0),
  ],
  disk: [
    published(1, 1, 0.66, 10.99, 45.5),
    published(1, 2, 0.65, 20.97, 43.3),
    published(2, 1, 1.63, 10.9, 13.6),
    published(2, 2, 1.64, 20.96, 0),
    published(3, 1, 4.12, 10.89, 0),
    published(1, 3, 0.65, 112.65, 0),
  ],
  ymmr: [
    published(1, 1, 5.58, 10.83, 1364),
    published(1, 2, 5.61, 427.12, 1352),
    published(2, 1, 32.6, 10.73, 202),
    published(2, 2, 33.18, 428.11, 0),
    published(3, 1, 219.27, 10.79, 0),
    published(1, 3, 5.63, 1870.86, 0),
  ],
  wan: [
    published(1, 1, 3.4, 55.12, 113),
    published(1, 2, 3.4, 167.64, 0),
    published(2, 1, 151.3, 56.36, 30.2),
    published(2, 2, 151.31, 167.72, 0),
    published(3, 1, 153.86, 55.19, 0),
    published(1, 3, 3.44, 241.55, 0),
  ],
}

/** Section 5.4: the percentage of reads that are consistent `afterMs` after a write, with R=W=1. */
const CONSISTENT: readonly (readonly [profile: Profile, afterMs: number, percent: number])[] = [
  ['ssd', 0, 97.4],
  ['ssd', 5, 100],
  ['disk', 0, 43.9],
  ['disk', 10, 92.5],
  // The paper gives 3.35 as the Pareto shape of YMMR write latency, but the paper's simulator used 3.5. The published
  // percentage was computed with 3.5.
  ['ymmr', 0, 89.3],
  ['ymmr', 10, 93.9],
]

const NAMES: Readonly<Record<Profile, string>> = {
  ssd: 'LNKD-SSD',
  disk: 'LNKD-DISK',
  ymmr: 'YMMR',
  wan: 'WAN',
}

const SITES_APART_US = 75_000

/**
 * Builds the experiment for a profile. Coordinators are separate from the replicas, so that the fitted latency applies
 * to all N replicas. In `wan`, each site has one coordinator.
 */
function experimentOf(
  profile: Profile,
  r: number,
  w: number,
): Omit<Experiment, 'pairs' | 'moreWrites' | 'moreReads' | 'pauseUs'> {
  const common = { seed: 'pbs', n: 3, r, w, asks: 'all' } as const
  if (profile !== 'wan')
    return { ...common, nodes: 4, coordinators: ['n4'], legs: () => messageLatenciesOf(profile) }
  const legs = (from: NodeId, to: NodeId) =>
    messageLatenciesOf('disk', areInDifferentSites(from, to) ? SITES_APART_US : 0)
  return { ...common, nodes: 6, coordinators: ['n4', 'n5', 'n6'], legs }
}

/** Whether two nodes are in different sites. n1 and n4 are in the first site, n2 and n5 in the second, and so on. */
function areInDifferentSites(a: NodeId, b: NodeId): boolean {
  return Number(a.slice(1)) % 3 !== Number(b.slice(1)) % 3
}

interface Effort {
  readonly trials: number
  /**
   * Extra trials for the operations with the noisiest p99.9: those that wait for a distant disk or for several
   * replicas.
   */
  readonly more: number
  /** Extra tolerance for the sampling error of a small number of trials, in percentage points. */
  readonly noise: number
  readonly profiles: readonly Profile[]
}

const EFFORTS: Readonly<Record<'short' | 'full', Effort>> = {
  short: { trials: 20_000, more: 0, noise: 0.7, profiles: [] },
  full: { trials: 200_000, more: 800_000, noise: 0, profiles: ['ssd', 'disk', 'ymmr', 'wan'] },
}

function* consistencyRows({ trials, noise }: Effort): Generator<TableRow> {
  for (const [profile, afterMs, percent] of CONSISTENT) {
    const { behind } = measure({
      ...experimentOf(profile, 1, 1),
      pauseUs: afterMs * 1000,
      pairs: trials,
      moreWrites: 0,
      moreReads: 0,
    })
    yield {
      label: `${NAMES[profile]} R=1 W=1: consistent after ${afterMs} ms`,
      measured: (100 * behind.filter((versions) => versions === 0).length) / behind.length,
      published: percent,
      allowed: 0.7 + noise,
      unit: '%',
    }
  }
}

function* latencyRows(profile: Profile, { trials, more }: Effort): Generator<TableRow> {
  for (const { r, w, readMs, writeMs, tMs } of TABLE_4[profile]) {
    const { readsUs, writesUs, behind } = measure({
      ...experimentOf(profile, r, w),
      pauseUs: tMs * 1000,
      pairs: trials,
      moreWrites: w === 3 || profile === 'wan' ? more : 0,
      moreReads: r > 1 ? more : 0,
    })
    const name = `${NAMES[profile]} R=${r} W=${w}`
    const stale = behind.filter((versions) => versions > 0).length / behind.length
    yield latencyRow(`${name}: 99.9 % of reads within`, readsUs, readMs, 0.03)
    // Profiles with a heavier write latency tail get a wider tolerance, because their published latencies are less
    // precise.
    yield latencyRow(`${name}: 99.9 % of writes within`, writesUs, writeMs, profile === 'ssd' ? 0.03 : 0.06)
    const isAtOnce = tMs === 0
    yield {
      label: `${name}: stale ${isAtOnce ? 'at once' : `after ${tMs} ms`}`,
      measured: 100 * stale,
      published: isAtOnce ? 0 : 0.1,
      allowed: isAtOnce ? 0.1 : 0.05,
      unit: '%',
    }
  }
}

function latencyRow(label: string, us: readonly number[], publishedMs: number, share: number): TableRow {
  const measured = (percentile(us, 0.999) ?? 0) / 1000
  // The extra 0.005 ms allows for rounding, because the paper gives two decimals.
  return { label, measured, published: publishedMs, allowed: share * publishedMs + 0.005, unit: 'ms' }
}

export const pbs: Table = {
  id: 'pbs',
  title: 'Staleness and latency of partial quorums, N=3',
  source:
    'Bailis and others, Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB 2012, table 4, §5.4',
  *rows(effort) {
    const { profiles } = EFFORTS[effort]
    yield* consistencyRows(EFFORTS[effort])
    for (const profile of profiles) yield* latencyRows(profile, EFFORTS[effort])
  },
}
