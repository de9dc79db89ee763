// Explains a false positive from the faults that are active when the member is declared dead.

import { haltedStatusOf, isDisconnected, isLossy, isSlow, type NodeId } from '../../../src/kit/index.ts'
import type { World } from '../system.ts'

export function explainFalseAlarm(world: World, accuser: NodeId, member: NodeId): string | null {
  const cause = findCause(world, accuser, member)
  if (cause === null) return null
  return world.settings.suspicionUs === 0
    ? `${cause}. With suspicion off, one failed probe is enough to declare a member dead.`
    : `${cause}. No refutation reached ${accuser} within the suspicion timeout.`
}

function findCause(world: World, accuser: NodeId, member: NodeId): string | null {
  if (haltedStatusOf(world, member) === 'paused') return `${member} was paused and could not answer probes`
  if (isDisconnected(world, accuser, member))
    return `The partition blocked probes or acks between ${accuser} and ${member}, ${world.settings.indirectProbes === 0 ? 'and indirect probes were off' : 'which looks the same as a crash'}`
  const slow = [member, accuser].find((id) => isSlow(world, id))
  if (slow !== undefined) return `${slow} was slow, so probes of ${member} timed out`
  return isLossy(world) ? `A probe of ${member} failed while the network was dropping messages` : null
}
