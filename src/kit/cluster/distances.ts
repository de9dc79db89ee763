// Validates the distances between regions and assigns them to nodes, for both clusters and designs.

import type { Located } from '../../engine/distance.ts'
import { type Distance, NAMES, type Refusal, refusal, type Span } from '../topology/topology.ts'

export const MAX_DISTANCE_US = 10_000_000

export function distanceBetween(distances: readonly Distance[], a: string, b: string): Distance | undefined {
  return distances.find(({ between: [x, y] }) => (x === a && y === b) || (x === b && y === a))
}

export function distancesProblem(line: string, distances: readonly Distance[]): Refusal | null {
  for (const distance of distances) {
    const [a, b] = distance.between
    const refuse = (error: string) => refusal(error, spanOfName(line, b))
    if (a === b) return refuse(`${a} cannot have a distance to itself`)
    if (distanceBetween(distances, a, b) !== distance) return refuse(`${a} has two distances to ${b}`)
    if (distance.us > MAX_DISTANCE_US)
      return refuse(`${a} is ${distance.us / 1000} ms from ${b}: the maximum is 10 s`)
  }
  return null
}

/** The span of the last occurrence of `name` in the line, or of the whole line if there is none. */
function spanOfName(line: string, name: string): Span {
  const words = [...line.matchAll(NAMES)]
  const from = words.filter(([word]) => word === name).at(-1)?.index
  return from === undefined ? { from: 0, to: line.length } : { from, to: from + name.length }
}

/** Returns the location of a node in `region`, including the known distances to the regions in `others`. */
export function locatedIn(
  region: string | null,
  others: readonly string[],
  distances: readonly Distance[],
): Located {
  if (region === null) return {}
  const known = others.flatMap((other) => {
    const distance = distanceBetween(distances, region, other)
    return distance === undefined ? [] : [[other, distance.us] as const]
  })
  return { region, distancesUs: Object.fromEntries(known) }
}
