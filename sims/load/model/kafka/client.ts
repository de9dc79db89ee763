// What a Kafka client knows: the leader of each partition and, in a producer, the sequence numbers in flight.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { StreamPlan } from '../../../../src/design/stream.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import { type CallAttempt, type CallAttempts, findAttempt } from '../calls/attempts.ts'
import { placeKey } from '../sampling/keys.ts'
import type { Leaders, PartitionLeader, ProduceHeader } from './messages.ts'

export interface Producer {
  readonly leaders: PartitionLeader[]
  /** By partition, the call numbers in the order of their sequence numbers, which start at `firstOpen`. */
  readonly windows: { firstOpen: number; readonly calls: number[] }[]
  isWatching: boolean
  readonly tiers?: readonly number[]
}

/** A client starts with the leaders that the controller chooses for a new topic. */
export function initialLeaders({ brokers, partitions }: StreamPlan): PartitionLeader[] {
  return Array.from({ length: partitions }, (_, part) => ({
    leader: brokers[part % brokers.length]!,
    epoch: 1,
  }))
}

export function createProducer(stream: StreamPlan): Producer {
  const leaders = initialLeaders(stream)
  const windows = leaders.map(() => ({ firstOpen: 0, calls: [] }))
  return { leaders, windows, isWatching: false, ...(stream.tiers && { tiers: stream.tiers }) }
}

export function refreshLeaders({ brokers }: StreamPlan, ctx: Pick<Ctx<object>, 'send'>): void {
  for (const broker of brokers) ctx.send(broker, { type: 'FindLeaders' })
}

/** Returns the partitions with a new leader epoch. An offline partition keeps its last leader. */
export function mergeLeaders(known: PartitionLeader[], { leaders }: Leaders): number[] {
  const moved = [...leaders.keys()].filter(
    (part) => leaders[part]!.leader !== null && leaders[part]!.epoch > known[part]!.epoch,
  )
  for (const part of moved) known[part] = leaders[part]!
  return moved
}

/** The index of the cluster that a server belongs to, or -1. A balancer's targets can include other servers. */
export function streamIndexOf({ streams }: CallPlan, server: NodeId | undefined): number {
  return streams?.findIndex(({ brokers }) => brokers.includes(server!)) ?? -1
}

/** Replaces a broker with the leader of the key's partition. */
export function routeToLeader(
  producers: readonly Producer[],
  plan: CallPlan,
  server: number,
  key: number,
): number {
  const producer = producers[streamIndexOf(plan, plan.to[server])]
  if (producer === undefined) return server
  const { leaders, tiers } = producer
  return plan.to.indexOf(leaders[placeKey(key, leaders.length, tiers)]!.leader!)
}

/** An attempt keeps its sequence number when it is resent. */
export function assignSequence(
  { windows, tiers }: Producer,
  tries: CallAttempts,
  { c }: CallAttempt,
  key: number,
): ProduceHeader {
  const part = placeKey(key, windows.length, tiers)
  const open = windows[part]!
  const { calls } = open
  for (; calls.length > 0 && findAttempt(tries, calls[0]!) === null; open.firstOpen++) calls.shift()
  if (!calls.includes(c)) calls.push(c)
  return { part, sequence: open.firstOpen + calls.lastIndexOf(c), firstOpen: open.firstOpen }
}
