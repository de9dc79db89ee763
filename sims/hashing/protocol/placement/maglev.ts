// Maglev hashing. Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer", NSDI 2016, §3.4.
//
// Each node has its own permutation of the lookup table's entries, and the nodes take turns claiming their next free
// entry. The table size is a prime much larger than the number of nodes, so the nodes' shares of the table differ by at
// most 1%. A lookup is one table access. A membership change also moves a few entries between unchanged nodes: Maglev
// favours balance over minimal movement.

import { murmur3 } from './hash.ts'
import { assertMembers, type Member, type PlacementOptions, type Scheme } from './placement.ts'

export const maglev: Scheme = {
  id: 'maglev',
  title: 'Maglev',
  paper: 'Eisenbud et al., NSDI 2016, §3.4',
  moves: 'few',
  isWeighted: true,
  deal: null,
  place(members, options) {
    assertMembers(members)
    const table = maglevTable(members, options)
    return {
      members,
      owner: (hash) => table[hash % table.length]!,
      preference: (hash) => walkTable(table, hash % table.length, members.length),
    }
  },
}

/**
 * Builds the lookup table (Pseudocode 1 in the Maglev paper). Nodes take turns claiming slots, and a node with a higher
 * weight gets more turns.
 */
export function maglevTable(members: readonly Member[], { tableSize, salt }: PlacementOptions): Int32Array {
  const skips = Int32Array.from(members, ({ id }) => 1 + (murmur3(id, salt ^ 0x5bd1e995) % (tableSize - 1)))
  const next = Int32Array.from(members, ({ id }) => murmur3(id, salt ^ 0x2545f491) % tableSize)
  const table = new Int32Array(tableSize).fill(-1)
  const heaviest = Math.max(...members.map(({ weight }) => weight))
  const credit = members.map(() => 0)
  for (let filled = 0; ;) {
    for (let i = 0; i < members.length; i++) {
      credit[i]! += members[i]!.weight / heaviest
      if (credit[i]! < 1) continue
      credit[i]! -= 1
      next[i] = findFreeEntry(table, next[i]!, skips[i]!)
      table[next[i]!] = i
      if (++filled === tableSize) return table
    }
  }
}

/** Wraps around by subtraction: `%` would take most of the time to build a table. */
function findFreeEntry(table: Int32Array, from: number, skip: number): number {
  let entry = from
  while (table[entry] !== -1) entry += entry + skip < table.length ? skip : skip - table.length
  return entry
}

function walkTable(table: Int32Array, from: number, members: number): readonly number[] {
  const met: number[] = []
  for (let step = 0; step < table.length && met.length < members; step++) {
    const member = table[(from + step) % table.length]!
    if (!met.includes(member)) met.push(member)
  }
  return met
}
