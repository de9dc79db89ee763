// Links between nodes: how long a message takes, whether it is lost, doubled or late, and what a person has done
// to the link. The nth message of a link has the nth draw of each of its four streams whatever becomes of it, so a
// fault, or another latency, shifts no other draw. While a chance is zero its stream rests; it catches up when needed.

import type { Distribution } from './distribution.ts'
import type { ActiveFault, Command, Link, Links } from './intervention.ts'
import type { NodeId } from './process.ts'
import type { Streams } from './random.ts'

export interface NetworkOptions {
  readonly latency: Distribution
  readonly loss: number
  readonly duplicate: number
  /** What messages of some types take from one node to another, where that is not `latency`. */
  readonly legs?: (from: NodeId, to: NodeId) => Readonly<Record<string, Distribution>>
}

/** What holds on all links. A new record whenever it changes: a link compares it with its own when it is next used. */
export interface Conditions {
  readonly network: NetworkOptions
  readonly faults: readonly ActiveFault[]
}

/** Numbers of messages by index of the sender, and of the receiver. */
export type SentOn = readonly Readonly<Record<number, number>>[]

type Mishap = 'loss' | 'duplicate' | 'reorder'

export interface LinkState {
  readonly from: NodeId
  readonly to: NodeId
  /** What every message takes on top of its latency. No setting or fault makes the way shorter. */
  readonly farUs: number
  /** Messages sent on it so far. */
  nth: number
  /** Places of its streams. */
  readonly latencyStream: number
  mishapStreams: Partial<Record<Mishap, number>> | null
  /** What the values below were worked out from. */
  conditions: Conditions | null
  latency: Distribution
  /** By message type, where it differs; null where it never does. */
  legs: Readonly<Record<string, Distribution>> | null
  loss: number
  duplicate: number
  reorder: number
  reorderExtraUs: number
  /** Ids of the faults behind the values above; null where the settings alone decide. */
  cutBy: string | null
  heldBy: string | null
  latencyBy: string | null
  lossBy: string | null
  duplicateBy: string | null
  reorderBy: string | null
}

export function openLink(from: NodeId, to: NodeId, streams: Streams, nth: number, farUs: number): LinkState {
  return {
    from,
    to,
    farUs,
    nth,
    latencyStream: streams.place(`latency ${from}→${to}`),
    mishapStreams: null,
    conditions: null,
    latency: { kind: 'constant', us: 0 },
    legs: null,
    loss: 0,
    duplicate: 0,
    reorder: 0,
    reorderExtraUs: 0,
    cutBy: null,
    heldBy: null,
    latencyBy: null,
    lossBy: null,
    duplicateBy: null,
    reorderBy: null,
  }
}

/** Sets the link to what the settings and the faults in force make of it; later faults win. */
export function configureLink(link: LinkState, conditions: Conditions): void {
  const { network: base, faults } = conditions
  link.conditions = conditions
  link.latency = base.latency
  link.loss = base.loss
  link.duplicate = base.duplicate
  link.legs = base.legs?.(link.from, link.to) ?? null
  link.reorder = 0
  link.reorderExtraUs = 0
  link.cutBy = null
  link.heldBy = null
  link.latencyBy = null
  link.lossBy = null
  link.duplicateBy = null
  link.reorderBy = null
  for (const fault of faults) applyFault(link, fault)
}

function applyFault(link: LinkState, { id, command }: ActiveFault): void {
  if (!('links' in command) || !covers(command.links, link)) return
  if (command.kind === 'cut') link.cutBy = id
  if (command.kind === 'hold') link.heldBy = id
  if (command.kind === 'latency') Object.assign(link, { latency: command.latency, legs: null, latencyBy: id })
  if (command.kind === 'loss') Object.assign(link, { loss: command.probability, lossBy: id })
  if (command.kind === 'duplicate') Object.assign(link, { duplicate: command.probability, duplicateBy: id })
  if (command.kind === 'reorder')
    Object.assign(link, { reorder: command.probability, reorderExtraUs: command.extraUs, reorderBy: id })
}

function covers(links: Links, link: LinkState): boolean {
  return links === 'all' || links.some((ends) => ends[0] === link.from && ends[1] === link.to)
}

/** The draw that decides a mishap for the message whose latency was drawn last. */
export function drawFor(mishap: Mishap, link: LinkState, streams: Streams): number {
  link.mishapStreams ??= {}
  link.mishapStreams[mishap] ??= streams.place(`${mishap} ${link.from}→${link.to}`)
  return streams.inStepWith(link.latencyStream, link.mishapStreams[mishap])
}

/** How much later than others that message comes, so that they overtake it. */
export function drawExtraUs(link: LinkState, streams: Streams): number {
  const u = drawFor('reorder', link, streams)
  return u < link.reorder ? 1 + Math.floor((u / link.reorder) * link.reorderExtraUs) : 0
}

/** Faults of one kind on the same links replace each other. */
export function isSamePlace(a: Command, b: Command): boolean {
  if (a.kind !== b.kind) return false
  if ('node' in a && 'node' in b) return a.node === b.node
  if (a.kind === 'cut') return false
  return 'links' in a && 'links' in b && sameLinks(a.links, b.links)
}

function sameLinks(a: Links, b: Links): boolean {
  if (a === 'all' || b === 'all') return a === b
  return (
    a.length === b.length &&
    a.every((link: Link) => b.some((other) => other[0] === link[0] && other[1] === link[1]))
  )
}
