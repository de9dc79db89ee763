// Computes how many of a key's replicas a request can reach under the current faults.

import { canTalk, haltedStatusOf, type NodeId } from '../../src/kit/index.ts'
import type { PictureView } from './system.ts'

type Faults = Pick<PictureView, 'faults'>

/** Lists the servers that at least one running client can reach. If no client is running, lists all running servers. */
export function listEntryNodes(
  view: Faults,
  clients: readonly NodeId[],
  servers: readonly NodeId[],
): NodeId[] {
  const running = clients.filter((id) => haltedStatusOf(view, id) === null)
  return servers.filter((id) =>
    (running.length === 0 ? [id] : running).some((from) => canTalk(view, from, id)),
  )
}

export function countReached(view: Faults, coordinator: NodeId, owners: readonly NodeId[]): number {
  return owners.filter((id) => canTalk(view, coordinator, id)).length
}
