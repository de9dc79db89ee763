// Back-of-the-envelope estimates of the request rate at each component and the latency of each call. The estimates are
// optimistic, so that a warning based on them is never a false alarm.

import { max } from 'd3-array'
import type { Flow } from '../../../src/design/design.ts'
import {
  type Component,
  databaseOf,
  isCacheKind,
  isQueueKind,
  type Options,
} from '../../../src/design/index.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { S } from '../../../src/kit/util/time.ts'
import { mix } from '../model/structures/hash.ts'
import { countUnits, isReplicated, writeDelayUs } from './databases.ts'
import { callOptionsInEffect, optionsInEffect, roundTripUs, type Wired } from './defaults.ts'
import { shareOfFlow, workloadOfFlow } from './flowCalls.ts'
import { alwaysWrites, asyncModeOf, listLaterVisits, type Stop, shareOfHop, wiresOfFlow } from './wire.ts'
import { originOf, type Wire, wiresFrom, wiresTo } from './wiring.ts'

export interface Demand {
  /** Reads and writes per second. */
  readonly reads: number
  readonly writes: number
  readonly keys: number
  readonly fanOut: number
}

const NO_DEMAND: Demand = { reads: 0, writes: 0, keys: 0, fanOut: 1 }
const MAX_SINGLE_KEYS = 5_000

export function totalOf({ reads, writes }: Demand): number {
  return reads + writes
}

function scale(demand: Demand, reads: number, writes: number = reads): Demand {
  return { ...demand, reads: demand.reads * reads, writes: demand.writes * writes }
}

/** `count` keys from the rank `first` on, each of which gets about `share` of the requests. */
interface KeyRange {
  readonly first: number
  readonly count: number
  readonly share: number
}

/** The workload's Zipf distribution. The most popular keys are listed singly, and the rest in growing ranges. */
function listKeyRanges(keys: number): KeyRange[] {
  const ranges: KeyRange[] = []
  for (let first = 1; first <= keys; first += ranges.at(-1)!.count) {
    const count = first <= MAX_SINGLE_KEYS ? 1 : Math.min(keys - first + 1, Math.floor(first / 10))
    ranges.push({ first, count, share: 1 / (first + (count - 1) / 2) })
  }
  const total = ranges.reduce((sum, { count, share }) => sum + count * share, 0)
  return ranges.map((each) => ({ ...each, share: each.share / total }))
}

/** The fraction of the requests that go to the busiest of the shards or partitions that split these keys. */
export function hottestShareOf(keys: number, units: number): number {
  const loads = new Map<number, number>()
  let spread = 0
  for (const { first, count, share } of listKeyRanges(keys)) {
    const unit = mix(first) % units
    if (count === 1) loads.set(unit, (loads.get(unit) ?? 0) + share)
    else spread += (count * share) / units
  }
  return Math.max(1 / units, spread + (max(loads.values()) ?? 0))
}

/** Limits estimates to one flow. */
interface Scope {
  readonly flow: Flow
  readonly whole: Estimates
  /** A first estimate of each flow in isolation. Rate limits and caches act on the sum of all flows. */
  readonly rough: readonly Estimates[]
}

function sumOf(demands: readonly Demand[]): Demand {
  return demands.reduce(
    (sum, each) => ({
      reads: sum.reads + each.reads,
      writes: sum.writes + each.writes,
      keys: Math.max(sum.keys, each.keys),
      fanOut: Math.max(sum.fanOut, each.fanOut),
    }),
    NO_DEMAND,
  )
}

/** The demand that a hop passes on, before its share and its caches apply. */
function applyOperation(demand: Demand, wire: Wire): Demand {
  const { operation, data } = wire.connections[0]!
  const isCapture = asyncModeOf(wire) === 'changes'
  const calls = data?.operation === 'id' ? 1 / data.rangeSize : (data?.count ?? 1)
  const perS = (isCapture ? demand.writes : totalOf(demand)) * calls
  if (data?.operation === 'publish') return { ...demand, fanOut: calls }
  if (operation === 'read') return { ...demand, reads: perS, writes: 0 }
  return operation === 'write' || isCapture ? { ...demand, reads: 0, writes: perS } : demand
}

export class Estimates {
  readonly wired: Wired
  /** The estimates for each flow, on that flow's wires. */
  readonly flows: readonly Estimates[]
  private readonly scope: Scope | undefined
  private readonly options = new Map<Component, Options>()
  private readonly demands = new Map<Component, Demand>()
  private readonly latencies = new Map<Component, number>()

  constructor(wired: Wired, scope?: Scope) {
    this.wired = wired
    this.scope = scope
    this.flows = scope === undefined ? this.estimateFlows(this.estimateFlows([])) : []
  }

  private estimateFlows(rough: readonly Estimates[]): Estimates[] {
    const { design, wires } = this.wired
    return (design.flows ?? []).map((flow, i) => {
      const own = wiresOfFlow(wires, i)
      const components = [...design.components, ...listLaterVisits(own)]
      return new Estimates({ design: { ...design, components }, wires: own }, { flow, whole: this, rough })
    })
  }

  private visitsTo({ name }: Component): Stop[] {
    return this.wired.design.components.filter((each) => each.name === name)
  }

  /** Adds the demand of the other flows, and of this flow's other visits to the component. */
  private withOtherFlows(demand: Demand, stop: Stop): Demand {
    const others = (this.scope?.rough ?? []).flatMap((each) =>
      each
        .visitsTo(stop)
        .filter(({ visit }) => each.scope!.flow !== this.scope!.flow || visit !== stop.visit)
        .map((other) => each.demandOf(other)),
    )
    return sumOf([demand, ...others])
  }

  number(component: Component, key: string): number {
    if (this.scope !== undefined) return this.scope.whole.number(component, key)
    if (!this.options.has(component)) this.options.set(component, optionsInEffect(component, this.wired))
    return Number(this.options.get(component)![key] ?? 0)
  }

  /** The total capacity of all servers in req/s, or null for a component that does no work. */
  capacityOf(component: Component): number | null {
    return this.number(component, 'capacity') * countUnits(component) * this.serversPerUnit(component) || null
  }

  /**
   * A shard's capacity as a multiple of one server's capacity. Replicas add only read capacity, and only if they serve
   * reads.
   */
  serversPerUnit(component: Component): number {
    const { replication } = databaseOf(component)
    if (replication.protocol === 'quorum') return replication.nodes / replication.n
    if (replication.protocol !== 'primary-replica' || replication.readFrom === 'primary') return 1
    const demand = this.demandOf(component)
    return totalOf(demand) / Math.max(demand.writes, demand.reads / replication.replicas) || 1
  }

  /** The component's total rate limit in req/s, or null if there is no limit or the limit is per user. */
  limitOf(component: Component): number | null {
    const isShared = wiresFrom(this.wired.wires, component).some(
      ({ connections }) => connections[0]!.options.sharedLimit,
    )
    return (
      (component.options.perUser
        ? 0
        : this.number(component, 'rateLimit') * (isShared ? 1 : component.count)) || null
    )
  }

  demandOf(component: Component): Demand {
    if (this.demands.has(component)) return this.demands.get(component)!
    // This placeholder ends the recursion if the design has a cycle.
    this.demands.set(component, NO_DEMAND)
    const demand = sumOf(this.inflowsOf(component))
    this.demands.set(component, demand)
    return demand
  }

  private inflowsOf(component: Component): Demand[] {
    if (this.flows.length > 0)
      return this.flows.flatMap((flow) => flow.visitsTo(component).map((stop) => flow.demandOf(stop)))
    if (component.kind !== 'users')
      return wiresTo(this.wired.wires, component).map((wire) => this.flowOf(wire, component))
    return this.scope === undefined || this.scope.flow.from === component.name
      ? [this.workloadOf(component)]
      : []
  }

  /** The steady-state hit rate: a key misses once after each write and once per TTL. */
  hitRateOf(cache: Component, demand: Demand = this.demandOf(cache)): number {
    const entries = this.number(cache, 'entries') * cache.count || demand.keys
    const expiries = S / this.number(cache, 'ttlUs')
    const writes = optionsInEffect(cache, this.wired).writePolicy === 'aside' ? demand.writes : 0
    const reachable = listKeyRanges(demand.keys).reduce((sum, { first, count, share }) => {
      const cached = Math.max(0, Math.min(count, entries - first + 1))
      return sum + (cached * share * share * demand.reads) / (share * (demand.reads + writes) + expiries)
    }, 0)
    return Math.min(reachable, Number(cache.options.hitRate ?? 1))
  }

  /** The mean latency of a call, assuming no queueing and no cache misses. */
  latencyUs(wire: Wire): number {
    const isFar =
      wire.targets.every(({ placement }) => placement.length === 1) &&
      wire.from.placement.length === 1 &&
      wire.targets.length === 1
    return (
      (isFar ? roundTripUs(wire, this.wired.design) : 0) +
      Math.min(...wire.targets.map((target) => this.responseUs(target)))
    )
  }

  /**
   * The latency of a write to a replicated database or Kafka, from whichever of the caller's regions has the highest latency.
   * Returns 0 if the call makes no such writes.
   */
  writeLatencyUs(wire: Wire): number {
    const target = wire.targets[0]!
    if (!hasBrokers(target) && (!isReplicated(target) || this.flowOf(wire, target).writes === 0)) return 0
    const { placement } = wire.from
    const origins = placement.length > 0 ? placement.map(({ region }) => region) : [null]
    const delaysUs = origins.map((origin) => writeDelayUs(target, origin, this.wired.design))
    return this.responseUs(target) + Math.max(...delaysUs)
  }

  responseUs(component: Component): number {
    const visitsUs = this.flows.flatMap((flow) =>
      flow
        .visitsTo(component)
        .filter((stop) => wiresTo(flow.wired.wires, stop).length > 0)
        .map((stop) => flow.responseUs(stop)),
    )
    if (visitsUs.length > 0) return Math.min(...visitsUs)
    if (this.latencies.has(component)) return this.latencies.get(component)!
    this.latencies.set(component, 0)
    const isAwaited = ({ role, connections: [call] }: Wire) =>
      (role === 'call' || role === 'balanced') &&
      !isCacheKind(component.kind) &&
      !call!.isAsync &&
      !['optional', 'share', 'operations', 'leaseOnly'].some((key) => key in call!.options)
    const steps: number[] = []
    for (const wire of wiresFrom(this.wired.wires, component).filter(isAwaited))
      steps[wire.step] = Math.max(steps[wire.step] ?? 0, this.latencyUs(wire))
    const ownUs = this.number(component, 'serviceUs') + this.number(component, 'latencyUs')
    const us = steps.reduce((sum, each) => sum + each, ownUs)
    this.latencies.set(component, us)
    return us
  }

  private workloadOf(users: Component): Demand {
    const closed =
      (this.number(users, 'concurrentUsers') * S) /
      Math.max(1_000, this.number(users, 'thinkUs') + this.responseUs(users))
    const { design } = this.wired
    const own = this.scope && workloadOfFlow(design, this.scope.flow)
    const option = (key: 'rate' | 'keys' | 'writes') => own?.[key] ?? this.number(users, key)
    const share = this.scope && closed > 0 ? shareOfFlow(design, this.scope.flow) : 1
    const perS = (option('rate') + closed * share) * users.count
    const keys = option('keys')
    const writes = keys === 0 ? 0 : option('writes')
    return { reads: perS * (1 - writes), writes: perS * writes, keys, fanOut: this.number(users, 'fanOut') }
  }

  private outflowOf(wire: Wire): Demand {
    const component = wire.from
    const demand = this.demandOf(component)
    const total = this.withOtherFlows(demand, component)
    const admitted = scale(
      demand,
      Math.min(1, (this.limitOf(component) ?? Number.POSITIVE_INFINITY) / (totalOf(total) || 1)),
    )
    if (isQueueKind(component.kind)) return { ...scale(admitted, demand.fanOut), fanOut: 1 }
    return isCacheKind(component.kind) && !asyncModeOf(wire) && !wire.connections.some(alwaysWrites)
      ? scale(
          admitted,
          1 - this.hitRateOf(component, total),
          component.options.writePolicy === 'back' ? 0 : 1,
        )
      : admitted
  }

  private flowOf(wire: Wire, target: Component): Demand {
    const { from, role, targets, connections } = wire
    const { wires } = this.wired
    if (role === 'fallback' || connections[0]!.options.leaseOnly) return NO_DEMAND
    const outflow = applyOperation(this.outflowOf(wire), wire)
    const servers = (all: readonly Component[]) => all.reduce((sum, { count }) => sum + count, 0)
    // The consumers of a queue compete for its jobs, whereas each consumer of a log gets all records.
    if (role === 'consume') {
      const capacities = wiresFrom(wires, from).map((each) => this.capacityOf(each.targets[0]!) ?? 0)
      return scale(
        outflow,
        from.kind === 'log'
          ? 1
          : (this.capacityOf(target) ?? 0) / (capacities.reduce((a, b) => a + b, 0) || 1),
      )
    }
    const options = callOptionsInEffect(wire, connections[targets.indexOf(target)]!)
    const isEven = role === 'balanced' && !connections.some((connection) => 'share' in connection.options)
    const share = isEven ? target.count / servers(targets) : Number(options.share) / this.totalShareOf(wire)
    const lookups =
      role === 'miss'
        ? wiresFrom(wires, from).filter((each) => each.role === 'lookup' && originOf(each, wires) === wire)
        : []
    const missRate = Math.min(
      1,
      ...lookups.map(
        (lookup) => 1 - this.hitRateOf(lookup.targets[0]!, this.withOtherFlows(outflow, lookup.targets[0]!)),
      ),
    )
    const { operation, leadsToWrite } = connections[0]!
    const only = operation === undefined ? options.operations : 'all'
    const writeShare = only === 'reads' ? 0 : share
    return scale(outflow, leadsToWrite ? writeShare : only === 'writes' ? 0 : share * missRate, writeShare)
  }

  /** A flow's requests are split between only its own targets, whatever their weights add up to. */
  private totalShareOf(wire: Wire): number {
    if (this.scope === undefined || shareOfHop(wire) < 1) return 1
    const shares = wire.connections.map((call) => Number(callOptionsInEffect(wire, call).share))
    return shares.reduce((a, b) => a + b, 0) || 1
  }
}
