// Computes exact statistics for an interval of a run, such as a failure drill, from the difference between two
// snapshots.

import { sum } from 'd3-array'
import { boxPlan } from '../../../src/design/plan.ts'
import type { OutcomeView } from '../../../src/kit/index.ts'
import { isServer } from '../model/roles.ts'
import { busyUsAt } from '../model/servers/work.ts'
import type { LoadSystem } from '../system.ts'
import { latencyAtUs } from './ledger/histogram.ts'
import { auditLedger, findLosses } from './ledger/partitions.ts'
import type { Truth } from './observer/observer.ts'

type Counts = Readonly<
  Record<'succeeded' | 'failed' | 'lostWrites' | 'duplicateWrites' | 'staleReads', number>
>

export interface Mark {
  readonly atUs: number
  readonly counts: Counts
  readonly latencies: readonly number[]
  readonly servers: readonly (Totals & {
    readonly id: string
    readonly box: string
    readonly workers: number
    readonly standsFor: number
  })[]
}

interface Totals {
  readonly requests: number
  readonly busyUs: number
}

/**
 * The statistics for an interval. A request is counted in the interval in which it ends. A lost or duplicated write is
 * counted in the interval in which the loss or duplication occurs. In a sampled run, all counts are those of the
 * sample.
 */
export interface Window extends Counts {
  readonly errorRate: number | null
  /** Latency percentiles of successful requests, accurate to within 2%. */
  readonly p50Ms: number | null
  readonly p99Ms: number | null
  /** The components that have workers, ordered by the utilization of their busiest server, highest first. */
  readonly components: readonly ComponentUsage[]
}

interface ComponentUsage {
  readonly name: string
  readonly requests: number
  /**
   * The fraction of time that the component's workers were busy: averaged over all real servers, and on the busiest.
   */
  readonly utilization: number
  readonly peakUtilization: number
  readonly busiest: string
}

/** Takes a snapshot of the run's totals. A `World` can be passed as the view. */
export function mark({
  nowUs,
  nodes,
  truth,
}: Pick<OutcomeView<Truth, LoadSystem>, 'nowUs' | 'nodes' | 'truth'>): Mark {
  const { tally, entries, staleReads } = truth.ledger
  const audited = auditLedger(entries, nodes)
  return {
    atUs: nowUs,
    counts: {
      succeeded: tally.succeeded,
      failed: tally.errors.count,
      lostWrites: findLosses(audited, nodes).incidents.count,
      duplicateWrites: audited.duplicates.count,
      staleReads: staleReads.count,
    },
    latencies: [...tally.latencies],
    servers: nodes.flatMap((node, i) => {
      const { box, workers, standsFor = 1 } = boxPlan(node)
      if (!isServer(node) || workers === 0) return []
      const pool = node.memory?.workers
      const busyUs = truth.busyUs[i]! + (pool === undefined ? 0 : busyUsAt(pool, nowUs) - pool.busyUs)
      return { id: node.id, box, workers, standsFor, requests: truth.requests[i]!, busyUs }
    }),
  }
}

export function measureBetween(from: Mark, to: Mark): Window {
  // Clamp at zero: a count can decrease, because a later failover can restore a lost write.
  const grown = (key: keyof Counts) => [key, Math.max(0, to.counts[key] - from.counts[key])]
  const counts: Counts = Object.fromEntries((Object.keys(to.counts) as (keyof Counts)[]).map(grown))
  const latencies = to.latencies.map((count, i) => count - (from.latencies[i] ?? 0))
  const finished = counts.succeeded + counts.failed
  const latencyMs = (share: number) => (counts.succeeded === 0 ? null : latencyAtUs(latencies, share)! / 1000)
  return {
    ...counts,
    errorRate: finished === 0 ? null : counts.failed / finished,
    p50Ms: latencyMs(0.5),
    p99Ms: latencyMs(0.99),
    components: measureComponents(from, to),
  }
}

function measureComponents(from: Mark, to: Mark): readonly ComponentUsage[] {
  const servers = to.servers
    .map(({ id, box, workers, standsFor, requests, busyUs }, i) => ({
      id,
      box,
      standsFor,
      requests: requests - from.servers[i]!.requests,
      utilization: Math.max(0, busyUs - from.servers[i]!.busyUs) / workers / Math.max(1, to.atUs - from.atUs),
    }))
    .sort((a, b) => b.utilization - a.utilization)
  return [...new Set(servers.map(({ box }) => box))].map((name) => {
    const own = servers.filter(({ box }) => box === name)
    return {
      name,
      requests: sum(own, ({ requests }) => requests),
      utilization: sum(own, (each) => each.utilization * each.standsFor) / sum(own, (each) => each.standsFor),
      peakUtilization: own[0]!.utilization,
      busiest: own[0]!.id,
    }
  })
}
