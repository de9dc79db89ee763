// The state of a broker in a design, and queries on its logs.

import type { NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import type { Call } from '../calls/callState.ts'
import type { Stored } from '../queues/disk.ts'
import type { Ask } from '../requests/messages.ts'
import type { DataReceipt, Receipts } from '../requests/receipts.ts'
import { kafka } from './kafka.ts'
import type { StreamScope } from './scope.ts'

/** One request's records. They follow from the request, which is already part of the fingerprint. */
export interface Batch extends kafka.Entry {
  readonly $meta: {
    readonly records: readonly Stored[]
    /** The broker that accepted the batch, and how many records it had accepted before. They determine the job ids. */
    readonly origin: NodeId
    readonly at: number
    /** By consumer group, the offset after this batch. A group's offsets count only the flows that it subscribes to. */
    readonly ends: readonly number[]
  }
}

/** Records which batches of earlier epochs a partition still has when `epoch` begins. */
export interface PartitionSurvey {
  readonly part: number
  readonly epoch: number
  /** By leader epoch, the log position after its last batch. */
  readonly ends: Readonly<Record<number, number>>
  readonly isUnclean: boolean
}

export interface Takeover extends PartitionSurvey {
  readonly kind: 'takeover'
}

export interface ConsumerFetch {
  readonly id: NodeId
  readonly group: number
  readonly offset: number
  /** The leader epoch of the last record that the consumer fetched, or 0. */
  readonly lastEpoch: number
}

export type BrokerDisk = kafka.BrokerDisk & { accepted: number }

export interface BrokerMemory {
  protocol: kafka.BrokerMemory
  /** The requests that wait for replication, by session. */
  open: Record<string, { readonly from: NodeId; readonly ask: Ask }>
  /** By producer and partition, the requests that overtook an earlier one. */
  early: Record<string, Ask[]>
  /** Followers' fetches for an epoch that this broker has not heard of yet. */
  earlyFetches: Record<string, { readonly from: NodeId; readonly fetch: kafka.Fetch }>
  /** By partition, the consumers' long polls. */
  polls: ConsumerFetch[][]
  /** The partitions with records for a waiting follower. */
  unshipped: number[]
  /** The time of the latest reply to the followers. */
  shipUs: number
  isShipScheduled: boolean
  clients: NodeId[]
  requests: number
  calls: Call[]
  receipts: Receipts<DataReceipt | Takeover>
  readonly bootUs: number
}

/** The context for handling one event on a broker. */
export interface Host extends NodeState<BrokerDisk, BrokerMemory> {
  readonly state: NodeState<kafka.BrokerDisk, kafka.BrokerMemory>
  readonly scope: StreamScope
  readonly ctx: Ctx<BrokerDisk>
}

export function logOf(disk: Readonly<BrokerDisk>, part: number): readonly Batch[] {
  return (disk[kafka.partitionAt(part)] ?? []) as Batch[]
}

/** The replica of a partition that this broker leads, as far as it knows. */
export function findLed({ state, scope }: Host, part: number): ReturnType<typeof kafka.findLocal> {
  const local = kafka.findLocal(state, kafka.partitionAt(part), scope.ctx)
  return local?.replica.state.leader === scope.id ? local : undefined
}

/** The group's offset after the first `length` batches. */
export function offsetAfter(log: readonly Batch[], length: number, group: number): number {
  return length === 0 ? 0 : log[length - 1]!.$meta.ends[group]!
}

export function listEpochEnds(...logs: (readonly Batch[])[]): PartitionSurvey['ends'] {
  const ends: Record<number, number> = {}
  for (const log of logs)
    for (let end = log.length; end > 0;) {
      const { epoch } = log[end - 1]!
      ends[epoch] = Math.max(ends[epoch] ?? 0, end)
      end = kafka.findEpochEnd(log, epoch - 1)
    }
  return ends
}
