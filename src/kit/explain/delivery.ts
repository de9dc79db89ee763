// Explains why a message has not been handled although both nodes are running and connected.

import type { ActiveFault } from '../../engine/intervention.ts'
import type { WorldView } from '../../engine/observer.ts'
import type { Message, NodeId } from '../../engine/process.ts'

interface Network {
  readonly faults: readonly Pick<ActiveFault, 'command'>[]
  readonly settings: object
}

export function isSlow({ faults }: Pick<Network, 'faults'>, id: NodeId): boolean {
  return faults.some(({ command }) => command.kind === 'slow' && command.node === id)
}

/** Describes a fault that slows the node down, such as "has a slow disk"; null if there is none. */
export function slownessText(view: Network, id: NodeId): string | null {
  if (isSlow(view, id)) return 'is slow'
  return view.faults.some(({ command }) => command.kind === 'slowDisk' && command.node === id)
    ? 'has a slow disk'
    : null
}

/** True if a fault or a setting randomly drops messages on a link that has all of `ends`. */
export function isLossy({ faults, settings }: Network, ...ends: readonly NodeId[]): boolean {
  if ('lossProbability' in settings && Number(settings.lossProbability) > 0) return true
  return faults.some(
    ({ command }) =>
      command.kind === 'loss' &&
      (command.links === 'all' || command.links.some((link) => ends.every((id) => link.includes(id)))),
  )
}

/** Explains a request that the server has not processed yet. Null unless the server is slow. */
export function explainTransit(view: Network, client: NodeId, server: NodeId): string | null {
  return isSlow(view, server) ? `${server} is slow and has not processed ${client}’s request yet` : null
}

/**
 * Explains the silence of a server that is running and reachable, when no request or reply is in flight. The network is
 * blamed only if it is lossy, because a crash or partition that has since ended also drops messages.
 */
export function explainSilence(view: Network, client: NodeId, server: NodeId): string {
  const slowness = slownessText(view, server)
  if (slowness !== null) return `${client} waits for ${server}, which ${slowness}`
  if (isSlow(view, client)) return `${client} is slow and has not processed the reply yet`
  return isLossy(view, client, server)
    ? `${client}’s request to ${server}, or the reply, was lost in the network`
    : `${server} is reachable now, but ${client}’s request or the reply was dropped earlier`
}

/** True if a matching message is in flight, or could be queued at a paused or slow node or on a held link. */
export function mayStillArrive(
  view: Pick<WorldView, 'faults' | 'inFlight'>,
  isMeant: (message: Message) => boolean,
): boolean {
  if (view.faults.some(({ command }) => ['pause', 'slow', 'hold'].includes(command.kind))) return true
  return view.inFlight?.().some(({ message }) => isMeant(message)) ?? true
}
