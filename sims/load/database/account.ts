// "What happened" text for replicated databases: why a shard stays available after a fault, or what the shard is
// waiting for.

import type { ShardPlan } from '../../../src/design/plan.ts'
import { farUs } from '../../../src/engine/distance.ts'
import {
  type AccountEvent,
  type AccountView,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  hasFault,
  hasLatencyBetween,
  listNodes,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  safe,
  stuck,
} from '../../../src/kit/index.ts'
import { hasAsyncCall } from '../parts/asyncCalls.ts'
import type { LoadSystem } from '../system.ts'
import { PROTOCOLS } from './protocols.ts'
import {
  countNeeded,
  leaderTitle,
  listOutOfSync,
  listShards,
  managerOf,
  memberSetTitle,
  nameMissingQuorum,
  type Server,
  type ShardStatus,
} from './status.ts'

type View = AccountView<LoadSystem>

/** A round trip between two replicas that takes longer than this is worth reporting. */
const SLOW_LINK_US = 50_000

export function describeShards(view: View): readonly Condition[] {
  return listShards(view.nodes).flatMap((shard) =>
    [
      describeShard(view, shard) ?? [],
      describeSemiSyncWait(view, shard) ?? [],
      findRemoteCommits(view, shard),
    ].flat(),
  )
}

function describeShard(view: View, { name, plan, leader }: ShardStatus): Condition | null {
  const { protocol, members, manager, settings } = plan
  const topic = `shard ${members[0]}`
  const connected = Math.max(
    ...members.map((id) => members.filter((other) => canTalk(view, id, other)).length),
  )
  const counts = `${connected} of ${members.length} ${name.includes(' ') ? `nodes in ${name}` : `${name} nodes`}`
  const needed = countNeeded(plan)
  if (connected === 0) return null
  if (connected < needed)
    return stuck(
      topic,
      `Only ${counts} [${connected === 1 ? 'is|was' : 'are|were'}] available, and ${describeNeed(plan, connected)}`,
    )
  if (manager !== null && !members.some((id) => canTalk(view, id, manager)))
    return stuck(topic, describeLeaseOutage(view, name, plan, manager))
  if (manager !== null && isFailoverBlocked(view, plan))
    return describeBlockedFailover(view, topic, name, plan)
  const isVacant = leader === null || haltedStatusOf(view, leader.id) !== null
  if (settings.failover === 'byHand' && isVacant)
    return stuck(topic, `Writes to ${name} [wait|waited] for you to promote a replica`)
  if (leader !== null && settings.acks === 'all' && canTalk(view, leader.id, manager!)) {
    const dropped = listOutOfSync(view.nodes, plan)
    const awaited = members.filter((id) => !dropped.includes(id) && !canTalk(view, leader.id, id))
    if (awaited.length > 0)
      return stuck(topic, `Sync writes [wait|waited] for ${describeAbsent(view, awaited)}`)
    const slow = members.filter(
      (id) => !dropped.includes(id) && meanRoundTripUs(view, leader.id, id) > SLOW_LINK_US,
    )
    if (slow.length > 0) {
      const text = `Sync writes [wait|waited] for ${listNodes(slow)} over a slow link, because they need every in-sync replica`
      return { topic: `${topic} slow`, tone: 'event', text }
    }
  }
  if (connected === members.length) return null
  if (protocol === 'replication')
    return settings.acks === 'all' && !isVacant && managerOf(view.nodes, plan)?.inSync?.length === connected
      ? safe(
          `Only reachable nodes [remain|remained] in the in-sync set, so sync writes [can|could] go on with ${counts} and ${leader.id} as the primary`,
        )
      : null
  return safe(`${counts} still [form|formed] a ${protocol === 'raft' ? 'majority' : 'quorum'}`)
}

/** Semi-sync tolerates a fault at one replica only while another one is in sync. */
function describeSemiSyncWait(view: View, { plan, leader }: ShardStatus): Condition | null {
  const { protocol, members, settings } = plan
  if (protocol !== 'replication' || settings.acks !== 'one' || settings.semiSyncTimeoutUs) return null
  const dropped = listOutOfSync(view.nodes, plan)
  if (leader === null || dropped.length === 0) return null
  const [only, ...others] = members.filter((id) => id !== leader.id && !dropped.includes(id))
  if (only === undefined || others.length > 0 || !canTalk(view, leader.id, plan.manager!)) return null
  const isReachable = canTalk(view, leader.id, only)
  if (isReachable ? !hasFault(view, 'slowDisk', only) : !dropped.some((id) => canTalk(view, leader.id, id)))
    return null
  const state = isReachable ? 'had a slow disk' : `was ${haltedStatusOf(view, only) ?? 'cut off'}`
  return {
    topic: `semi-sync ${only}`,
    tone: 'event',
    text: `Semi-sync writes needed an acknowledgement from the only in-sync replica, ${only}, which ${state}`,
  }
}

function describeNeed(plan: ShardPlan, connected: number): string {
  const { protocol, settings, hasSyncStandby } = plan
  const needed = countNeeded(plan)
  if (protocol === 'raft') return `a majority needs ${needed}`
  if (protocol === 'replication')
    return `a ${hasSyncStandby ? 'sync' : 'semi-sync'} primary needs ${needed} to commit a write. So does any replica that would take over`
  const smaller = Math.min(Number(settings.r), Number(settings.w))
  const spared =
    connected < smaller ? '' : `. ${smaller === settings.r ? 'Reads' : 'Writes'} need only ${smaller}`
  return `${nameMissingQuorum(plan, connected)} needs ${needed}${spared}`
}

/** Reports a leader that has lost its nearest replicas, so that commits wait for another region. */
function findRemoteCommits(view: View, { plan, leader }: ShardStatus): readonly Condition[] {
  if (leader === null || view.faults.length === 0) return []
  const origin = view.spec.nodes.find(({ id }) => id === leader.id)!
  const nearest = view.spec.nodes
    .filter((each) => each !== origin && plan.members.includes(each.id))
    .sort((a, b) => farUs(origin, a) - farUs(origin, b))
  // The leader's own copy is one of those needed.
  const lastNeeded = countNeeded(plan) - 2
  const awaited = nearest.filter(({ id }) => canTalk(view, leader.id, id))[lastNeeded]
  if (awaited === undefined || farUs(origin, awaited) === farUs(origin, nearest[lastNeeded]!)) return []
  const roundTripUs = 2 * origin.distancesUs![awaited.region!]!
  const text = `Each commit on ${leader.id} [needs|needed] a replica in ${awaited.region}, a round trip of ${milliseconds(roundTripUs)} ms`
  return [{ topic: `remote ${plan.members[0]}`, tone: 'event', text }]
}

function describeLeaseOutage(view: View, name: string, plan: ShardPlan, manager: NodeId): string {
  const [primary] = managerOf(view.nodes, plan)!.inSync ?? plan.members
  const running = plan.members.filter((id) => haltedStatusOf(view, id) === null)
  return haltedStatusOf(view, manager) === null && !running.includes(primary!)
    ? `${manager} [cannot|could not] fail over, because it [is|was] cut off from ${listNodes(running)}`
    : `No primary of ${name} [can|could] get a lease from ${describeAbsent(view, [manager])}`
}

function isFailoverBlocked({ nodes, nowUs }: View, { protocol, manager }: ShardPlan): boolean {
  const { disk, memory } = nodes.find(({ id }) => id === manager) as Server
  return (
    memory !== null &&
    PROTOCOLS[protocol].isFailoverBlocked!({ disk, memory: memory.protocol } as never, nowUs)
  )
}

function describeSlowDisk(view: View, ids: readonly NodeId[]): string {
  const slow = ids.find((id) => hasFault(view, 'slowDisk', id))
  return slow ? ` ${slow} sends no heartbeats while it waits for an fsync on its slow disk.` : ''
}

/** Describes how the failover manager's new configuration, `members`, differs from the one in effect. */
export function describeMembers(
  view: View,
  manager: NodeId,
  members: readonly NodeId[],
  epoch: number,
): AccountEvent | readonly AccountEvent[] {
  const { plan } = listShards(view.nodes).find((each) => each.plan.manager === manager)!
  const outside = listOutOfSync(view.nodes, plan)
  const added = members.filter((id) => outside.includes(id))
  const removed = plan.members.filter((id) => !members.includes(id) && !outside.includes(id))
  const set = memberSetTitle(plan)
  if (removed.length > 0) {
    const { reports, activeEpoch } = managerOf(view.nodes, plan)!
    if (added.length > 0 && epoch > (activeEpoch ?? epoch) + 1)
      return {
        topic: `restarted change ${manager}`,
        text: `${manager} tried again to replace ${listNodes(removed)} with ${listNodes(added)} in the ${set}`,
        mechanism: `The previous change had not taken effect, and the primary stays fenced until one does.${describeSlowDisk(view, added)}`,
      }
    const isSilent = removed.every((id) => reports[id]?.epoch !== epoch)
    const isDown = removed.every((id) => haltedStatusOf(view, id) !== null)
    const reason = !isSilent ? '' : isDown ? ' after missed heartbeats' : ' after a timeout'
    const addition = added.length > 0 ? `added ${listNodes(added)} back and ` : ''
    const isAlone = plan.settings.acks === 'all' && members.length === 1
    const risk = isAlone ? `, so sync writes needed only one copy, on ${members[0]}` : ''
    const fallsBack = plan.settings.semiSyncTimeoutUs && members.length === 1
    const effect = fallsBack ? ', so replication fell back to async' : risk
    return groupByFault(view, manager, removed).map(({ ids, ...cause }) => ({
      topic: `removed ${ids}`,
      text: `${manager} ${addition}removed ${listNodes(ids)} from the ${set}${reason}${effect}`,
      ...explainRemoval(view, plan, ids, epoch),
      ...cause,
    }))
  }
  const wait = describeLeaseWait(view, plan, epoch, added)
  const fence = wait && `${manager} first had to fence all replicas. ${wait}`
  if (added.length === 0)
    return { text: `${manager} confirmed ${members[0]} as the primary`, ...(fence && { mechanism: fence }) }
  const mechanism = [
    fence,
    view.nodes.some((node) => node.id === members[0] && hasAsyncCall(node, 'changes')) &&
      'The new epoch restarted change data capture from its last saved position, so it can deliver changes again.',
  ]
    .filter(Boolean)
    .join(' ')
  return {
    topic: `added ${added}`,
    text: `${manager} added ${listNodes(added)} back to the ${set}`,
    ...(mechanism && { mechanism }),
  }
}

function explainRemoval(
  view: View,
  plan: ShardPlan,
  ids: readonly NodeId[],
  epoch: number,
): Pick<AccountEvent, 'mechanism'> {
  const { settings } = plan
  const sentences = [
    ids.every((id) => hasFault(view, 'slowDisk', id) && canTalk(view, id, plan.manager!)) &&
      'A node sends no heartbeats while it waits for an fsync.',
    describeLeaseWait(view, plan, epoch, ids),
    settings.acks === 'all' &&
      `Until then, a write could not commit without ${listNodes(ids)}, because sync replication needs every in-sync replica.`,
    settings.reads === 'anywhere' &&
      ids.some((id) => haltedStatusOf(view, id) === null) &&
      'A removed replica cannot be promoted, but it still serves reads to any caller that reaches it.',
  ].filter(Boolean)
  return sentences.length > 0 ? { mechanism: sentences.join(' ') } : {}
}

/** Names the reachable replicas, other than `except`, that delayed a reconfiguration by not answering its fence. */
export function describeLeaseWait(
  view: View,
  plan: ShardPlan,
  epoch: number,
  except: readonly NodeId[],
): string | null {
  const { reports, leaseUntilUs, leaseUs } = managerOf(view.nodes, plan)!
  // A lease that ran out long ago held nothing up.
  const silent = plan.members
    .filter((id) => !except.includes(id) && (leaseUntilUs[id] ?? 0) > view.nowUs - leaseUs)
    .filter((id) => reports[id]?.epoch !== epoch && canTalk(view, id, plan.manager!))
  return silent.length === 0
    ? null
    : `${listNodes(silent)} had not answered the fence, so the shard had no primary while ${listNodes(silent)} might still hold a lease.`
}

/** Keeps the nodes together, unless a different single fault lies between each of them and the manager. */
function groupByFault(
  { faults }: View,
  manager: NodeId,
  ids: readonly NodeId[],
): readonly { ids: readonly NodeId[]; fault?: string }[] {
  const causes = ids.map((id) =>
    faults.filter(
      (fault) =>
        !canTalk({ faults: [fault] }, id, manager) || hasLatencyBetween({ faults: [fault] }, id, manager),
    ),
  )
  const isSeparate =
    ids.length > 1 && causes.every(({ length }) => length === 1) && new Set(causes.flat()).size === ids.length
  return isSeparate ? ids.map((id, i) => ({ ids: [id], fault: causes[i]![0]!.id })) : [{ ids }]
}

function describeBlockedFailover({ nodes }: View, topic: string, name: string, plan: ShardPlan): Condition {
  const { inSync, change } = managerOf(nodes, plan)!
  const silent = (inSync ?? plan.members).filter((id) => change?.fenced[id] === undefined)
  const outside = inSync === null ? [] : listOutOfSync(nodes, plan)
  if (change?.why === 'unreachable' && inSync !== null && silent.length > 0 && !silent.includes(inSync[0]!))
    return stuck(
      topic,
      `${inSync[0]} [serves|served] neither reads nor writes: ${plan.manager} [has|had] fenced it to change the ${memberSetTitle(plan)}, and [waits|waited] for ${listNodes(silent)}`,
    )
  const text = `The failover of ${name} [waits|waited] for ${listNodes(silent) || 'a node'}, which may hold the only copy of a write`
  const mechanism = `${listNodes(outside)} had been removed earlier, and a removed replica may lack acknowledged writes.`
  return { ...stuck(topic, text), ...(outside.length > 0 && { mechanism }) }
}

export function describeRole(id: string, view: View): string | null {
  const shard = listShards(view.nodes).find(({ leader, plan }) => leader?.id === id || plan.manager === id)
  if (shard === undefined) return null
  return shard.plan.manager === id ? 'the failover manager' : `the database ${leaderTitle(shard.plan)}`
}
