// Service must come back to what it was before the fault, also where the load had grown shortly before.

import { expect, test } from 'vitest'
import { coldCache } from '../../../sims/load/scenarios/caches/coldCache.ts'
import { inForce, plan } from '../../../sims/load/scenarios/measure.ts'
import { sim } from '../../../sims/load/sim.ts'
import type { Change } from '../../../src/sim/scenario.ts'
import { told } from '../running.ts'

const grownAt = (second: number): Change => ({
  without: ['grown'],
  add: [plan('later', second, 'users to 150/s', ['users'], { rate: 150 })],
})

test.each<[string, Change, readonly string[]]>([
  ['breaks where it coped with more users and then stays down', {}, ['comesBack']],
  ['holds where it comes back', { add: [inForce('coldStart')] }, []],
  ['says nothing of users who came just before the fault', grownAt(22), []],
  ['says nothing of users who came after it', grownAt(26), []],
])('the guarantee %s', (_, change, broken) => {
  const { violations } = told(sim, coldCache, coldCache.seed, change).story
  expect(violations.map(({ invariant }) => invariant)).toEqual(broken)
})
