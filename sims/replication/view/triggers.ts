// Describes what triggered a failover or the removal of a replica. The text stays on screen for some time, so it must
// remain accurate as the run continues.

import { formatSeconds } from '../../../src/kit/index.ts'
import type { Trigger } from '../observer/groupChanges.ts'
import type { PictureView } from '../system.ts'

export function describeRemoval(id: string, { truth }: PictureView): string {
  const trigger = truth.groupChanges.removals[id]
  if (trigger === undefined) return `${id} is not in the group`
  const { members, isChain, leaving, why } = trigger
  const removal = `${id} was removed from the group`
  if (leaving.includes(id)) {
    const sender = members[isChain ? members.indexOf(id) - 1 : 0]
    return `${removal}: ${describeTime(trigger)}, ${sender} reported two lease periods without an ack from it`
  }
  const hasTimedOut = why === (id === members[0] ? 'primarySilent' : 'memberSilent')
  return hasTimedOut
    ? `${removal}: ${describeTime(trigger)}, the manager timed out waiting for its heartbeat`
    : `${removal}: it did not answer the manager’s fence for epoch ${trigger.epoch} in time`
}

/** A suffix such as " after n1 lost its disk", or an empty string if the old primary was not the trigger. */
export function describeFailoverTrigger({ truth }: PictureView): string {
  const { failover } = truth.groupChanges
  if (failover === null) return ''
  const primary = failover.members[0]
  if (failover.why === 'primarySilent') return ` after ${primary} timed out ${describeTime(failover)}`
  if (failover.why === 'wiped') return ` after ${primary} lost its disk`
  return failover.why === 'restarted' ? ` after ${primary} restarted` : ''
}

export function describeTime({ atUs }: Pick<Trigger, 'atUs'>): string {
  return `at ${formatSeconds(atUs)}`
}
