// Consistent hashing with bounded loads. Mirrokni, Thorup and Zadimoghaddam, SODA 2018.
//
// A ring on which every node has a load limit of ceil((1 + epsilon) K/n) out of K keys. A key whose node is full goes
// to the next node with room. No node ever exceeds its limit, but a change moves slightly more keys than on a plain
// ring, because overflowed keys can move too. Clients cannot know all keys, so this scheme places equal partitions of
// the hash space, in numerical order. `boundedOwners` can also place individual keys.

import { mix32 } from './hash.ts'
import type { Member, Placement, PlacementOptions, Scheme } from './placement.ts'
import { placeOnRing, type Ring } from './ring.ts'
import { firstAtOrAfter, walkRing } from './tokens.ts'

/** A placement that exposes the owner of each partition and the load limit of each member. */
export interface BoundedPlacement extends Placement {
  readonly partOwners: Int32Array
  readonly lids: readonly number[]
}

export const bounded: Scheme = {
  id: 'bounded',
  title: 'Ring with bounded loads',
  paper: 'Mirrokni, Thorup and Zadimoghaddam, SODA 2018',
  moves: 'few',
  isWeighted: true,
  deal: null,
  place: placeBounded,
}

export function placeBounded(members: readonly Member[], options: PlacementOptions): BoundedPlacement {
  const ring = placeOnRing(members, options)
  const { parts, epsilon } = options
  const hashes = Array.from({ length: parts }, (_, part) => mix32(part ^ options.salt))
  const partOwners = boundedOwners(ring, hashes, epsilon)
  return {
    members,
    partOwners,
    lids: loadLimitsOf(members, parts, epsilon),
    owner: (hash) => partOwners[partOf(hash, parts)]!,
    preference(hash) {
      const part = partOf(hash, parts)
      const owner = partOwners[part]!
      const others = walkRing(ring.tokens, firstAtOrAfter(ring.tokens, hashes[part]!), members.length)
      return [owner, ...others.filter((member) => member !== owner)]
    },
  }
}

/** Places the hashes in order, each on the first node clockwise that is below its load limit. */
export function boundedOwners(ring: Ring, hashes: readonly number[], epsilon: number): Int32Array {
  const { tokens, members } = ring
  const lids = loadLimitsOf(members, hashes.length, epsilon)
  const loads = members.map(() => 0)
  return Int32Array.from(hashes, (hash) => {
    let i = firstAtOrAfter(tokens, hash)
    while (loads[tokens.of[i]!]! >= lids[tokens.of[i]!]!) i = (i + 1) % tokens.of.length
    const owner = tokens.of[i]!
    loads[owner]!++
    return owner
  })
}

/** The load limit of each member for `count` items. The limits add up to at least `count`. */
export function loadLimitsOf(members: readonly Member[], count: number, epsilon: number): readonly number[] {
  const all = members.reduce((sum, { weight }) => sum + weight, 0)
  return members.map(({ weight }) => Math.ceil(((count + epsilon * count) * weight) / all - ROUNDING))
}

/**
 * A tolerance for floating-point error (0.1 is inexact in binary). Without the tolerance, a load limit that should be a
 * whole number could be rounded up.
 */
const ROUNDING = 1e-9

/** The index of the partition that contains `hash`, with the hash space cut into `parts` equal partitions. */
export function partOf(hash: number, parts: number): number {
  return Math.floor((hash * parts) / 4_294_967_296)
}
