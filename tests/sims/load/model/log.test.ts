// A log with partitions: who of a group gets which, what happens when one of them is gone, and who waits for a broken record.

import { describe, expect, test } from 'vitest'
import { groupLagsOf } from '../../../../sims/load/measure/backlog/lag.ts'
import { committedOffsetOf } from '../../../../sims/load/model/logs/coordinator.ts'
import type { LogDisk, LogMemory } from '../../../../sims/load/model/logs/records.ts'
import type { NodeView } from '../../../../sims/load/system.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import type { World } from '../../../../src/engine/world.ts'
import {
  assignPartitions,
  canEndRebalance,
  freshGroup,
  joinGroup,
  leaveGroup,
  listExpiredMembers,
  recordHeartbeat,
} from '../../../../src/kit/consumers/group.ts'
import { nodeNamed } from '../../../../src/kit/index.ts'
import { memoryOf, running, S } from '../running.ts'

const LONGEST = 300 * S

describe('a consumer group', () => {
  const groupOf = (...ids: string[]) => {
    const group = freshGroup('worker', 0)
    for (const id of ids) joinGroup(group, id, [], 0, LONGEST)
    return group
  }

  test('waits three seconds for its first members, then shares the partitions evenly', () => {
    const group = groupOf('a', 'b', 'c')
    expect([canEndRebalance(group, 3 * S - 1), canEndRebalance(group, 3 * S)]).toEqual([false, true])
    expect(assignPartitions(group, 8)).toEqual([
      [0, 1, 2],
      [3, 4, 5],
      [6, 7],
    ])
  })

  test('a rebalance ends when all have joined again', () => {
    const group = groupOf('a', 'b')
    assignPartitions(group, 4)
    joinGroup(group, 'c', [], 10 * S, LONGEST)
    expect([recordHeartbeat(group, 'a', 1, 11 * S), recordHeartbeat(group, 'c', 0, 11 * S)]).toEqual([
      true,
      false,
    ])
    joinGroup(group, 'a', [], 11 * S, LONGEST)
    expect(canEndRebalance(group, 12 * S)).toBe(false)
    joinGroup(group, 'b', [], 12 * S, LONGEST)
    expect(canEndRebalance(group, 12 * S)).toBe(true)
    expect(assignPartitions(group, 4).map((parts) => parts.length)).toEqual([2, 1, 1])
  })

  test('with cooperative rebalancing nothing moves before it has been given back', () => {
    const group = groupOf('a')
    assignPartitions(group, 4)
    joinGroup(group, 'b', [], 10 * S, LONGEST)
    joinGroup(group, 'a', [0, 1, 2, 3], 10 * S, LONGEST)
    expect(assignPartitions(group, 4)).toEqual([[], [0, 1]])
    joinGroup(group, 'a', [0, 1], 11 * S, LONGEST)
    joinGroup(group, 'b', [], 11 * S, LONGEST)
    expect(assignPartitions(group, 4)).toEqual([
      [0, 1],
      [2, 3],
    ])
  })

  test('whoever is silent for the session timeout is no member any more', () => {
    const group = groupOf('a', 'b')
    assignPartitions(group, 2)
    recordHeartbeat(group, 'a', 1, 40 * S)
    expect(listExpiredMembers(group, 45 * S, 45 * S)).toEqual(['b'])
    leaveGroup(group, 'b', 45 * S, LONGEST)
    expect([recordHeartbeat(group, 'b', 1, 46 * S), group.members.length]).toEqual([true, 1])
  })
})

const SYSTEM =
  'app(60/s) -> log(6 partitions, session of 10s) -> worker*3(1 worker, 10ms, always the same) -> db'

/** Records that are not committed yet. */
function lag(world: World): number {
  const { parts }: LogMemory = memoryOf(world, 'log')
  return parts.reduce(
    (sum, records, part) => sum + records.length - committedOffsetOf(diskOf(world), 'worker', part),
    0,
  )
}

const diskOf = (world: World): LogDisk => world.nodes.find(({ id }) => id === 'log')!.disk
const brokenIn = (world: World) => world.violations.map(({ invariant }) => invariant)

test('the partitions of a consumer that dies go on from what it had committed', () => {
  const world = running(SYSTEM, { do: [[12.9, { kind: 'crash', node: 'worker2' }]] })
  const careless = running(SYSTEM, {
    do: [[12.9, { kind: 'crash', node: 'worker2' }]],
    broken: ['deletesFirst'],
  })
  for (const one of [world, careless]) one.advanceTo(40 * S)
  const { effects, served } = memoryOf(world, 'db')
  expect(lag(world)).toBeLessThan(400)
  // Up to five seconds of its twenty records a second are done once more, and change nothing.
  expect(served - effects).toBeGreaterThan(20)
  expect(served - effects).toBeLessThan(110)
  expect([brokenIn(world), brokenIn(careless)]).toEqual([[], ['noJobLost']])
})

/** worker3 joins while worker1 is silent, so that the rebalance has to wait for it. */
const deeds: readonly (readonly [number, Command])[] = [
  [1, { kind: 'crash', node: 'worker3' }],
  [20, { kind: 'pause', node: 'worker1' }],
  [20, { kind: 'restart', node: 'worker3' }],
  [28, { kind: 'resume', node: 'worker1' }],
]

test.each([
  ['eager: all stop', '', 0],
  ['cooperative: whoever keeps its partitions goes on', ', cooperative', 60],
])('a rebalance, %s', (_, option, min) => {
  const world = running(SYSTEM.replace('10s)', `10s${option})`), { do: deeds })
  world.advanceTo(24 * S)
  const before = memoryOf(world, 'worker2').served
  world.advanceTo(27 * S)
  const served = memoryOf(world, 'worker2').served - before
  expect(min === 0 ? served === 0 : served > min).toBe(true)
  world.advanceTo(60 * S)
  expect(lag(world)).toBeLessThan(400)
  expect(brokenIn(world)).toEqual([])
})

test('behind a broken record all others of its partition wait', () => {
  const world = running(SYSTEM, {
    do: [[5, { kind: 'tell', node: 'app', order: { name: 'ask', isBroken: true } }]],
  })
  world.advanceTo(60 * S)
  const { parts } = memoryOf(world, 'log')
  const behind = parts.map(
    (records: number[], part: number) => records.length - diskOf(world).groups.worker!.next[part]!,
  )
  const max = Math.max(...behind)
  expect(max).toBeGreaterThan(400)
  expect(behind.filter((count: number) => count > 100)).toEqual([max])
})

test('what is drawn as lag is what nobody has done, not what is not committed yet', () => {
  const world = running(SYSTEM)
  world.advanceTo(12.9 * S)
  const nodes = world.nodes as readonly NodeView[]
  expect(lag(world)).toBeGreaterThan(100)
  expect(groupLagsOf(nodeNamed({ nodes }, 'log', 'log'), nodes)[0]!.all).toBeLessThan(20)
})

test.each(['log(4 partitions)', 'log*2(2 partitions)'])(
  'an overloaded consumer starves no partition of %s',
  (log) => {
    const world = running(`users(40/s) -> ${log} -> worker(1 worker, 20/s)`)
    world.advanceTo(200 * S)
    const offsets: number[] = world.nodes.flatMap(({ disk }) => disk.groups?.worker.next ?? [])
    expect(offsets).toHaveLength(4)
    expect(Math.min(...offsets)).toBeGreaterThan(0.85 * Math.max(...offsets))
  },
)

test.each(['200ms', '2s', '3s', '3100ms'])('a session of %s does not expire without a fault', (session) => {
  const world = running(`users(20/s) -> log(6 partitions, session of ${session}) -> worker*3`)
  world.advanceTo(0.1 * S)
  const [group] = memoryOf(world, 'log').groups
  const sizes = new Set<number>()
  while (world.step(30.1 * S)) sizes.add(group.members.length)
  expect([...sizes]).toEqual([3])
  expect(lag(world)).toBeLessThan(20)
})

test('a record that fails after a limiter delayed it is retried', () => {
  const world = running('users(20/s) -> log(4 partitions) -> worker(at most 50/s, leaky bucket)', {
    do: [
      [1, { kind: 'degrade', name: 'failing', node: 'worker', plan: { errors: 1 } }],
      [6, { kind: 'heal' }],
    ],
  })
  world.advanceTo(30.1 * S)
  expect(lag(world)).toBeLessThan(20)
})

test('a consumer can produce to its own log', () => {
  const world = running('users(5/s) -> log(2 partitions) -> worker -> log')
  world.advanceTo(6 * S)
  const { good, bad } = memoryOf(world, 'worker').calls[0]
  expect([good > 0, bad]).toEqual([true, 0])
})
