// Message transport, from sending to delivery or loss. Whether a message is delivered is decided when it is sent,
// except for partitions. A partition takes effect at the midpoint of a link, and drops any message that reaches that
// point while the link is cut.

import { fail } from './assert.ts'
import { farUs } from './distance.ts'
import { sample } from './distribution.ts'
import { DELIVER, FREED, LOSE, WALL } from './eventQueue.ts'
import { countMessage } from './faultImpact.ts'
import { isManualMode } from './faultsInForce.ts'
import {
  configureLink,
  drawExtraUs,
  drawFor,
  type LinkMessageCounts,
  type LinkState,
  openLink,
} from './network.ts'
import type { Flight, Node } from './node.ts'
import type { Layout, Message, NodeId } from './process.ts'
import { batchedItems } from './stateSize.ts'
import type { LossReason } from './trace.ts'
import type { World } from './world.ts'

/** Transmits the message now, or, if `waitsForDisk` is set, once all previously requested syncs have completed. */
export function send(
  world: World,
  node: Node,
  to: NodeId,
  message: Message,
  waitsForDisk: boolean,
  layout?: Layout<Message>,
): void {
  const receiver = world.indexOf[to]
  if (receiver === undefined || receiver === node.index) fail(`${node.id} cannot send to ${to}`)
  if (layout === undefined) world.sizeCheckRow -= batchedItems(message)
  const { asked, synced } = node.diskState
  if (asked > synced && waitsForDisk)
    node.outbox.push({ to: receiver, message, writes: asked, cause: world.row })
  else transmit(world, node.index, receiver, message, world.row, layout)
}

/**
 * Puts the message on the link now. `cause` is the row in which the handler sent it, which is earlier than the current
 * row if the message waited for a sync.
 */
export function transmit(
  world: World,
  from: number,
  to: number,
  message: Message,
  cause: number,
  layout?: Layout<Message>,
): void {
  const link = linkBetween(world, from, to)
  const nth = link.nth++
  const { streams } = world
  const latency = link.legs === null ? link.latency : (link.legs[message.type] ?? link.latency)
  const drawnUs = sample(latency, streams.next(link.latencyStream))
  const extraUs = link.reorder > 0 ? drawExtraUs(link, streams) : 0
  const latencyUs = drawnUs + link.farUs + extraUs
  const isLost = link.loss > 0 && drawFor('loss', link, streams) < link.loss
  const isDoubled = link.duplicate > 0 && drawFor('duplicate', link, streams) < link.duplicate
  const dueUs = world.nowUs + latencyUs
  const slot = launch(world, from, to, message, nth, dueUs, cause, layout)
  if (world.isHashed) world.print.message(message, layout)
  if (link.latencyBy !== null) countMessage(world, link.latencyBy, world.queue.message[slot]!)
  if (extraUs > 0) countMessage(world, link.reorderBy, world.queue.message[slot]!)
  if (isLost || link.cutBy !== null) scheduleAtMidpoint(world, slot, isLost ? LOSE : WALL, latencyUs)
  else {
    world.queue.push(dueUs, world.seq++, slot)
    if (isDoubled) queueDuplicate(world, slot, link, latencyUs)
  }
}

/** Allocates and fills a slot for an in-flight message and records it in the trace. The caller must queue the slot. */
export function launch(
  world: World,
  from: number,
  to: number,
  message: Message,
  nth: number,
  dueUs: number,
  cause: number,
  layout?: Layout<Message>,
): number {
  const { queue, nowUs, row } = world
  const slot = queue.allocate()
  const id = world.messages++
  queue.kind[slot] = DELIVER
  queue.node[slot] = to
  queue.peer[slot] = from
  queue.cause[slot] = cause
  queue.message[slot] = id
  queue.nth[slot] = nth
  queue.sentUs[slot] = nowUs
  queue.dueUs[slot] = dueUs
  queue.payload[slot] = message
  if (world.trace !== null) world.trace.sent(id, from, to, nth, row, cause, dueUs, message, layout)
  return slot
}

/** Schedules a LOSE or WALL event at the midpoint of the message's flight. */
function scheduleAtMidpoint(world: World, slot: number, kind: number, latencyUs: number): void {
  world.queue.kind[slot] = kind
  world.queue.push(world.nowUs + Math.floor(latencyUs / 2), world.seq++, slot)
}

/** Queues a duplicate of the message with 1.5 times the latency. */
function queueDuplicate(world: World, slot: number, link: LinkState, latencyUs: number): void {
  const { queue } = world
  const dueUs = world.nowUs + latencyUs + Math.floor(latencyUs / 2) + 1
  const message = queue.payload[slot] as Message
  const [from, to] = [queue.peer[slot]!, queue.node[slot]!]
  const copy = launch(world, from, to, message, queue.nth[slot]!, dueUs, queue.cause[slot]!)
  queue.push(dueUs, world.seq++, copy)
  if (link.duplicateBy !== null) countMessage(world, link.duplicateBy, queue.message[copy]!)
}

/** Drops the message in the slot and records the loss in the current row. */
export function lose(world: World, slot: number, reason: LossReason, fault: string | null): void {
  if (fault !== null) countMessage(world, fault, world.queue.message[slot]!)
  world.trace?.lost(world.queue.message[slot]!, world.row, reason, fault)
  world.queue.release(slot)
}

export function linkBetween(world: World, from: number, to: number): LinkState {
  const link = world.links[from]?.[to] ?? openBetween(world, from, to)
  if (link.conditions !== world.conditions) configureLink(link, world.conditions)
  return link
}

/** Links are created on first use, because most pairs of nodes in a large system never communicate. */
function openBetween(world: World, from: number, to: number): LinkState {
  const [sender, receiver] = [world.nodes[from]!.id, world.nodes[to]!.id]
  const sent = world.sentOn[from]?.[to] ?? 0
  const link = openLink(
    sender,
    receiver,
    world.streams,
    sent,
    farUs(world.nodes[from]!.located, world.nodes[to]!.located),
  )
  if (sent === 0) {
    // When a fault is healed, node handlers run just before the links are reconfigured. A link that such a handler is
    // the first to use must therefore be configured here, without the fault. Reconfiguring all links first would be
    // simpler, but would change the fingerprints of saved runs.
    configureLink(link, { network: world.network, faults: world.faults })
    link.conditions = world.conditions
  }
  world.links[from] ??= []
  world.links[from][to] = link
  return link
}

export function linkMessageCounts(world: World): LinkMessageCounts {
  const sent = world.sentOn.slice()
  // Both arrays are sparse, and `forEach` skips the holes.
  world.links.forEach((links, from) => {
    const counts = { ...sent[from] }
    links.forEach(({ nth }, to) => {
      counts[to] = nth
    })
    sent[from] = counts
  })
  return sent
}

/** Invalidates the cached link parameters after the faults or settings have changed. */
export function refreshLinks(world: World): void {
  world.isManual = world.faults.some(isManualMode)
  world.isHolding =
    world.isManual || world.held.length > 0 || world.faults.some(({ command }) => command.kind === 'hold')
  const { network, conditions } = world
  const faults = world.faults.filter(({ command }) => 'links' in command)
  const isSame =
    faults.length === conditions.faults.length && faults.every((one, i) => one === conditions.faults[i])
  if (!isSame || network !== conditions.network) world.conditions = { network, faults }
}

/** The time at which the message reaches the midpoint of its link, where cuts take effect. */
export function middleUs(world: World, slot: number): number {
  const sentUs = world.queue.sentUs[slot]!
  return sentUs + Math.floor((world.queue.dueUs[slot]! - sentUs) / 2)
}

/** All in-flight messages (queued, held or in a paused node's inbox), in the order in which they were sent. */
export function inFlightMessages(world: World): readonly Flight[] {
  const found: Flight[] = []
  const see = (slot: number) => {
    const flight = flightIn(world, slot)
    if (flight !== null) found.push(flight)
  }
  world.queue.forEach(see)
  world.held.forEach(see)
  for (const node of world.nodes) node.inbox.forEach(see)
  return found.sort((a, b) => a.id - b.id)
}

function flightIn(world: World, slot: number): Flight | null {
  const { queue } = world
  const kind = queue.kind[slot]!
  if (kind !== DELIVER && kind !== WALL && kind !== LOSE) return null
  const from = world.nodes[queue.peer[slot]!]!.id
  const to = world.nodes[queue.node[slot]!]!.id
  return {
    id: queue.message[slot]!,
    ref: { from, to, nth: queue.nth[slot]! },
    from,
    to,
    message: queue.payload[slot] as Message,
    sentUs: queue.sentUs[slot]!,
    arrivesUs: queue.dueUs[slot]!,
    isHeld: world.held.includes(slot) || (kind === DELIVER && isAwaitingMove(world, slot)),
    doom: kind === DELIVER ? null : { atUs: middleUs(world, slot), why: kind === WALL ? 'cut' : 'loss' },
  }
}

/** Whether manual mode will hold this message, although it has not reached the head of the queue yet. */
function isAwaitingMove({ isManual, queue, nodes }: World, slot: number): boolean {
  return isManual && (queue.flags[slot]! & FREED) === 0 && !nodes[queue.node[slot]!]!.inbox.includes(slot)
}
