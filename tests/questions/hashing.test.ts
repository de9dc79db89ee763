// The sharded store's generated questions, against textbook rules.

import { fanOut } from '../../sims/hashing/questions/fanOut.ts'
import { keysMoved } from '../../sims/hashing/questions/keysMoved.ts'
import { checkFamily } from './checks.ts'

checkFamily(keysMoved, ({ asks, scheme, tokens, size, node }) => {
  if (asks === 'share') return `About ${scheme === 'ring' ? 1 : size - 1}/${size}`
  if (scheme === 'modulo') return `Also between nodes other than ${node}`
  return `Only between ${node} and ${tokens === 1 ? 'one other node' : 'several other nodes'}`
})

checkFamily(fanOut, ({ workload, shardKey, scheme, readFrom }) => {
  if (workload === 'hotKey') return readFrom === 'any' ? 'Three' : 'One'
  const isTogether =
    workload === 'author'
      ? shardKey === 'user'
      : shardKey === 'day' || (shardKey === 'post' && scheme === 'ranges')
  return isTogether ? 'One' : 'All of them'
})
