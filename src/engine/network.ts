// Links between nodes: latency, loss, duplication, reordering and the faults applied to each link. The nth message on a
// link always uses the nth draw of each of the link's four random streams, so a fault or a latency change does not
// affect any other draw. The loss, duplication and reordering streams are not advanced while the corresponding
// probability is zero; each stream skips ahead when it is next needed.

import type { Distribution } from './distribution.ts'
import type { ActiveFault, Command, Link, Links } from './intervention.ts'
import type { NodeId } from './process.ts'
import type { Streams } from './random.ts'

export interface NetworkOptions {
  readonly latency: Distribution
  readonly loss: number
  readonly duplicate: number
  /** Overrides `latency` for some message types between two nodes. The result is keyed by message type. */
  readonly legs?: (from: NodeId, to: NodeId) => Readonly<Record<string, Distribution>>
}

/**
 * Network settings and active faults, shared by all links. The object is replaced on every change, so that a link can
 * detect on its next use that its cached parameters are stale.
 */
export interface Conditions {
  readonly network: NetworkOptions
  readonly faults: readonly ActiveFault[]
}

/** Message counts, indexed by sender and then by receiver. */
export type LinkMessageCounts = readonly Readonly<Record<number, number>>[]

type LinkAnomaly = 'loss' | 'duplicate' | 'reorder'

export interface LinkState {
  readonly from: NodeId
  readonly to: NodeId
  /** Inter-region delay added to every message's latency. No setting or fault reduces this delay. */
  readonly farUs: number
  /** Number of messages sent on this link so far. */
  nth: number
  /** Handles of this link's random streams. */
  readonly latencyStream: number
  mishapStreams: Partial<Record<LinkAnomaly, number>> | null
  /** The conditions from which the fields below were computed. */
  conditions: Conditions | null
  latency: Distribution
  /** Latency overrides by message type, or null if there are none. */
  legs: Readonly<Record<string, Distribution>> | null
  loss: number
  duplicate: number
  reorder: number
  reorderExtraUs: number
  /** Ids of the faults responsible for the values above. Null if no fault applies. */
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

/** Recomputes the link's parameters from the settings and the active faults. Later faults take precedence. */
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

/**
 * Returns the random number that decides whether the link's latest message is lost, duplicated or reordered. That
 * message's latency must already have been drawn.
 */
export function drawFor(mishap: LinkAnomaly, link: LinkState, streams: Streams): number {
  link.mishapStreams ??= {}
  link.mishapStreams[mishap] ??= streams.place(`${mishap} ${link.from}→${link.to}`)
  return streams.inStepWith(link.latencyStream, link.mishapStreams[mishap])
}

/**
 * Returns the extra reordering delay for the link's latest message, or 0 if it is not reordered. That message's latency
 * must already have been drawn.
 */
export function drawExtraUs(link: LinkState, streams: Streams): number {
  const u = drawFor('reorder', link, streams)
  return u < link.reorder ? 1 + Math.floor((u / link.reorder) * link.reorderExtraUs) : 0
}

/**
 * True if both faults have the same kind and target, in which case the newer fault replaces the older. Partitions
 * (`cut` faults) never replace each other.
 */
export function isSameFaultTarget(a: Command, b: Command): boolean {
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
