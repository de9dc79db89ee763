// Responses, jobs and rate limit checks must not be mistaken for other requests.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { memoryOf, running, S } from '../running.ts'

const ask = (second: number) => [second, { kind: 'tell', node: 'users', order: { name: 'ask' } }] as const
const reboot = (second: number, node: string, loseDisk = false) =>
  [
    [second, { kind: 'crash', node, ...(loseDisk && { loseDisk }) }],
    [second + 0.01, { kind: 'restart', node }],
  ] as const

test('a restarted users node ignores the response to a request from before its crash', () => {
  const world = running('users(0/s) -> api(500ms, always the same)', {
    do: [ask(1), ...reboot(1.1, 'users'), ask(1.3)],
  })
  world.advanceTo(1.7 * S)
  expect([memoryOf(world, 'api').served, memoryOf(world, 'users').inTime]).toEqual([1, 0])
  world.advanceTo(1.9 * S)
  expect(memoryOf(world, 'users').inTime).toBe(1)
})

test.each(['jobs -> worker', 'log(2 partitions) -> worker', 'cache -> db', 'api(at most 2/s, bursts of 1)'])(
  'a restarted users node still accepts its own responses from %s',
  (line) => {
    const world = running(`users(0/s, 1 key) -> ${line}`, { do: [...reboot(1, 'users'), ask(2), ask(2)] })
    world.advanceTo(2.5 * S)
    expect(memoryOf(world, 'users').inTime + memoryOf(world, 'users').failed).toBe(2)
  },
)

test.each([
  ['queue that lost its disk', 'jobs', true],
  ['log that lost its disk', 'jobs(1 partitions)', true],
  ['queue whose disk lied about syncs', 'jobs', false],
])('the store applies new jobs from a %s', (_, queue, loseDisk) => {
  const lie = loseDisk ? [] : [[0.5, { kind: 'lyingDisk', node: 'jobs' }] as const]
  const world = running(`users(0/s) -> ${queue} -> worker -> api -> db`, {
    do: [...lie, ask(1), ...reboot(6, 'jobs', loseDisk), ask(7), ...reboot(21, 'db')],
  })
  world.advanceTo(20 * S)
  expect(memoryOf(world, 'db').effects).toBe(2)
  world.advanceTo(22 * S)
  expect(measureOutcome(sim, world).outcome).toMatchObject({
    succeeded: 2,
    lostWrites: 0,
    duplicateWrites: 0,
  })
  expect(world.violations.map(({ invariant }) => invariant)).not.toContain('onceEnough')
})

const SLOW_JOBS = 'users(0/s) -> jobs -> worker(1 worker, 3s, always the same) -> db'

test('completing a job from a lost disk does not delete the job that took its place', () => {
  const world = running(SLOW_JOBS, { do: [ask(1), ...reboot(2, 'jobs', true), ask(3)] })
  world.advanceTo(10 * S)
  expect(memoryOf(world, 'db').effects).toBe(2)
})

test('a job that is redelivered after a restart of its queue is still deduplicated', () => {
  const world = running(SLOW_JOBS.replace('1 worker', '2 workers'), {
    do: [...reboot(0.5, 'jobs'), ask(1), ...reboot(2.5, 'jobs')],
  })
  world.advanceTo(10 * S)
  expect(memoryOf(world, 'db')).toMatchObject({ came: 2, effects: 1 })
  expect(memoryOf(world, 'jobs').cells).toMatchObject({ waiting: 0, inFlight: 0 })
})

test.each(['at most 100/s', '1ms'])(
  'a shared counter does not apply the write that it counts: gate(%s)',
  (option) => {
    const world = running(
      `users(0/s, 1 key, 100% writes) -> gate*2(${option}) -> counter:store(counts for all); gate -> db`,
      {
        do: [
          [
            0.5,
            {
              kind: 'duplicate',
              links: [
                ['gate1', 'counter'],
                ['gate2', 'counter'],
              ],
              probability: 1,
            },
          ],
          ask(1),
        ],
      },
    )
    world.advanceTo(2 * S)
    expect(measureOutcome(sim, world).outcome).toMatchObject({ succeeded: 1, duplicateWrites: 0 })
    expect(memoryOf(world, 'counter')).toMatchObject({ came: 2, writes: 0 })
    expect(memoryOf(world, 'db').writes).toBe(1)
  },
)
