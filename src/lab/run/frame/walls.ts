// Converts a network cut into a wall between two groups of nodes, for drawing.

import type { Command, Link } from '../../../kit/engineTypes.ts'
import type { WallPicture } from '../../../kit/pictures/picture.ts'
import { cutTitle } from '../words/titles.ts'

/**
 * Builds the wall that is drawn for a network cut. `sides` is filled only if the cut covers every link between two
 * groups of nodes; otherwise both sides are empty. Client-to-client links are ignored, because clients never talk to
 * each other.
 */
export function wallOf(
  fault: string,
  { name, links }: Extract<Command, { kind: 'cut' }>,
  isClient: (node: string) => boolean,
): WallPicture {
  const arrows = new Set(links.filter(([a, b]) => !isClient(a) || !isClient(b)).map(arrow))
  const isOneWay = links.length > 0 && links.every(([from, to]) => !arrows.has(`${to}>${from}`))
  const sides = isOneWay ? oneWaySides(links) : twoSides(links)
  const [here, there] = sides
  const pairs = here.flatMap((a) => there.filter((b) => !isClient(a) || !isClient(b)))
  const isComplete =
    pairs.length * (isOneWay ? 1 : 2) === arrows.size &&
    links.every(([from, to]) => here.includes(from) !== here.includes(to))
  return { fault, name: cutTitle(name), sides: isComplete ? sides : [[], []], isOneWay, links }
}

function oneWaySides(links: readonly Link[]): [string[], string[]] {
  return [[...new Set(links.map(([from]) => from))], [...new Set(links.map(([, to]) => to))]]
}

/**
 * Splits the cut's nodes into two sides by two-coloring the graph of cut links, so that the ends of each link are on
 * opposite sides.
 */
function twoSides(links: readonly Link[]): [string[], string[]] {
  const sides: [string[], string[]] = [[], []]
  const waiting = links.slice(0, 1).map(([from]) => ({ node: from, side: 0 as 0 | 1 }))
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    const { node, side } = next
    if (sides.flat().includes(node)) continue
    sides[side].push(node)
    for (const [from, to] of links) if (from === node) waiting.push({ node: to, side: side === 0 ? 1 : 0 })
  }
  const order = [...new Set(links.flat())]
  const inOrder = (side: readonly string[]) => order.filter((node) => side.includes(node))
  return [inOrder(sides[0]), inOrder(sides[1])]
}

function arrow([from, to]: Link): string {
  return `${from}>${to}`
}
