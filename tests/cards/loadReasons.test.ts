// The reasons and warnings in the figure of a design.

import { expect, test } from 'vitest'
import { between } from '../../src/kit/index.ts'
import { crash, expectNoReasons, frameAfter, listReasons, reasonsAfter, restart } from './experiment.ts'

function linkTo(mode: string): string {
  const line = `users(300/s, 100 keys, 10% writes) -> lb(checks every 500ms) -> api*3 -> cache -> db(primary + 2 replicas, ${mode}, 2 workers)`
  return `#/load/sandbox?line=${encodeURIComponent(line)}&grammar=2&dice=2&v=6`
}

test.each(['async', 'semi-sync', 'sync'])('a settled, healthy sandbox has no reasons with %s', (mode) =>
  expectNoReasons(linkTo(mode), 1_000, 8_000),
)

test('without its cache, the primary is overloaded and users see failures', async () => {
  const frame = await frameAfter(linkTo('async'), [[2_900, crash('cache')]], 6_900)
  expect(listReasons(frame)).toEqual([
    'cache failed 2 health checks in a row, so api1 bypasses it and calls db directly',
    'db-1 gets 273 req/s but can serve about 200 (2 workers at 10 ms each), so the rest time out or are rejected. Replicas do not help: all reads go to the primary',
  ])
  const { boxes } = frame.flow!
  expect(boxes.filter(({ isOverloaded }) => isOverloaded).map(({ node }) => node)).toEqual(['db-1'])
  expect(boxes[0]!.failing).toMatch(/^2\d% failing$/)
})

const REPLICAS_CRASH = [
  [2_900, crash('db-2')],
  [4_900, crash('db-3')],
] as const

test('sync replication to crashed replicas is drawn as stopped', async () => {
  const frame = await frameAfter(linkTo('sync'), REPLICAS_CRASH, 6_900)
  const { shards, warning } = frame.flow!.databases![0]!
  expect([warning, shards[0]!.map(({ link }) => link)]).toEqual([
    'no replica in sync',
    [undefined, 'stopped', 'stopped', undefined],
  ])
  expect(listReasons(frame)).toEqual([
    'The manager dropped the unreachable db-2 and db-3 from the in-sync set: db-1 now acknowledges writes alone',
  ])
})

test('a stale replica says so, and the manager says why it promotes nobody', async () => {
  const frame = await frameAfter(
    linkTo('sync'),
    [...REPLICAS_CRASH, [6_900, crash('db-1')], [7_400, restart('db-2')]],
    11_900,
  )
  expect(frame.flow!.databases![0]!.shards[0]![1]).toMatchObject({ isStale: true, lag: 'lacks 122 writes' })
  expect(listReasons(frame).slice(-2)).toEqual([
    'The manager dropped db-2 from the in-sync set earlier. A dropped replica misses writes, so it cannot be promoted',
    'Nobody is promoted until db-1 answers: it may hold the only copy of an acknowledged write',
  ])
})

test('a failover is explained for a while, and the writes that it lost for good', async () => {
  const cut = {
    kind: 'cut',
    name: 'db-1 from its replicas',
    links: between(['db-1'], ['db-2', 'db-3']),
  } as const
  const steps = [
    [2_000, cut],
    [2_200, crash('db-1')],
    [5_000, { kind: 'heal' }],
  ] as const
  expect(await reasonsAfter(linkTo('async'), steps.slice(0, 2), 4_000)).toContain(
    'The manager promoted db-2 to replace db-1, because no reachable replica had a newer log',
  )
  expect(await reasonsAfter(linkTo('async'), steps, 12_000)).toEqual([
    '10 writes lost. Async replication acknowledges a write before any replica has it, so a failover can lose it.',
  ])
})

test.each([
  [3_000, 'api2 is down, but calls from lb still go to it until it fails 3 health checks, 500 ms apart'],
  [6_000, 'api2 failed 3 health checks in a row, so lb uses the other servers'],
])('%i ms into a run in which api2 crashes: “%s”', async (atMs, reason) => {
  expect(await reasonsAfter(linkTo('async'), [[2_000, crash('api2')]], atMs)).toContain(reason)
})

test.each([
  ['sync', 'Sync writes wait for every in-sync replica, until the manager drops the unreachable ones'],
  ['semi-sync', 'Semi-sync writes need only one replica, so they continue'],
  ['async', 'Async writes do not wait for replicas, so they continue'],
])('right after a replica crashes, %s replication says what writes do', async (mode, effect) => {
  expect(await reasonsAfter(linkTo(mode), [[2_900, crash('db-3')]], 2_950)).toContain(
    `db-1 cannot reach db-3. ${effect}`,
  )
})
