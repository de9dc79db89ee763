// The generated questions about event streams, against textbook rules.

import { offsets } from '../../sims/events/questions/offsets.ts'
import { checkFamily } from './checks.ts'

checkFamily(offsets, ({ commit, crashAfter, deduplicates }) => {
  const isBetweenWrites = commit !== 'together' && crashAfter === 2
  if (!isBetweenWrites) return 'Once'
  return commit === 'before' ? 'Zero times' : deduplicates ? 'Once' : 'Twice'
})
