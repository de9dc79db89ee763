// The quorum store's generated questions, against textbook rules.

import { availability } from '../../sims/quorum/questions/availability.ts'
import { checkFamily } from './checks.ts'

checkFamily(availability, ({ n, w, r, down }) => {
  const up = n - down.length
  return up >= w ? (up >= r ? 'Both' : 'Only the write') : up >= r ? 'Only the read' : 'Neither'
})
