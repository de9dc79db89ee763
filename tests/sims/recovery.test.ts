// Service must return once enough nodes are healthy, while the others stay down. Sweeps only check a full heal.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { findPlace, placeOf } from '../../src/document/document.ts'
import type { Settings } from '../../src/engine/process.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import { createRandomSource } from '../../src/kit/chaos/random.ts'
import { pictureView } from '../../src/lab/run/frame/clusterOf.ts'
import { trial } from '../../src/lab/tools/batch/trial.ts'
import { tries } from '../effort.ts'
import { crash, isolate, plan, restart, type Step } from './raft/cluster.ts'
import { specOf } from './running.ts'
import { replay, timedNotes } from './savedRun.ts'

const SETTLED_MS = 10_000
const RECOVERED_MS = 20_000
const END_MS = 40_000

function run(system: string, line: string, settings: Settings, steps: readonly Step[], seed = '1'): World {
  const { sim, scenario } = placeOf(findPlace(SIMS, `${system}/own`)!, { line })
  const world = createWorld(specOf(sim, scenario, seed, { settings, add: plan(...steps) }))
  world.advanceTo(END_MS * 1000)
  expect(world.violations, `seed ${seed}`).toEqual([])
  return world
}

function acceptsWrites({ history }: World, fromMs = RECOVERED_MS): boolean {
  return history.some(
    ({ f, outcome, invokedUs }) => f !== 'read' && outcome === 'ok' && invokedUs > fromMs * 1000,
  )
}

/** Random crashes and restarts, often at the same moment, after which exactly `downCount` nodes stay down. */
function drawCrashes(seed: string, ids: readonly string[], downCount: number): Step[] {
  const dice = createRandomSource(seed, 'partial recovery')
  const healthy = [...ids]
  const down = Array.from(
    { length: downCount },
    () => healthy.splice(dice.integer(0, healthy.length - 1), 1)[0]!,
  )
  const drawMs = () => dice.pick([3_000, dice.integer(1_000, 8_000)])
  const outages = healthy
    .filter(() => dice.unit() < 0.6)
    .flatMap((id): Step[] => {
      const atMs = drawMs()
      return [
        [atMs, crash(id)],
        [dice.integer(atMs + 1, SETTLED_MS), restart(id)],
      ]
    })
  return [...outages, ...down.map((id): Step => [drawMs(), crash(id)])]
}

const names = (prefix: string, count: number) => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`)
const SEEDS = names('', tries(40))

test.each<[string, string, number, Settings, string[]]>([
  ['raft', 'n*3 + c1', 1, {}, names('n', 3)],
  ['raft', 'n*5 + c1', 2, { preVote: true, checkQuorum: true, snapshotAfter: 4 }, names('n', 5)],
  ['quorum', 'n*3 + c1', 1, { r: 2, w: 2, anyCoordinator: true }, names('n', 3)],
  ['quorum', 'n*5 + c1', 2, { n: 5, r: 3, w: 3, anyCoordinator: true }, names('n', 5)],
  ['replication', 'n*3 + m + c1', 1, { acks: 'one' }, names('n', 3)],
  ['replication', 'n*5 + m + c1', 2, { acks: 'k', acksNeeded: 2 }, names('n', 5)],
  ['hashing', 'n*4 + dir + c1', 1, { writes: 'majority', reads: 'majority' }, [...names('n', 4), 'dir']],
  ['leases', 'lock + w*3 + file + c*3', 2, {}, names('w', 3)],
  ['events', 'w + r*3 + c*3', 2, {}, names('r', 3)],
])('%s, %s: writes resume while %i stay down', (system, line, downCount, settings, ids) => {
  const stuck = SEEDS.filter(
    (seed) => !acceptsWrites(run(system, line, settings, drawCrashes(seed, ids, downCount), seed)),
  )
  expect(stuck).toEqual([])
})

test('quorum: a client pinned to a crashed coordinator is told why it gets no reply', async () => {
  const world = run('quorum', 'n*3 + c1', {}, [[1_000, crash('n1')]])
  while (world.history.at(-1)!.outcome !== 'pending') world.step()
  const whyNot = await findPlace(SIMS, 'quorum/own')!.sim.whyNot!()
  expect(whyNot(pictureView(world, null))[0]!.answer.say).toContain('n1, which has crashed')
})

describe('replication', () => {
  const whyNoPrimary = async (world: World) => {
    const whyNot = await findPlace(SIMS, 'replication/own')!.sim.whyNot!()
    return whyNot(pictureView(world, null)).find(({ id }) => id === 'nobody in charge')?.answer.say
  }

  test.each<Settings>([{ acks: 'one' }, { acks: 'all' }, { acks: 'none' }, { protocol: 'chain' }])(
    '%o: it refuses only if a write could exist on crashed replicas alone, and says so',
    async (settings) => {
      for (const seed of SEEDS) {
        const world = run('replication', 'n*5 + m + c1', settings, drawCrashes(seed, names('n', 5), 3), seed)
        if (acceptsWrites(world)) continue
        const { members, acks } = world.nodes.find(({ id }) => id === 'm')!.disk.base
        const down = world.nodes.filter(({ id, up }) => !up && members.includes(id)).map(({ id }) => id)
        expect(down, `seed ${seed}`).toContain(members[0])
        expect(down.length, `seed ${seed}`).toBeGreaterThan(acks)
        expect(await whyNoPrimary(world)).toContain('could lose a write')
      }
    },
  )

  test('a dropped replica rejoins while there is no primary', async () => {
    const world = await replay('replica-back-no-primary')
    expect(timedNotes(world, 'counts').at(-1)!.params[1]).toBe('n2 n3')
    expect(timedNotes(world, 'counts').at(-1)!.atUs).toBeLessThan(7_500_000)
    expect(acceptsWrites(world)).toBe(true)
    expect(world.violations).toEqual([])
  })

  test('a long chain with slow disks becomes ready', async () => {
    expect(acceptsWrites(await replay('chain-never-ready'), 2_020)).toBe(true)
  })

  test.each([5, 7, 9, 12])('a slow chain of %i serves again after a replica leaves and rejoins', (length) => {
    const settings = {
      protocol: 'chain',
      leaseUs: 150_000,
      heartbeatUs: 50_000,
      diskSyncUs: 30_000,
      latencyMaxUs: 30_000,
    }
    const steps: Step[] = [
      [2_000, crash('n3')],
      [5_000, restart('n3')],
    ]
    expect(acceptsWrites(run('replication', `n*${length} + m + c1`, settings, steps))).toBe(true)
  })

  test('a chain is repaired around a link that broke during a failover', () => {
    const steps: Step[] = [
      [3_000, crash('n1')],
      [3_500, isolate('n3', ['n2'])],
    ]
    expect(acceptsWrites(run('replication', 'n*4 + m + c1', { protocol: 'chain' }, steps))).toBe(true)
  })

  test.each([false, true])(
    'a primary stands in for silent backups unless its disk was wiped: %s',
    (loseDisk) => {
      // Only n1, n4 and n5 ever store the write.
      const steps: Step[] = [
        [1_000, isolate('n1', ['n2', 'n3'])],
        [1_010, { kind: 'tell', node: 'c1', order: { name: 'write', key: 'x', value: 1 } }],
        [1_100, crash('n4')],
        [1_100, crash('n5')],
        [1_100, { kind: 'crash', node: 'n1', ...(loseDisk && { loseDisk }) }],
        [4_000, { kind: 'heal', fault: 'i1' }],
        [4_000, restart('n1')],
        [6_000, { kind: 'tell', node: 'c1', order: { name: 'read', key: 'x' } }],
      ]
      const { history } = run('replication', 'n*5 + m + c1', { acks: 'one', workloadEveryUs: 0 }, steps)
      expect(history[0]!.outcome).toBe('ok')
      expect(history[1]).toMatchObject(loseDisk ? { outcome: 'fail' } : { outcome: 'ok', result: 1 })
    },
  )
})

test.each([
  ['a slow chain', 'replication', '700179', false],
  ['removed servers that raise the term of a learner', 'raft', '700202', true],
])('a chaos run recovers from %s', (_, system, seed, isAnyCluster) => {
  const { sim, scenario } = findPlace(SIMS, `${system}/own`)!
  const options = { settings: {}, broken: [], isChaotic: true, endUs: 20_000_000, isAnyCluster }
  const result = trial(sim, isAnyCluster ? scenario : sim.scenarios[0]!, seed, isAnyCluster, options)
  expect(result).toMatchObject({ isStuck: false, violations: [] })
})

test('messages sent at the moment everything heals are delivered', async () => {
  const trace = (await replay('heal-all')).trace!
  const sent = Array.from({ length: trace.messages }, (_, id) => trace.messageAt(id))
  const fates = sent.filter(({ sentUs }) => sentUs === 5_500_000).map(({ fate }) => fate)
  expect([...new Set(fates)]).toEqual(['delivered'])
})

test('a run continues after a node crashes with an order waiting', async () => {
  expect(acceptsWrites(await replay('order-to-crashed-node'), 120)).toBe(true)
})
