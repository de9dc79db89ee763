// Helpers that find the injected faults that are blocking a node: crashes, pauses and cut links. Each system's "Why
// not?" explanations build on these helpers.

import type { ActiveFault } from '../../engine/intervention.ts'
import type { Message, NodeId } from '../../engine/process.ts'
import type { PictureView } from '../system/sim.ts'
import { milliseconds } from '../system/words.ts'

/** Describes why a node is not running, such as "has crashed" or "is paused"; null if it is running. */
export function haltText(view: PictureView, id: NodeId): string | null {
  const node = view.nodes.find((each) => each.id === id)
  if (node === undefined || (node.up && !node.paused)) return null
  if (node.up) return 'is paused'
  const isCrashed = view.faults.some(({ command }) => command.kind === 'crash' && command.node === id)
  return isCrashed ? 'has crashed' : 'has not started yet'
}

/** The part of a view that is needed to check connectivity. */
interface Network {
  readonly faults: readonly Pick<ActiveFault, 'command'>[]
}

export function isCut(view: Network, from: NodeId, to: NodeId): boolean {
  return view.faults.some(
    ({ command }) => command.kind === 'cut' && command.links.some(([a, b]) => a === from && b === to),
  )
}

/** True if the link is cut in either direction, so that a request and its reply cannot both get through. */
export function isDisconnected(view: Network, a: NodeId, b: NodeId): boolean {
  return isCut(view, a, b) || isCut(view, b, a)
}

export function isMessageInFlight(
  view: PictureView,
  from: NodeId,
  to: NodeId,
  isMeant: (message: Message) => boolean,
): boolean {
  return view.inFlight.some((flight) => flight.from === from && flight.to === to && isMeant(flight.message))
}

/** Formats the time until a node's timer fires, such as "in 80 ms"; null if the timer is not running. */
export function timeUntilTimerText(view: PictureView, id: NodeId, name: string): string | null {
  const timer = view.nodes.find((node) => node.id === id)?.timers[name]
  return timer === undefined ? null : `in ${milliseconds(Math.max(0, timer.dueUs - view.nowUs))} ms`
}

export function joinWithAnd(ids: readonly string[]): string {
  return ids.length < 2 ? ids.join('') : `${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`
}

export function dropsOnlyReplies(view: Network, client: NodeId, server: NodeId): boolean {
  return isCut(view, server, client) && !isCut(view, client, server)
}

/** Describes a cut between a client and a server. A client whose requests still arrive is not "cut off". */
export function describeCut(view: Network, client: NodeId, server: NodeId, name = server): string {
  return dropsOnlyReplies(view, client, server)
    ? `A one-way cut blocks the replies to ${client} from ${name}`
    : `${client} is cut off from ${name}`
}
