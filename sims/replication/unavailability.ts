// Explains why no replica can serve a client's request. The same text is used in "What happened" and in "Why not?".

import {
  canTalk,
  haltedStatusOf,
  isCut,
  isSlow,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../src/kit/index.ts'
import { describeSlowness, findMajorDelays } from './obstacles.ts'
import { currentOf } from './protocol/master.ts'
import { readerOf } from './protocol/state.ts'
import type { WorldView } from './system.ts'

/** Returns a clause in the given tense, or null if the group appears able to serve the request. */
export function explainUnavailability(
  view: Pick<WorldView, 'nodes' | 'faults' | 'nowUs'>,
  { client, f, level, invokedUs }: Operation,
  tense: 'present' | 'past',
): string | null {
  const manager = view.nodes.find((node) => node.process === 'master')
  if (manager === undefined || level === 'eventual') return null
  const group = currentOf(manager.disk)
  const [is, cannot] = tense === 'past' ? ['was', 'could not'] : ['is', 'cannot']
  if (group === null) {
    if (!manager.disk.isRecovering) return null
    const state = haltedStatusOf(view, manager.id) ?? 'waiting for every replica, to rebuild its lost state'
    return `leases ${cannot} be renewed while ${manager.id} ${is} ${state}`
  }
  const server: NodeId = f === 'read' ? readerOf(group) : group.members[0]!
  const role = group.shape !== 'chain' ? 'primary' : f === 'read' ? 'tail' : 'head'
  const name = `the ${role}, ${server},`
  const [halt, managerHalt] = [server, manager.id].map((id) => haltedStatusOf(view, id))
  // A server that already had no lease for this request is not explained by its later crash.
  const before = { faults: view.faults.filter(({ sinceUs }) => sinceUs <= invokedUs) }
  if (haltedStatusOf(before, manager.id) !== null && canTalk(before, client, server) && halt !== null)
    return `leases ${cannot} be renewed while ${manager.id} ${is} ${managerHalt}`
  if (halt !== null) {
    const running = group.members.filter((id) => haltedStatusOf(view, id) === null)
    const isManagerCut = running.length > 0 && !running.some((id) => canTalk(view, id, manager.id))
    const state = managerHalt ?? (isManagerCut && 'cut off')
    return `${name} ${is} ${halt}${state ? ` and ${cannot} be replaced while ${manager.id} ${is} ${state}` : ''}`
  }
  if (!canTalk(view, client, server))
    return `it ${tense === 'past' ? 'needed' : 'needs'} ${name} which ${is} cut off from ${client}`
  if (managerHalt === null && isCut(view, manager.id, server) && !isCut(view, server, manager.id))
    return `${name} ${cannot} receive lease renewals from ${manager.id}. Its heartbeats ${tense === 'past' ? 'still reached' : 'still reach'} ${manager.id}, so it ${is} not replaced`
  const replica = nodesRunning(view.nodes, 'replica').find(({ id }) => id === server)
  // A replica that has had no lease since it started needs more than a renewal.
  if (managerHalt !== null && replica?.memory?.leaseUntilUs === -1 && manager.disk.base !== null)
    return `${name} ${tense === 'past' ? 'had' : 'has'} restarted${replica.disk.isWiped ? ' empty' : ''}, and ${cannot} resume or be replaced while ${manager.id} ${is} ${managerHalt}`
  if (managerHalt !== null && (replica?.disk.epoch ?? 0) > group.epoch)
    return `${name} ${tense === 'past' ? 'had' : 'has'} been fenced for a reconfiguration that ${cannot} finish while ${manager.id} ${is} ${managerHalt}`
  if (!canTalk(view, server, manager.id))
    return managerHalt === null
      ? `${name} ${cannot} reach ${manager.id} to renew its lease`
      : `${name} ${cannot} renew its lease while ${manager.id} ${is} ${managerHalt}`
  const fence = describeFencing(view, tense)
  if (fence !== null) return fence
  if (manager.disk.pending !== null) {
    const others = manager.disk.pending.members.filter((id) => id !== server)
    const absent = others.filter((id) => !canTalk(view, server, id))
    const delays = others.flatMap((id) =>
      absent.includes(id)
        ? []
        : (describeSlowness(view, server, id, tense) ?? describeSlowness(view, id, server, tense) ?? []),
    )
    const obstacle =
      absent.length > 0
        ? `. That ${cannot} finish while ${server} ${cannot} reach ${absent.join(' or ')}`
        : delays.length > 0 && `, and ${delays[0]}`
    const isHindered = group.shape === 'chain' || others.length - absent.length - delays.length < group.acks
    const before = manager.disk.base?.members ?? group.members
    // A rejection that arrives now may have been sent in the fencing phase, so the wording covers both phases.
    const state =
      before[0] === group.members[0]
        ? `${name} ${is} still ${describeSync(before, group.members)}`
        : `the failover from ${before[0]} to ${group.members[0]} ${is} not complete`
    return `${state}${obstacle && isHindered ? obstacle : ''}`
  }
  const leaseUntilUs = replica?.memory?.leaseUntilUs
  const hasExpired = leaseUntilUs !== undefined && leaseUntilUs <= view.nowUs
  if (!hasExpired) return null
  if (isSlow({ faults: findMajorDelays(view, manager.id, server) }, server))
    return `${name} ${is} too slow to renew its lease`
  const slowness = describeSlowness(view, manager.id, server, tense)
  return slowness && `${name} ${cannot} renew its lease in time: ${slowness}`
}

/** Null unless the failover manager is waiting for the replicas to confirm a fence. */
export function describeFencing(
  view: Pick<WorldView, 'nodes' | 'faults'>,
  tense: 'present' | 'past',
): string | null {
  const manager = view.nodes.find((node) => node.process === 'master')
  const [change, group] = [manager?.memory?.change, manager && currentOf(manager.disk)]
  if (!manager || !change || !group) return null
  const silent = [...new Set([...group.members, ...change.joining])].filter(
    (id) => change.fenced[id] === undefined,
  )
  // The manager also fences removed replicas, and waits out the lease of any that does not answer.
  const removed = nodesRunning(view.nodes, 'replica').flatMap(({ id }) =>
    change.fenced[id] === undefined ? id : [],
  )
  const wait = describeSilence(view, manager.id, silent.length > 0 ? silent : removed, tense)
  const lease = wait && silent.length === 0 ? ', which might still hold a lease' : ''
  const purpose = change.joining.length === 0 ? '' : ` to add ${change.joining.join(' and ')}`
  return `${manager.id} ${tense === 'past' ? 'had' : 'has'} begun to fence the group for ${change.why === 'byHand' ? 'the requested promotion' : `a reconfiguration${purpose}`}${wait}${lease}`
}

function describeSync(before: readonly NodeId[], after: readonly NodeId[]): string {
  const removed = before.filter((id) => !after.includes(id))
  if (removed.length > 0) return `in a reconfiguration to remove ${listNodes(removed)}`
  const added = after.filter((id) => !before.includes(id))
  return added.length > 0 ? `in a reconfiguration to let ${listNodes(added)} rejoin` : 'in a reconfiguration'
}

/** Names every replica whose reply to the fence is held up by a fault, because any one of them may be the one awaited. */
function describeSilence(
  view: Pick<WorldView, 'faults'>,
  manager: NodeId,
  silent: readonly NodeId[],
  tense: 'present' | 'past',
): string {
  const names = silent.flatMap((id) => {
    if (!canTalk(view, manager, id)) return id
    const slowness = describeSlowness(view, manager, id, tense) ?? describeSlowness(view, id, manager, tense)
    return slowness === null ? [] : `${id} (${slowness})`
  })
  return names.length === 0 ? '' : `, with no answer from ${names.join(' or ')}`
}
