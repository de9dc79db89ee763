// Computes how close each server came to exhausting each of its resources.

import { type BoxPlan, boxPlan } from '../../../../src/design/plan.ts'
import type { ComponentLoad } from '../../../../src/kit/metrics/knee.ts'
import { isQueue } from '../../model/roles.ts'
import { crowdWeightOf, sampleOf } from '../../model/sampling/weight.ts'
import { boxBetween, gaugeOffsetsOf } from '../gauges.ts'
import { downstreamOf } from './callGraph.ts'
import type { Measurement, Occupancy } from './measurement.ts'

export interface Usage extends Pick<ComponentLoad, 'box' | 'resource' | 'utilization' | 'demand'> {
  /** Set if each server of `box` has its own instance of the resource. */
  readonly server?: string
  /**
   * The ranking score. It is normally the utilization, but is higher for a resource that rejects bursts before it is
   * fully utilized.
   */
  readonly pressure: number
}

/** The rejection rate above which rejections use up a significant part of the 1% error budget. */
const REJECTING_SHARE = 0.004
/**
 * Slots such as threads and connections also fill up when a downstream component is saturated. Their pressure score is
 * therefore capped, so that saturated workers rank higher as the bottleneck.
 */
const MAX_SLOT_PRESSURE = 0.93

export function usageOf(measured: Measurement): readonly Usage[] {
  const { nodes, before, after, seconds, occupancy } = measured
  const servers = gaugeOffsetsOf(nodes).boxes.flatMap(({ node, at }) => {
    const { came, busyUs } = boxBetween(before, after, at)
    return [
      workerUsage(measured, node, came, busyUs / 1_000_000 / seconds),
      ...limiterUsage(measured, node, came),
    ].map((usage) => ({ ...usage, server: nodes[node]!.id }))
  })
  return [...servers, ...occupancy.map(slotUsage)]
}

function workerUsage(measured: Measurement, node: number, arrivals: number, busyWorkers: number): Usage {
  const { box, workers, threads, isServerless } = boxPlan(measured.nodes[node]!)
  if (!(workers > 0)) return { box, resource: 'queue', utilization: 0, pressure: 0 }
  const utilization = busyWorkers / workers
  // `refused` also counts rejections by thread limits and rate limiters, at this component or downstream. So `refused`
  // indicates queue overflow only if no such limits apply.
  const isOverflow = (threads === 0 || isServerless) && !reachesLimiter(measured, box)
  const { refused, expired } = measured.admissions[node]!
  const pressure = pressureOf(utilization, isOverflow ? refused / arrivals : 0)
  const demand = expired > 0 && expired < arrivals && { demand: utilization / (1 - expired / arrivals) }
  return { box, resource: isServerless ? 'concurrency limit' : 'workers', utilization, pressure, ...demand }
}

function reachesLimiter({ nodes }: Measurement, box: string): boolean {
  const behind = downstreamOf(nodes, [box], (caller) => !isQueue(caller))
  return nodes.map(boxPlan).some((plan) => (plan.limit > 0 || hasKeyLimit(plan)) && behind.has(plan.box))
}

function hasKeyLimit({ keyReadLimit, keyWriteLimit }: BoxPlan): boolean {
  return Boolean(keyReadLimit ?? keyWriteLimit)
}

function limiterUsage(
  { nodes, admissions, seconds }: Measurement,
  node: number,
  arrivals: number,
): readonly Usage[] {
  const { box, limit, byUser, calls } = boxPlan(nodes[node]!)
  if (hasKeyLimit(boxPlan(nodes[node]!)) && !(limit > 0)) {
    const pressure = pressureOf(0, admissions[node]!.refused / arrivals)
    return [{ box, resource: 'rate limit', utilization: null, pressure }]
  }
  if (!(limit > 0)) return []
  let { admitted } = admissions[node]!
  let weight = crowdWeightOf(nodes[node]!, null)
  let refused = arrivals - admitted
  const counter = Object.values(calls).find(({ counts }) => counts)
  if (counter !== undefined && admitted === 0) {
    const shared = admissions.filter((_, i) => counter.to.includes(nodes[i]!.id))
    weight = sampleOf(nodes[node]!)
    admitted = shared.reduce((sum, one) => sum + one.admitted, 0)
    refused = shared.reduce((sum, one) => sum + one.refused, 0)
  }
  const utilization = byUser ? null : Math.min(1, (admitted * weight) / seconds / limit)
  const pressure = pressureOf(utilization ?? 0, refused / (admitted + refused))
  return [{ box, resource: 'rate limit', utilization, pressure }]
}

function slotUsage({ fullShare, ...slots }: Occupancy): Usage {
  // Only a connection pool rejects calls when it is full. When other resources, such as threads, are exhausted,
  // requests wait.
  const pressure = pressureOf(slots.utilization, slots.resource === 'connection pool' ? fullShare : 0)
  return { ...slots, pressure: MAX_SLOT_PRESSURE * Math.min(1, pressure) }
}

function pressureOf(utilization: number, refusedShare: number): number {
  return refusedShare > REJECTING_SHARE ? 1 + refusedShare : utilization
}
