// Measures a run over one time window. Counters are read at the start and end of the window, and all other values are
// sampled.

import { boxPlan } from '../../../../src/design/plan.ts'
import { nodeNamed } from '../../../../src/kit/index.ts'
import type { LoadRun } from '../../../../src/kit/metrics/knee.ts'
import { countUndelivered } from '../../model/calls/asyncCalls.ts'
import { isOccupied } from '../../model/logs/consumer.ts'
import { isServer } from '../../model/roles.ts'
import { busyThreadCount } from '../../model/servers/service.ts'
import type { NodeView } from '../../system.ts'
import { gauges } from '../gauges.ts'

/** A limited pool of slots. A request holds its slot even while it waits for other components. */
interface Slots {
  readonly box: string
  readonly resource: 'threads' | 'connection pool' | 'partitions' | 'consumers'
  /** The server that owns this pool. Set only if each server of the component has its own pool. */
  readonly server?: string
  readonly size: number
  readonly inUse: (nowUs: number) => number
  /** Omitted if all slots are full exactly when `inUse` reaches `size`. */
  readonly isFull?: () => boolean
}

export interface Occupancy extends Pick<Slots, 'box' | 'resource' | 'server'> {
  utilization: number
  /** The fraction of the time during which all slots were in use. */
  fullShare: number
}

/** Requests that a node's rate limiter admitted, that it refused for any reason, and that expired in its queue. */
interface Admissions {
  readonly admitted: number
  readonly refused: number
  readonly expired: number
}

export interface Measurement {
  readonly nodes: readonly NodeView[]
  readonly seconds: number
  /** The values of all gauges at the start and at the end of the window. */
  readonly before: readonly number[]
  readonly after: readonly number[]
  /** Indexed by node. */
  readonly admissions: readonly Admissions[]
  /** How much each node's backlog of captured changes grew. */
  readonly undeliveredGrowth: readonly number[]
  readonly occupancy: readonly Occupancy[]
}

/**
 * The number of samples per window. The number is prime, so that sampling does not synchronize with evenly spaced
 * requests.
 */
const SAMPLES = 2003

export function measureWindow(run: LoadRun, windowUs: number): Measurement {
  const nodes = run.nodes as readonly NodeView[]
  const before = gauges(nodes, run.nowUs)
  const earlier = nodes.map(admissionsOf)
  const undelivered = nodes.map(countUndelivered)
  const occupancy = sampleSlots(
    run,
    nodes.flatMap((node) => [...slotsOf(node, nodes), ...consumerSlotsOf(node, nodes)]),
    windowUs,
  )
  const admissions = nodes.map(admissionsOf).map(({ admitted, refused, expired }, i) => ({
    admitted: admitted - earlier[i]!.admitted,
    refused: refused - earlier[i]!.refused,
    expired: expired - earlier[i]!.expired,
  }))
  return {
    nodes,
    seconds: windowUs / 1_000_000,
    before,
    after: gauges(nodes, run.nowUs),
    admissions,
    undeliveredGrowth: nodes.map((node, i) => (countUndelivered(node) ?? 0) - (undelivered[i] ?? 0)),
    occupancy,
  }
}

function sampleSlots(run: LoadRun, slots: readonly Slots[], windowUs: number): readonly Occupancy[] {
  const fromUs = run.nowUs
  const occupancy = slots.map(({ size: _size, inUse: _inUse, isFull: _isFull, ...slot }) => ({
    ...slot,
    utilization: 0,
    fullShare: 0,
  }))
  for (let sample = 1; sample <= SAMPLES; sample++) {
    run.advanceTo(fromUs + Math.floor((windowUs * sample) / SAMPLES))
    slots.forEach(({ size, inUse, isFull }, i) => {
      const used = inUse(run.nowUs)
      occupancy[i]!.utilization += used / size / SAMPLES
      if (isFull?.() ?? used >= size) occupancy[i]!.fullShare += 1 / SAMPLES
    })
  }
  return occupancy
}

function admissionsOf(node: NodeView): Admissions {
  const memory = isServer(node) ? node.memory : null
  return {
    admitted: memory?.limits.passed ?? 0,
    refused: memory?.refused ?? 0,
    expired: memory?.expired ?? 0,
  }
}

function slotsOf(node: NodeView, nodes: readonly NodeView[]): readonly Slots[] {
  const { box, threads, calls, isServerless } = boxPlan(node)
  const slots: Slots[] = []
  if (isServer(node) && threads > 0 && !isServerless)
    slots.push({
      box,
      server: node.id,
      resource: 'threads',
      size: threads,
      inUse: () => busyThreadCount(node.memory!, boxPlan(node)),
    })
  for (const call of node.memory!.calls) {
    const { pool: size, to } = calls[call.box]!
    const callee = boxPlan(nodes.find(({ id }) => id === to[0])!).box
    const inUse = () => call.crowd?.inUse ?? call.active
    const isFull = () => (call.crowd === undefined ? call.active >= size : call.crowd.level >= 0)
    if (size > 0) slots.push({ box: callee, resource: 'connection pool', size, inUse, isFull })
  }
  for (const consumer of node.process === 'worker' ? node.memory!.consumers : [])
    for (const { part } of consumer.lanes) {
      const inUse = (nowUs: number) =>
        Number(consumer.lanes.some((lane) => lane.part === part && isOccupied(lane, nowUs)))
      slots.push({ box: consumer.box, resource: 'partitions', size: 1, inUse })
    }
  return slots
}

/**
 * Measures a consumer's utilization. A worker is idle for one round trip between jobs, but this idle time does not
 * count as spare capacity if jobs are waiting.
 */
function consumerSlotsOf(node: NodeView, nodes: readonly NodeView[]): readonly Slots[] {
  const { box, workers: size, threads } = boxPlan(node)
  if (node.process !== 'worker' || threads > 0) return []
  const { sources, workers } = node.memory!
  return sources.map(({ queue }) => {
    const { cells } = nodeNamed({ nodes }, queue, 'queue').memory!
    return { box, resource: 'consumers', size, inUse: () => (cells.waiting > 0 ? size : workers.busy) }
  })
}
