// Leadership transfers, removed servers and slow disks must not keep a healthy cluster from serving.

import { expect, test } from 'vitest'
import { describeDifference } from '../../../sims/raft/observer/appliedChecks.ts'
import { type Entry, NOOP } from '../../../sims/raft/protocol/state.ts'
import type { World } from '../../../src/engine/world.ts'
import { tries } from '../../effort.ts'
import { replay, timedNotes } from '../savedRun.ts'
import { cluster, crash, notesWith, plan, restart, type Step, tell } from './cluster.ts'

const nodesNoting = (world: World, code: string) => notesWith(world, code).map(({ node }) => node)

test('two competing transfers change the leader twice, and both succeed', async () => {
  const world = await replay('two-transfers')
  expect(nodesNoting(world, 'elected')).toEqual(['n1', 'n2', 'n3'])
  expect(nodesNoting(world, 'operatorDone')).toEqual(['c1', 'c2'])
})

test('three competing transfers each take effect at most once, with duplicated messages', () => {
  for (let seed = 1; seed <= tries(60); seed++) {
    const transfers = [1, 2, 3].map(
      (i): Step => [500 + i * seed, tell(`c${i}`, 'transfer', { server: `n${i + 1}` })],
    )
    const world = cluster({
      seed: String(seed),
      servers: 5,
      clients: 3,
      isTraced: true,
      settings: { duplicateProbability: 0.1, snapshotAfter: seed % 2 },
      interventions: plan([10, tell('n1', 'timeout')], ...transfers),
    })
    world.advanceTo(4_000_000)
    expect(nodesNoting(world, 'elected').sort(), `seed ${seed}`).toEqual(['n1', 'n2', 'n3', 'n4'])
    expect(nodesNoting(world, 'operatorDone')).toHaveLength(3)
    expect(world.violations).toEqual([])
  }
})

test('a late copy of a completed transfer deposes nobody', async () => {
  expect(nodesNoting(await replay('late-transfer'), 'elected')).toEqual(['n2', 'n3', 'n1'])
})

test.each([0, 1])('a completed transfer survives a full restart, with snapshotAfter=%i', (snapshotAfter) => {
  const interventions = plan(
    [10, tell('n2', 'timeout')],
    [290, { kind: 'hold', links: [['c1', 'n1']] }],
    [300, tell('c1', 'transfer', { server: 'n3', to: 'n1' })],
    ...['n1', 'n2', 'n3'].flatMap((id): Step[] => [
      [2_000, crash(id)],
      [2_010, restart(id)],
    ]),
    [2_020, tell('n1', 'timeout')],
    [2_500, { kind: 'heal' }],
    [3_000, tell('c1', 'transfer', { server: 'n3' })],
  )
  const world = cluster({ settings: { snapshotAfter }, interventions, isTraced: true })
  world.advanceTo(2_999_000)
  expect(nodesNoting(world, 'elected')).toEqual(['n2', 'n3', 'n1'])
  // A new request for the same target is not a duplicate.
  world.advanceTo(4_000_000)
  expect(nodesNoting(world, 'elected')).toEqual(['n2', 'n3', 'n1', 'n3'])
})

test('removing an unresponsive transfer target lets writes through', async () => {
  const world = await replay('transfer-target-removed')
  const { outcome, invokedUs, completedUs } = world.history[1]!
  expect(outcome).toBe('ok')
  expect(completedUs! - invokedUs).toBeLessThan(10_000)
  expect(notesWith(world, 'operatorFailed').map(({ params }) => params)).toEqual([
    ['transfer', 'n3', 'NO_VOTER'],
  ])
  expect(world.violations).toEqual([])
})

test('a sole voter commits each entry when it is durable, although later ones are still syncing', async () => {
  const commits = timedNotes(await replay('sole-voter'), 'committed').map(({ params, atUs }) => [
    params[0],
    atUs,
  ])
  expect(commits.slice(1, 3)).toEqual([
    [2, 701_000],
    [3, 1_101_000],
  ])
})

test('a busy sole voter never commits what a crash would lose', () => {
  const world = cluster({ servers: 1, clients: 4, settings: { diskSyncUs: 30_000, workloadEveryUs: 10_000 } })
  const commitIndex = () => world.nodes[0]!.memory.commitIndex
  while (world.step(3_000_000))
    expect(commitIndex()).toBeLessThanOrEqual(world.unsynced('n1').syncedLengths.log!)
  expect(commitIndex()).toBeGreaterThan(50)
})

test.each<Partial<Entry>>([{ clientId: 'c2' }, { sequenceNum: 2 }, { value: 5 }, { expect: 1 }, { term: 2 }])(
  'a violation tells apart entries that differ only in %o',
  (difference) => {
    const entry: Entry = { ...NOOP, op: 'register', clientId: 'c1', sequenceNum: 1, term: 1 }
    const [one, other] = describeDifference(entry, { ...entry, ...difference })
    expect(one).not.toBe(other)
  },
)

test('a voter deposes a leader with the term of a removed server only once', () => {
  const deafen: Step[1] = {
    kind: 'cut',
    name: 'n1 to n3',
    links: [
      ['n1', 'n3'],
      ['n2', 'n3'],
    ],
  }
  const interventions = plan(
    [250, tell('n1', 'timeout')],
    [400, { kind: 'cut', name: 'n4 hears no one', links: ['n1', 'n2', 'n3'].map((id) => [id, 'n4']) }],
    [400, tell('c1', 'remove', { server: 'n4' })],
    ...[2_000, 4_000, 6_000].flatMap((ms, i): Step[] => [
      [ms, deafen],
      [ms + 5, tell('n4', 'timeout')],
      [ms + 400, { kind: 'heal', fault: `i${4 + 3 * i}` }],
    ]),
    [2_700, tell('n1', 'timeout')],
  )
  const world = cluster({
    servers: 4,
    settings: { electionMaxUs: 600_000_000 },
    interventions,
    isTraced: true,
  })
  world.advanceTo(7_000_000)
  expect(nodesNoting(world, 'elected')).toEqual(['n1', 'n1'])
  expect(nodesNoting(world, 'steppedDown')).toEqual(['n1'])
})
