// Why the failover manager waits, or why it chose a primary, shown beside its card.

import { listNodes, milliseconds } from '../../../src/kit/index.ts'
import { explainBlockedFailover } from '../diskLoss.ts'
import { answersNeeded, countAnswers } from '../failover.ts'
import { type Change, cautious, currentOf } from '../master.ts'
import type { Configuration } from '../messages.ts'
import { settingsOf } from '../settings.ts'
import type { PictureView } from '../system.ts'
import { type LiveManager, lateAfterUs, type Manager, silentIn } from './managerCard.ts'

const PROMOTION_SHOWN_US = 2_500_000

export function explainManager(node: Manager, view: PictureView): string | null {
  const { id, disk, memory } = node
  if (memory === null || node.paused)
    return `Only ${id} renews leases and promotes replicas, so neither happens now`
  const live = node as LiveManager
  const current = currentOf(disk)
  const blocked = memory.change && explainBlocked(live, memory.change, view)
  return blocked ?? (current && explainSilence(live, current, view)) ?? explainPromotion(id, view)
}

/** Answers to a fence get a moment to arrive first. */
function explainBlocked(node: LiveManager, { fenced, sinceUs }: Change, view: PictureView): string | null {
  const { id, disk, memory, clock } = node
  const { base } = disk
  const { failover, heartbeatUs, acks } = settingsOf(view)
  if (clock.monotonicUs - sinceUs < 2 * heartbeatUs) return null
  const diskLoss = explainBlockedFailover(view.nodes)
  if (diskLoss !== null || base === null) return diskLoss
  const [answered, needed] = [countAnswers(base, fenced), failover === 'fastest' ? 1 : answersNeeded(base)]
  const primary = base.members[0]!
  if (answered < needed && fenced[primary] === undefined)
    return needed === 1
      ? `${id} promotes only a member of the group (${base.members.join(', ')}), and none has answered`
      : `An acked write may be on only ${base.acks + 1} of ${base.members.length} members, so ${id} needs ${needed} answers to be sure that one has it`
  const unfenced = Object.keys(memory.heardUs).filter((each) => fenced[each] === undefined)
  const leased = unfenced.filter((each) => memory.leaseUntilUs[each]! >= clock.monotonicUs)
  const isTooSmall = Object.keys(fenced).length <= base.acks && acks !== 'all' && base.shape === 'star'
  if (isTooSmall)
    return `A write must be stored on ${base.acks + 1} nodes, so ${id} waits until that many answer the fence`
  if (leased.length > 0)
    return `${listNodes(leased)} may still be serving under a lease, so ${id} waits for it to expire`
  return failover === 'byHand' && unfenced.includes(primary)
    ? `Failover is manual, so ${id} waits for you to promote a replica`
    : null
}

function explainSilence(
  node: LiveManager,
  { members, leaseUs }: Configuration,
  view: PictureView,
): string | null {
  if (node.memory.change !== null) return null
  const silentFor = (us: number) => silentIn(node, us).filter((id) => members.includes(id))
  const [late, timeoutUs] = [silentFor(lateAfterUs(view)), cautious(leaseUs)]
  if (late.length === 0) return null
  if (late.includes(members[0]!))
    return `${node.id} starts a failover only after ${milliseconds(timeoutUs)} ms without a heartbeat from ${members[0]}`
  const overdue = silentFor(timeoutUs + lateAfterUs(view))
  return overdue.length > 0
    ? `${listNodes(overdue)} timed out, but ${node.id} keeps the group as it is: too few replicas would be left`
    : `${node.id} waits ${milliseconds(timeoutUs)} ms for a heartbeat from ${listNodes(late)} before it changes the group`
}

function explainPromotion(id: string, view: PictureView): string | null {
  const { truth, nowUs, broken } = view
  if (truth.promotedUs < 0 || nowUs - truth.promotedUs > PROMOTION_SHOWN_US) return null
  const promotion = `${id} promoted ${truth.chief}`
  const { failover } = settingsOf(view)
  if (failover === 'byHand') return `${promotion} at your request`
  if (failover === 'fastest' || broken.promotesTooFew)
    return `${promotion}: with these settings it need not look for the most up-to-date log`
  return broken.promotesLaggard
    ? `${promotion}: the rule to choose the most up-to-date log is off`
    : `${promotion}: no other member that answered had a more up-to-date log`
}
