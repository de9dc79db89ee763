// The generated questions about Paxos, against textbook rules.

import { value } from '../../sims/paxos/questions/value.ts'
import { checkFamily } from './checks.ts'

checkFamily(value, ({ values: [older, newer, own], first, second, down }) => {
  const isReported = (acceptors: readonly string[]) => acceptors.some((id) => !down.includes(id))
  return `x=${isReported(second) ? newer : isReported(first) ? older : own}`
})
