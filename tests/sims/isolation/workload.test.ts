// Background traffic, recounted without the observer. Chaos with every guarantee on is in tests/sims/sweep.test.ts.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/isolation/sim.ts'
import { createWorld } from '../../../src/engine/world.ts'
import { measureOutcome } from '../../../src/kit/outcome/measure.ts'
import { trialSpec } from '../../../src/lab/tools/batch/trial.ts'
import { tries } from '../../effort.ts'
import { openSessions, storeOf } from './sessions.ts'

test.each([
  ['read-committed', ['lostUpdates', 'readSkews', 'writeSkews']],
  ['snapshot', ['writeSkews']],
  ['serializable', []],
])('%s shows exactly the anomalies that it allows', (isolation, allowed) => {
  const world = openSessions({ settings: { isolation, workloadEveryUs: 10_000, latencyMaxUs: 5_000 } })
  world.advanceTo(10_000_000)
  const { details } = measureOutcome(sim, world).outcome
  expect(['lostUpdates', 'readSkews', 'writeSkews'].filter((id) => details[id]! > 0)).toEqual(allowed)
  expect(details.deadlocks).toBeGreaterThan(0)
  expect(details.aborts! > details.deadlocks!).toBe(isolation !== 'read-committed')
  expect(world.violations).toEqual([])
})

test('an update counts as lost exactly if the row had changed since it was read', () => {
  // With a constant latency, replies arrive in the order in which the database sent them.
  const settings = { workloadEveryUs: 10_000, latencyMinUs: 1_000, latencyMaxUs: 1_000 }
  const stop = { id: 'stop', atUs: 9_000_000, do: { kind: 'set', key: 'workloadEveryUs', value: 0 } } as const
  const world = openSessions({ settings, add: [stop] })
  world.advanceTo(10_000_000)
  const { history } = world
  const nextOf = (id: number) =>
    history.find((other) => other.id > id && other.client === history[id]!.client)
  const writes = history
    .filter(({ f, outcome }) => (f === 'set' || f === 'add') && outcome === 'ok')
    .map((write) => {
      let end = nextOf(write.id)
      while (end !== undefined && !['commit', 'rollback', 'begin'].includes(end.f)) end = nextOf(end.id)
      return { ...write, end }
    })
    .filter(({ end }) => end?.f === 'commit' && end.outcome === 'ok')
    .sort((a, b) => a.completedRow! - b.completedRow!)
  const overwrites = writes.filter(({ id, f, key, client }, i) => {
    const previous = writes.slice(0, i).findLast((other) => other.key === key)
    const read = history.slice(0, id).findLast((other) => other.client === client)!
    return f === 'set' && previous !== undefined && read.completedRow! < previous.end!.completedRow!
  })
  expect(overwrites.length).toBeGreaterThan(20)
  expect(measureOutcome(sim, world).outcome.details.lostUpdates).toBe(overwrites.length)
})

test('after chaos every client commits again, and no old transaction is left', () => {
  for (let seed = 1; seed <= tries(60); seed++) {
    const options = { settings: {}, broken: [], isChaotic: true, endUs: 15_000_000 }
    const world = createWorld(trialSpec(sim, sim.scenarios[0]!, String(seed), false, options))
    world.advanceTo(options.endUs)
    const late = world.history.filter(({ invokedUs }) => invokedUs > 12_000_000)
    const commits = late.filter(({ f, outcome }) => f === 'commit' && outcome === 'ok')
    expect(new Set(commits.map(({ client }) => client)).size, `seed ${seed}`).toBe(world.nodes.length - 1)
    expect(storeOf(world).active.filter(({ request }) => request < late[0]!.id)).toEqual([])
  }
})
