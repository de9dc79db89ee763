// Resolves the hops that a node makes for a request. Without flows, each of the node's calls is one hop.

import type { FlowHopPlan } from '../../../../src/design/flowPlan.ts'
import { boxPlan, type CallPlan, cachePlan, type HopPlan } from '../../../../src/design/plan.ts'
import type { Plan } from '../../../../src/kit/index.ts'
import { legOf, NO_FLOW } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'
import { withEveryField } from './hopShape.ts'

export interface Hop extends CallPlan, FlowHopPlan {
  /** The index of the call's state in the node's memory. */
  readonly call: number
  /** True if only a request's action can make it skip this hop. */
  readonly isUnconditional: boolean
  /** The keyspaces of the calling node, if that is a cache. */
  readonly ownKeyspaces: number | undefined
}

type PlannedHop = Omit<Hop, 'isUnconditional' | 'ownKeyspaces'>

interface Planned {
  readonly plan: Plan
}

/** The step of a cache's fire-and-forget hops. They start on arrival, because a hit makes no other calls. */
export const ON_ARRIVAL = -1

interface Resolved extends Planned {
  readonly lists: readonly (readonly Hop[])[]
}

const resolvedPlans = new WeakMap<Plan, Resolved>()
/** The latest lookup. A node asks for its hops many times in one event. */
let latest: Resolved = { plan: {}, lists: [] }
const NO_HOPS: readonly Hop[] = []

export function hopsIn({ plan }: Planned, leg: number): readonly Hop[] {
  if (plan !== latest.plan) latest = resolvedPlans.get(plan) ?? resolve(plan)
  return latest.lists[leg - NO_FLOW] ?? NO_HOPS
}

export function hopsOf({ leg }: Job, node: Planned): readonly Hop[] {
  return hopsIn(node, leg)
}

function resolve(plan: Plan): Resolved {
  const resolved = {
    plan,
    lists: resolveHops({ plan }).map((hops) => hops.map((hop) => classify(hop, plan))),
  }
  resolvedPlans.set(plan, resolved)
  return resolved
}

function classify(hop: PlannedHop, plan: Plan): Hop {
  const { share, only, unlessHit, onlyIfDown, lease, asyncMode } = hop
  const isUnconditional =
    share === 1 &&
    only === undefined &&
    !unlessHit &&
    !onlyIfDown &&
    lease !== 'only' &&
    asyncMode !== 'changes'
  return withEveryField({ ...hop, isUnconditional, ownKeyspaces: cachePlan({ plan }).keyspaces })
}

function resolveHops(node: Planned): PlannedHop[][] {
  const { calls, hops = [] } = boxPlan(node)
  const plain = Object.entries(calls).map(([box, plan], call) => ({ ...plan, box, call }))
  const shared = new Map(
    plain.map(({ only: _only, cache: _cache, unlessHit: _hit, onlyIfDown: _down, ...call }) => [
      call.box,
      call,
    ]),
  )
  return [
    plain,
    ...hops.map((own) => own.flatMap(expandFanOut).map((hop) => ({ ...shared.get(hop.box)!, ...hop }))),
  ]
}

/** A fan-out is one parallel hop per item, unless a queue makes the jobs. */
function expandFanOut(hop: HopPlan): HopPlan[] {
  const { data, pathId = 0 } = hop
  if (data === undefined || data.count === 1 || data.operation === 'publish') return [hop]
  return Array.from({ length: data.count }, (_, item) => ({
    ...hop,
    pathId: pathId + item,
    data: { ...data, item },
  }))
}

export function cacheBitsOf(job: Job, { data }: Hop): number {
  return data?.item === undefined ? job.cacheBits : (job.itemCacheBits?.[data.item] ?? 0)
}

export function setCacheBit(job: Job, hop: Hop): void {
  const bits = cacheBitsOf(job, hop) | hop.cache!.bit
  if (hop.data?.item === undefined) job.cacheBits = bits
  else job.itemCacheBits = Object.assign(job.itemCacheBits ?? {}, { [hop.data.item]: bits })
}

/** Whether a queue or log delivers the leg's jobs to the consumer with this call index. */
export function isSubscribed(queue: Planned, leg: number, consumer: number): boolean {
  return leg === NO_FLOW || hopsIn(queue, leg).some(({ call }) => call === consumer)
}

/** The leg of a job at its consumer, or undefined on a first visit. */
export function legAtConsumer(
  queue: Planned,
  { about }: Pick<Job, 'about'>,
  consumer: number,
): number | undefined {
  return hopsIn(queue, legOf(about)).find(({ call }) => call === consumer)?.legs?.[0]
}

/** Whether the hop writes its key for this request. */
export function isWriteHop({ about, leg }: Job, { operation, leadsToWrite }: Hop): boolean {
  if (leg === NO_FLOW) return about?.writes === true
  return leadsToWrite ?? (operation ?? about!.tags!.operation) === 'write'
}
