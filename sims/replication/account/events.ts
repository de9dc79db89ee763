// Describes changes to the replication group.

import {
  type AccountEvent,
  type AccountView,
  type Condition,
  canTalk,
  estimateDelayUs,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  isCut,
  joinWithAnd,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import { describeBlock, describeRoundTripObstacle, describeSlowness, findMajorDelays } from '../obstacles.ts'
import { currentOf } from '../protocol/master.ts'
import type { Configuration, Report } from '../protocol/messages.ts'
import type { NodeView, Reason, ReplicationSystem } from '../system.ts'

type View = AccountView<ReplicationSystem>
type Mechanism = Pick<AccountEvent, 'mechanism'>

/** A healthy replica rejoins the group within this time. */
const MAX_REJOIN_US = 1_500_000
const NOTABLE_DELAY_US = 200_000

export function managerIn({ nodes }: View): NodeView<'master'> {
  return nodesRunning(nodes, 'master')[0]!
}

export function groupIn(view: View): Configuration | null {
  return currentOf(managerIn(view).disk)
}

export function replicaNamed({ nodes }: View, id: NodeId): NodeView<'replica'> {
  return nodesRunning(nodes, 'replica').find((node) => node.id === id)!
}

export function describeFence(
  why: Reason,
  replica: NodeId,
  manager: NodeId,
  view: View,
): AccountEvent | null {
  const topic = `fences ${why}`
  const start = `${manager} began a reconfiguration, because`
  if (why === 'primarySilent')
    return {
      text: `${manager} stopped hearing from ${replica} and ${view.settings.failover === 'byHand' ? 'fenced the group for a manual' : 'began a'} failover`,
      begins: 'failover',
      ...explainSuspicion(replica, view),
      ...explainLateDetection(replica, manager, view),
    }
  if (why === 'settings') return { topic, text: `${start} a replication setting had changed` }
  if (why === 'unreachable')
    return {
      topic: `${topic} ${replica}`,
      text: `${start} no acknowledgement from ${replica} had arrived in time`,
      ...explainSilence(replica, view),
    }
  // The removal that follows gives this reason, unless fencing is off, the replica was only slow, or another fault
  // can delay the removal.
  const suspicion = why === 'memberSilent' && explainSuspicion(replica, view)
  if (suspicion && (view.broken?.noFencing || suspicion.mechanism || view.faults.length > 1))
    return { topic, text: `${start} it had stopped hearing from ${replica}`, ...suspicion }
  // With fencing, the reconfiguration ends and has a line of its own.
  if (why === 'joins' && view.broken?.noFencing)
    return { topic, text: `${start} ${replica} had caught up and could be added to the group` }
  if (why === 'restarted')
    return { topic, text: `${start} ${replica} needs a new epoch to serve after a restart` }
  if (why === 'recovering')
    return { topic, text: `${start} it had lost its record of the group and of its primary` }
  if (why === 'wiped') return { topic, text: `${start} ${replica} had lost its disk` }
  return why === 'neverReady'
    ? { topic, text: `${manager} started over, because ${replica} had not brought the new group in sync` }
    : null
}

/** Reports that a reconfiguration waits for the lease of a replica that does not confirm the fence. */
export function describeLeaseWait(why: Reason, view: View): AccountEvent | null {
  const { id, memory, disk } = managerIn(view)
  if (why !== 'lease') return null
  const hasLease = (each: NodeId) =>
    (memory?.leaseUntilUs[each] ?? 0) > view.nowUs + view.settings.latencyMaxUs
  const explain = (each: NodeId) =>
    describeRoundTripObstacle(view, id, each)?.replace(`from ${each} to ${id}`, `between ${id} and ${each}`)
  // A confirmation that left before its sender halted still arrives.
  const isConfirming = (each: NodeId) =>
    haltedStatusOf(view, each) !== null &&
    (view.inFlight?.() ?? []).some(
      ({ from, message, doom }) =>
        from === each &&
        doom === null &&
        message.type === 'Report' &&
        (message as Report).epoch === disk.epoch,
    )
  const late = Object.keys(memory?.leaseUntilUs ?? {}).filter(
    (each) => !memory?.change?.fenced[each] && !isConfirming(each) && hasLease(each) && explain(each),
  )
  if (late.length === 0) return null
  const text = `${id} had to wait until ${listNodes(late)} answered or ${late.length === 1 ? 'its lease' : 'their leases'} had expired`
  const isOutside = late.every((each) => !groupIn(view)?.members.includes(each))
  const remark = isOutside
    ? ` ${id} renews a replica’s lease at every heartbeat, even if that replica has left the group.`
    : ''
  const reasons = joinWithAnd(late.map((each) => explain(each)!))
  const mechanism = `${id} had fenced the group at ${milliseconds(memory?.change?.sinceUs ?? view.nowUs)} ms to reconfigure it, and ${listNodes(late)} had not confirmed the fence yet: ${reasons}.${remark}`
  const joining = listNodes(memory?.change?.joining ?? [])
  return joining
    ? {
        topic: `adding ${joining}`,
        text: `An attempt to add ${joining} was blocking writes and consistent reads: ${text}`,
        mechanism,
      }
    : { text, mechanism, continues: 'failover' }
}

/** A promotion would pass for the end of the failover, although the new primary must first bring its group in sync. */
export function describeLateActivation(node: NodeId, view: View): AccountEvent | null {
  const { members = [], acks = 0 } = groupIn(view) ?? {}
  const [primary, ...others] = members
  const { latest } = view.truth.groupChanges
  if (primary !== node || latest === undefined || latest.members[0] === node) return null
  const slow = others.filter((id) =>
    findMajorDelays(view, id, node).some(
      ({ command }) => (estimateDelayUs(command) ?? 0) >= NOTABLE_DELAY_US,
    ),
  )
  if (
    slow.length === 0 ||
    others.length - slow.length >= acks ||
    view.nowUs - latest.atUs < 2 * NOTABLE_DELAY_US
  )
    return null
  return {
    text: `${node} could accept writes, ${milliseconds(view.nowUs - latest.atUs)} ms after the failover began`,
    mechanism: `A new primary first waits for its group to confirm its log, and ${describeSlowness(view, slow[0]!, node)}.`,
  }
}

/** Describes a rejection by a primary that keeps its role while a replica is added to or removed from the group. */
export function describeInterruption(node: NodeId, client: NodeId, view: View): AccountEvent | null {
  const { disk, memory } = managerIn(view)
  const { base, pending } = disk
  if (memory?.change || base?.members[0] !== node || pending?.members[0] !== node) return null
  const added = pending.members.filter((id) => !base.members.includes(id))
  const removed = base.members.filter((id) => !pending.members.includes(id))
  if (added.length + removed.length === 0) return null
  const change = added.length > 0 ? `add ${listNodes(added)}` : `remove ${listNodes(removed)}`
  return {
    topic: `interrupted to ${change}`,
    text: `${node} told ${client} to retry while it finished the reconfiguration to ${change}`,
  }
}

function explainSilence(replica: NodeId, view: View): Mechanism {
  const primary = groupIn(view)?.members[0]
  const obstacle = primary && describeRoundTripObstacle(view, primary, replica)
  return toMechanism(obstacle && `At that time, ${obstacle}.`)
}

function explainLateDetection(replica: NodeId, manager: NodeId, view: View): Mechanism {
  const crash = view.faults.find(({ command }) => command.kind === 'crash' && command.node === replica)
  const status = crash && haltedStatusOf(faultsDuring(view, crash.sinceUs), manager)
  return status ? { mechanism: `${replica} had crashed earlier, while ${manager} was ${status}.` } : {}
}

/** Explains why the failover manager suspected a replica that was running and connected. */
function explainSuspicion(replica: NodeId, view: View): Mechanism {
  const { id } = managerIn(view)
  const then = faultsDuring(view, view.nowUs - view.settings.leaseUs, view.nowUs)
  const slowness = describeBlock(then, replica, id) === null && describeSlowness(then, replica, id)
  const wait = hasFault({ faults: findMajorDelays(then, replica, id) }, 'slowDisk', replica)
    ? ' A replica’s messages wait for its pending fsync.'
    : ''
  return slowness
    ? { mechanism: `${replica} was running, but its heartbeats did not arrive in time: ${slowness}.${wait}` }
    : {}
}

export function explainPromotion(view: View): Mechanism {
  const before = managerIn(view).disk.base?.members ?? []
  const { members } = groupIn(view)!
  const omitted = before.slice(1).filter((id) => !members.includes(id))
  const added = before.length === 0 ? [] : members.filter((id) => !before.includes(id))
  return toMechanism(
    explainChoice(before[0], members, view),
    omitted.length > 0 && `The new group left out ${listNodes(omitted)}.`,
    explainRemoval(managerIn(view).id, omitted, view),
    describeSoleCopy(members, view),
    added.length > 0 && `This reconfiguration brought ${listNodes(added)} back into the group.`,
  )
}

/** Synchronous replication waits for the other members of the group, so it is no protection if there are none. */
function describeSoleCopy(members: readonly NodeId[], { settings }: View): string | false {
  return (
    members.length === 1 &&
    (settings.acks === 'all' || settings.protocol === 'chain') &&
    `Until a replica rejoins, ${members[0]} acknowledges writes with only its own copy.`
  )
}

function toMechanism(...sentences: readonly (string | false | null | undefined)[]): Mechanism {
  const mechanism = sentences.filter(Boolean).join(' ')
  return mechanism === '' ? {} : { mechanism }
}

function explainChoice(former: NodeId | undefined, members: readonly NodeId[], view: View): string | null {
  const { id } = managerIn(view)
  if (view.broken?.promotesTooFew)
    return `${id} took the first replica that answered, without waiting to compare logs.`
  if (view.broken?.promotesLaggard)
    return `At every reconfiguration, ${id} picks the shortest log instead of the longest, or the first to answer in a tie.`
  if (former === undefined || former === members[0]) return null
  if (replicaNamed(view, former).memory?.isDefiant)
    return `Every reconfiguration first fences the primary. ${former} did not comply, so ${id} replaced it.`
  if (
    !members.includes(former) &&
    canTalk(view, former, id) &&
    !view.truth.groupChanges.latest?.leaving.includes(former)
  )
    return `${former} ${describeReachability(former, view)}, but ${members[0]} answered first, and ${id} did not wait for ${former}.`
  const [had, has] = [former, members[0]!].map((each) => replicaNamed(view, each).disk.log.length)
  return members.includes(former) && had! < has!
    ? `${former} had answered ${id}, but its log was shorter than ${members[0]}’s.`
    : null
}

/** A primary that came back just before the promotion did not lose a fair race. */
function describeReachability(former: NodeId, view: View): string {
  const { id } = managerIn(view)
  const startUs = view.truth.groupChanges.latest?.atUs ?? view.nowUs
  return canTalk(faultsDuring(view, startUs, view.nowUs), former, id)
    ? 'was reachable'
    : 'had become reachable again during the failover'
}

function describeReplacement(primary: NodeId, added: readonly NodeId[], view: View): string {
  const unreachable = added.filter((id) => !canTalk(view, primary, id))
  const obstacle =
    unreachable.length > 0
      ? `, but ${listNodes(unreachable)} could not catch up while cut off from ${primary}`
      : ''
  return `The same reconfiguration added ${listNodes(added)} back${obstacle}.`
}

export function describeMembership(manager: NodeId, view: View): AccountEvent | null {
  const { members: after, shape } = groupIn(view)!
  const { latest } = view.truth.groupChanges
  const before = latest?.members ?? after
  const removed = before.filter((id) => !after.includes(id))
  const added = after.filter((id) => !before.includes(id))
  const kept =
    (latest?.why === 'primarySilent' || latest?.why === 'restarted') &&
    `${manager} heard from ${after[0]} and kept it as ${shape === 'chain' ? 'head' : 'primary'}`
  const rejoined = added.length > 0 && `${listNodes(added)} rejoined the group`
  if (removed.length > 0) {
    const mayServe = view.settings.reads === 'anywhere' && removed.some((id) => replicaNamed(view, id).up)
    const rest = after.length === 1 ? `, which left only ${after[0]}` : ''
    return {
      topic: `removed ${removed}`,
      text: `${manager} removed ${listNodes(removed)} from the group${rest}`,
      ...toMechanism(
        kept && `${kept}.`,
        explainRemoval(manager, removed, view),
        describeSoleCopy(after, view),
        rejoined && describeReplacement(after[0]!, added, view),
        mayServe && 'Clients can still read from a removed replica that they can reach.',
      ),
    }
  }
  if (rejoined) return { topic: `added ${added}`, text: rejoined, ...toMechanism(kept && `${kept}.`) }
  if (kept) return { topic: 'kept', text: kept }
  const absent = listNodes(latest?.joining ?? [])
  if (absent === '') return null
  return {
    topic: `not added ${absent}`,
    text: `${manager} gave up adding ${absent} and kept the group as it was`,
    mechanism: 'A further attempt fences the group again.',
  }
}

/** A member is removed if it stopped acknowledging writes, which has its own line, or did not answer the fence. */
function explainRemoval(manager: NodeId, removed: readonly NodeId[], view: View): string | null {
  const { latest } = view.truth.groupChanges
  if (removed.length === 1 && latest?.why === 'memberSilent' && latest.quietest === removed[0])
    return explainSuspicion(removed[0]!, view).mechanism ?? `${manager} had stopped hearing from it.`
  const silent = removed.filter((id) => !latest?.leaving.includes(id))
  const start =
    latest?.why === 'memberSilent' && !removed.includes(latest.quietest)
      ? `${manager} had fenced the group because ${latest.quietest} was silent, but ${latest.quietest} then answered. `
      : ''
  return silent.length === 0
    ? null
    : `${start}${manager} had no answer from ${silent.join(' or ')} by the time it chose the new group.`
}

/** Reports the connected replicas that have stayed outside the group for longer than rejoining normally takes. */
export function describeLaggingSpares(view: View): readonly Condition[] {
  const group = groupIn(view)
  const { id: manager, disk, memory } = managerIn(view)
  const fromUs = view.nowUs - MAX_REJOIN_US
  if (group === null || disk.pending !== null || !memory || memory.change || view.truth.promotedUs > fromUs)
    return []
  const primary = group.members[0]!
  return Object.entries(view.truth.groupChanges.removals).flatMap(([id, { atUs }]): Condition[] => {
    if (group.members.includes(id) || atUs > fromUs) return []
    const then = faultsDuring(view, fromUs, view.nowUs)
    if (!canTalk(then, id, primary) || !canTalk(then, id, manager)) return []
    // A former primary's log can be just as long, and yet end in other entries.
    const [own, wanted] = [id, primary].map((each) => replicaNamed(view, each).disk.log)
    const isBehind = own![wanted!.length - 1]?.epoch !== wanted!.at(-1)?.epoch
    const peer = isBehind ? primary : manager
    const slowness = describeSlowness(view, peer, id)
    if (slowness === null || slowness !== describeSlowness(faultsDuring(view, fromUs), peer, id)) return []
    const need = isBehind
      ? 'it first had to catch up'
      : `it had caught up by then, but ${manager} adds it only after hearing of that and getting its answer to a fence`
    const text = `${id} had still not rejoined the group: ${need}, and ${slowness}`
    return [{ topic: `spare ${id}`, tone: 'event', text }]
  })
}

/** The silent fallback also fires on ordinary latency, which is not worth reporting. */
export function describeSilentFallback(primary: NodeId, view: View): AccountEvent | null {
  const isHindered = groupIn(view)?.members.some(
    (id) => id !== primary && describeRoundTripObstacle(view, primary, id),
  )
  return isHindered
    ? { text: `${primary} stopped waiting for its replicas and acknowledged writes alone` }
    : null
}

/** An expired lease is major if no failover will follow, because the primary's heartbeats still arrive. */
export function describeExpiry(node: NodeId, view: View): AccountEvent {
  const { id, memory } = managerIn(view)
  // A paused node's timer fires only when the node resumes.
  const wasPaused = haltedStatusOf(faultsDuring(view, view.nowUs - 1), node) === 'paused'
  const text = `${node}’s lease ${wasPaused ? 'had expired during its pause' : 'expired'}`
  if (view.broken?.ignoresLease || replicaNamed(view, node).memory?.isDefiant)
    return { text: `${text}, which it ignored` }
  const slowness = canTalk(view, id, node) && !memory?.change && describeSlowness(view, id, node)
  if (slowness)
    return {
      text,
      isMinor: true,
      mechanism: `No renewal arrived in time while ${slowness}. An expired lease alone does not trigger a failover.`,
    }
  const isOneWay = haltedStatusOf(view, id) === null && isCut(view, id, node) && !isCut(view, node, id)
  if (!isOneWay || memory?.change || groupIn(view)?.members[0] !== node) return { text, isMinor: true }
  return {
    text,
    mechanism: `Renewals from ${id} were blocked. ${node}’s heartbeats still reached ${id}, so ${id} saw no reason to fail over.`,
  }
}
