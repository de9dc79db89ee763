// What a user does to a sampled run: the load slider, faults and live changes, all in real numbers.

import { expect, test } from 'vitest'
import { planReconfiguration } from '../../../sims/load/compile/live.ts'
import { arrivalRateOf } from '../../../sims/load/model/users/flows.ts'
import { sim } from '../../../sims/load/sim.ts'
import { usersPlan } from '../../../src/design/plan.ts'
import { scenarioOf, specOfRun } from '../../../src/document/document.ts'
import { readRun } from '../../../src/document/links/link.ts'
import { createWorld } from '../../../src/engine/world.ts'
import type { Lab } from '../../../src/lab/remote/lab.ts'
import { listDegradations } from '../../../src/lab/tools/search/moves.ts'
import { boardOf } from '../../design/text/boards.ts'
import { openLab } from '../../document/shop.ts'
import { measure, start } from '../../sims/load/sampling/measure.ts'

const S = 1_000_000

const designOf = (text: string) => boardOf(`design 5\n${text}`).design
const small = (users = 'rate=100/s') =>
  `users: users [${users}]\napi: service [workers=4, service-time=10ms]\nusers -> api`
const large = (servers: number | string = 800, rate = 1_000_000) => `
  users: users [rate=${rate}/s]
  api: service * ${servers} [workers=20, service-time=10ms]
  users -> api`

async function run(text: string): Promise<Lab> {
  const lab = await openLab('#load/own')
  expect((await lab.setDesign(designOf(text))).trouble).toBeNull()
  await lab.seek({ us: S })
  return lab
}

const playFor = (lab: Lab, seconds: number) => lab.seek({ us: lab.getState().frame.atUs + seconds * S })
const loadOf = (lab: Lab) => lab.getState().frame.flow!.loads![0]!
const titlesOf = (lab: Lab) => lab.getState().run.interventions.map(({ title }) => title)
const findItem = async (lab: Lab, node: string, id: string) =>
  (await lab.menu(node)).find((each) => each.id === id)!

/** The users' plan at the start of the run and after its last intervention, read from its link. */
async function readPlans(lab: Lab) {
  const { document } = await readRun(await lab.link(), [sim])
  const spec = specOfRun(scenarioOf([sim], document), document)
  const atStart = spec.interventions.map((each) => ({ ...each, atUs: 0, after: 0 }))
  const world = createWorld({ ...spec, interventions: atStart })
  world.advanceTo(1)
  const [{ sample = 1 }, last] = [spec.nodes[0]!, world.nodes[0]!].map(({ plan }) => usersPlan({ plan }))
  expect(world.nodes.map((node) => usersPlan(node).sample ?? 1)).toEqual(world.nodes.map(() => sample))
  return { sample, simulatedPerS: arrivalRateOf(last) }
}

async function expectToReplay(lab: Lab): Promise<void> {
  for (const text of [await lab.link(), (await lab.export('run')).text]) {
    const { trouble, frame } = (await openLab(text)).getState()
    expect([trouble, frame.fingerprint]).toEqual([null, await lab.fingerprint()])
  }
}

test('a sampled run with a slider move, a fault and a live change replays from its link and run file', async () => {
  const lab = await run(`sample 1:10000\n${large()}`)
  expect(loadOf(lab)).toMatchObject({ value: 1_000_000, max: 10_000_000 })
  await lab.setLoad(3_000_000)
  await playFor(lab, 0.1)
  const crash = await findItem(lab, 'api1', 'crash')
  await lab.inject(crash.command)
  await playFor(lab, 0.1)
  await lab.setDesign(designOf(`sample 1:10000\n${large(900)}`), { isLive: true })
  await lab.inject({ kind: 'crash', node: 'api2' })
  const { frame } = await playFor(lab, 0.1)
  expect([frame.atUs, loadOf(lab).value]).toEqual([1.3 * S, 3_000_000])
  expect([crash.title, ...titlesOf(lab)]).toEqual(
    ['80 of 800', '3,000,000', '80 of 800', '900', '90 of 900'].map((part) => expect.stringContaining(part)),
  )
  expect(await readPlans(lab)).toEqual({ sample: 10_000, simulatedPerS: 300 })
  await expectToReplay(lab)
})

test('a thousand times the load samples a small run, until it is undone or far lower', async () => {
  const lab = await run(small())
  const { board, frame } = lab.getState()
  await lab.setLoad(loadOf(lab).max)
  await playFor(lab, 0.1)
  expect([loadOf(lab).value, lab.getState().board]).toEqual([100_000, board])
  await lab.inject({ kind: 'heal' })
  expect(await readPlans(lab)).toEqual({ sample: 20, simulatedPerS: 5_000 })
  await expectToReplay(lab)

  await lab.setLoad(20_000)
  expect([(await readPlans(lab)).sample, titlesOf(lab).length]).toEqual([20, 3])
  await playFor(lab, 0.1)
  await lab.setLoad(150)
  expect(await readPlans(lab)).toEqual({ sample: 1, simulatedPerS: 150 })
  await lab.undo()
  expect((await readPlans(lab)).sample).toBe(20)
  while (titlesOf(lab).length > 0) await lab.undo()
  expect((await lab.seek({ row: frame.row })).frame.fingerprint).toBe(frame.fingerprint)
})

test('a run plays on after a move that leaves it far fewer events before the playhead', async () => {
  const lab = await run(small('rate=300/s'))
  await playFor(lab, 9)
  await lab.setLoad(300_000)
  const { trouble, frame } = await playFor(lab, 0.5)
  expect([trouble, frame.atUs]).toEqual([null, 10.5 * S])
})

test('a spike and the slider multiply, and nothing caps them', async () => {
  const lab = await run(small())
  await lab.setLoad(4_000)
  await lab.inject((await findItem(lab, 'users', 'more')).command)
  expect([loadOf(lab).value, await readPlans(lab)]).toEqual([40_000, { sample: 10, simulatedPerS: 4_000 }])
})

test('a spike that the failure search draws leaves the sample factor alone, and is not capped', async () => {
  const lab = await run(small())
  await lab.setLoad(4_000)
  const { document } = await readRun(await lab.link(), [sim])
  const world = createWorld(specOfRun(scenarioOf([sim], document), document))
  await lab.inject(listDegradations(sim, world, world.nodes[0]!)[0]!)
  expect(await readPlans(lab)).toEqual({ sample: 1, simulatedPerS: 40_000 })
})

test('a stored run keeps simulating every request', async () => {
  const lab = await run(small())
  await lab.inject({ kind: 'plan', name: 'load to 10,000 req/s', nodes: ['users'], plan: { load: 100 } })
  expect(await readPlans(lab)).toEqual({ sample: 1, simulatedPerS: 10_000 })
})

test('a stated sample holds for as long as the load can be simulated', async () => {
  const lab = await run(`sample 1:1\n${small()}`)
  await lab.setLoad(20_000)
  expect((await readPlans(lab)).sample).toBe(1)
  await lab.setLoad(30_000)
  expect(await readPlans(lab)).toEqual({ sample: 2, simulatedPerS: 15_000 })
})

test('closed-loop users are sampled too', async () => {
  const lab = await run(small('concurrent-users=100, think-time=1s'))
  await lab.setLoad(100_000)
  expect([loadOf(lab).value, (await readPlans(lab)).sample]).toEqual([100_000, 20])
})

const LARGE = {
  rate: 1_000_000,
  api: '800',
  workers: 20,
  limit: 900_000,
  pool: 10,
  caches: 50,
  consumers: 200,
}

const shop = ({ rate, api, workers, limit, pool, caches, consumers }: typeof LARGE) =>
  designOf(`
    users: users [rate=${rate}/s]
    lb: balancer [rate-limit=${limit}/s]
    api: service * ${api} [workers=${workers}]
    cache: cache * ${caches}
    db: database [workers=${workers}]
    jobs: queue
    mail: service * ${consumers}
    users -> lb -> api -> cache
    api -> db [pool-size=${pool}]
    api -> jobs -> mail`)

test.each([
  [{}, { api: '801' }],
  [{}, { api: '12' }],
  [{ api: '800 in eu, us' }, { api: '901 in eu, us' }],
  [{ api: '901 in eu, us' }, { api: '800 in eu, us' }],
  [{}, { workers: 40, limit: 2_000_000, pool: 50 }],
  [{}, { caches: 90 }],
  [{}, { caches: 2 }],
  [{}, { consumers: 350 }],
])('a large design with %o changes to %o without a restart', (before, after) => {
  const change = planReconfiguration(shop({ ...LARGE, ...before }), [], shop({ ...LARGE, ...after }))
  expect(change?.plans.length).toBeGreaterThan(0)
})

test.each([
  ['servers', large(600), large(1_000)],
  ['workers', large(600), large(600).replace('workers=20', 'workers=30')],
  ['servers in one region', large('400 in eu(200), us(200)'), large('901 in eu(200), us(701)')],
])('more %s end an overload at once', (_, before, after) => {
  const [overloaded, relieved] = [before, after].map((text) =>
    designOf(`sample 1:5000\n${text.replace('1000000', '1500000')}`),
  )
  const change = { ...planReconfiguration(overloaded, [], relieved), name: 'more' }
  const world = start(overloaded, [[3, change]])
  expect([measure(world, 1, 3).errorRate > 0.1, measure(world, 7, 9).errorRate < 0.05]).toEqual([true, true])
})
