// The generated questions on primary-backup replication, against textbook rules.

import { lostWrite } from '../../sims/replication/questions/lostWrite.ts'
import { readYourWrites } from '../../sims/replication/questions/readYourWrites.ts'
import { checkFamily } from './checks.ts'

checkFamily(lostWrite, ({ acks, unreachable, promoted }) => {
  const copies = 3 - unreachable.length
  const survives = promoted === null ? copies > 0 : !unreachable.includes(promoted)
  if (copies >= acks) return survives ? 'Acknowledged, and it survives' : 'Acknowledged, but lost'
  return survives ? 'Not acknowledged, but it survives' : 'Not acknowledged, and gone'
})

checkFamily(readYourWrites, ({ lagMs, delayMs, reader, policy, pinMs }) => {
  const guarantee = reader === 'Alice' ? policy : 'replica'
  if (delayMs > lagMs || (guarantee === 'pinned' && delayMs < pinMs)) return 'The comment, immediately'
  return guarantee === 'token' ? 'The comment, after a wait' : 'A page without the comment'
})
