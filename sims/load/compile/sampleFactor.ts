// Chooses how many real requests each simulated one stands for. Documents do not store the choice, so it is frozen.

import { max, sum } from 'd3-array'
import type { DataStep } from '../../../src/design/flowPlan.ts'
import type { Design } from '../../../src/design/index.ts'
import { MAX_UNSAMPLED_RATE } from '../../../src/design/limits.ts'
import { listOfferedLoads, type OfferedLoad, offeredRateOf } from '../../../src/design/offeredLoad.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { countFanOut } from '../model/actions/population.ts'
import { maxSimulatedPartitionsOf } from './streams.ts'

/** It leaves room for a tenfold spike. */
export const SAMPLED_RATE = 2_000
/** However costly a request is, fewer would say too little. */
const MIN_SAMPLED_RATE = 100
export const MAX_SIMULATED_PEOPLE = 10_000
/** A request makes a few calls anyway, and only those beyond count as extra work. */
const ORDINARY_CALLS = 4
/** Leaves room for the hottest partitions, which stand for fewer than the others. */
const PARTITION_MARGIN = 1.25
const ROUND_STEPS = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10]

/** Returns 1 if every request is simulated. A slice runs as it was released. */
export function chooseSample(design: Design): number {
  if (design.slice > 1) return 1
  if (design.sample !== undefined) return design.sample
  const people = max(design.components, ({ options }) => Number(options.concurrentUsers ?? 0)) ?? 0
  const crowding =
    max(design.components, (each) => Number(each.options.partitions ?? 0) / maxSimulatedPartitionsOf(each)) ??
    0
  const forLoad = Math.max(factorForRate(design), people / MAX_SIMULATED_PEOPLE)
  return forLoad <= 1 && crowding <= 1 ? 1 : roundSample(Math.max(forLoad, crowding * PARTITION_MARGIN))
}

function factorForRate(design: Design): number {
  const perS = offeredRateOf(design)
  if (perS <= MAX_UNSAMPLED_RATE) return 1
  return Math.min(workRateOf(design) / SAMPLED_RATE, perS / MIN_SAMPLED_RATE)
}

/** The work of simulating the design's mean request, as a multiple of an ordinary one's. */
export function costPerRequestOf(design: Design): number {
  return Math.min(workRateOf(design) / offeredRateOf(design) || 1, SAMPLED_RATE / MIN_SAMPLED_RATE)
}

function workRateOf(design: Design): number {
  return sum(listOfferedLoads(design), (load) => load.perS * Math.max(1, fanOutOf(load) / ORDINARY_CALLS))
}

function fanOutOf({ users, flow }: OfferedLoad): number {
  const action = flow === null ? undefined : actionOf(flow)
  const calls = sum(flow?.hops ?? [], ({ options }) =>
    action && options?.each ? countFanOut(action, options.each as DataStep['each']) : 0,
  )
  return Math.max(calls, Number(users.options.fanOut ?? 1))
}

/** Rounds up to a whole number that reads well, such as 25 or 400. */
export function roundSample(factor: number): number {
  let unit = 1
  while (unit * 10 < factor) unit *= 10
  return ROUND_STEPS.map((step) => step * unit).find((each) => each >= factor && Number.isInteger(each))!
}
