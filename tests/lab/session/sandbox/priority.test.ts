// The user's request does not wait for the retries of the workload's.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'

const S = 1_000_000
const SYSTEMS = ['raft', 'replication', 'hashing', 'transactions', 'events', 'leases', 'paxos', 'multileader']

async function open(system: string) {
  const lab = createLocalLab(SIMS)
  await lab.open(`${system}/sandbox`)
  const { frame } = await lab.seek({ us: 3 * S })
  const client = frame.cluster.nodes.find(({ glyph }) => glyph === 'client').id
  const [{ action }] = (await lab.sandbox()).requests
  const choose = async (wanted: string) =>
    lab.inject((await lab.menu(client)).find(({ id }) => id === wanted).command)
  /** The client's operations that end after `fromUs`, if nothing else is done. */
  const listOperations = async (fromUs: number) => {
    const document = await lab.moment()
    const world = createWorld(specOfRun(scenarioOf(SIMS, document), document))
    world.advanceTo(fromUs + 20 * S)
    return world.history.filter((each) => each.client === client && (each.completedUs ?? Infinity) >= fromUs)
  }
  return {
    lab,
    choose,
    request: () => choose(action),
    listOperations,
    timeoutUs: frame.settings.clientTimeoutUs,
  }
}

test('a run with such a request has the newest version', async () => {
  const { lab, request } = await open('raft')
  await request()
  expect((await lab.moment()).v).toBe(9)
})

describe.each(SYSTEMS)('%s', (system) => {
  test.each([
    ['after its first attempt', 0, 1],
    ['at once if it is being retried', 1, 0],
  ])('a stuck request of the workload gives way %s', async (_, timeoutsBefore, timeoutsWaited) => {
    const { lab, choose, request, listOperations, timeoutUs } = await open(system)
    await choose('isolate')
    const stuck = (await listOperations(3 * S)).find(({ invokedUs }) => invokedUs > 3 * S)
    const askedUs = stuck.invokedUs + timeoutsBefore * timeoutUs + 1000
    await lab.seek({ us: askedUs })
    await request()
    await request()
    const [, first, second] = await listOperations(askedUs)
    expect(first.invokedUs - askedUs).toBeLessThanOrEqual(timeoutsWaited * timeoutUs)
    // The user's own requests do not give way to each other.
    expect(second.invokedUs - first.invokedUs).toBe(stuck.completedUs - stuck.invokedUs)
  })

  test('no request fails in a healthy system', async () => {
    const { lab, request, listOperations } = await open(system)
    const running = (await listOperations(3 * S)).find(({ invokedUs }) => invokedUs > 3 * S)
    await lab.seek({ us: running.invokedUs + 1000 })
    await request()
    expect((await listOperations(running.invokedUs + 1000))[0]).toMatchObject({
      outcome: running.outcome,
      completedUs: running.completedUs,
    })
  })
})
