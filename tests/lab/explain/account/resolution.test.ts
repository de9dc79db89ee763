// The account stops following a write once it says that the write had no effect, so that must be final.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { isUnknownWrite } from '../../../../src/kit/outcome/requests.ts'
import { drawFaults } from './trials.ts'

const RUNS = Number(process.env.RUNS ?? 6)
const SYSTEMS = ['raft', 'replication', 'quorum', 'multileader', 'kafka', 'paxos', 'leases']
const HEAL = { id: 'end', atUs: 11_000_000, do: { kind: 'heal' } } as const
const END_US = 13_000_000
const STEP_US = 20_000
const NO_EFFECT = /^(never took effect|left no)/

/** For each write that was first said to have had no effect, what is said about it at the end of the run. */
async function followDismissed(system: string, seed: number) {
  const { document, interventions } = drawFaults(system, seed)
  const place = scenarioOf(SIMS, document)
  const resolution = (await place.sim.account!()).resolution!
  const world = createWorld(specOfRun(place, document, [...interventions, HEAL]))
  const first = new Map()
  for (let us = 0; us <= END_US; us += STEP_US) {
    world.advanceTo(us)
    for (const write of world.history.filter(isUnknownWrite))
      first.set(write.id, first.get(write.id) ?? resolution(write, world))
  }
  return [...first]
    .filter(([, clause]) => NO_EFFECT.test(clause))
    .map(([id, clause]) => ({ system, seed, clause, last: resolution(world.history[id]!, world) }))
}

test('a write that is said to have had no effect does not take effect after a heal', async () => {
  const dismissed = []
  for (const system of SYSTEMS)
    for (let seed = 1; seed <= RUNS; seed++) dismissed.push(...(await followDismissed(system, seed)))
  expect(dismissed.length).toBeGreaterThan(5)
  expect(dismissed.filter(({ last }) => /^(took effect|was stored)/.test(last ?? ''))).toEqual([])
})
