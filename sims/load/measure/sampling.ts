// Turns what a sampled run has counted into real numbers. A change of load can change the sample factor, so each request
// is weighted by the factor that was in effect when it was counted.

import { max, sum } from 'd3-array'
import { boxPlan, queuePlan } from '../../../src/design/plan.ts'
import type { Incidents } from '../../../src/kit/index.ts'
import { factorAt, type SamplePeriod } from '../../../src/kit/outcome/findings.ts'
import { isServer } from '../model/roles.ts'
import { sampleOf, serversBehind } from '../model/sampling/weight.ts'
import type { NodeView } from '../system.ts'
import type { Tally } from './ledger/traffic.ts'

/** Running totals of sampled requests. */
export interface Totals extends Pick<Tally, 'succeeded' | 'latencies' | 'flows' | 'dropped'> {
  /** By node. */
  readonly requests: readonly number[]
}

export interface Period extends SamplePeriod {
  readonly start: Totals
}

export interface Counted {
  readonly ledger: { readonly tally: Tally }
  readonly requests: readonly number[]
  /** Empty while every request has been simulated. */
  samplePeriods: readonly Period[]
}

/** A rate or a share from fewer sampled requests is mostly noise. */
export const MIN_SAMPLES = 20
/** A percentile needs enough samples that one of them is about as likely as not to exceed it. */
const MIN_SAMPLES_BEYOND = 0.5

export function sampleOfRun(nodes: readonly Pick<NodeView, 'plan'>[]): number {
  return max(nodes, sampleOf) ?? 1
}

/** The running servers that a node stands for. A crashed node of a fleet has lost its count, which its peers share. */
export function countBehind(node: NodeView, nodes: readonly NodeView[]): number {
  const { box, scaled } = boxPlan(node)
  if (scaled?.minServers === undefined) return serversBehind(node, null)
  const peer = [node, ...nodes].filter(isServer).find((each) => each.memory && boxPlan(each).box === box)
  return serversBehind(node, peer?.memory ?? { fleet: { running: scaled.minServers, starting: [] } })
}

/** The number of real servers behind the nodes with these ids. */
export function countServers(nodes: readonly NodeView[], ids: readonly string[]): number {
  return Math.round(sum(nodes, (node) => (ids.includes(node.id) ? countBehind(node, nodes) : 0)))
}

/** The number of real partitions behind these simulated ones. */
export function countPartitions(log: NodeView, parts: Iterable<number>): number {
  const { tiers } = queuePlan(log)
  return sum(parts, (part) => tiers?.[part] ?? 1)
}

export function hasSamplesFor(quantile: number, count: number, isSampled: boolean): boolean {
  return !isSampled || count * (1 - quantile) >= MIN_SAMPLES_BEYOND
}

/** Must be called for every event of a users node, before it is counted. */
export function trackSample(truth: Counted, users: NodeView, nowUs: number): void {
  const factor = sampleOf(users)
  if (factor === (truth.samplePeriods.at(-1)?.factor ?? 1)) return
  const { succeeded, latencies, flows, dropped, requests } = totalsOf(truth)
  const start = {
    succeeded,
    latencies: [...latencies],
    flows: flows.map((flow) => ({ ...flow, latencies: [...flow.latencies] })),
    dropped: { ...dropped },
    requests: [...requests],
  }
  truth.samplePeriods = [...truth.samplePeriods, Object.freeze({ fromUs: nowUs, factor, start })]
}

function totalsOf({ ledger, requests }: Counted): Totals {
  const { succeeded, latencies, flows, dropped } = ledger.tally
  return { succeeded, latencies, flows, dropped, requests }
}

/** The real value of one running total. */
export function estimateTotal(truth: Counted, read: (totals: Totals) => number | undefined): number {
  const now = read(totalsOf(truth)) ?? 0
  return truth.samplePeriods.reduce(
    (total, { factor, start }, i, all) =>
      total + (factor - (all[i - 1]?.factor ?? 1)) * (now - (read(start) ?? 0)),
    now,
  )
}

/** For the harms that are too rare to extrapolate silently: the count stays that of the sample, and gains an estimate. */
export function addEstimate<T extends Incidents>(incidents: T, { samplePeriods }: Counted): T {
  if (samplePeriods.length === 0) return incidents
  const { count, first, events } = incidents
  const weighted = events?.map((each) => ({ ...each, weight: factorAt(samplePeriods, each.atUs) }))
  // The events need not cover every incident.
  const covered = sum(weighted ?? [], ({ streak }) => streak?.count ?? 1)
  const rest = Math.max(0, count - covered) * factorAt(samplePeriods, first?.atUs ?? 0)
  const estimate = rest + sum(weighted ?? [], ({ streak, weight }) => (streak?.count ?? 1) * weight)
  return { ...incidents, ...(weighted && { events: weighted }), estimate }
}

/** For the harms that come in bulk: every count becomes the real one. */
export function toRealIncidents<T extends Incidents>(incidents: T, truth: Counted): T {
  const { estimate, events } = addEstimate(incidents, truth)
  if (estimate === undefined) return incidents
  const scaled = events?.map(({ weight, ...each }) => ({
    ...each,
    streak: { lastUs: each.dueUs ?? each.atUs, ...each.streak, count: (each.streak?.count ?? 1) * weight! },
  }))
  return { ...incidents, ...(scaled && { events: scaled }), count: estimate, isEstimate: true }
}
