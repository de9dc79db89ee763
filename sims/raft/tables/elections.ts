// Measures, over thousands of elections, how long servers that start together take to elect a leader and how often the
// vote is split. The results are compared with the dissertation's WAN simulation and its formula for split votes.

import {
  createWorld,
  type Distribution,
  type Intervention,
  MS,
  power,
  type Table,
  type TableRow,
  type World,
} from '../../../src/kit/index.ts'
import { raft } from '../protocol/raft.ts'
import { defaults } from '../settings.ts'

const WAN: Distribution = { kind: 'uniform', minUs: 30 * MS, maxUs: 40 * MS }
const WAN_TIMEOUTS = { electionMinUs: 300 * MS, electionMaxUs: 600 * MS }
/** Long enough that no server starts a second election before the first votes are counted. */
const LONG_TIMEOUTS = { electionMinUs: 1_000 * MS, electionMaxUs: 1_300 * MS }

export const elections: Table = {
  id: 'elections',
  title: 'How long an election takes, and how often a vote is split',
  source:
    'Ongaro 2014, ch. 9, over a WAN; split, of n servers s live and l = latency / range of timeouts: ' +
    'the sum of C(s,k) l^k (1-l)^(s-k) for k from s - n/2 to s, n/2 rounded down',
  *rows(effort) {
    const count = effort === 'full' ? 10_000 : 1_000
    // The short run omits p99.9, because with 1,000 samples it would depend on a single sample.
    yield* effort === 'full' ? wanRows(count, WAN_TIMES, 1) : wanRows(count, WAN_TIMES.slice(0, -1), 2)
    for (const [servers, live, share] of SPLITS) yield splitRow(servers, live, share, count)
  },
}

// Election times over a WAN.

/** The published election time statistics in ms, each with its relative tolerance for a sample of 10,000 elections. */
const WAN_TIMES: readonly (readonly [
  label: string,
  ms: number,
  off: number,
  of: (ms: readonly number[]) => number,
])[] = [
  ['mean', 430, 0.01, (times) => times.reduce((sum, ms) => sum + ms, 0) / times.length],
  ['median', 409.5, 0.01, (times) => quantile(times, 0.5)],
  ['p90', 489, 0.02, (times) => quantile(times, 0.9)],
  ['p99', 833, 0.07, (times) => quantile(times, 0.99)],
  ['p99.9', 985, 0.15, (times) => quantile(times, 0.999)],
]

function* wanRows(count: number, rows: typeof WAN_TIMES, slack: number): Generator<TableRow> {
  const times = Array.from({ length: count }, (_, i) => electionMs(String(i + 1))).sort((a, b) => a - b)
  for (const [label, published, off, of] of rows)
    yield {
      label: `5 servers over a WAN, ${label}`,
      measured: of(times),
      published,
      allowed: published * off * slack,
      unit: 'ms',
    }
}

function electionMs(seed: string): number {
  const world = cluster(seed, 5, 5, WAN, WAN_TIMEOUTS)
  while (leaderOf(world) === undefined && world.step());
  return world.nowUs / MS
}

function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.floor(share * sorted.length)]!
}

// Split votes.

/** Cluster size, live servers, and message latency as a fraction of the election timeout range. */
const SPLITS = [
  [5, 5, 0.1],
  [5, 5, 0.2],
  [5, 4, 0.1],
  [5, 3, 0.1],
  [3, 3, 0.1],
  [9, 9, 0.2],
] as const

function splitRow(servers: number, live: number, share: number, count: number): TableRow {
  let split = 0
  for (let run = 1; run <= count; run++) if (isSplit(String(run), servers, live, share)) split++
  const published = splitShare(servers, live, share)
  return {
    label: `split, ${live} of ${servers} live, l = ${share}`,
    measured: (100 * split) / count,
    published: 100 * published,
    allowed: 300 * Math.sqrt((published * (1 - published)) / count),
    unit: '%',
  }
}

/** Whether the first term ends without a leader. */
function isSplit(seed: string, servers: number, live: number, share: number): boolean {
  const us = Math.floor(share * (LONG_TIMEOUTS.electionMaxUs - LONG_TIMEOUTS.electionMinUs))
  const world = cluster(seed, servers, live, { kind: 'constant', us }, LONG_TIMEOUTS)
  const isSecondTerm = () => world.nodes.some(({ disk }) => disk.currentTerm > 1)
  while (leaderOf(world) === undefined && !isSecondTerm() && world.step());
  return isSecondTerm()
}

/**
 * The probability of a split vote. The vote splits when too many servers time out within one message latency of the
 * first candidate, leaving no candidate with a majority.
 */
function splitShare(servers: number, live: number, share: number): number {
  let sum = 0
  for (let k = live - Math.floor(servers / 2); k <= live; k++)
    sum += choose(live, k) * power(share, k) * power(1 - share, live - k)
  return sum
}

function choose(n: number, k: number): number {
  return k === 0 ? 1 : (choose(n, k - 1) * (n - k + 1)) / k
}

// Shared helpers.

/** A cluster whose servers start together, with zero-latency disks. Only the first `live` servers are up. */
function cluster(
  seed: string,
  servers: number,
  live: number,
  latency: Distribution,
  timeouts: { readonly electionMinUs: number; readonly electionMaxUs: number },
): World {
  const ids = Array.from({ length: servers }, (_, i) => `n${i + 1}`)
  return createWorld({
    seed,
    nodes: ids.map((id) => ({ id, process: raft })),
    settings: { ...defaults, ...timeouts },
    broken: [],
    network: () => ({ latency, loss: 0, duplicate: 0 }),
    disk: () => ({ sync: { kind: 'constant', us: 0 } }),
    observer: null,
    interventions: ids.slice(live).map(
      (node): Intervention => ({
        id: `${node} down`,
        atUs: 0,
        after: servers,
        do: { kind: 'crash', node },
      }),
    ),
  })
}

function leaderOf({ nodes }: World): World['nodes'][number] | undefined {
  return nodes.find(({ up, memory }) => up && memory.role === 'leader')
}
