// Hedged requests: after a while another server is asked as well, and the first answer counts. It helps against bad luck, for few
// requests more.

import { expect, test } from 'vitest'
import { percentileUs } from '../../../../sims/load/model/structures/latency.ts'
import { memoryOf, running, S } from '../running.ts'

const LINE = 'users(100/s, 5s timeout) -> lb -> api*5(4 workers, 10ms, 100% luck'

function tail(hedged: string) {
  const world = running(`${LINE}${hedged})`, { settings: {} })
  world.advanceTo(60 * S)
  const users = memoryOf(world, 'users')
  const [call] = memoryOf(world, 'lb').calls
  expect(world.violations).toEqual([])
  expect(users.failed).toBe(0)
  expect(call.active).toBeLessThan(20)
  return { p99Us: percentileUs(users.latencies, 0.99)!, more: call.again / users.wanted }
}

test('the slowest answers come much sooner, for a few requests more', () => {
  const plain = tail('')
  const hedged = tail(', hedge after 30ms')
  expect(plain.more).toBe(0)
  // e^-3 of all take longer than three times the average.
  expect(hedged.more).toBeGreaterThan(0.03)
  expect(hedged.more).toBeLessThan(0.07)
  expect(hedged.p99Us).toBeLessThan(0.9 * plain.p99Us)
})

test('one that hangs leaves the answer to the other', () => {
  const world = running(`${LINE}, hedge after 50ms, budget 50%)`, {
    do: [[1, { kind: 'degrade', name: 'failing', node: 'api1', plan: { hangs: true } }]],
  })
  // Later its queue is full, and it refuses at once.
  world.advanceTo(5 * S)
  const users = memoryOf(world, 'users')
  expect(users.inTime).toBeGreaterThan(0.95 * users.wanted)
  expect(world.violations).toEqual([])
})
