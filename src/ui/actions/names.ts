// Cluster lookups and labels for action titles and scopes: servers, messages in flight, and the links that a cut
// covers.

import { between, oneWay } from '../../kit/chaos/partitions.ts'
import type { Link } from '../../kit/engineTypes.ts'
import type { FlightPicture, NodePicture } from '../../kit/pictures/picture.ts'
import type { Frame } from '../../lab/run/frame.ts'

export function nodeOf(frame: Frame, id: string): NodePicture | null {
  return frame.cluster.nodes.find((node) => node.id === id) ?? null
}

export function servers(frame: Frame): readonly NodePicture[] {
  return frame.cluster.nodes.filter((node) => node.glyph !== 'client')
}

export function flightOf(frame: Frame, id: number): FlightPicture | null {
  return frame.cluster.flights.find((flight) => flight.id === id) ?? null
}

/** A message's display name: "RequestVote from n2 to n4". */
export function flightName(flight: FlightPicture): string {
  return `${flight.label} from ${flight.from} to ${flight.to}`
}

/** Formats up to six links: "n1↔n3, n1↔n4, n2→n5". */
export function formatLinks(links: readonly Link[]): string {
  const keys = new Set(links.map(([from, to]) => `${from} ${to}`))
  const words: string[] = []
  for (const [from, to] of links) {
    const isBoth = keys.has(`${to} ${from}`)
    if (isBoth && words.includes(`${to}↔${from}`)) continue
    words.push(isBoth ? `${from}↔${to}` : `${from}→${to}`)
  }
  const rest = words.length - 6
  return words.slice(0, 6).join(', ') + (rest > 0 ? ` and ${rest} more` : '')
}

/**
 * Formats links for display, omitting the links of spare nodes. The omitted links are still cut, so that a node that
 * joins later cannot bridge the partition.
 */
export function describeLinks(frame: Frame, links: readonly Link[]): string {
  const inUse = links.filter((link) => link.every((id) => !nodeOf(frame, id)?.isOutside))
  return formatLinks(inUse.length > 0 ? inUse : links)
}

/** Lists every link between the chosen nodes and all others, including clients. Client-to-client links are excluded. */
export function linksBetween(
  frame: Frame,
  chosen: readonly string[],
  way: 'both' | 'out' | 'in',
): readonly Link[] {
  const { nodes } = frame.cluster
  const clients = new Set(nodes.filter((node) => node.glyph === 'client').map(({ id }) => id))
  const rest = nodes.map(({ id }) => id).filter((id) => !chosen.includes(id))
  const links = { both: between(chosen, rest), out: oneWay(chosen, rest), in: oneWay(rest, chosen) }[way]
  return links.filter(([from, to]) => !(clients.has(from) && clients.has(to)))
}

export function areCut({ cluster }: Frame, links: readonly Link[]): boolean {
  return links.every(([from, to]) =>
    cluster.links.some(
      ({ a, b, cut }) =>
        (a === from && b === to && (cut === 'both' || cut === 'forth')) ||
        (a === to && b === from && (cut === 'both' || cut === 'back')),
    ),
  )
}

/** Formats a list as "n1", "n1 and n2" or "n1, n2 and n3". */
export function formatNameList(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names[names.length - 1]}`
}
