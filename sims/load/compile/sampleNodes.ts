// Tells the nodes of a sampled run what they stand for. Everything else in their plans keeps its real value.

import { mean, min, rollup, sum } from 'd3-array'
import {
  boxPlan,
  type CallPlan,
  cachePlan,
  scalerPlan,
  type TakePlan,
  usersPlan,
} from '../../../src/design/plan.ts'
import type { StreamPlan } from '../../../src/design/stream.ts'
import { MS, type Plan, type ScenarioNode } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { chooseKeyGroups } from '../model/sampling/keys.ts'
import { isReplicated, listNodes } from './databases.ts'
import { isAutoscaled, roundTripUs, type Wired } from './defaults.ts'
import type { Layout } from './sampleLayout.ts'

interface Member {
  readonly layout: Layout
  readonly standsFor: number
}

type Members = ReadonlyMap<string, Member>

/** `wired` is the simulated design, from which the nodes were built. */
export function markSampled(
  nodes: readonly ScenarioNode[],
  layouts: readonly Layout[],
  sample: number,
  wired: Wired,
): readonly ScenarioNode[] {
  const members = new Map(layouts.flatMap(listMembers))
  const marked = nodes.map((node) => {
    const member = members.get(node.id)
    const own =
      member === undefined ? markHelper(node, members) : markMember(node.plan!, member, members, wired)
    return { ...node, plan: { ...node.plan, ...own } as Plan }
  })
  return withSample(marked, sample)
}

/** Makes any nodes simulate one request in `sample`. It must not be lower than the factor that they were built for. */
export function withSample(nodes: readonly ScenarioNode[], sample: number): readonly ScenarioNode[] {
  const planOf = ({ plan = {} }: ScenarioNode) => boxPlan({ plan })
  const calls = nodes.flatMap((node) => Object.values(planOf(node).calls))
  const keyed = new Set(calls.flatMap(({ choose, to }) => (choose === 'key' ? to : [])))
  const servers = rollup(
    nodes.filter(({ joinsLater }) => !joinsLater).map(planOf),
    (plans) => sum(plans, ({ standsFor = 1 }) => standsFor),
    ({ box }) => box,
  )
  const keyGroups = chooseKeyGroups(sample, countRequestsPerTtl(nodes) / sample)
  return nodes.map((node) => {
    const isSplit = node.process === 'cache' && keyed.has(node.id)
    return {
      ...node,
      plan: {
        ...node.plan,
        sample,
        keyGroups,
        ...(isSplit && { splitOver: servers.get(planOf(node).box)! }),
      },
    }
  })
}

/** The real requests during the shortest TTL. */
function countRequestsPerTtl(nodes: readonly ScenarioNode[]): number {
  const users = nodes.flatMap(({ process, plan = {} }) => (process === 'users' ? usersPlan({ plan }) : []))
  const perS = sum(users, ({ rate, people, thinkUs }) => rate + (people * S) / Math.max(MS, thinkUs))
  const ttlUs = min(nodes, ({ process, plan = {} }) =>
    process === 'cache' ? cachePlan({ plan }).ttlUs : undefined,
  )
  return ttlUs === undefined ? Infinity : (perS * ttlUs) / S
}

function listMembers(layout: Layout): [string, Member][] {
  const { simulated, units } = layout
  return listNodes(simulated).map(({ id, shard }, i) => [
    id,
    { layout, standsFor: units[isReplicated(simulated) ? shard : i] ?? 1 },
  ])
}

function isFleet({ real, units }: Layout): boolean {
  return isAutoscaled(real) && units.length > 0
}

/** An autoscaler counts real servers. A backup restores shards in parallel, so it stands for their mean. */
function markHelper({ process, plan = {} }: ScenarioNode, members: Members): object {
  const [first] = process === 'scaler' ? scalerPlan({ plan }).to : (plan.sources as string[][]).flat()
  const { layout } = members.get(first!)!
  if (process === 'scaler') return isFleet(layout) ? { max: layout.real.count } : {}
  return { standsFor: mean(layout.units) ?? 1 }
}

function markMember(plan: Plan, { layout, standsFor }: Member, members: Members, wired: Wired): object {
  const { real, partitions } = layout
  const { calls, scaled } = boxPlan({ plan })
  const takes = plan.takes as unknown as Readonly<Record<string, TakePlan>> | undefined
  return {
    standsFor,
    calls: mapValues(calls, (call) => markCall(call, members)),
    ...(takes && { takes: mapValues(takes, (take) => markTake(take, real.name, members, wired)) }),
    ...(partitions && { tiers: partitions }),
    ...(plan.stream && { stream: markStream(plan.stream as unknown as StreamPlan, members) }),
    ...(isFleet(layout) && { scaled: { ...scaled, minServers: Number(real.options.minServers ?? 1) } }),
  }
}

function markCall(call: CallPlan, members: Members): CallPlan {
  const { to, groups, streams } = call
  const tiersAt = (first: number) => {
    const { units } = members.get(to[first]!)!.layout
    return units.length === 0 ? {} : { tiers: units }
  }
  return {
    ...call,
    ...spreadLoad(call, members),
    ...(groups && { groups: groups.map((group) => ({ ...group, ...tiersAt(group.first) })) }),
    ...(streams && { streams: streams.map((stream) => markStream(stream, members)) }),
  }
}

/** A node that stands for more servers than another must get more of the requests. */
function spreadLoad({ to, weights }: CallPlan, members: Members): Partial<CallPlan> {
  const targets = to.map((id) => members.get(id)!)
  const sizes = targets.map(({ standsFor }) => standsFor)
  if (sizes.every((size) => size === sizes[0])) return {}
  if (weights === undefined) return { tiers: sizes }
  return {
    weights: targets.map(({ layout, standsFor }, i) => (weights[i]! * standsFor) / (mean(layout.units) ?? 1)),
  }
}

function markStream<Stream extends StreamPlan>(stream: Stream, members: Members): Stream {
  const { partitions } = members.get(stream.controller)!.layout
  return partitions === undefined ? stream : { ...stream, tiers: partitions }
}

function markTake(take: TakePlan, consumer: string, members: Members, { design, wires }: Wired): TakePlan {
  const { real, partitions } = members.get(take.from[0]!)!.layout
  const wire = wires.find(({ from, targets }) => from.name === real.name && targets[0]!.name === consumer)!
  return {
    ...take,
    roundTripUs: wire.from.placement.length === 1 ? roundTripUs(wire, design) : 0,
    ...(partitions && { tiers: partitions }),
    ...(take.stream && { stream: markStream(take.stream, members) }),
  }
}

function mapValues<T>(record: Readonly<Record<string, T>>, change: (value: T) => T): Record<string, T> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]))
}
