// Jobs from the moment at which they are put until somebody has done them, on runs of whole systems.

import { expect, test } from 'vitest'
import type { QueueDisk } from '../../../../sims/load/model/queues/disk.ts'
import { POISON_SIZE } from '../../../../sims/load/model/queues/messages.ts'
import type { QueueMemory } from '../../../../sims/load/model/queues/queue.ts'
import { nodesOf } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import type { World } from '../../../../src/engine/world.ts'
import { memoryOf, running, S } from '../running.ts'

const LONG = 'app(0/s) -> jobs(30s) -> worker*3(1 worker, 70s, always the same) -> db'
const ask: Command = { kind: 'tell', node: 'app', order: { name: 'ask' } }
const askBroken: Command = { kind: 'tell', node: 'app', order: { name: 'ask', isBroken: true } }

function diskOf(world: World): QueueDisk {
  return world.nodes.find(({ id }) => id === 'jobs')!.disk
}

const brokenIn = (world: World) => world.violations.map(({ invariant }) => invariant)

test('a job of 70 s that is visible again after 30 s runs three times, and takes effect once', () => {
  const world = running(LONG, { do: [[1, ask]] })
  world.advanceTo(300 * S)
  expect(diskOf(world)).toMatchObject({ taken: [0, 0, 0], done: [0], dead: [] })
  expect([memoryOf(world, 'db').served, memoryOf(world, 'db').effects]).toEqual([3, 1])
  expect(brokenIn(world)).toEqual([])
})

test('whoever tells the queue that it is still at work keeps its job', () => {
  const world = running(LONG.replace('1 worker', 'extends every 10s, 1 worker'), { do: [[1, ask]] })
  world.advanceTo(300 * S)
  expect(diskOf(world)).toMatchObject({ taken: [0], done: [0] })
})

test('without idempotency keys it takes effect three times', () => {
  const world = running(LONG, { do: [[1, ask]], broken: ['noJobKey'] })
  world.advanceTo(300 * S)
  expect([memoryOf(world, 'db').effects, brokenIn(world)]).toEqual([3, ['onceEnough']])
})

test('the job of a worker that crashes is done by another, unless it was deleted first', () => {
  const crash = (node: string) => [2, { kind: 'crash', node }] as const
  const text = LONG.replace('70s', '20s').replace('*3', '*2')
  const deeds = [[1, ask], crash('worker2')] as const
  const world = running(text, { do: deeds })
  const careless = running(text, { do: deeds, broken: ['deletesFirst'] })
  for (const one of [world, careless]) one.advanceTo(100 * S)
  expect([diskOf(world).taken.length, diskOf(world).done.length, brokenIn(world)]).toEqual([2, 1, []])
  expect([memoryOf(careless, 'db').effects, brokenIn(careless)]).toEqual([0, ['noJobLost']])
})

test('a job that nobody can do is set aside after so many tries, and nobody waits for it', () => {
  const text = 'app(20/s) -> jobs(2s, aside after 3) -> worker*2(1 worker, 20ms) -> db'
  const world = running(text, { do: [[1, askBroken]] })
  world.advanceTo(10 * S)
  const { jobs, dead, taken } = diskOf(world)
  expect(dead.map((at) => jobs[at]!.size)).toEqual([POISON_SIZE])
  expect(taken.filter((at) => at === dead[0]).length).toBe(3)
  expect((memoryOf(world, 'jobs') as QueueMemory).cells.waiting).toBeLessThan(10)
})

test('ten seconds of standing still at 100 jobs a second are worked off at 150 a second in 20 s', () => {
  const world = running('app(100/s, evenly) -> jobs -> worker(50 workers, 150/s, always the same)', {
    do: [
      [10, { kind: 'pause', node: 'worker' }],
      [20, { kind: 'resume', node: 'worker' }],
    ],
  })
  const waitingAt = (second: number) => {
    world.advanceTo(second * S)
    return (memoryOf(world, 'jobs') as QueueMemory).cells.waiting
  }
  expect(waitingAt(20)).toBeGreaterThan(950)
  expect(waitingAt(38)).toBeGreaterThan(50)
  expect(waitingAt(42)).toBe(0)
})

test('whoever puts a job is told so when it is on disk', () => {
  const world = running('app(0/s) -> jobs -> worker', {
    do: [
      [1, { kind: 'slowDisk', node: 'jobs', syncUs: 200_000 }],
      [2, ask],
    ],
  })
  world.advanceTo(2.19 * S)
  expect([diskOf(world).jobs.length, memoryOf(world, 'app').inTime]).toEqual([1, 0])
  world.advanceTo(2.21 * S)
  expect(memoryOf(world, 'app').inTime).toBe(1)
})

test('a queue that restarts knows all jobs that it has accepted, and how often they were taken', () => {
  const text = 'app(50/s) -> jobs(2s, aside after 3) -> worker(1 worker, 40/s) -> db'
  const world = running(text, {
    do: [
      [1, askBroken],
      [4, { kind: 'crash', node: 'jobs' }],
      [5, { kind: 'restart', node: 'jobs' }],
      [6, { kind: 'plan', name: 'app: 0/s', nodes: ['app'], plan: { rate: 0 } }],
    ],
  })
  world.advanceTo(30 * S)
  const { jobs, taken, done, dead } = diskOf(world)
  expect([done.length + dead.length, dead.length]).toEqual([jobs.length, 1])
  expect(taken.filter((at) => at === dead[0]).length).toBe(3)
  expect(brokenIn(world)).toEqual([])
})

test.each([
  ['users -> jobs -> db', '“db” is a store and cannot consume jobs. Put a service in front of it'],
  ['users -> jobs(2 workers) -> a', /^Unknown option “2 workers” for jobs/],
])('%s', (text, error) => {
  const built = nodesOf(text)
  expect(built.ok ? '' : built.error).toMatch(error)
})

test('a circle with a queue in it is none', () => {
  expect(nodesOf('users -> gateway -> inbox -> worker -> gateway')).toMatchObject({ ok: true })
})

test.each([
  ['all are finished', 30, []],
  ['its worker holds the last one', 15, []],
  ['one is still waiting', 5, ['noJobLost']],
])('a wiped queue loses only the jobs that nobody finishes: %s', (_, wipeS, broken) => {
  const world = running('app(0/s) -> jobs(30s) -> worker(1 worker, 10s, always the same) -> db', {
    do: [
      [1.5, ask],
      [2.5, ask],
      [wipeS, { kind: 'crash', node: 'jobs', loseDisk: true }],
    ],
  })
  world.advanceTo(40 * S)
  expect(diskOf(world).jobs).toEqual([])
  expect(brokenIn(world)).toEqual(broken)
})
