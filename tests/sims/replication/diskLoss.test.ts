// A replica or the failover manager comes back without the data that it had synced.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/replication/sim.ts'
import { noPrimaryQuestions } from '../../../sims/replication/view/whyNot/noPrimary.ts'
import { sceneOf } from '../../../sims/replication/view/whyNot/scene.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { createRandomSource } from '../../../src/kit/chaos/random.ts'
import { pictureView } from '../../../src/lab/run/frame/clusterOf.ts'
import { tries } from '../../effort.ts'
import { randomSpec } from '../../outcome/recorded.ts'
import { runScripted, type Step } from '../../outcome/scripted.ts'

const crash = (atMs: number, node: string): Step => [atMs, { kind: 'crash', node }]
const restart = (atMs: number, node: string): Step => [atMs, { kind: 'restart', node }]
const wipe = (atMs: number, node: string, downMs = 20): Step[] => [
  [atMs, { kind: 'crash', node, loseDisk: true }],
  restart(atMs + downMs, node),
]
const diskOf = (world: World, node: string) => world.nodes.find(({ id }) => id === node)!.disk
const isServing = ({ history, nowUs }: World) =>
  history.some(({ outcome, invokedUs }) => outcome === 'ok' && invokedUs > nowUs - 1_500_000)

async function expectRecovery(
  steps: readonly Step[],
  set: readonly string[] = [],
  seed = '1',
): Promise<World> {
  const { world, outcome } = await runScripted('replication', steps, { set, seed })
  const label = JSON.stringify({ steps, set, seed })
  expect([world.violations, outcome.lostWrites, outcome.staleReads, isServing(world)], label).toEqual([
    [],
    0,
    0,
    true,
  ])
  const settled = diskOf(world, 'n1').log.slice(0, -1)
  for (const id of ['n2', 'n3'])
    expect(diskOf(world, id).log.slice(0, settled.length), label).toEqual(settled)
  return world
}

test.each(['acks=one', 'acks=all', 'acks=none', 'protocol=chain', 'failover=fastest'])(
  'a wiped primary is replaced: %s',
  async (setting) => {
    const { members } = diskOf(await expectRecovery(wipe(2000, 'n1'), [setting]), 'm').base
    expect(members.slice(1)).toContain('n1')
  },
)

test('a wiped manager recovers above the epoch of the replicas', async () => {
  const world = await expectRecovery([crash(2000, 'n1'), restart(3000, 'n1'), ...wipe(4000, 'm', 1000)])
  expect(diskOf(world, 'm').base.epoch).toBeGreaterThan(2)
})

test.each(['m', 'n1'])('with %s wiped, failover waits for a crashed replica and says why', async (node) => {
  const steps = [crash(2000, 'n2'), ...wipe(2000, node)]
  const { world, outcome } = await runScripted('replication', steps)
  const reason = new RegExp(`^${node} lost its .* waits for n2`)
  expect(isServing(world)).toBe(false)
  expect(outcome.harms[0]!.explanation).toMatch(reason)
  expect(noPrimaryQuestions(sceneOf(pictureView(world, null)))[0]!.answer.say).toMatch(reason)
  await expectRecovery([...steps, restart(5000, 'n2')])
})

test('with every disk wiped, service resumes and the writes count as lost', async () => {
  const { world, outcome } = await runScripted(
    'replication',
    ['n1', 'n2', 'n3', 'm'].flatMap((id) => wipe(2000, id)),
  )
  expect(isServing(world)).toBe(true)
  expect(outcome.lostWrites).toBeGreaterThan(0)
})

test('writes count as lost when a primary resumes its epoch without them', async () => {
  const steps: Step[] = [[0, { kind: 'lyingDisk', node: 'n1' }], crash(2000, 'n1'), restart(2020, 'n1')]
  const { world, outcome } = await runScripted('replication', steps, {}, 2200)
  const acknowledged = world.history.filter(
    ({ f, outcome, completedUs }) => f !== 'read' && outcome === 'ok' && completedUs! < 2_000_000,
  )
  expect(acknowledged.length).toBeGreaterThan(0)
  expect(outcome.lostWrites).toBe(acknowledged.length)
})

test('one wiped replica, a wiped manager and a crash, at random times, lose nothing', async () => {
  for (let seed = 0; seed < tries(200); seed++) {
    const dice = createRandomSource(String(seed), 'disk loss')
    const [wiped, crashed] = [dice.pick(['n1', 'n2', 'n3']), dice.pick(['n1', 'n2', 'n3'])]
    const steps = [wiped, 'm']
      .slice(0, dice.integer(1, 2))
      .flatMap((id) => wipe(dice.integer(2000, 2400), id, dice.pick([1, 20, 1500])))
    steps.push(crash(dice.integer(1900, 2400), crashed), restart(dice.integer(2401, 4500), crashed))
    await expectRecovery(steps, [dice.pick(['acks=one', 'acks=all', 'protocol=chain'])], String(seed))
  }
}, 60_000)

test('a wiped manager breaks no guarantee under chaos', () => {
  for (let seed = 0; seed < tries(200); seed++) {
    const world = createWorld(randomSpec(sim, seed, { wipes: ['master'] }, 4_000_000))
    world.advanceTo(6_000_000)
    expect(world.violations, `seed ${seed}`).toEqual([])
  }
}, 60_000)
