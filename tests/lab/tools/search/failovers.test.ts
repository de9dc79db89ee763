// Failures in which a deposed leader and its successor both act.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createRandomSource } from '../../../../src/kit/chaos/random.ts'
import { runAttempt } from '../../../../src/lab/tools/search/attempt.ts'
import { playFailovers } from '../../../../src/lab/tools/search/failovers.ts'
import { runToHorizon } from '../../../../src/lab/tools/search/replay.ts'
import { createSpace, type SearchSpace } from '../../../../src/lab/tools/search/space.ts'

const meter = { runs: 0, events: 0 }

function spaceOf(system: string, rules: string[] = [], seed = '1'): SearchSpace {
  return (createSpace(SIMS, { subject: { system, rules }, seed }) as { value: SearchSpace }).value
}

test.each([
  ['keepsLease', 'freshReads'],
  ['changesTooEarly', 'leaderCompleteness'],
])('the failover attempts find that %s violates %s', (rule, guarantee) => {
  // This seed needs few attempts, which keeps the test quick.
  const space = spaceOf('raft', [rule], '3')
  let found = null
  for (let attempt = 1500; attempt < 1700 && !found; attempt++) found = runAttempt(space, attempt, meter)
  expect(found?.failure.id).toBe(guarantee)
})

const SYSTEMS = SIMS.filter(({ leadership }) => leadership).map(({ id }) => id)

test.each(SYSTEMS)('failovers in %s replay exactly, and are safe with every rule in force', (system) => {
  const space = spaceOf(system)
  for (let i = 0; i < 30; i++) {
    const { candidate, world } = playFailovers(space, createRandomSource('1', `run ${i}`), meter)
    const replayed = runToHorizon(candidate, { untilUs: world.nowUs, maxEvents: world.rows }, meter)
    expect(replayed.fingerprint()).toBe(world.fingerprint())
    expect(world.violations).toEqual([])
  }
})
