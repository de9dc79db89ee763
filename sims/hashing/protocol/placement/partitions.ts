// Fixed partitions: strategy 3 of DeCandia et al., "Dynamo", SOSP 2007, §6.2.
//
// The hash space is permanently cut into Q equal partitions, and each of S nodes holds Q/S of them. A partition moves
// as a whole, like a file, and all nodes know the small table of owners. If S divides Q, all nodes hold exactly the
// same share.

import { assignAllPartitions, rebalanceAssignment, weightsOf } from './assignment.ts'
import { partOf } from './bounded.ts'
import { mix32 } from './hash.ts'
import {
  assertMembers,
  type Member,
  type PartitionAssignment,
  type Placement,
  type PlacementOptions,
  type Scheme,
} from './placement.ts'

export const partitions: Scheme = {
  id: 'partitions',
  title: 'Fixed partitions',
  paper: 'Dynamo, SOSP 2007, §6.2, strategy 3',
  moves: 'least',
  isWeighted: true,
  deal(members, options, before) {
    assertMembers(members)
    return before === null || before.owners.length !== options.parts || before.starts !== undefined
      ? initialPartitionAssignment(members, options)
      : rebalanceAssignment(before, members)
  },
  place: (members, options, deal) =>
    placeParts(members, deal ?? initialPartitionAssignment(members, options)),
}

/**
 * The initial assignment. Partitions are assigned in an order shuffled by the cluster's salt, so that adjacent
 * partitions tend to be on different nodes.
 */
export function initialPartitionAssignment(
  members: readonly Member[],
  { parts, salt }: PlacementOptions,
): PartitionAssignment {
  const places = Array.from({ length: parts }, (_, part) => mix32(part ^ mix32(salt)))
  const order = places.map((_, part) => part).sort((a, b) => places[a]! - places[b]!)
  return { owners: assignAllPartitions(order, members), weights: weightsOf(members) }
}

export function placeParts(members: readonly Member[], { owners }: PartitionAssignment): Placement {
  assertMembers(members)
  const table = indicesOf(owners, members)
  return {
    members,
    owner: (hash) => table[partOf(hash, table.length)]!,
    preference: (hash) => ownersFrom(table, partOf(hash, table.length), members.length),
  }
}

/** Maps owner ids to member indices. A partition whose owner is no longer a member falls back to the first member. */
export function indicesOf(owners: readonly string[], members: readonly Member[]): readonly number[] {
  const index = new Map(members.map(({ id }, i) => [id, i]))
  return owners.map((owner) => index.get(owner) ?? 0)
}

/**
 * Lists the distinct owners of the partitions, starting at partition `from` and wrapping around. Members without a
 * partition come last.
 */
export function ownersFrom(table: readonly number[], from: number, members: number): readonly number[] {
  const met: number[] = []
  for (let step = 0; step < table.length && met.length < members; step++) {
    const member = table[(from + step) % table.length]!
    if (!met.includes(member)) met.push(member)
  }
  for (let i = 0; i < members; i++) if (!met.includes(i)) met.push(i)
  return met
}
