// An event log that runs on Kafka brokers: its options with their defaults, their validation, and its plans.

import type { NodeId, Plan } from '../kit/index.ts'
import type { Component, Options } from './design.ts'

const MAX_REPLICATION_FACTOR = 3
/** Like the failover of a database, this is shortened to fit within the default call timeout. */
const BROKER_SESSION_US = 500_000

export type StreamPlan = Omit<ReturnType<typeof streamOptionsOf>, 'brokers'> & {
  readonly brokers: readonly NodeId[]
  readonly controller: NodeId
  readonly partitions: number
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

export function hasBrokers({ options }: Pick<Component, 'options'>): boolean {
  return Number(options.brokers) > 0
}

export function replicationFactorOf({ brokers }: Options): number {
  return Math.min(MAX_REPLICATION_FACTOR, Number(brokers) || MAX_REPLICATION_FACTOR)
}

export function streamOptionsOf(options: Options) {
  const acks = options.acks === '1' ? ('1' as const) : ('all' as const)
  return {
    brokers: Number(options.brokers ?? 0),
    acks,
    minInsyncReplicas: Number(options.minInsyncReplicas ?? Math.min(2, replicationFactorOf(options))),
    uncleanElection: options.uncleanElection === true,
    idempotence: Boolean(options.idempotence ?? acks === 'all'),
    brokerSessionUs: Number(options.brokerSessionUs ?? BROKER_SESSION_US),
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
