// Explains a false positive from the faults that are active when the member is declared dead or, if they have been
// healed by then, from those that were active when the probe failed.

import { haltedStatusOf, isDisconnected, isLossy, isSlow, type NodeId } from '../../../src/kit/index.ts'
import type { World } from '../system.ts'

export function explainFalseAlarm(
  world: World,
  accuser: NodeId,
  member: NodeId,
  earlierFault: string | null,
): string {
  const fault = findFault(world, accuser, member, 'them') ?? earlierFault ?? 'a probe got no ack in time'
  const cause = `${accuser} declared ${member} dead because ${fault}`
  if (world.settings.suspicionUs === 0)
    return `${cause}. With suspicion off, one failed probe is enough to declare a member dead.`
  return world.broken?.keepsIncarnation
    ? `${cause}, and a refutation cannot clear a suspicion without a higher incarnation number.`
    : `${cause}, and no refutation arrived within the suspicion timeout.`
}

/** Describes the active fault that can make a probe fail, if any. `pair` is how the text refers to the two members. */
export function findFault(world: World, accuser: NodeId, member: NodeId, pair: string): string | null {
  if (haltedStatusOf(world, member) === 'paused') return `${member} was paused and could not answer probes`
  if (isDisconnected(world, accuser, member))
    return `the partition blocked probes or acks between ${pair}${world.settings.indirectProbes === 0 ? ' (indirect probes were off)' : ''}`
  const slow = [member, accuser].find((id) => isSlow(world, id))
  if (slow !== undefined) return `probes timed out while ${slow} was slow`
  return isLossy(world) ? 'a probe failed while the network was dropping messages' : null
}
