// What a simulated request and a simulated server stand for. Plans hold the design's real values in every run.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Plan } from '../../../../src/kit/index.ts'

interface Planned {
  readonly plan: Plan
}

/** The real servers of an autoscaled component that has too many to simulate. Each node keeps its own count of them. */
export interface Fleet {
  running: number
  /** The larger counts that will be reached once their servers have started, soonest first. */
  starting: { readonly atUs: number; readonly servers: number }[]
}

export interface FleetMemory {
  fleet?: Fleet
}

/** The number of real requests that each simulated one stands for. */
export function sampleOf(node: Planned): number {
  return boxPlan(node).sample ?? 1
}

/** The number of running real servers that this node stands for. */
export function serversBehind(node: Planned, memory: FleetMemory | null): number {
  const { standsFor = 1, scaled } = boxPlan(node)
  return memory?.fleet === undefined ? standsFor : memory.fleet.running / scaled!.first.length
}

/** The number of requests that one real server gets for each request that this node gets. */
export function crowdWeightOf(node: Planned, memory: FleetMemory | null): number {
  return sampleOf(node) / serversBehind(node, memory)
}
