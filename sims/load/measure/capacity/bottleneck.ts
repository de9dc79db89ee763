// Finds growing backlogs, and ranks components by how well they explain an overload.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { ComponentLoad, LoadPoint } from '../../../../src/kit/metrics/knee.ts'
import { MAX_ERROR_RATE } from '../../../../src/kit/metrics/knee.ts'
import { isQueue, isServer } from '../../model/roles.ts'
import { sampleOf } from '../../model/sampling/weight.ts'
import type { NodeView } from '../../system.ts'
import { boxBetween, gaugeOffsetsOf } from '../gauges.ts'
import { downstreamOf } from './callGraph.ts'
import { findImbalance } from './imbalance.ts'
import type { Measurement } from './measurement.ts'
import type { Usage } from './resources.ts'

interface Symptoms extends Pick<LoadPoint, 'errorRate' | 'backlog'> {
  /** The components on the path of the failing flow, if one of several flows fails. */
  readonly failingPath: ReadonlySet<string> | undefined
}

/**
 * Backlog growth thresholds, as fractions of arrivals. Queue lengths fluctuate, so slight growth counts only if the
 * queue feeds a saturated resource.
 */
const CLEAR_GROWTH = 0.05
const SLIGHT_GROWTH = 0.005
const MIN_GROWTH_ITEMS = 10
const SATURATED = 0.98
/**
 * The ranking score of an optional dependency is multiplied by this factor. An optional dependency can make a caller
 * time out, but a busy required dependency is the more likely cause of a timeout.
 */
const OPTIONAL_WEIGHT = 0.6

export function listBacklogs(
  measured: Measurement,
  usage: readonly Usage[],
): NonNullable<LoadPoint['backlog']>[] {
  const { nodes, before, after, seconds } = measured
  const required = requiredBy(nodes, usersOf(nodes))
  return gaugeOffsetsOf(nodes).boxes.flatMap(({ node, at }) => {
    const { box } = boxPlan(nodes[node]!)
    const { came, served, waiting } = boxBetween(before, after, at)
    const holdsJobs = isQueue(nodes[node]!)
    const growth = holdsJobs
      ? came - served
      : (waiting - boxBetween(before, before, at).waiting) / queueWeightOf(nodes[node]!) +
        measured.undeliveredGrowth[node]!
    if (growth < MIN_GROWTH_ITEMS || !(holdsJobs || required.has(box))) return []
    const behind = requiredBy(nodes, [box])
    const isSaturated = usage.some((one) => behind.has(one.box) && (one.utilization ?? 0) >= SATURATED)
    const share = growth / came
    return share > (isSaturated ? SLIGHT_GROWTH : CLEAR_GROWTH)
      ? [{ box, growthPerS: (growth * sampleOf(nodes[node]!)) / seconds, share }]
      : []
  })
}

/** A crowd counts a real server's queue, whereas all counters are of sampled requests. */
function queueWeightOf(node: NodeView): number {
  return isServer(node) && node.memory!.crowd !== undefined ? node.memory!.crowd.weight : 1
}

/** Ranks the components as bottleneck candidates. Each appears once, with its most constrained resource. */
export function rankComponents(
  { nodes }: Measurement,
  usage: readonly Usage[],
  symptoms: Symptoms,
): readonly ComponentLoad[] {
  const weigh = weigherFor(nodes, symptoms)
  const ranked = [...usage].sort((a, b) => weigh(b) - weigh(a) || b.pressure - a.pressure)
  return [...new Set(ranked.map(({ box }) => box))].map((box) => {
    const own = ranked.filter((one) => one.box === box)
    const { resource, utilization, demand } = own[0]!
    const working = own.filter((one) => one.resource === 'workers' || one.resource === 'concurrency limit')
    const busy = Math.max(0, ...working.map((one) => one.utilization!))
    const servers = nodes.filter((node) => boxPlan(node).box === box)
    const refused = Math.max(...servers.map((node) => (isServer(node) ? node.memory!.refused : 0)))
    const imbalance = findImbalance(
      nodes,
      own.filter((one) => one.resource === resource),
    )
    return {
      box,
      busy,
      refused: refused * sampleOf(servers[0]!),
      resource,
      utilization,
      ...(demand && { demand }),
      ...(imbalance && { imbalance }),
    }
  })
}

/**
 * Returns the function that ranks bottleneck candidates. If requests are failing, the candidates are the components
 * that users wait for. If a backlog is growing, the candidates are the components that drain the backlog. All other
 * components rank last.
 */
function weigherFor(
  nodes: readonly NodeView[],
  { errorRate, backlog, failingPath }: Symptoms,
): (usage: Usage) => number {
  const isFailing = errorRate > MAX_ERROR_RATE || failingPath !== undefined
  const from = backlog === null || isFailing ? usersOf(nodes) : [backlog.box]
  const required = requiredBy(nodes, from)
  if (!isFailing && backlog === null) return ({ box, pressure }) => (required.has(box) ? pressure : -1)
  const suspects = downstreamOf(
    nodes,
    from,
    (caller, { asyncMode }) =>
      asyncMode !== 'forget' && (!(isQueue(caller) || asyncMode) || from.includes(boxPlan(caller).box)),
  )
  return ({ box, resource, pressure }) => {
    if (!suspects.has(box) || failingPath?.has(box) === false) return -1
    if (resource === 'partitions' && !from.includes(box)) return -1
    return required.has(box) ? pressure : OPTIONAL_WEIGHT * Math.min(1, pressure)
  }
}

function requiredBy(nodes: readonly NodeView[], from: readonly string[]): ReadonlySet<string> {
  return downstreamOf(nodes, from, (_, { optional, asyncMode }) => !optional && asyncMode !== 'forget')
}

function usersOf(nodes: readonly NodeView[]): readonly string[] {
  return nodes.filter(({ process }) => process === 'users').map((node) => boxPlan(node).box)
}
