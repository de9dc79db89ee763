// An event log that runs on Kafka brokers: its options with their defaults, their validation, and its plans.

import type { NodeId, Plan } from '../kit/index.ts'
import type { Component, Options } from './design.ts'
import { BROKER_OPTIONS, replicationFactorOf } from './options/brokers.ts'
import { defaultsOf } from './options/spec.ts'

export type StreamPlan = Omit<ReturnType<typeof streamOptionsOf>, 'brokers'> & {
  readonly brokers: readonly NodeId[]
  readonly controller: NodeId
  readonly partitions: number
  /** If the partitions are a sample, the number of real ones that each stands for. */
  readonly tiers?: readonly number[]
  readonly replicationFactor: number
  /** The longest round trip between two brokers, due to their regions. */
  readonly roundTripUs: number
}

export type ProducerPlan = StreamPlan & {
  /** If a call takes longer than this, the producer refreshes its metadata. */
  readonly probeUs: number
}

export function streamPlan({ plan }: { readonly plan: Plan }): StreamPlan {
  return plan.stream as unknown as StreamPlan
}

export function isPubSub(component: Pick<Component, 'options'>): boolean {
  return component.options.pubSub === true && !hasBrokers(component)
}

export function hasBrokers({ options }: Pick<Component, 'options'>): boolean {
  return Number(options.brokers) > 0
}

export function streamOptionsOf(options: Options) {
  const all = { ...defaultsOf(BROKER_OPTIONS, options), ...options }
  return {
    brokers: Number(all.brokers),
    acks: all.acks as '1' | 'all',
    minInsyncReplicas: Number(all.minInsyncReplicas),
    uncleanElection: Boolean(all.uncleanElection),
    idempotence: Boolean(all.idempotence),
    brokerSessionUs: Number(all.brokerSessionUs),
  }
}

/** Explains why the options contradict each other, or returns null. */
export function checkStream(options: Options): string | null {
  if (!hasBrokers({ options })) return null
  const { acks, idempotence, minInsyncReplicas } = streamOptionsOf(options)
  if (options.managed)
    return 'A managed service is one node, so it has no brokers. Remove one of the two options'
  if (idempotence && acks !== 'all')
    return 'An idempotent producer needs acks=all. Set that, or turn idempotence off'
  return minInsyncReplicas > replicationFactorOf(options)
    ? `A minimum of ${minInsyncReplicas} in-sync replicas needs ${minInsyncReplicas} brokers. Add brokers, or lower the minimum`
    : null
}
