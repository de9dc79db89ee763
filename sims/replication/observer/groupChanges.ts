// Records what triggered each failover or removal of a replica, because the failover manager forgets the trigger as
// soon as it announces the new group.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import { currentOf } from '../protocol/master.ts'
import type { MasterDisk, MasterMemory } from '../protocol/masterState.ts'

/** Records when and why a configuration change started. */
export interface Trigger {
  readonly epoch: number
  readonly why: string
  readonly atUs: number
  /** The members before the change, starting with the primary. */
  readonly members: readonly NodeId[]
  readonly isChain: boolean
  /** The members that were reported as failing to acknowledge entries. */
  readonly leaving: readonly NodeId[]
  readonly joining: readonly NodeId[]
  /** The member that the failover manager had not heard from for longest. */
  readonly quietest: NodeId
  /** The change ended in a forced promotion. */
  readonly isForced?: true
}

interface PromotionRequest {
  readonly replica: NodeId
  readonly epoch: number
  readonly isForced: boolean
  readonly sinceUs: number
  /** The replica of an earlier request during the same change. */
  readonly replaced: NodeId | null
}

export interface GroupChanges {
  /** What triggered the configuration change in progress. */
  trigger: Trigger | null
  /** The trigger of the latest completed change. */
  latest?: Trigger
  /** The last time at which a new group was waiting to become active. */
  pendingUs?: number
  /** Maps each replica to the trigger of its latest removal. */
  removals: Record<NodeId, Trigger>
  /** The trigger of the latest change of primary. */
  failover: Trigger | null
  /** The replica that the operator asked to promote during the latest change. */
  requested?: PromotionRequest
}

type Master = Pick<NodeState<MasterDisk, MasterMemory | null>, 'disk' | 'memory'>

export function watchMaster(changes: GroupChanges, { disk, memory }: Master, nowUs: number): void {
  const current = currentOf(disk)
  const { trigger } = changes
  if (current === null) return
  if (disk.pending !== null && disk.base !== null) changes.pendingUs = nowUs
  const { members, shape } = current
  const isOverriding = changes.requested?.epoch === disk.epoch
  if (memory?.change && memory.wanted !== null && (memory.wanted !== members[0] || isOverriding))
    watchRequest(changes, memory.wanted, disk.epoch, memory.forcedEpoch === disk.epoch, nowUs)
  if (memory?.change && trigger?.epoch !== disk.epoch) {
    const { why, leaving, joining } = memory.change
    const heardUs = (id: NodeId) => memory.heardUs[id] ?? 0
    const quietest = members.reduce((a, b) => (heardUs(b) < heardUs(a) ? b : a))
    changes.trigger = {
      epoch: disk.epoch,
      why,
      atUs: nowUs,
      members,
      isChain: shape === 'chain',
      leaving,
      joining: [...joining],
      quietest,
    }
  } else if (trigger?.epoch === current.epoch) {
    for (const id of trigger.members) if (!members.includes(id)) changes.removals[id] = { ...trigger }
    const isForced = memory?.forcedEpoch === current.epoch
    if (members[0] !== trigger.members[0]) changes.failover = { ...trigger, ...(isForced && { isForced }) }
    changes.latest = { ...trigger }
    changes.trigger = null
  }
}

function watchRequest(
  changes: GroupChanges,
  replica: NodeId,
  epoch: number,
  isForced: boolean,
  nowUs: number,
): void {
  const earlier = changes.requested?.epoch === epoch ? changes.requested : null
  if (earlier?.replica !== replica || earlier.isForced !== isForced)
    changes.requested = { replica, epoch, isForced, sinceUs: nowUs, replaced: earlier?.replica ?? null }
}
