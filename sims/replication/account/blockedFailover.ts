// Says what keeps the failover manager from installing a primary.

import {
  type AccountView,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  hasDiskWipe,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import { explainBlockedFailover } from '../diskLoss.ts'
import { countFenceReplies, fenceRepliesNeeded } from '../protocol/failover.ts'
import { currentOf, isForcing } from '../protocol/master.ts'
import type { Configuration } from '../protocol/messages.ts'
import type { ReplicationSystem } from '../system.ts'
import { managerIn, replicaNamed } from './events.ts'

type View = AccountView<ReplicationSystem>

/** A split brain need not have harmed anyone yet, so this says what it puts at risk. */
export function explainSplitBrain({ nodes }: View): Pick<Condition, 'mechanism'> {
  const defiant = nodesRunning(nodes, 'replica').filter(({ memory }) => memory?.isDefiant)
  if (defiant.length < 2) return {}
  return {
    mechanism:
      'Each of them would answer requests even without a lease. Their data can diverge if clients write to more than one.',
  }
}

export function describeBlockedFailover(view: View, group: Configuration | null): string | null {
  const manager = managerIn(view)
  const { failover, leaseUs } = view.settings
  const replicas = nodesRunning(view.nodes, 'replica')
  const isForced = manager.memory !== null && isForcing({ disk: manager.disk, memory: manager.memory })
  const running = replicas.filter(({ id }) => haltedStatusOf(view, id) === null).map(({ id }) => id)
  const isCertain = !isForced && manager.disk.pending === null && view.settings.whenCutOff !== 'answer'
  const noneRunning = isCertain ? describeMissingMembers(manager.disk.base, running) : null
  if (noneRunning !== null) return noneRunning
  if (!replicas.some(({ id }) => canTalk(view, id, manager.id))) return describeExpiredLeases(view, running)
  const change = manager.memory?.change
  const silent = replicas.map(({ id }) => id).filter((id) => change?.fenced[id] === undefined)
  const absent = silent.filter((id) => !canTalk(view, id, manager.id))
  if (change && manager.disk.isRecovering && absent.length > 0)
    return `${manager.id} [needs|needed] every replica to rebuild its lost state, and [waits|waited] for ${describeAbsent(view, absent)}`
  if (!change || group === null) return null
  const hasOneReply = view.settings.acks !== 'all' && group.acks > 0 && silent.length === replicas.length - 1
  // A failover first waits for the old primary's lease to expire, so until then it is stuck only if no reply can come.
  const lacksSecondReplica =
    hasOneReply && absent.length === silent.length && absent.includes(group.members[0]!)
  if (!lacksSecondReplica && view.nowUs - change.sinceUs < 1.5 * leaseUs) return null
  if (!isForced && explainBlockedFailover(view.nodes) !== null)
    return 'Failover [waits|waited] for a replica that may hold the only copy of a write'
  const noMember = isForced
    ? null
    : describeMissingMembers(manager.disk.base, Object.keys(change.fenced).sort())
  if (noMember !== null) return noMember
  if (failover === 'byHand' && silent.includes(group.members[0]!) && manager.memory!.wanted === null)
    return `Failover is manual: ${manager.id} [waits|waited] for you to promote a replica`
  const defiant = silent.filter((id) => replicaNamed(view, id).memory?.isDefiant)
  if (defiant.length > 1)
    return `Split brain: ${listNodes(defiant)} each [act|acted] as primary, and ${manager.id} [cannot|could not] stop them`
  if (defiant.length > 0)
    return `Failover [is|was] blocked: fencing is off, so ${listNodes(defiant)} ignored ${manager.id}’s order to stop`
  if (silent.length > 0 && !silent.includes(group.members[0]!))
    return `${group.members[0]} [has|had] no lease: ${manager.id} began a reconfiguration at ${milliseconds(change.sinceUs)} ms, which still [waits|waited] for ${silent.join(' or ')}`
  const wiped = silent.filter((id) => hasDiskWipe(view, id))
  const intact = silent.filter((id) => !wiped.includes(id) && group.members.includes(id))
  if (
    !isForced &&
    wiped.length > 0 &&
    intact.length > 0 &&
    countFenceReplies(group, change.fenced) < fenceRepliesNeeded(group)
  )
    return `Failover [waits|waited] for ${intact.join(' or ')}, which [may hold|may have held] the only copy of a write after the wipe of ${listNodes(wiped)}`
  if (hasOneReply)
    return `${isForced ? 'Even a forced promotion' : 'Failover'} [is|was] waiting for ${silent.join(' or ')}, because semi-sync cannot continue with a single replica`
  return silent.length === 0
    ? null
    : `Too few replicas [answer|answered], so failover [waits|waited] for ${silent.join(' or ')}`
}

function describeExpiredLeases(view: View, running: readonly NodeId[]): string | null {
  if (running.length === 0) return 'No replica [is|was] running'
  const hasLease = running.some((id) => replicaNamed(view, id).memory!.leaseUntilUs > view.nowUs)
  if (hasLease || view.settings.whenCutOff === 'answer') return null
  const { id, disk } = managerIn(view)
  const epoch = currentOf(disk)?.epoch ?? Number.POSITIVE_INFINITY
  if (
    haltedStatusOf(view, id) !== null &&
    running.some((each) => replicaNamed(view, each).disk.epoch > epoch)
  )
    return `The group [stays|stayed] fenced and without leases, because the failover manager [is|was] ${unavailabilityReason(view, id)} in the middle of a reconfiguration`
  return haltedStatusOf(view, id) === null
    ? `No running replica [has|had] a lease: ${listNodes(running)} [cannot|could not] reach the failover manager to renew an expired lease`
    : `Every lease [has|had] expired, and the failover manager [is|was] ${unavailabilityReason(view, id)}`
}

/** Null unless all the available replicas, `spares`, are outside the replication group. */
function describeMissingMembers(base: Configuration | null, spares: readonly NodeId[]): string | null {
  if (base === null || spares.length === 0 || spares.some((id) => base.members.includes(id))) return null
  const awaited = base.members.join(fenceRepliesNeeded(base) < base.members.length ? ' or ' : ' and ')
  return `Failover [waits|waited] for ${awaited}, because ${listNodes(spares)} ${spares.length === 1 ? '[is|was]' : '[are|were]'} not in the group and [may lack|may have lacked] acknowledged writes`
}
