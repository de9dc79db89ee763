// Remembers which fault dropped a client's request, because the fault may end before the client stops waiting.

import type { WorldView } from '../../engine/observer.ts'
import type { NodeId } from '../../engine/process.ts'
import { haltedStatusOf } from '../account/reachability.ts'
import { isLossy, slownessText } from './delivery.ts'
import { isDisconnected } from './obstacles.ts'

export interface Drop {
  readonly operation: number
  readonly server: NodeId
  readonly text: string
}

/** Describes the active fault that drops the operation's messages to or from `server`. Null if there is none. */
export function findDrop(
  world: Pick<WorldView, 'faults'> & { readonly settings: object },
  operation: number,
  client: NodeId,
  server: NodeId,
): Drop | null {
  if (operation < 0 || world.faults.length === 0) return null
  const request = `${client}’s request to ${server}`
  if (haltedStatusOf(world, server) === 'down')
    return { operation, server, text: `${request} was lost while ${server} was down` }
  if (isDisconnected(world, client, server))
    return { operation, server, text: `${request}, or the reply, was lost in the partition` }
  // A slow server may still have the request in its queue.
  return isLossy(world, client, server) && slownessText(world, server) === null
    ? { operation, server, text: `${request}, or the reply, was lost in the network` }
    : null
}
