// The sandbox's incidents change the simulation, end when healed, and survive in links.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import type { Command, Plan } from '../../../../src/kit/index.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { designOf, run } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'

const SHOP = `lb: balancer; api: service * 4; db: store [shards=4]; files: s3
  flow Browse from users [rate=100/s] { users -> lb -> api -> db.read }
  flow Upload from users [rate=20/s] { users -> files.write }`

async function openShop() {
  const lab = createLocalLab([sim])
  await lab.open('load/sandbox')
  await lab.setDesign(designOf(SHOP))
  await lab.seek({ us: S })
  const { incidents } = await lab.sandbox()
  return { lab, faultsOf: (id: string) => incidents.find((incident) => incident.id === id)!.faults }
}

/** Returns how much a total grows in two seconds of the incident, and in two seconds after it. */
async function measure(id: string, totalOf: (result: ReturnType<typeof run>) => number) {
  const faults = (await openShop()).faultsOf(id).map((fault) => [1, fault] as const)
  const totalAt = (second: number) => totalOf(run(SHOP, second, [...faults, [3, { kind: 'heal' }]]))
  return { during: totalAt(3) - totalAt(1), after: totalAt(5.5) - totalAt(3.5) }
}

test('a spike multiplies one flow only', async () => {
  const { during, after } = await measure('spike.1', ({ flow }) => flow('Upload').requests)
  expect(during).toBeCloseTo(400, -2)
  expect(after).toBeLessThan(60)
  expect((await measure('spike.1', ({ flow }) => flow('Browse').requests)).during).toBeCloseTo(200, -2)
})

test('a hot key sends most requests to one shard', async () => {
  const { faultsOf } = await openShop()
  const hottestOf = (commands: readonly Command[]) =>
    run(
      SHOP,
      3,
      commands.map((command) => [0.01, command]),
    ).outcome.details.hottestShardShare
  expect(hottestOf(faultsOf('hotKey'))).toBeGreaterThan(0.75)
  expect(hottestOf([...faultsOf('hotKey'), { kind: 'heal' }])).toBeLessThan(0.5)
})

test('a bad version fails half of the requests until it is rolled back', async () => {
  const { during, after } = await measure('badVersion.api', ({ outcome }) => outcome.failed)
  expect(during).toBeCloseTo(100, -2)
  expect(after).toBe(0)
})

test.each(['spike.1', 'hotKey', 'badVersion.api'])('%s is in the account and in the link', async (id) => {
  const { lab, faultsOf } = await openShop()
  await lab.injectAll('Start', faultsOf(id))
  const { frame } = await lab.seek({ us: 2 * S })
  await lab.injectAll(
    'End',
    frame.faults.map((fault) => ({ kind: 'heal', fault: fault.id })),
  )
  const { fingerprint } = (await lab.seek({ us: 3 * S })).frame
  const { actions } = (await lab.account())!
  expect(actions.map(({ ends }) => ends)).toEqual([[], actions[0]!.ids])
  const reopened = await createLocalLab([sim]).open(await lab.link())
  expect([reopened.trouble, reopened.frame.fingerprint]).toEqual([null, fingerprint])
})

test.each<[string, Plan, string]>([
  ['users', { hotShare: 2 }, 'from 0 to 1'],
  ['api1', { hotShare: 0.5 }, 'sends no traffic'],
  ['users', { flows: { 7: { factor: 10 } } }, 'flow of users'],
  ['users', { flows: { 0: { name: 'Upload', factor: 10 } } }, 'flow of users'],
  ['users', { flows: { 0: { factor: 1e9 } } }, 'must be a number'],
  ['users', { flows: null }, 'must map'],
  ['lb', { isBadVersion: true, errors: 1 }, 'not a service'],
])('%s refuses %j', async (node, plan, error) => {
  const { lab } = await openShop()
  expect((await lab.inject({ kind: 'degrade', name: 'broken', node, plan })).trouble?.sentence).toContain(
    error,
  )
})

test('a managed service cannot lose its disk', async () => {
  const { lab } = await openShop()
  expect((await lab.menu('files')).map(({ id }) => id)).not.toContain('crash-disk')
  expect((await lab.inject({ kind: 'crash', node: 'files', loseDisk: true })).trouble?.sentence).toContain(
    'managed',
  )
})
