// Charts of goodput, errors, latency, queue length and retries over the course of the run.

import { sum } from 'd3-array'
import { milliseconds } from '../../../src/kit/index.ts'
import type { RecoveryGoal, Samples, TimeChart, TimeLine } from '../../../src/kit/metrics/timeCharts.ts'
import { samplesPerPoint } from '../../../src/kit/metrics/timeCharts.ts'
import type { Vitals } from '../../../src/kit/pictures/requestPicture.ts'
import { S } from '../../../src/kit/util/time.ts'
import {
  boxBetween,
  cacheBetween,
  type GaugeOffsets,
  gaugeOffsetsOf,
  usersBetween,
  wireBetween,
} from '../measure/gauges.ts'
import { findOutageSince } from '../measure/ledger/traffic.ts'
import { hasSamplesFor } from '../measure/sampling.ts'
import { isServer } from '../model/roles.ts'
import { serversBehind } from '../model/sampling/weight.ts'
import { percentileUs } from '../model/structures/latency.ts'
import type { LoadSettings } from '../settings.ts'
import type { NodeView, PictureView } from '../system.ts'

/** The minimum number of reads for a hit rate chart. With fewer, the rate would be mostly noise. */
const MIN_READS = 3
const RECENT_US = 30 * S

export function comeback(settings: LoadSettings): RecoveryGoal {
  return { invariant: 'comesBack', withinUs: settings.recoveryUs }
}

/** A chart point, which summarizes the preceding second in real numbers. */
interface Point {
  readonly wanted: number
  readonly inTime: number
  readonly failed: number
  readonly again: number
  readonly p50: number | null
  readonly p99: number | null
  readonly waiting: readonly number[]
  /** The hit rate across all caches, or null if there were no reads. */
  readonly hits: number | null
  /** The desired and the active server count of the first autoscaler, or null if there is no autoscaler. */
  readonly servers: readonly [wanted: number, serving: number] | null
}

export function timeCharts(
  samples: Samples,
  nodes: readonly NodeView[],
  settings: LoadSettings,
): readonly TimeChart[] {
  const points = pointsOf(samples, nodes)
  const { goalUs } = settings
  const line = (
    id: string,
    title: string,
    style: TimeLine['style'],
    value: (point: Point) => number | null,
    says: string = title,
  ) => ({ id, title, says, style, values: points.map(value) })
  const longest = longestQueue(points, nodes)
  return [
    {
      id: 'answers',
      title: 'goodput',
      unit: 'perS',
      lines: [
        line('wanted', 'offered', 'plain', ({ wanted }) => wanted),
        line('inTime', 'goodput', 'strong', ({ inTime }) => inTime),
        line('failed', 'errors', 'down', ({ failed }) => failed),
      ],
      goal: null,
    },
    {
      id: 'wait',
      title: 'latency',
      unit: 'us',
      lines: [
        line('p50', 'p50', 'plain', ({ p50 }) => p50, 'p50 latency'),
        line('p99', 'p99', 'strong', ({ p99 }) => p99, 'p99 latency'),
      ],
      goal: { value: goalUs, says: `p99 target: ${milliseconds(goalUs)} ms` },
    },
    {
      id: 'queue',
      title: longest === null ? 'queue' : `${nodes[longest.node]!.id} queue`,
      unit: 'count',
      lines: [line('waiting', 'queued', 'strong', ({ waiting }) => (longest && waiting[longest.at]) ?? 0)],
      goal: null,
    },
    ...(countReads(samples, nodes) >= MIN_READS
      ? [
          {
            id: 'hits',
            title: 'cache hits',
            unit: 'share' as const,
            lines: [line('hits', 'cache hits', 'strong', ({ hits }) => hits)],
            goal: null,
          },
        ]
      : []),
    ...(points.some(({ servers }) => servers !== null)
      ? [
          {
            id: 'servers',
            title: 'servers',
            unit: 'count' as const,
            lines: [
              line(
                'wanted',
                'desired',
                'plain',
                ({ servers }) => servers?.[0] ?? null,
                'desired by the autoscaler',
              ),
              line('serving', 'serving', 'strong', ({ servers }) => servers?.[1] ?? null),
            ],
            goal: null,
          },
        ]
      : []),
    {
      id: 'again',
      title: 'retries',
      unit: 'perS',
      lines: [line('again', 'retries', 'again', ({ again }) => again)],
      goal: null,
    },
  ]
}

/** The p99 latency and the error rate over the last half minute, for the charts below a design. */
export function listRecentResults(
  { rows, everyUs }: Samples,
  view: PictureView,
): Pick<Vitals, 'p99Us' | 'errorRates' | 'outage'> {
  const recent = { everyUs, rows: rows.slice(-Math.ceil(RECENT_US / everyUs)) }
  const points = pointsOf(recent, view.nodes)
  const fromUs = (rows.length - recent.rows.length) * everyUs
  const outage = findOutageSince(view.truth.ledger.tally, view, fromUs)
  const indexAt = (ms: number) => Math.max(0, (ms * 1000 - fromUs) / (samplesPerPoint(recent) * everyUs) - 1)
  return {
    outage: outage
      ? { ...outage, points: [indexAt(outage.atMs), indexAt(outage.atMs + outage.durationMs)] }
      : null,
    p99Us: points.map(({ p99 }) => p99),
    errorRates: points.map(({ failed, inTime }) => (failed + inTime > 0 ? failed / (failed + inTime) : null)),
  }
}

function pointsOf(samples: Samples, nodes: readonly NodeView[]): readonly Point[] {
  const { rows, everyUs } = samples
  const places = gaugeOffsetsOf(nodes)
  const step = samplesPerPoint(samples)
  const window = Math.max(step, Math.round(S / everyUs))
  const points: Point[] = []
  for (let i = step; i < rows.length; i += step) {
    const from = Math.max(0, i - window)
    points.push(pointOf(rows[from]!, rows[i]!, ((i - from) * everyUs) / S, places, nodes))
  }
  return points
}

export function pointOf(
  before: readonly number[],
  now: readonly number[],
  seconds: number,
  { users, boxes, caches, scalers: [scaler], wires }: GaugeOffsets,
  nodes: readonly NodeView[],
): Point {
  const all = users.map(({ at }) => usersBetween(before, now, at))
  const sample = all[0]?.sample ?? 1
  const perS = (field: 'wanted' | 'inTime' | 'failed') => (sample * sum(all, (one) => one[field])) / seconds
  const latencies =
    all[0]?.latencies.map((_, i) => all.reduce((total, one) => total + one.latencies[i]!, 0)) ?? []
  const latencyAt = (quantile: number) =>
    hasSamplesFor(quantile, sum(latencies), sample > 1) ? percentileUs(latencies, quantile) : null
  // A server's gauge is already its real queue, whereas a job queue or a log holds sampled jobs.
  const weightOf = (node: NodeView) => (isServer(node) ? 1 : sample / serversBehind(node, null))
  const isOfUsers = new Set(users.map(({ node }) => node))
  const again = wires
    .filter(({ node }) => isOfUsers.has(node))
    .reduce((total, { at }) => total + wireBetween(before, now, at).again, 0)
  return {
    wanted: perS('wanted'),
    inTime: perS('inTime'),
    failed: perS('failed'),
    again: (sample * again) / seconds,
    p50: latencyAt(0.5),
    p99: latencyAt(0.99),
    waiting: boxes.map(({ node, at }) => boxBetween(before, now, at).waiting * weightOf(nodes[node]!)),
    hits: hitShare(caches.map(({ at }) => cacheBetween(before, now, at))),
    servers: scaler === undefined ? null : [now[scaler.at] ?? 0, now[scaler.at + 1] ?? 0],
  }
}

/** The highest read count of any cache. */
function countReads({ rows }: Samples, nodes: readonly NodeView[]): number {
  const totals = gaugeOffsetsOf(nodes).caches.flatMap(({ at }) =>
    rows.map((row) => cacheBetween([], row, at)),
  )
  return totals.reduce((max, { hits, misses }) => Math.max(max, hits + misses), 0)
}

function hitShare(caches: readonly ReturnType<typeof cacheBetween>[]): number | null {
  const hits = sum(caches, (cache) => cache.hits)
  const reads = hits + sum(caches, ({ misses }) => misses)
  return reads === 0 ? null : hits / reads
}

/** Finds the server whose queue grew the longest during the run. Returns null if no request was ever queued. */
function longestQueue(
  points: readonly Point[],
  nodes: readonly NodeView[],
): { readonly node: number; readonly at: number } | null {
  let best: { node: number; at: number } | null = null
  let peak = 0
  gaugeOffsetsOf(nodes).boxes.forEach(({ node }, at) => {
    const longest = points.reduce((high, { waiting }) => Math.max(high, waiting[at] ?? 0), 0)
    if (longest <= peak) return
    peak = longest
    best = { node, at }
  })
  return best
}
