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
import { boardOf } from '../../design/text/boards.ts'
import { openLab } from '../../document/shop.ts'

const S = 1_000_000

const designOf = (text: string) => boardOf(`design 5\n${text}`).design
const small = (users = 'rate=100/s') =>
  `users: users [${users}]\napi: service [workers=4, service-time=10ms]\nusers -> api`
const large = (servers = 800, rate = 1_000_000) => `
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
  const lab = await run(large())
  expect(loadOf(lab)).toMatchObject({ value: 1_000_000, max: 10_000_000 })
  await lab.setLoad(3_000_000)
  await playFor(lab, 0.1)
  const crash = await findItem(lab, 'api1', 'crash')
  await lab.inject(crash.command)
  await playFor(lab, 0.1)
  await lab.setDesign(designOf(large(900)), { isLive: true })
  await lab.inject({ kind: 'crash', node: 'api2' })
  const { frame } = await playFor(lab, 0.1)
  expect([frame.atUs, loadOf(lab).value]).toEqual([1.3 * S, 3_000_000])
  expect([crash.title, ...titlesOf(lab)]).toEqual(
    ['80 of 800', '3,000,000', '80 of 800', '900', '90 of 900'].map((part) => expect.stringContaining(part)),
  )
  expect(await readPlans(lab)).toEqual({ sample: 1_000, simulatedPerS: 3_000 })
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

test('a spike and the slider multiply, and nothing caps them', async () => {
  const lab = await run(small())
  await lab.setLoad(4_000)
  await lab.inject((await findItem(lab, 'users', 'more')).command)
  expect([loadOf(lab).value, await readPlans(lab)]).toEqual([40_000, { sample: 10, simulatedPerS: 4_000 }])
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

const tiers = (scale: number, edits: Record<string, number | string> = {}) => {
  const { rate, api, workers, limit, pool, caches, queue, consumers, regions } = {
    ...{
      rate: 1_000,
      api: 4,
      workers: 20,
      limit: 900,
      pool: 10,
      caches: 3,
      queue: 100,
      consumers: 2,
      regions: '',
    },
    ...edits,
  }
  return designOf(`
    users: users [rate=${rate * scale}/s]
    lb: balancer [rate-limit=${limit * scale}/s]
    api: service * ${Math.round((api * scale) ** 0.8)} ${regions} [workers=${workers}, queue-size=${queue}]
    cache: cache * ${Math.round((caches * scale) ** 0.5)}
    db: database [workers=${workers}]
    jobs: queue
    mail: service * ${Math.round((consumers * scale) ** 0.7)}
    users -> lb -> api -> cache
    api -> db [pool-size=${pool}]
    api -> jobs -> mail`)
}

test.each([
  [{}, { rate: 1_300 }],
  [{}, { rate: 7_000 }],
  [{}, { rate: 500 }],
  [{}, { api: 7 }],
  [{}, { api: 2 }],
  [{ regions: 'in eu, us' }, { regions: 'in eu, us', api: 7 }],
  [{ regions: 'in eu, us', api: 7 }, { regions: 'in eu, us' }],
  [{}, { workers: 40 }],
  [{}, { queue: 500 }],
  [{}, { limit: 2_000 }],
  [{}, { pool: 50 }],
  [{}, { caches: 9 }],
  [{}, { caches: 0.01 }],
  [{}, { consumers: 5 }],
])('from %o, %o needs a restart at scale only if it does in a small design', (before, after) => {
  const isLive = (scale: number) =>
    planReconfiguration(
      tiers(scale, before),
      [],
      tiers(scale, { ...after, ...(scale === 1 && after.caches < 1 && { caches: 1 }) }),
    ) !== null
  expect([isLive(1), isLive(1_000)]).toEqual([true, true])
})
