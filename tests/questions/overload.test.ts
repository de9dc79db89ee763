// The generated questions about overload, against textbook rules.

import { balancing } from '../../sims/load/lessons/questions/balancing.ts'
import { goodput } from '../../sims/load/lessons/questions/goodput.ts'
import { queueWait } from '../../sims/load/lessons/questions/queueWait.ts'
import { rateLimit } from '../../sims/load/lessons/questions/rateLimit.ts'
import { retries } from '../../sims/load/lessons/questions/retries.ts'
import { threads } from '../../sims/load/lessons/questions/threads.ts'
import { checkFamily } from './checks.ts'

checkFamily(
  goodput,
  ({ ratePerS, servers, hasCrash, serverCapacityPerS, queriesPerRequest, dbCapacityPerS }) => {
    const apiCapacityPerS = (hasCrash ? servers - 1 : servers) * serverCapacityPerS
    const isDbOverloaded = Math.min(ratePerS, apiCapacityPerS) * queriesPerRequest > dbCapacityPerS
    if (ratePerS > apiCapacityPerS) return isDbOverloaded ? 'Both' : 'Only api'
    return isDbOverloaded ? 'Only db' : 'Neither'
  },
)

checkFamily(balancing, ({ routing, servers, ratePerS, slowMs }) => {
  if (routing === 'least-connections') return `${slowMs === null ? 'More' : 'Less'} than an equal share`
  const workersNeeded = ((ratePerS / servers) * (slowMs ?? 0)) / 1000
  return `An equal share, with ${workersNeeded > 10 ? 'a growing' : 'no'} queue`
})

checkFamily(queueWait, ({ capacityPerS, queueSize, timeoutS }) => {
  const waitS = queueSize / capacityPerS
  return waitS > timeoutS ? 'It times out' : `It succeeds after about ${waitS} s`
})

checkFamily(rateLimit, ({ algorithm, limitPerS, bucketSize, firstCount, firstMs, secondMs }) => {
  const gapS = (secondMs - firstMs) / 1000
  if (algorithm === 'token-bucket')
    return String(Math.min(bucketSize, Math.max(0, bucketSize - firstCount) + gapS * limitPerS))
  const isSameWindow =
    algorithm === 'fixed-window' ? Math.floor(firstMs / 1000) === Math.floor(secondMs / 1000) : gapS < 1
  return String(isSameWindow ? Math.max(0, limitPerS - firstCount) : limitPerS)
})

checkFamily(retries, ({ retries: [web, orders, stock], fallback }) =>
  String((fallback === null ? web! + 1 : 1) * (orders! + 1) * (stock! + 1)),
)

checkFamily(threads, ({ ratePerS, threads, timeoutMs, bulkhead }) => {
  const blocked = Math.min((ratePerS * timeoutMs) / 1000, bulkhead ?? Infinity)
  return blocked >= threads ? 'All of them' : `About ${blocked}`
})
