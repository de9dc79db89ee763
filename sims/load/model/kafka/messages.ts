// The messages of a log with brokers, besides ordinary requests and those of consumer groups.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { kafka } from './kafka.ts'

/** What a producer adds to a request. It no longer waits for any sequence number below `firstOpen`. */
export interface ProduceHeader {
  readonly part: number
  readonly sequence: number
  readonly firstOpen: number
}

export interface PartitionLeader {
  readonly leader: NodeId | null
  readonly epoch: number
}

export interface Leaders {
  readonly type: 'Leaders'
  /** By partition. Empty until the broker has heard from the controller. */
  readonly leaders: readonly PartitionLeader[]
}

/** Kafka's own messages from one event to one node. Real brokers also combine all partitions in one request. */
export interface Envelope {
  readonly type: 'Kafka'
  readonly subject: kafka.Message['type']
  readonly batches: number
  readonly messages: readonly kafka.Message[]
}

/** Tells a consumer at `offset` that the partition was truncated to `end`. */
export interface Truncated {
  readonly type: 'Truncated'
  readonly part: number
  readonly offset: number
  readonly end: number
}

export type StreamMessage = Envelope | Leaders | Truncated | { readonly type: 'FindLeaders' }
