// Explains why the failover manager is waiting, or why it chose a primary. The text is shown beside the manager's card.

import { haltText, isCut, isDisconnected, listNodes, milliseconds } from '../../../src/kit/index.ts'
import { explainBlockedFailover } from '../diskLoss.ts'
import { countFenceReplies, fencedMembers, fenceRepliesNeeded } from '../protocol/failover.ts'
import { currentOf, isForcing, withDriftMargin } from '../protocol/master.ts'
import type { Change } from '../protocol/masterState.ts'
import type { Configuration } from '../protocol/messages.ts'
import { isLeaseExpired, replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'
import { type LiveManager, lateAfterUs, type Manager, silentIn } from './managerCard.ts'
import { hasRecentStaleRead } from './reasons.ts'
import { describeFailoverTrigger, describeRemoval } from './triggers.ts'

const PROMOTION_SHOWN_US = 10_000_000

export function explainManager(node: Manager, view: PictureView): string | null {
  const { id, disk, memory } = node
  if (memory === null || node.paused)
    return `Only ${id} renews leases and promotes replicas, so neither happens now`
  const live = node as LiveManager
  const current = currentOf(disk)
  const blocked = memory.change && explainBlocked(live, memory.change, view)
  if (memory.change !== null || current === null) return blocked
  return (
    explainSilence(live, current, view) ??
    explainLostRenewals(id, current, view) ??
    explainPromotion(id, view) ??
    explainNoFailover(id, current, view) ??
    explainRemoval(current, view) ??
    explainOwnFault(id, view)
  )
}

/**
 * Explains what a configuration change is waiting for. Returns null for the first two heartbeat intervals, while
 * replicas are still replying to the fencing request.
 */
function explainBlocked(node: LiveManager, { fenced, sinceUs }: Change, view: PictureView): string | null {
  const { id, disk, memory, clock } = node
  const { base } = disk
  const { failover, heartbeatUs, acks } = view.settings
  if (clock.monotonicUs - sinceUs < 2 * heartbeatUs) return null
  const isForced = isForcing(node)
  const diskLoss = isForced ? null : explainBlockedFailover(view.nodes)
  if (diskLoss !== null || base === null) return diskLoss
  const [answered, needed] = [
    countFenceReplies(base, fenced),
    failover === 'fastest' ? 1 : fenceRepliesNeeded(base),
  ]
  const primary = base.members[0]!
  if (!isForced && answered < needed && fenced[primary] === undefined)
    return needed === 1
      ? `${id} promotes only a member of the group (${base.members.join(', ')}), and none has answered`
      : `${id} cannot promote ${listNodes(fencedMembers(base, fenced)) || 'anyone'} yet: an acked write may be on only ${base.acks + 1} of ${base.members.length} members, so it takes ${needed} answers to be sure of finding it`
  const unfenced = Object.keys(memory.heardUs).filter((each) => fenced[each] === undefined)
  const leased = unfenced.filter((each) => memory.leaseUntilUs[each]! >= clock.monotonicUs)
  const isTooSmall = Object.keys(fenced).length <= base.acks && acks !== 'all' && base.shape === 'star'
  if (isTooSmall)
    return `A write must be stored on ${base.acks + 1} nodes, so ${id} waits until that many answer the fence`
  if (leased.length > 0)
    return `${listNodes(leased)} did not answer the fence, so ${id} waits out the last lease that it granted, plus a safety margin`
  return !isForced && failover === 'byHand' && unfenced.includes(primary)
    ? `Failover is manual, so ${id} waits for you to promote a replica`
    : null
}

function explainSilence(
  node: LiveManager,
  { members, leaseUs }: Configuration,
  view: PictureView,
): string | null {
  const silentFor = (us: number) => silentIn(node, us).filter((id) => members.includes(id))
  const [late, timeoutUs] = [silentFor(lateAfterUs(view)), withDriftMargin(leaseUs)]
  if (late.length === 0) return null
  if (late.includes(members[0]!))
    return `${node.id} starts a failover only after ${milliseconds(timeoutUs)} ms without a heartbeat from ${members[0]}`
  const overdue = silentFor(timeoutUs + lateAfterUs(view))
  return overdue.length > 0
    ? `${listNodes(overdue)} timed out, but ${node.id} keeps the group as it is: too few replicas would be left`
    : `${node.id} waits ${milliseconds(timeoutUs)} ms for a heartbeat from ${listNodes(late)} before it changes the group`
}

function explainLostRenewals(id: string, { members }: Configuration, view: PictureView): string | null {
  const primary = members[0]!
  return isCut(view, id, primary) && !isCut(view, primary, id) && haltText(view, primary) === null
    ? `${id}’s lease renewals do not reach ${primary}, but ${primary}’s heartbeats still arrive, so ${id} sees no failure`
    : null
}

function explainOwnFault(id: string, { faults }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'slow' || command.kind === 'slowDisk') {
      if (command.node === id)
        return `Requests never pass through ${id}: it only renews leases and runs failovers`
    } else if (command.kind === 'clock' && command.node === id && command.driftPpm === 0)
      return 'Leases and failure detection measure durations, so a clock offset affects neither'
  }
  return null
}

/** Explains why an impaired primary is not replaced: its heartbeats still arrive. */
function explainNoFailover(id: string, { members }: Configuration, view: PictureView): string | null {
  const primary = members[0]!
  if (isDisconnected(view, id, primary) || hasRecentStaleRead(view)) return null
  const peers = view.nodes.filter((node) => node.process === 'replica' && node.id !== primary)
  const isCutOff = (node: { readonly id: string }) => isDisconnected(view, primary, node.id)
  const isImpaired =
    (peers.length > 0 && peers.every(isCutOff)) ||
    view.nodes.some((node) => node.process === 'client' && isCutOff(node)) ||
    view.faults.some(({ command }) =>
      command.kind === 'slow' || command.kind === 'slowDisk'
        ? command.node === primary
        : command.kind === 'loss' || command.kind === 'latency',
    )
  return isImpaired && haltText(view, primary) === null
    ? `${primary}’s heartbeats still reach ${id} before the timeout, so ${id} keeps it as the primary`
    : null
}

/**
 * Explains the removal of a replica that is halted or has no lease. Other removals are explained on the removed
 * replica's own card.
 */
function explainRemoval({ members }: Configuration, view: PictureView): string | null {
  const removed = replicasIn(view).find(
    (node) => !members.includes(node.id) && (haltText(view, node.id) !== null || isLeaseExpired(node)),
  )
  return removed === undefined ? null : describeRemoval(removed.id, view)
}

function explainPromotion(id: string, view: PictureView): string | null {
  const { truth, nowUs, broken } = view
  if (truth.promotedUs < 0 || nowUs - truth.promotedUs > PROMOTION_SHOWN_US) return null
  const promotion = `${id} promoted ${truth.chief}${describeFailoverTrigger(view)}`
  const { failover } = view.settings
  if (truth.groupChanges.failover?.isForced)
    return `You forced ${id} to promote ${truth.chief}, without checking that it has every acked write`
  if (failover === 'byHand') return `${promotion}, at your request`
  if (failover === 'fastest' || broken.promotesTooFew)
    return `${promotion}: with these settings it need not look for the most up-to-date log`
  return broken.promotesLaggard
    ? `${promotion}: the rule to choose the most up-to-date log is off`
    : `${promotion}: no other member that answered had a more up-to-date log`
}
