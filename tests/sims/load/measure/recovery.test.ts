// Service must come back to what it was before the fault, also where the load had grown shortly before.

import { expect, test } from 'vitest'
import { coldCache } from '../../../../sims/load/lessons/caches/coldCache.ts'
import { enforceRule, plan } from '../../../../sims/load/lessons/measure.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { Change } from '../../../../src/kit/story/scenario.ts'
import { told } from '../../running.ts'
import { running, S } from '../running.ts'

const grownAt = (second: number): Change => ({
  without: ['grown'],
  add: [plan('later', second, 'users to 150/s', ['users'], { rate: 150 })],
})

test.each<[string, Change, readonly string[]]>([
  ['breaks where it coped with more users and then stays down', {}, ['comesBack']],
  ['holds where it comes back', { add: [enforceRule('coldStart')] }, []],
  ['says nothing of users who came just before the fault', grownAt(22), []],
  ['says nothing of users who came after it', grownAt(26), []],
])('the guarantee %s', (_, change, broken) => {
  const { violations } = told(sim, coldCache, coldCache.seed, change).story
  expect(violations.map(({ invariant }) => invariant)).toEqual(broken)
})

test.each([
  ['a limiter that has used up its burst', 'users(20/s) -> api(at most 2/s, bursts of 200)'],
  ['a few slow requests in flight', 'users(1/s, 20s timeout) -> api(20 workers, 1500ms)'],
])('the guarantee does not mistake %s for an outage', (_, line) => {
  for (let seed = 1; seed <= 40; seed++) {
    const world = running(line, {
      seed: String(seed),
      do: [
        [14, { kind: 'crash', node: 'api' }],
        [15, { kind: 'heal' }],
      ],
    })
    world.advanceTo(90 * S)
    expect(world.violations, `seed ${seed}`).toEqual([])
  }
})

test('the guarantee still detects an outage at a low rate', () => {
  const world = running('users(1/s, evenly) -> api(breaker at 50%, breaker of 2, tries again after 200s)', {
    do: [
      [10, { kind: 'crash', node: 'api' }],
      [15, { kind: 'heal' }],
    ],
  })
  world.advanceTo(90 * S)
  expect(world.violations.map(({ invariant }) => invariant)).toEqual(['comesBack'])
})
