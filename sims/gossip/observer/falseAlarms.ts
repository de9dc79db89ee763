// Explains a false positive from the faults that are active when the member is declared dead.

import { haltedStatusOf, isDisconnected, isLossy, isSlow, type NodeId } from '../../../src/kit/index.ts'
import type { World } from '../system.ts'

export function explainFalseAlarm(world: World, accuser: NodeId, member: NodeId): string {
  const cause = `${accuser} declared ${member} dead because ${findCause(world, accuser, member)}`
  return world.settings.suspicionUs === 0
    ? `${cause}. With suspicion off, one failed probe is enough to declare a member dead.`
    : `${cause}, and no refutation arrived within the suspicion timeout.`
}

function findCause(world: World, accuser: NodeId, member: NodeId): string {
  if (haltedStatusOf(world, member) === 'paused') return `${member} was paused and could not answer probes`
  if (isDisconnected(world, accuser, member))
    return `the partition blocked probes or acks between them${world.settings.indirectProbes === 0 ? ' (indirect probes were off)' : ''}`
  const slow = [member, accuser].find((id) => isSlow(world, id))
  if (slow !== undefined) return `probes timed out while ${slow} was slow`
  return isLossy(world)
    ? 'a probe failed while the network was dropping messages'
    : 'a probe got no ack in time'
}
