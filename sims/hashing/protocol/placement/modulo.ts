// Hash mod N. It balances well, but growing from n to n+1 nodes moves n/(n+1) of the keys. This is the problem that
// consistent hashing solves.

import { assertMembers, rotatedIndices, type Scheme } from './placement.ts'

export const modulo: Scheme = {
  id: 'modulo',
  title: 'Modulo N',
  paper: 'the folklore that Karger et al., STOC 1997, §1, sets out from',
  moves: 'most',
  isWeighted: false,
  deal: null,
  place(members) {
    assertMembers(members)
    return {
      members,
      owner: (hash) => hash % members.length,
      preference: (hash) => rotatedIndices(hash % members.length, members.length),
    }
  },
}
