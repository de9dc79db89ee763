// Closed-loop users: throughput is people / (think time + latency), and their number never changes.

import { expect, test } from 'vitest'
import { activeJobCount } from '../../../../sims/load/model/servers/jobs.ts'
import { memoryOf, running, S } from '../running.ts'

test.each([
  ['4 people, think 1s', 4 / 1.022],
  ['4 people, think 1s, 5/s', 4 / 1.022 + 5],
  ['1 people, think 0ms', 1 / 0.022],
])('users(%s) send the analytic rate', (options, perS) => {
  const world = running(`users(${options}) -> api`)
  world.advanceTo(200 * S)
  expect(Math.abs(memoryOf(world, 'users').wanted / 200 / perS - 1)).toBeLessThan(0.1)
})

test('a request sent by hand adds no user', () => {
  const world = running('users(4 people) -> api', {
    do: [[1, { kind: 'tell', node: 'users', order: { name: 'ask' } }]],
  })
  world.advanceTo(5 * S)
  const { thinking, jobs } = memoryOf(world, 'users')
  expect(thinking.length + activeJobCount(jobs)).toBe(4)
})

test('time advances when users without think time are rejected instantly', () => {
  const world = running('users(2 people, think 0ms, pool of 1) -> api')
  world.advanceTo(S)
  expect(memoryOf(world, 'users').failed).toBeCloseTo(1000, -2)
})
