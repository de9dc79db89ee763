// The generated questions about leases, against textbook rules.

import { pause } from '../../sims/leases/questions/pause.ts'
import { checkFamily } from './checks.ts'

checkFamily(pause, ({ ttlMs, pauseMs, storage, isContended }) => {
  const isOvertaken = pauseMs > ttlMs && isContended
  if (!isOvertaken) return 'It is accepted, and no update is lost'
  return storage === 'nothing' ? 'It is accepted, and an update is lost' : 'It is rejected'
})
