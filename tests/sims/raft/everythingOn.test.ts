// Snapshots, changing members, transfers and expiring sessions together, under the chaos of `sweep raft --chaos`.
// SEEDS=1000 runs more.

import alea from 'seedrandom/lib/alea.js'
import { expect, test } from 'vitest'
import { sim } from '../../../sims/raft/sim.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import { Trace } from '../../../src/engine/trace.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import type { WorldSpec } from '../../../src/engine/worldSpec.ts'
import { trialSpec } from '../../../src/lab/tools/batch/trial.ts'
import { cluster, notesOf, tell } from './cluster.ts'

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 20) }, (_, i) => String(i + 1))
const END_US = 6_000_000
const HEAL_US = 4_000_000
const TIMEOUT_MS = 3_000 * SEEDS.length

const EVERYTHING = {
  preVote: true,
  checkQuorum: true,
  reads: 'follower',
  batchReads: true,
  pipelineDepth: 4,
  parallelDisk: true,
  snapshotAfter: 8,
  trailingEntries: 3,
  keysPerChunk: 1,
  sessionTtlUs: 300_000,
}

type Choose = <T>(items: readonly T[]) => T

function specOf(seed: string): WorldSpec {
  return trialSpec(sim, sim.scenarios[0]!, seed, false, {
    settings: EVERYTHING,
    broken: [],
    isChaotic: true,
    endUs: END_US,
  })
}

/** The run of a seed, with more commands before the heal. */
function meddled(seed: string, draw: (choose: Choose) => Command): World {
  const random = alea(`meddle ${seed}`, { state: true })
  const choose: Choose = (items) => items[Math.floor(random() * items.length)]!
  const more = Array.from({ length: 60 }, (_, i) => ({
    id: `meddle ${i}`,
    atUs: Math.floor(random() * HEAL_US),
    do: draw(choose),
  }))
  const spec = specOf(seed)
  const world = createWorld({ ...spec, interventions: [...spec.interventions, ...more] })
  world.advanceTo(END_US)
  return world
}

test(
  'all of it comes about, nothing breaks, and a checkpoint leads to the same end',
  () => {
    const seen = new Set<string>()
    const endOf = (world: World) =>
      JSON.stringify([
        world.fingerprint(),
        world.truth,
        world.nodes.map(({ disk, memory }) => [disk, memory]),
      ])
    for (const seed of SEEDS) {
      const spec = specOf(seed)
      const world = createWorld(spec, { trace: new Trace(spec.nodes.map(({ id }) => id)) })
      world.advanceTo(END_US)
      expect(world.violations, `seed ${seed}`).toEqual([])
      for (const { code, params } of notesOf(world))
        seen.add(code === 'operatorDone' ? String(params[0]) : code)
      const again = createWorld(spec)
      for (let us = 500_000; us <= END_US; us += 500_000) {
        const checkpoint = again.snapshot()
        again.advanceTo(us)
        again.restore(checkpoint)
        again.advanceTo(us)
      }
      expect(JSON.parse(endOf(again)), `seed ${seed}`).toEqual(JSON.parse(endOf(world)))
    }
    const wanted = [
      'add',
      'remove',
      'change',
      'transfer',
      'snapshotInstalled',
      'sessionExpired',
      'followerRead',
      'readsBatched',
    ]
    expect(wanted.filter((code) => !seen.has(code))).toEqual([])
  },
  TIMEOUT_MS,
)

test(
  'settings may change at any moment',
  () => {
    for (const seed of SEEDS) {
      const { violations, history } = meddled(seed, (choose) => {
        const key = choose(Object.keys(EVERYTHING))
        const set: Command = { kind: 'set', key, value: choose(sim.swarm[key]!) }
        return choose([set, set, set, tell('n1', 'compact'), tell('c1', 'register')])
      })
      expect(violations, `seed ${seed}`).toEqual([])
      expect(
        history.some(({ outcome, invokedUs }) => outcome === 'ok' && invokedUs > HEAL_US),
        `seed ${seed}`,
      ).toBe(true)
    }
  },
  TIMEOUT_MS,
)

test(
  'switches thrown at any moment break guarantees, and never the simulation',
  () => {
    const flip = (choose: Choose): Command => ({
      kind: 'rule',
      rule: choose(sim.rules).id,
      broken: choose([true, false]),
    })
    const broken = SEEDS.filter((seed) => meddled(seed, flip).violations.length > 0)
    expect(broken.length).toBeGreaterThan(SEEDS.length / 4)
  },
  TIMEOUT_MS,
)

test.each([false, true])('a sole voter answers under constant writes, parallelDisk=%s', (parallelDisk) => {
  const settings = {
    parallelDisk,
    diskSyncUs: 30_000,
    workloadEveryUs: 5_000,
    workloadReads: 0,
    snapshotAfter: 1,
  }
  const world = cluster({ servers: 1, clients: 8, settings })
  world.advanceTo(3_000_000)
  const late = world.history.filter(({ invokedUs }) => invokedUs > 1_000_000 && invokedUs < 2_500_000)
  expect(late.length).toBeGreaterThan(50)
  expect(late.filter(({ outcome }) => outcome !== 'ok')).toEqual([])
  expect(world.violations).toEqual([])
})
