// User actions on clients and members.

import * as kit from '../../src/kit/index.ts'
import type { System } from './system.ts'

/** These actions use the same keyboard shortcuts as write and read in other systems. */
export const actions = kit.forClients<System>([
  { ...kit.WRITE, id: 'request', title: 'Send a request', order: () => ({ name: 'request' }) },
  { ...kit.READ, id: 'lookup', title: 'Refresh the list of instances', order: () => ({ name: 'lookup' }) },
])

/** Only peers that are down or paused are offered, to keep the menu short. */
export function listProbes(
  node: kit.NodeOf<System>,
  { nodes }: kit.NodeActionsView<System>,
): kit.NodeAction[] {
  if (node.process !== 'member' || !node.up) return []
  const peers = kit.nodesRunning(nodes, 'member').filter(({ id }) => id !== node.id)
  return peers
    .filter(({ up, paused }) => !up || paused)
    .map(({ id }) => ({
      id: `probe ${id}`,
      title: `Ping ${id} now`,
      command: { kind: 'tell', node: node.id, order: { name: 'probe', target: id } },
    }))
}

const checkPeer: kit.FieldCheck = (target, node, topology) => {
  const peers = kit.nodesRunning(topology, 'member').flatMap(({ id }) => (id === node.id ? [] : id))
  if (peers.some((id) => id === target)) return null
  return `another member (${peers.join(', ') || 'add one first'})`
}

export const orderProblem = kit.checkOrders({
  client: { request: {}, lookup: {} },
  member: { probe: { target: checkPeer } },
})

export function describeOrder({ name, target }: kit.Order): string | null {
  if (name === 'probe') return `ping ${target}`
  return name === 'request' ? 'send a request' : name === 'lookup' ? 'look up the instances' : null
}
