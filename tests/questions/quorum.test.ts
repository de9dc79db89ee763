// The quorum store's generated questions, against textbook rules.

import { availability } from '../../sims/quorum/questions/availability.ts'
import { partition } from '../../sims/quorum/questions/partition.ts'
import { checkFamily } from './checks.ts'

checkFamily(availability, ({ n, w, r, down }) => {
  const up = n - down.length
  return up >= w ? (up >= r ? 'Both' : 'Only the write') : up >= r ? 'Only the read' : 'Neither'
})

checkFamily(partition, ({ isSloppy, w, r, near, isBobNear }) => {
  const usable = isSloppy ? ['n1', 'n2', 'n3', 'n4', 'n5'] : ['n1', 'n2', 'n3']
  const alices = usable.filter((node) => near.includes(node)).length
  const canRead = (isBobNear ? alices : usable.length - alices) >= r
  if (alices < w) return canRead ? 'The write fails, and Bob reads x=1' : 'Both fail'
  if (!canRead) return 'The write succeeds, but the read fails'
  return isBobNear ? 'The write succeeds, and Bob reads x=2' : 'The write succeeds, but Bob reads x=1'
})
