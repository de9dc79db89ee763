// Splits a load generator's requests between its flows, and counts the results of each.

import type { FlowPlan } from '../../../../src/design/flowPlan.ts'
import { MAX_RATE } from '../../../../src/design/index.ts'
import { type UsersPlan, usersPlan } from '../../../../src/design/plan.ts'
import type { Ctx, NodeView } from '../../system.ts'
import { firstTagsOf } from '../requests/flowTags.ts'
import type { RequestMetadata } from '../requests/messages.ts'
import { drawRequestMetadata, NO_FLOW } from '../requests/requestMetadata.ts'
import { noLatencies } from '../structures/latency.ts'

type Dice = Pick<Ctx<object>, 'random'>

/** A load generator's running totals for one flow. */
export interface FlowCounters {
  sent: number
  failed: number
  /** The latencies of confirmed requests. */
  readonly latencies: number[]
}

/** Multiples of this fraction fill the unit interval evenly. */
const GOLDEN_FRACTION = 0.6180339887498949

export function noFlowCounters({ flows = {} }: UsersPlan): Record<number, FlowCounters> {
  return Object.fromEntries(
    Object.keys(flows).map((flow) => [flow, { sent: 0, failed: 0, latencies: noLatencies() }]),
  )
}

/** All flows of a run, in the design's order. */
export function listFlows(nodes: readonly Pick<NodeView, 'plan'>[]): readonly FlowPlan[] {
  return Object.assign([], ...nodes.map((node) => usersPlan(node).flows))
}

type Flows = NonNullable<UsersPlan['flows']>

interface Weight {
  readonly flow: number
  readonly name: string
  readonly weight: number
  readonly hasLoad: boolean
}

/** Cached, because every request needs them. */
const knownWeights = new WeakMap<Flows, readonly Weight[]>()

function listWeights(flows: Flows): readonly Weight[] {
  const known = knownWeights.get(flows)
  if (known !== undefined) return known
  const weights = Object.entries(flows).map(([flow, { name, share, factor, load }]) => ({
    flow: Number(flow),
    name,
    weight: share * factor * (load ?? 1),
    hasLoad: load !== undefined,
  }))
  knownWeights.set(flows, weights)
  return weights
}

/** The traffic of the named flow, or of all, as a multiple of the users' rate. */
export function weightOf({ flows }: UsersPlan, only: string | null = null): number {
  if (flows === undefined) return 1
  return listWeights(flows).reduce(
    (sum, { name, weight }) => (only === null || name === only ? sum + weight : sum),
    0,
  )
}

/** The real open-loop request rate, including the spikes of single flows. */
export function realRateOf(plan: UsersPlan): number {
  return plan.rate * weightOf(plan) * (plan.load ?? 1)
}

export function realPeopleOf(plan: UsersPlan): number {
  return hasLoadFactor(plan) ? plan.people * (plan.load ?? 1) * weightOf(plan) : plan.people
}

/** The simulated request rate. Only the slider moves of a stored run are capped, as they were when it was saved. */
export function arrivalRateOf(plan: UsersPlan): number {
  const rate = (plan.rate * weightOf(plan)) / (plan.sample ?? 1)
  const loaded = rate * (plan.load ?? 1)
  return hasLoadFactor(plan) && !plan.canSample ? Math.min(MAX_RATE, loaded) : loaded
}

/** The number of simulated closed-loop users. */
export function peopleOf(plan: UsersPlan): number {
  if (plan.people === 0) return 0
  return Math.min(MAX_RATE, Math.max(1, Math.round(realPeopleOf(plan) / (plan.sample ?? 1))))
}

function hasLoadFactor({ load, flows }: UsersPlan): boolean {
  return load !== undefined || (flows !== undefined && listWeights(flows).some(({ hasLoad }) => hasLoad))
}

/** Picks the flow of the nth request. Returns null if the design has flows, but these users have none that can run. */
export function drawFlow(plan: UsersPlan, n: number, ctx: Dice): number | null {
  const { flows, arrivals } = plan
  if (flows === undefined) return NO_FLOW
  let left = weightOf(plan) * (arrivals === 'even' ? (n * GOLDEN_FRACTION) % 1 : ctx.random('flow'))
  for (const { flow, weight } of listWeights(flows)) {
    left -= weight
    if (left < 0) return flow
  }
  return null
}

export function drawFlowRequest(plan: UsersPlan, flow: number, ctx: Dice): RequestMetadata | null {
  const request = drawRequest(plan, flow, ctx)
  const { users, sample = 1 } = plan
  if (users === 0 || sample === 1) return request
  // A sampled run keeps one user in so many, each at nearly the real rate.
  const userWeight = (sample * Math.ceil(users / sample)) / users
  return { ...request, tags: { ...request!.tags, userWeight } }
}

function drawRequest(plan: UsersPlan, flow: number, ctx: Dice): RequestMetadata | null {
  if (flow === NO_FLOW) return drawRequestMetadata(plan, plan, ctx)
  const drawn = drawRequestMetadata(plan, plan.flows![flow]!, ctx)
  const tags = firstTagsOf(plan.flows![flow]!, flow, drawn?.writes === true)
  const { key, writes, user } = drawn ?? {}
  return key === undefined || writes === undefined || user !== undefined
    ? { tags, ...drawn }
    : { tags, key, writes }
}
