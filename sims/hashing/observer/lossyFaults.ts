// Decides whether a fault in force can lose a client's request or its reply.

import { isMember, type View } from '../protocol/layout.ts'
import type { WorldView } from '../system.ts'

export function mayLoseRequests({ faults, nodes }: WorldView): boolean {
  return faults.some(({ command }) => {
    if (command.kind === 'crash' || command.kind === 'pause') return !isUnusedStore(nodes, command.node)
    if (command.kind !== 'cut' && command.kind !== 'loss' && command.kind !== 'hold') return false
    const { links } = command
    return links === 'all' || links.some((link) => !link.some((id) => isUnusedStore(nodes, id)))
  })
}

/** True for a store that no client's cluster map lists, such as one that was removed. No request depends on it. */
function isUnusedStore(nodes: WorldView['nodes'], id: string): boolean {
  const isListed = ({ now, was }: View) => isMember(now, id) || (was !== null && isMember(was, id))
  return nodes.every((node) =>
    node.id === id
      ? node.process === 'store'
      : node.process !== 'client' || !node.memory?.view || !isListed(node.memory.view),
  )
}
