// The state of a design's Kafka clusters, as seen from outside.

import { boxPlan } from '../../../../src/design/plan.ts'
import { type StreamPlan, streamPlan } from '../../../../src/design/stream.ts'
import { type NodeId, nodesRunning } from '../../../../src/kit/index.ts'
import type { NodeView } from '../../system.ts'
import { committedOffsetOf } from '../logs/coordinator.ts'
import type { Stored } from '../queues/disk.ts'
import type { kafka } from './kafka.ts'
import { type Batch, logOf } from './state.ts'

export interface Cluster {
  readonly box: string
  readonly plan: StreamPlan
  readonly controller: NodeView<'controller'>
  readonly brokers: readonly NodeView<'broker'>[]
  /** The controller's record of each partition. */
  readonly states: readonly kafka.PartitionState[]
}

export function clusterOf(member: NodeView, nodes: readonly NodeView[]): Cluster {
  const plan = streamPlan(member)
  const controller = nodesRunning(nodes, 'controller').find(({ id }) => id === plan.controller)!
  const brokers = nodesRunning(nodes, 'broker').filter(({ id }) => plan.brokers.includes(id))
  return {
    box: boxPlan(member).box,
    plan,
    controller,
    brokers,
    states: Object.values(controller.disk.states),
  }
}

export function listClusters(nodes: readonly NodeView[]): Cluster[] {
  return nodesRunning(nodes, 'controller').map((node) => clusterOf(node, nodes))
}

export function listLed({ states }: Cluster, broker: NodeId): kafka.PartitionState[] {
  return states.filter(({ leader }) => leader === broker)
}

/** The log of the partition's leader or, while it is offline, of its last one. */
export function leaderLogOf({ brokers, states }: Cluster, part: number): readonly Batch[] {
  const holder = brokers.find(({ id }) => id === (states[part]?.leader ?? states[part]?.isr[0]))
  return holder ? logOf(holder.disk, part) : []
}

/** By partition, the first offset that a group has not processed. Commits are rare, so its consumers are asked first. */
export function listPositions(
  { controller, states }: Cluster,
  group: string,
  nodes: readonly NodeView[],
): number[] {
  const live: number[] = []
  for (const worker of nodesRunning(nodes, 'worker').filter((node) => boxPlan(node).box === group))
    for (const { part, next } of worker.memory?.consumers.find(({ log }) => log === controller.id)?.lanes ??
      [])
      live[part] = Math.max(live[part] ?? 0, next)
  return states.map((_, part) => live[part] ?? committedOffsetOf(controller.disk, group, part))
}

/** Finds the nth record that a broker accepted. */
export function findRecord(broker: NodeView, nth: number, nodes: readonly NodeView[]): Stored | undefined {
  const cluster = clusterOf(broker, nodes)
  return cluster.states
    .flatMap((_, part) => leaderLogOf(cluster, part))
    .map(({ $meta: { origin, records, at } }) => (origin === broker.id ? records[nth - at] : undefined))
    .find(Boolean)
}

/** The broker that holds the most batches that no other broker has, or null if all are replicated. */
export function findMostExposed({ brokers, states }: Cluster): NodeId | null {
  const counts = brokers.map((broker) =>
    states.reduce((sum, _, part) => {
      const copied = Math.max(
        0,
        ...brokers.map((other) => (other === broker ? 0 : logOf(other.disk, part).length)),
      )
      return sum + Math.max(0, logOf(broker.disk, part).length - copied)
    }, 0),
  )
  return counts.some(Boolean) ? brokers[counts.indexOf(Math.max(...counts))]!.id : null
}
