// Directory-based placement: a central table maps each partition to a node, like the master in Ghemawat, Gobioff and
// Leung, "The Google File System", SOSP 2003, §2.6.
//
// Any partition can be on any node, so data moves only on request: a new node holds nothing until it is assigned
// partitions. The cost is an extra lookup, and a dependency on the directory to find any key.

import { reassignOrphans } from './assignment.ts'
import { initialPartitionAssignment, placeParts } from './partitions.ts'
import { assertMembers, type PartitionAssignment, type Scheme } from './placement.ts'

export const directory: Scheme = {
  id: 'directory',
  title: 'Directory',
  paper: 'The Google File System, SOSP 2003, §2.6',
  moves: 'least',
  isWeighted: true,
  deal(members, options, before) {
    assertMembers(members)
    return before === null || before.owners.length !== options.parts || before.starts !== undefined
      ? initialPartitionAssignment(members, options)
      : reassignOrphans(before, members)
  },
  place: (members, options, deal) =>
    placeParts(members, deal ?? initialPartitionAssignment(members, options)),
}

export function withPartitionOwner(
  deal: PartitionAssignment,
  part: number,
  owner: string,
): PartitionAssignment {
  return { ...deal, owners: deal.owners.map((was, i) => (i === part ? owner : was)) }
}
