// How many replicas of a key a request can reach under the faults in effect.

import { canTalk, haltedAs, type NodeId } from '../../src/kit/index.ts'
import type { PictureView } from './system.ts'

type Faults = Pick<PictureView, 'faults'>

/** The servers that at least one running client can talk to. Without such a client, all that are running. */
export function listEntryNodes(
  view: Faults,
  clients: readonly NodeId[],
  servers: readonly NodeId[],
): NodeId[] {
  const running = clients.filter((id) => haltedAs(view, id) === null)
  return servers.filter((id) =>
    (running.length === 0 ? [id] : running).some((from) => canTalk(view, from, id)),
  )
}

/** How many of the owners answer the node that coordinates a request. */
export function countReached(view: Faults, coordinator: NodeId, owners: readonly NodeId[]): number {
  return owners.filter((id) => canTalk(view, coordinator, id)).length
}
