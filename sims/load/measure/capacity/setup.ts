// Prepares a design for a load test, by choosing its request rate, its server counts, and the lengths of the warm-up
// and the measurement.

import { type ScalerPlan, scalerPlan } from '../../../../src/design/plan.ts'
import type { Plan, ScenarioNode } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { roundSample, SAMPLED_RATE } from '../../compile/sampleFactor.ts'
import { withSample } from '../../compile/sampleNodes.ts'
import { scaleBurst } from '../../model/sampling/limits.ts'

type Nodes = readonly ScenarioNode[]

/** Above these simulated rates, a load is measured on a smaller sample. */
const MAX_FULL_PER_S = 10_000
const MAX_SAMPLED_PER_S = 3_000
const MIN_WARM_UP_US = 5 * S
const MIN_WINDOW_US = 10 * S
const MAX_PHASE_US = 3600 * S
/**
 * The number of requests per measurement window, enough to measure an error rate of 1%. Fewer are used if each request
 * fans out into many jobs, because jobs are costly to simulate.
 */
const WINDOW_REQUESTS = 3000
const MIN_WINDOW_REQUESTS = 100
const MAX_WINDOW_JOBS = 100_000
const MAX_CACHE_WARM_UP_REQUESTS = 50_000

const numberIn = ({ plan }: ScenarioNode, field: string): number => Number(plan?.[field] ?? 0)

export function loadOf(nodes: Nodes): number {
  return nodes.reduce((sum, node) => sum + numberIn(node, 'rate'), 0)
}

function sampleIn(nodes: Nodes): number {
  return numberIn(nodes[0]!, 'sample') || 1
}

/** Scales the total request rate to `perS`. Each group of users keeps its share of the load. */
export function withLoad(nodes: Nodes, perS: number): Nodes {
  const factor = perS / loadOf(nodes)
  const sample = sampleIn(nodes)
  const isTooMany = perS / sample > (sample === 1 ? MAX_FULL_PER_S : MAX_SAMPLED_PER_S)
  return (isTooMany ? withSample(nodes, roundSample(perS / SAMPLED_RATE)) : nodes).map((node) =>
    node.process === 'users'
      ? { ...node, plan: { ...node.plan, rate: numberIn(node, 'rate') * factor } }
      : node,
  )
}

export function scalersOf(nodes: Nodes): readonly ScalerPlan[] {
  return nodes.flatMap(({ process, plan = {} }) => (process === 'scaler' ? [scalerPlan({ plan })] : []))
}

/**
 * Turns every server on, because waiting for the autoscaler would take minutes of simulated time at each load level.
 */
export function scaleOut(nodes: Nodes): Nodes {
  return nodes
    .filter(({ process }) => process !== 'scaler' && process !== 'backup')
    .map((node) => {
      const { scaled: _scaled, calls, ...plan } = node.plan!
      const toAll = Object.entries(calls as Record<string, Plan>).map(
        ([box, { on: _on, off: _off, ...call }]) => [box, call],
      )
      return { ...node, plan: { ...plan, calls: Object.fromEntries(toAll) } }
    })
}

/**
 * Chooses the length of the warm-up, which fills pipelines and caches, and of the measurement window. Long service
 * times and low request rates need a longer window.
 */
export function timingOf(
  nodes: Nodes,
  realPerS: number,
): { readonly warmUpUs: number; readonly windowUs: number } {
  const perS = realPerS / sampleIn(nodes)
  const largest = (field: string) => Math.max(...nodes.map((node) => numberIn(node, field)))
  const longest = (...us: number[]) => Math.ceil(Math.min(MAX_PHASE_US, Math.max(...us)))
  const requests = Math.max(MIN_WINDOW_REQUESTS, Math.min(WINDOW_REQUESTS, MAX_WINDOW_JOBS / largest('jobs')))
  const windowUs = longest(MIN_WINDOW_US, (requests * S) / perS, 10 * largest('workUs'))
  const cacheFillUs = Math.min(largest('ttlUs'), (MAX_CACHE_WARM_UP_REQUESTS * S) / perS)
  // A token bucket starts full, so traffic above the rate limit is not rejected until the bucket has drained.
  const drainUs = (10 * scaleBurst(largest('burst'), sampleIn(nodes)) * S) / perS
  return { warmUpUs: longest(MIN_WARM_UP_US, 5 * largest('workUs'), cacheFillUs, drainUs), windowUs }
}
