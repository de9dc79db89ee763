// The state of a log node, and its records as each consumer group receives them.

import type { ConsumerGroup, NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import type { Call } from '../calls/callState.ts'
import { legAtConsumer } from '../calls/hops.ts'
import type { Stored } from '../queues/disk.ts'
import { idOf, queuesOf } from '../queues/ids.ts'
import { type JobDelivery, jobDeliveryOf } from '../queues/messages.ts'
import type { Receipts } from '../requests/receipts.ts'
import type { GroupsDisk } from './coordinator.ts'
import type { Subscription } from './pubSub.ts'

export interface LogDisk extends GroupsDisk {
  readonly jobs: readonly Stored[]
}

/** A consumer's pending fetch of a partition's records, starting at `offset`. */
export interface PendingFetch {
  readonly id: NodeId
  readonly group: number
  readonly part: number
  readonly offset: number
}

export interface LogMemory {
  /** For each partition, the indexes of its records in `LogDisk.jobs`. */
  parts: number[][]
  /** With flows, each group's own `parts`. They hold only the flows that hop to the group, like a subscription to topics. */
  groupParts: number[][][]
  groups: ConsumerGroup[]
  wants: PendingFetch[]
  /** For pub/sub, the state of each group, which then has neither members nor fetches. */
  subscriptions?: Subscription[]
  /** The number of records that are synced to disk and so survive a crash. */
  safe: number
  calls: Call[]
  receipts: Receipts
  readonly bootUs: number
}

export type LogState = NodeState<LogDisk, LogMemory>

/** The partitions as one consumer group sees them. The group's offsets are positions in these lists. */
export function partsFor({ parts, groupParts }: LogMemory, group: number): readonly (readonly number[])[] {
  return groupParts[group] ?? parts
}

/** A record gets a different job id for each consumer group. */
export function deliveryOf(
  { disk, memory }: LogState,
  at: number,
  group: number,
  nth: number,
  ctx: Ctx<LogDisk>,
): JobDelivery {
  const record = disk.jobs[at]!
  const id = idOf(queuesOf(ctx), ctx.id, at * memory.groups.length + group)
  return jobDeliveryOf(record, id, nth, legAtConsumer(ctx, record, group), group)
}
