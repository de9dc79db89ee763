// The failover manager's durable and volatile state.

import type { NodeId } from '../../../src/kit/index.ts'
import type { FencedLog } from './failover.ts'
import type { Configuration, Report } from './messages.ts'

export interface MasterDisk {
  /** The highest epoch that the master has started. */
  readonly epoch: number
  /** The active configuration, under whose rules writes were acknowledged. null before the first. */
  readonly base: Configuration | null
  /** A configuration that has been announced but whose members may not have caught up yet. */
  readonly pending: Configuration | null
  /**
   * The master lost its configuration. Any replica may hold the only copy of a write, so all of them must reply to the
   * fence.
   */
  readonly isRecovering?: boolean
}

/** A configuration change in progress. The fence for `disk.epoch` has been sent. */
export interface Change {
  readonly why: string
  readonly sinceUs: number
  /** The log that each fenced replica reported, in order of reply. */
  readonly fenced: Record<NodeId, FencedLog>
  readonly joining: readonly NodeId[]
  readonly leaving: readonly NodeId[]
}

export interface MasterMemory {
  change: Change | null
  /** By replica, on the master's clock: when its last report arrived, and when its lease expires. */
  heardUs: Record<NodeId, number>
  leaseUntilUs: Record<NodeId, number>
  /** Each replica's latest report. */
  reports: Record<NodeId, Pick<Report, 'epoch' | 'length' | 'matched'>>
  pendingSinceUs: number
  /** How many configurations were not ready in time, and the size of the largest. */
  readyTimeouts: number
  timedOutSize: number
  /** Members reported unreachable during the retries. */
  unreachable: readonly NodeId[]
  /** The replica that the operator asked to promote, or null. */
  wanted: NodeId | null
  /** The epoch in which the operator forced that promotion. */
  forcedEpoch?: number
}
