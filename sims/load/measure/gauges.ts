// Encodes the gauges of all nodes as one row of numbers per sample. Running totals only grow, so subtracting two rows
// gives the activity between the two samples. A crash resets a node's totals. In a sampled run, the totals count sampled
// requests, and the row has the factor that was in effect.

import { sum } from 'd3-array'
import { boxPlan, scalerPlan } from '../../../src/design/plan.ts'
import type { CacheMemory } from '../model/caching/cache.ts'
import { clusterOf } from '../model/kafka/status.ts'
import { isServer } from '../model/roles.ts'
import { sampleOf, serversBehind } from '../model/sampling/weight.ts'
import { queuedRequestCount, type ServiceMemory } from '../model/servers/service.ts'
import { busyUsAt } from '../model/servers/work.ts'
import { noLatencies } from '../model/structures/latency.ts'
import type { NodeView } from '../system.ts'
import { groupLagsOf } from './backlog/lag.ts'
import { countFlowGauges, flowGauges } from './flowStats.ts'

const LATENCY_BUCKETS = noLatencies().length
const USERS = { wanted: 0, inTime: 1, failed: 2, sample: 3, latencies: 4 } as const
const BOX = { came: 0, served: 1, busyUs: 2, waiting: 3 } as const
/** The offsets of the cache-specific gauges, which come after the gauges common to all servers. */
const CACHE = { hits: 4, misses: 5, outdatedFills: 6 } as const
const WIRE = { asked: 0, again: 1, bad: 2 } as const
const SIZES = { users: 4 + LATENCY_BUCKETS, box: 4, cache: 3, wire: 3, scaler: 2 } as const

type Planned = Pick<NodeView, 'id' | 'plan'> & { readonly process: string }

/** A node's own gauges, or those of its wire to one server. `age` counts the servers that had to join first. */
interface Slot {
  readonly node: number
  readonly age: number
  readonly wire?: { readonly call: number; readonly box: string; readonly server: number }
}

/** What a server adds by joining comes last, so that an offset means the same in all rows of a run. */
function listSlots(nodes: readonly Planned[]): Slot[] {
  const joined = nodes.filter((node) => boxPlan(node).hasJoined).map(({ id }) => id)
  const slots: Slot[] = []
  nodes.forEach((one, node) => {
    const age = joined.indexOf(one.id) + 1
    slots.push({ node, age })
    Object.entries(boxPlan(one).calls).forEach(([box, { to }], call) => {
      for (const [server, id] of to.entries())
        slots.push({ node, age: Math.max(age, joined.indexOf(id) + 1), wire: { call, box, server } })
    })
  })
  return joined.length === 0 ? slots : slots.sort((a, b) => a.age - b.age)
}

export function gauges(nodes: readonly NodeView[], nowUs: number): readonly number[] {
  const row = flowGauges(nodes)
  for (const { node: index, wire } of listSlots(nodes)) {
    const node = nodes[index]!
    if (wire === undefined) addNode(row, node, nodes, nowUs)
    else {
      const { asked = 0, again = 0, bad = 0 } = node.memory?.calls[wire.call]?.servers[wire.server] ?? {}
      row.push(asked, again, bad)
    }
  }
  return row
}

function addNode(row: number[], node: NodeView, nodes: readonly NodeView[], nowUs: number): void {
  if (node.process === 'users') addUsers(row, node)
  else if (node.process === 'queue') addQueue(row, node)
  else if (node.process === 'log' || node.process === 'controller') addLog(row, node, nodes)
  // The controller's gauges cover its whole cluster.
  else if (node.process === 'broker') addZeros(row, SIZES.box)
  else if (node.process === 'scaler') addScaler(row, node, nodes)
  else addBox(row, node.memory, nowUs)
  if (node.process === 'cache') addCache(row, node.memory)
}

function addUsers(row: number[], node: NodeView<'users'>): void {
  const { wanted = 0, inTime = 0, failed = 0, latencies = noLatencies() } = node.memory ?? {}
  row.push(wanted, inTime, failed, sampleOf(node), ...latencies)
}

function addBox(row: number[], memory: ServiceMemory | null, nowUs: number): void {
  if (memory === null) return addZeros(row, SIZES.box)
  const { came, served, workers } = memory
  row.push(came, served, busyUsAt(workers, nowUs), queuedRequestCount(memory))
}

function addCache(row: number[], memory: CacheMemory | null): void {
  row.push(memory?.hits ?? 0, memory?.misses ?? 0, memory?.outdatedFills ?? 0)
}

/** Appends the desired server count and the number of servers that are serving traffic. */
function addScaler(row: number[], { memory, plan }: NodeView<'scaler'>, nodes: readonly NodeView[]): void {
  const scaler = memory
  const { to } = scalerPlan({ plan })
  const serving = nodes.filter(isServer).filter(({ id, memory }) => to.includes(id) && memory?.power === 'on')
  row.push(scaler?.servers ?? 0, Math.round(sum(serving, (node) => serversBehind(node, node.memory))))
}

/** Appends the numbers of jobs enqueued, completed and waiting to the gauge row. */
function addQueue(row: number[], { disk, memory }: NodeView<'queue'>): void {
  const { jobs, done } = disk
  const queue = memory
  row.push(jobs.length, done.length, 0, queue?.cells.waiting ?? 0)
}

/**
 * Appends the number of records in the log, the number that all groups have processed, and the largest consumer lag.
 */
function addLog(row: number[], log: NodeView<'log' | 'controller'>, nodes: readonly NodeView[]): void {
  const records =
    log.process === 'log'
      ? log.disk.jobs.length
      : clusterOf(log, nodes).brokers.reduce((sum, { disk }) => sum + disk.accepted, 0)
  const lag = Math.max(0, ...groupLagsOf(log, nodes).map(({ all }) => all))
  row.push(records, Math.max(0, records - lag), 0, lag)
}

function addZeros(row: number[], count: number): void {
  for (let i = 0; i < count; i++) row.push(0)
}

/** The offset (`at`) at which each node's gauges start within a row of gauge values. */
export interface GaugeOffsets {
  readonly users: readonly { readonly node: number; readonly at: number }[]
  readonly boxes: readonly { readonly node: number; readonly at: number }[]
  /** Caches, which are also listed in `boxes`. */
  readonly caches: readonly { readonly node: number; readonly at: number }[]
  /**
   * The offset of each autoscaler's gauges: the desired server count at `at`, followed by the number of servers in
   * service.
   */
  readonly scalers: readonly { readonly node: number; readonly at: number }[]
  readonly wires: readonly {
    readonly node: number
    readonly box: string
    readonly server: number
    readonly at: number
  }[]
}

export function gaugeOffsetsOf(nodes: readonly Planned[]): GaugeOffsets {
  const users: { node: number; at: number }[] = []
  const boxes: { node: number; at: number }[] = []
  const caches: { node: number; at: number }[] = []
  const scalers: { node: number; at: number }[] = []
  const wires: { node: number; box: string; server: number; at: number }[] = []
  let at = countFlowGauges(nodes)
  for (const { node, wire } of listSlots(nodes)) {
    if (wire !== undefined) {
      wires.push({ node, box: wire.box, server: wire.server, at })
      at += SIZES.wire
      continue
    }
    const one = nodes[node]!
    const kind = one.process === 'users' || one.process === 'scaler' ? one.process : 'box'
    const own = { users, scaler: scalers, box: boxes }[kind]
    own.push({ node, at })
    if (one.process === 'cache') caches.push({ node, at })
    at += SIZES[kind] + (one.process === 'cache' ? SIZES.cache : 0)
  }
  return { users, boxes, caches, scalers, wires }
}

export function requestGauges(nodes: readonly NodeView[]) {
  return gaugeOffsetsOf(nodes).users.map(({ node, at }) => ({
    node: nodes[node]!.id,
    sent: at + USERS.wanted,
    succeeded: at + USERS.inTime,
    failed: at + USERS.failed,
  }))
}

type Row = readonly number[]

/**
 * Returns how much a counter increased between two rows. If a crash reset the counter, the increase is measured from 0.
 */
function increaseOf(before: Row, now: Row, at: number): number {
  const [from = 0, to = 0] = [before[at], now[at]]
  return to >= from ? to - from : to
}

export function usersBetween(before: Row, now: Row, at: number) {
  const latencies = Array.from({ length: LATENCY_BUCKETS }, (_, i) =>
    increaseOf(before, now, at + USERS.latencies + i),
  )
  return {
    wanted: increaseOf(before, now, at + USERS.wanted),
    inTime: increaseOf(before, now, at + USERS.inTime),
    failed: increaseOf(before, now, at + USERS.failed),
    latencies,
    sample: now[at + USERS.sample] ?? 1,
  }
}

export function boxBetween(before: Row, now: Row, at: number) {
  return {
    came: increaseOf(before, now, at + BOX.came),
    served: increaseOf(before, now, at + BOX.served),
    busyUs: increaseOf(before, now, at + BOX.busyUs),
    waiting: now[at + BOX.waiting] ?? 0,
  }
}

export function cacheBetween(before: Row, now: Row, at: number) {
  return {
    hits: increaseOf(before, now, at + CACHE.hits),
    misses: increaseOf(before, now, at + CACHE.misses),
    outdatedFills: increaseOf(before, now, at + CACHE.outdatedFills),
  }
}

export function wireBetween(before: Row, now: Row, at: number) {
  return {
    asked: increaseOf(before, now, at + WIRE.asked),
    again: increaseOf(before, now, at + WIRE.again),
    bad: increaseOf(before, now, at + WIRE.bad),
  }
}
