// Searches for a design's capacity limit, which is the knee of its goodput curve. This module chooses the loads to test
// and interprets the results.

import type { World } from '../../engine/world.ts'
import type { ScenarioNode } from '../story/scenario.ts'

type Resource =
  | 'workers'
  | 'rate limit'
  | 'threads'
  | 'concurrency limit'
  | 'connection pool'
  | 'partitions'
  | 'consumers'
  | 'queue'

export interface ComponentLoad {
  readonly box: string
  /** The worker utilization of the component's busiest server, from 0 to 1. */
  readonly busy: number
  readonly refused: number
  /** The resource that is closest to running out. */
  readonly resource: Resource
  /** Utilization of `resource`, from 0 to 1; null if it is not measured. */
  readonly utilization: number | null
  /** Present if requests expired in the queue: the utilization that serving them too would have taken. */
  readonly demand?: number
  /** Present if the component's servers use `resource` unevenly. */
  readonly imbalance?: Imbalance
  /**
   * Set for an autoscaled component. The component is measured at its maximum size, which the autoscaler may never
   * reach in practice.
   */
  readonly autoscaling?: { readonly servers: number; readonly isAboveTarget: boolean }
}

export interface Imbalance {
  /** The busiest server and any that are nearly as busy, busiest first. `role` is "primary" or "leader". */
  readonly hot: readonly {
    readonly server: string
    readonly role: string | null
    /** The real servers that it stands for. Above 1 only in a sampled run. */
    readonly count: number
    readonly utilization: number
  }[]
  readonly others: {
    readonly count: number
    readonly meanUtilization: number
    readonly maxUtilization: number
  }
}

/** The steady state at one load. */
export interface LoadPoint {
  /** The configured rate. Arrivals are random, so `offered` differs a little. */
  readonly targetPerS: number
  /** `offered` is the offered load and `inTime` is the goodput, both in requests per second. */
  readonly offered: number
  readonly inTime: number
  /** Share of the finished requests that failed. Requests in flight are not counted. */
  readonly errorRate: number
  /** If one of several flows or groups of users has more than 1% errors, the worst of them. Otherwise null. */
  readonly flow: { readonly name: string; readonly errorRate: number } | null
  /** p99 latency of finished requests, including failures; null if none finished. */
  readonly p99Us: number | null
  /**
   * The queue that is falling furthest behind, or null if all queues keep up. `share` is the queue's backlog growth as
   * a fraction of its arrival rate.
   */
  readonly backlog: { readonly box: string; readonly growthPerS: number; readonly share: number } | null
  /** The load on each component, the bottleneck first. */
  readonly boxes: readonly ComponentLoad[]
}

/** The hooks that a system provides for the capacity search. */
export interface CapacityModel {
  /** Configured requests per second; 0 if there is no fixed rate. */
  readonly loadOf: (nodes: readonly ScenarioNode[]) => number
  /** The largest factor by which autoscaling can grow a component; 1 without autoscaling. */
  readonly scaleOutOf: (nodes: readonly ScenarioNode[]) => number
  readonly measure: (
    nodes: readonly ScenarioNode[],
    perS: number,
    start: (nodes: readonly ScenarioNode[]) => LoadRun,
  ) => LoadPoint
}

export type LoadRun = Pick<World, 'nodes' | 'nowUs' | 'advanceTo'>

export interface Knee {
  /** The measured points, in order of increasing load. */
  readonly points: readonly LoadPoint[]
  /** The highest sustained load; null if there is none. */
  readonly most: LoadPoint | null
  /** The lowest tested load above `most`. Null if the highest tested load was sustained. */
  readonly over: LoadPoint | null
  /**
   * The component that saturates at the load `over`. Null if every load was sustained, or if requests fail even in an
   * idle system.
   */
  readonly bottleneck: ComponentLoad | null
  /** The load at which the most heavily used resource would saturate, extrapolated from a lower load. */
  readonly saturationPerS: number | null
}

export const MAX_ERROR_RATE = 0.01
/** The range of loads to test. No design may have a higher rate, and lower rates yield too few requests. */
export const MAX_LOAD_PER_S = 10_000_000
const MIN_LOAD_PER_S = 0.1
const LOAD_FACTORS = [0.25, 0.5, 0.75, 1, 1.25, 1.5, 2, 3, 4, 6, 8, 12]
/** Bisection stops when the lowest failing load is within this factor of the highest sustained load. */
const RESOLUTION = 1.04
const IDLE_UTILIZATION = 0.05
/** Up to here, utilization is proportional to the load. */
const LINEAR_UTILIZATION = 0.9

/** Returns the loads to test around the configured rate. The range is extended by the autoscaling factor `scaleOut`. */
export function loadsAround(perS: number, scaleOut: number): readonly number[] {
  const factors = [...LOAD_FACTORS]
  while (factors.at(-1)! < LOAD_FACTORS.at(-1)! * scaleOut) factors.push(2 * factors.at(-1)!)
  const clamp = (load: number) => Math.min(MAX_LOAD_PER_S, Math.max(MIN_LOAD_PER_S, load))
  return [...new Set(factors.map((factor) => clamp(perS * factor)))]
}

/**
 * Returns the next load to test, or null when the search is done. The search steps up through `loads`, tries lower
 * loads if none of them is sustained, and then bisects.
 */
export function nextLoad(loads: readonly number[], measured: readonly LoadPoint[]): number | null {
  const { points, most, over, bottleneck } = kneeOf(measured)
  const higher = loads.find((load) => load > (points.at(-1)?.targetPerS ?? 0))
  if (higher !== undefined && !points.some(isFarOver)) return higher
  if (over === null) return null
  const failedPerS = over.targetPerS
  if (most !== null)
    return failedPerS > RESOLUTION * most.targetPerS ? Math.sqrt(failedPerS * most.targetPerS) : null
  return bottleneck !== null && failedPerS > MIN_LOAD_PER_S ? Math.max(MIN_LOAD_PER_S, failedPerS / 4) : null
}

export function kneeOf(measured: readonly LoadPoint[]): Knee {
  const points = [...measured].sort((a, b) => a.targetPerS - b.targetPerS)
  const last = points.map(isSustained).lastIndexOf(true)
  const [most = null, over = null] = [points[last], points[last + 1]]
  const tightest = (over ?? most)?.boxes[0] ?? null
  const failsWhenIdle = most === null && (tightest?.utilization ?? 1) < IDLE_UTILIZATION
  const bottleneck = over === null || failsWhenIdle ? null : tightest
  const demandAt = ({ boxes }: LoadPoint): number => {
    const load = boxes.find(({ box, resource }) => box === tightest?.box && resource === tightest.resource)
    return load?.demand ?? load?.utilization ?? 0
  }
  const basis = failsWhenIdle ? points.findLast((point) => demandAt(point) < LINEAR_UTILIZATION) : most
  const saturationPerS = basis && demandAt(basis) > 0 ? basis.offered / demandAt(basis) : null
  return { points, most, over, bottleneck, saturationPerS }
}

export function isSustained({ errorRate, flow, backlog }: LoadPoint): boolean {
  return errorRate <= MAX_ERROR_RATE && flow === null && backlog === null
}

/** True if the load is so far over capacity that testing higher loads would add nothing. */
function isFarOver({ errorRate, flow, backlog }: LoadPoint): boolean {
  return (flow?.errorRate ?? errorRate) > 0.5 || (backlog?.share ?? 0) > 0.25
}
