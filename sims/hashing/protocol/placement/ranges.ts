// Range partitions, like the tablets of Chang et al., "Bigtable", OSDI 2006, §5.
//
// Keys stay sorted, and each partition covers the keys from its start key up to the next partition's start key.
// Adjacent keys share a node, so a range query touches few nodes. But sequential keys all go to the last partition,
// because no hash spreads them. A hot partition can be split.

import { firstWhere } from '../../../../src/kit/index.ts'
import { rebalanceAssignment, weightsOf } from './assignment.ts'
import { indicesOf, ownersFrom } from './partitions.ts'
import {
  assertMembers,
  type Member,
  type PartitionAssignment,
  type Placement,
  type Scheme,
} from './placement.ts'

export const ranges: Scheme = {
  id: 'ranges',
  title: 'Range partitions',
  paper: 'Bigtable, OSDI 2006, §5',
  moves: 'least',
  isWeighted: true,
  deal(members, { starts }, before) {
    assertMembers(members)
    return before?.starts === undefined
      ? initialRangeAssignment(members, starts)
      : rebalanceAssignment(before, members)
  },
  place: (members, { starts }, deal) => placeRanges(members, deal ?? initialRangeAssignment(members, starts)),
}

/** The initial assignment: each node gets consecutive ranges, in proportion to its weight. */
function initialRangeAssignment(members: readonly Member[], starts: readonly string[]): PartitionAssignment {
  const all = members.reduce((sum, { weight }) => sum + weight, 0)
  const owners: string[] = []
  let held = 0
  for (const { id, weight } of members) {
    held += weight
    while (owners.length < Math.round((starts.length * held) / all)) owners.push(id)
  }
  return { owners, starts, weights: weightsOf(members) }
}

function placeRanges(members: readonly Member[], { owners, starts = [''] }: PartitionAssignment): Placement {
  assertMembers(members)
  const table = indicesOf(owners, members)
  return {
    members,
    owner: (_hash, key) => table[rangeOf(key, starts)]!,
    preference: (_hash, key) => ownersFrom(table, rangeOf(key, starts), members.length),
  }
}

/** The last range that begins at or before the key. */
export function rangeOf(key: string, starts: readonly string[]): number {
  return Math.max(0, firstWhere(starts.length, (range) => starts[range]! > key) - 1)
}

/** Splits the range that contains `key` so that the upper part starts at `key`, and assigns that part to `owner`. */
export function splitAt(deal: PartitionAssignment, key: string, owner: string): PartitionAssignment {
  const { owners, starts = [''] } = deal
  const at = rangeOf(key, starts)
  if (starts[at] === key) return { ...deal, owners: owners.map((was, i) => (i === at ? owner : was)) }
  return {
    ...deal,
    starts: [...starts.slice(0, at + 1), key, ...starts.slice(at + 1)],
    owners: [...owners.slice(0, at + 1), owner, ...owners.slice(at + 1)],
  }
}
