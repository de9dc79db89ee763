// The messages between a partitioned log and its consumers, named after Kafka's requests.

import type { JobDelivery } from '../queues/messages.ts'

export type Offsets = readonly (readonly [part: number, offset: number])[]

/** A request to join the group. In a rebalance, every member sends this request again. */
export interface Join {
  readonly type: 'Join'
  readonly generation: number
  /** The partitions that the member retains. */
  readonly keeps: readonly number[]
  readonly done: Offsets
}

/** Ends a rebalance by giving a member its partitions and the offsets to resume from. */
export interface Assign {
  readonly type: 'Assign'
  readonly generation: number
  readonly parts: Offsets
}

/** Tells a member to rejoin. Sent in reply to a heartbeat if a rebalance is in progress or the member is unknown. */
interface Rejoin {
  readonly type: 'Rejoin'
  /** True if the member may keep its partitions during the rebalance. */
  readonly keeps: boolean
}

export interface Leave {
  readonly type: 'Leave'
  readonly generation: number
  readonly done: Offsets
}

interface Heartbeat {
  readonly type: 'Heartbeat'
  readonly generation: number
}

export interface Fetch {
  readonly type: 'Fetch'
  readonly from: Offsets
  /** For a broker: the leader epoch of the last record fetched from each partition, which reveals a truncation. */
  readonly lastEpochs?: readonly number[]
}

export interface Records {
  readonly type: 'Records'
  readonly part: number
  readonly offset: number
  readonly jobs: readonly JobDelivery[]
  readonly lastEpoch?: number
}

interface Commit {
  readonly type: 'Commit'
  readonly generation: number
  readonly done: Offsets
}

export type LogMessage = Join | Assign | Rejoin | Leave | Heartbeat | Fetch | Records | Commit
