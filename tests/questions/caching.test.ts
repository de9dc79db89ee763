// The generated questions on caches and backups, against textbook rules.

import { backups } from '../../sims/load/lessons/questions/backups.ts'
import { cacheLoss } from '../../sims/load/lessons/questions/cacheLoss.ts'
import { lateFill } from '../../sims/load/lessons/questions/lateFill.ts'
import { stampede } from '../../sims/load/lessons/questions/stampede.ts'
import { writePolicy } from '../../sims/load/lessons/questions/writePolicy.ts'
import { checkFamily } from './checks.ts'

checkFamily(stampede, ({ rate, queryMs, caches, isCoalescing }) =>
  isCoalescing ? { 1: 'One', 3: 'Three' }[caches] : `About ${(rate * queryMs) / 1000}`,
)

checkFamily(cacheLoss, ({ hitPercent, busyPercent }) => {
  const served = (100 - hitPercent) / busyPercent
  if (served >= 1) return 'All of them'
  return served === 0.5 ? 'About half' : served <= 0.25 ? 'A quarter or fewer' : 'no option'
})

checkFamily(lateFill, ({ invalidation, fillMs, ttlMs }) => {
  const keepsOld = invalidation === 'none' || (invalidation === 'delete' && fillMs > 250)
  const staleUntilMs = keepsOld ? fillMs + ttlMs : 0
  return staleUntilMs > 2000 ? 'Both' : staleUntilMs > 1000 ? 'Only the read at 1 s' : 'Neither'
})

checkFamily(writePolicy, ({ policy, flushMs, crashMs }) => {
  const isDurable = (writeMs) => policy !== 'write-back' || writeMs + flushMs < crashMs
  return isDurable(600) ? 'Both' : isDurable(100) ? 'Only the first' : 'Neither'
})

checkFamily(backups, ({ disaster, hasReplica, snapshotS, archiveS }) => {
  if (disaster === 'primaryDisk' && hasReplica) return 'None'
  if (disaster === 'dropTable' && archiveS > 0) return 'None'
  return `The last ${Math.min(9.5 % snapshotS, 9.5 % (archiveS || Infinity))} s`
})
