// Explains lost and stale data, and what became of a write whose client gave up.

import {
  type AccountView,
  ALL_COPIES_LOST,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import { ownersOf } from '../protocol/layout.ts'
import type { HashingSystem } from '../system.ts'

type View = AccountView<HashingSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const { wrong, firstKeyLoss } = view.truth
  if (topic === 'keysLost') {
    if (firstKeyLoss?.row !== row) return null
    const cause = explainLoss(view, firstKeyLoss.atUs) ?? ALL_COPIES_LOST
    return `${cause} A key counts as lost until a client writes it again.`
  }
  const answer = wrong.find(({ incident }) => incident.row === row)
  if (answer === undefined) return null
  if (topic === 'lostWrites' || topic === 'noLostWrite') return explainLoss(view, answer.incident.atUs)
  if (topic !== 'staleReads' && topic !== 'freshReads') return null
  return explainStaleRead(view, view.history[answer.operation]!, answer.truth)
}

/** Explains a loss that happened at the moment of a crash. */
function explainLoss({ faults }: View, atUs: number): string | null {
  const crash = faults.find(({ command, sinceUs }) => command.kind === 'crash' && sinceUs === atUs)?.command
  if (crash?.kind !== 'crash') return null
  const { node, loseDisk } = crash
  if (loseDisk) return `The last copy was on ${node}’s disk, which was wiped.`
  return faults.some(({ command }) => command.kind === 'lyingDisk' && command.node === node)
    ? `${node} held the last copy, but its disk had ignored fsync, so the crash erased it.`
    : `${node} held the last copy and crashed before it was durable.`
}

function explainStaleRead(view: View, { client, key, result }: Operation, latest: string): string {
  const { everLost, wrong } = view.truth
  if (result === null && everLost[key]) return `${client} found no ${key}, because every copy had been lost.`
  const got = result === null ? `found no ${key}` : `read ${key}=${result}`
  if (wrong.some(({ word, truth }) => word === 'lost' && truth === latest))
    return `${client} ${got}, because the acknowledged write ${latest} had been lost.`
  return latest.includes('=')
    ? `${client} ${got} from a copy that did not have the acknowledged write ${latest}.`
    : `${client} ${got}, because the nodes that answered did not have the key.`
}

export function resolveWrite(operation: Operation, view: View): string | null {
  const { f, key, value, id, client } = operation
  const { layout } = view.truth
  const stores = nodesRunning(view.nodes, 'store')
  if (f !== 'write' || layout === null || stores.length === 0 || view.settings.salts > 1) return null
  const holders: NodeId[] = stores
    .filter(({ disk }) => disk.data[key]?.value === value && disk.data[key].tag.startsWith(`${client}.`))
    .map((node) => node.id)
  if (holders.length > 0)
    return ownersOf(layout, key).every((owner) => holders.includes(owner))
      ? `took effect: ${listNodes(holders)} stored it`
      : null
  // A later write may have replaced the value, and a paused node may still process the request.
  const isReplaced = view.history.slice(id + 1).some((each) => each.f !== 'read' && each.key === key)
  if (isReplaced || stores.some(({ paused }) => paused)) return null
  const waiting = [
    ...(view.inFlight?.() ?? []).map(({ message }) => message),
    ...stores.flatMap(({ disk, memory }) => [
      ...disk.hints,
      ...(memory?.ops ?? []).map(({ request }) => request),
      ...[...(memory?.waiting ?? []), ...(memory?.parked ?? [])].map(({ message }) => message),
    ]),
  ]
  return waiting.some((each) => 'key' in each && each.key === key)
    ? null
    : 'did not take effect: no node has the value'
}
