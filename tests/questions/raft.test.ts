// Raft's generated questions, against textbook rules.

import { election } from '../../sims/raft/questions/election.ts'
import { partition } from '../../sims/raft/questions/partition.ts'
import { checkFamily } from './checks.ts'

checkFamily(election, ({ size, behind, down, candidate }) => {
  const up = Array.from({ length: size }, (_, i) => `n${i + 1}`).filter((id) => !down.includes(id))
  const logLength = (id: string) => (behind.includes(id) ? 1 : 2)
  if (up.length <= size / 2) return 'No, too few servers are up'
  const voters = up.filter((id) => logLength(id) <= logLength(candidate))
  return voters.length > size / 2 ? 'Yes' : 'No, its log is behind'
})

checkFamily(partition, ({ size, side, request, checkQuorum }) => {
  if (side.length > size / 2) return request === 'write' ? 'An OK' : 'x=2'
  if (request === 'localRead') return 'x=1'
  return checkQuorum ? 'An error: not the leader' : 'No reply'
})
