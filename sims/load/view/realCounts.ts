// Shows what a node has counted as a real number. A run that simulates everything shows its counts exactly.

import { boxPlan } from '../../../src/design/plan.ts'
import { pluralize } from '../../../src/kit/index.ts'
import { formatEstimate } from '../../../src/kit/util/estimate.ts'
import { countPartitions } from '../measure/sampling.ts'
import { isServer } from '../model/roles.ts'
import { crowdWeightOf, sampleOf } from '../model/sampling/weight.ts'
import type { NodeView } from '../system.ts'

/** A count at one instant jumps by a whole sample factor, so a smaller one says little. */
const MIN_COUNTED = 5

export function isSampled(node: NodeView): boolean {
  return boxPlan(node).sample !== undefined
}

/** What one of the real servers behind the node would have counted. */
export function perServer(node: NodeView, counted: number): number {
  return counted * crowdWeightOf(node, isServer(node) ? node.memory : null)
}

export function isTooFew(node: NodeView, counted: number): boolean {
  return counted < MIN_COUNTED && perServer(node, 1) > 1
}

/** Formats a number that is already real. */
export function formatReal(node: NodeView, real: number): string {
  return isSampled(node) ? formatEstimate(real) : String(Math.round(real))
}

export function formatPerServer(node: NodeView, counted: number): string {
  return formatReal(node, perServer(node, counted))
}

/** Formats a number that is already real, with its noun: "1.2M records". */
export function pluralizeReal(node: NodeView, real: number, thing: string): string {
  return isSampled(node) && real > 1
    ? `${formatEstimate(real)} ${thing}s`
    : pluralize(Math.round(real), thing)
}

/** The lag of each real partition behind a simulated one. */
export function toPartitionLag(log: NodeView, lag: number, part: number): number {
  return Math.round(perServer(log, lag) / countPartitions(log, [part]))
}

/** Lost writes keep their count in the sample. */
export function describeLost(node: NodeView, lost: number, thing = 'acknowledged write'): string {
  return sampleOf(node) > 1 ? `${pluralize(lost, 'sampled write')} lost` : `${pluralize(lost, thing)} lost`
}
