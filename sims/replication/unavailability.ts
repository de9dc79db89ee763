// Explains why no replica can serve a client's request. The same text is used in "What happened" and in "Why not?".

import {
  canTalk,
  haltedStatusOf,
  isCut,
  type NodeId,
  type Operation,
  unavailabilityReason,
} from '../../src/kit/index.ts'
import { currentOf } from './protocol/master.ts'
import { readerOf } from './protocol/state.ts'
import type { WorldView } from './system.ts'

/** Returns a clause in the given tense, or null if the group appears able to serve the request. */
export function explainUnavailability(
  view: Pick<WorldView, 'nodes' | 'faults'>,
  { client, f, level }: Operation,
  tense: 'present' | 'past',
): string | null {
  const manager = view.nodes.find((node) => node.process === 'master')
  const group = manager && currentOf(manager.disk)
  if (!group || level === 'eventual') return null
  const [is, cannot] = tense === 'past' ? ['was', 'could not'] : ['is', 'cannot']
  const server: NodeId = f === 'read' ? readerOf(group) : group.members[0]!
  const role = group.shape !== 'chain' ? 'primary' : f === 'read' ? 'tail' : 'head'
  const name = `the ${role}, ${server},`
  const [halt, managerHalt] = [server, manager.id].map((id) => haltedStatusOf(view, id))
  if (halt !== null)
    return `${name} ${is} ${halt}${managerHalt ? ` and ${cannot} be replaced while ${manager.id} ${is} ${managerHalt}` : ''}`
  if (!canTalk(view, client, server)) return `${name} ${is} cut off from ${client}`
  if (managerHalt === null && isCut(view, manager.id, server) && !isCut(view, server, manager.id))
    return `${name} ${cannot} receive lease renewals from ${manager.id}. Its heartbeats ${tense === 'past' ? 'still reached' : 'still reach'} ${manager.id}, so it ${is} not replaced`
  if (!canTalk(view, server, manager.id))
    return `${name} ${cannot} renew its lease while ${manager.id} ${is} ${unavailabilityReason(view, manager.id)}`
  const change = manager.memory?.change
  if (change) {
    const silent = group.members.filter(
      (id) => change.fenced[id] === undefined && !canTalk(view, manager.id, id),
    )
    const wait = silent.length === 0 ? '' : `, with no answer from ${silent.join(' or ')}`
    return `${manager.id} ${is} withholding leases during a reconfiguration${wait}`
  }
  return manager.disk.pending === null ? null : `${name} ${cannot} serve until the new group ${is} in sync`
}
