// Clusters of one's own at work: distances cost what they say, and every system bears any size, region and name.

import { describe, expect, test } from 'vitest'
import { allKeys } from '../../../sims/hashing/protocol/keys.ts'
import { ownersOf } from '../../../sims/hashing/protocol/layout.ts'
import { SIMS } from '../../../src/app/registry.ts'
import { unwrapInput } from '../../../src/cli/badInput.ts'
import { findPlace, placeOf } from '../../../src/document/document.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import type { Settings } from '../../../src/engine/process.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { REGION_SETS } from '../../../src/kit/cluster/regionSets.ts'
import { spreadOver } from '../../../src/kit/cluster/regions.ts'
import { readCluster, writeCluster } from '../../../src/kit/cluster/text.ts'
import { createLocalLab } from '../../../src/lab/remote/local.ts'
import { drawLine } from '../../../src/lab/tools/batch/anyCluster.ts'
import { trial } from '../../../src/lab/tools/batch/trial.ts'
import { EVERY_SIM } from '../../sims/everySim.ts'
import { specOf } from '../../sims/running.ts'

const SEEDS = Number(process.env.SEEDS ?? 6)
const STEADY = { latencyMinUs: 1_000, latencyMaxUs: 1_000, diskSyncUs: 1, workloadReads: 0 }

function ran(id: string, line: string, settings: Settings = {}, commands: readonly Command[] = []): World {
  const { sim, scenario } = placeOf(findPlace(EVERY_SIM, `${id}/own`)!, { line })
  const add = commands.map((command, i) => ({ id: `h${i}`, atUs: 20_000, do: command }))
  const world = createWorld(specOf(sim, scenario, '1', { settings, add }))
  world.advanceTo(8_000_000)
  return world
}

/** The times that answers took once the system had started, each once. */
function tookMs({ history }: World): readonly number[] {
  const answered = history.filter(({ outcome, invokedUs }) => outcome === 'ok' && invokedUs > 2_000_000)
  return [
    ...new Set(answered.map(({ invokedUs, completedUs }) => Math.round((completedUs! - invokedUs) / 1000))),
  ]
}

test.each([
  ['a[n*3 + c1] -24ms- b[n4] -76ms- far[n5] -88ms- a', 2 + 2],
  ['a[n*2 + c1] -24ms- b[n*2] -76ms- far[n5] -88ms- a', 2 + 48],
  ['a[n1 + c1] -24ms- b[n2] -76ms- far[n*3] -88ms- a', 2 + 176],
  ['a[n*2] -24ms- b[n*2] -76ms- far[n5 + c1] -88ms- a', 176 + 48],
])('a write costs the round trips to the leader and to its nearest majority: %s', (line, ms) => {
  expect(
    tookMs(ran('raft', line, STEADY, [{ kind: 'tell', node: 'n1', order: { name: 'timeout' } }])),
  ).toEqual([ms])
})

test('a latency fault leaves the distance in place', () => {
  const slow: Command = { kind: 'latency', links: 'all', latency: { kind: 'constant', us: 11_000 } }
  expect(tookMs(ran('skeleton', 'eu[n1] -40ms- us[c1]', STEADY, [slow]))).toEqual([100])
})

test('a client asks the replica in its own region', () => {
  expect(tookMs(ran('quorum', 'eu[n1] -40ms- us[n2 + n3 + c1]', { ...STEADY, workloadReads: 1 }))).toEqual([
    4,
  ])
})

test('places, and a region around all, change no run', () => {
  expect(ran('raft', 'eu[c1 + n1(at 5 5) + n2]').fingerprint()).toBe(ran('raft', 'n*2 + c1').fingerprint())
})

test('boxes under load are as far apart as their regions', () => {
  const line = 'eu[users] -400ms- us[api]; users(20/s) -> api'
  const flights = ran('load', line).inFlight()
  expect(new Set(flights.map(({ sentUs, arrivesUs }) => Math.round((arrivesUs - sentUs) / 1000)))).toEqual(
    new Set([400]),
  )
})

test.each([
  ['n*2(shard a) + n*2(shard b) + n*2(shard c) + dir', 3, ['n1,n2', 'n3,n4', 'n5,n6']],
  ['eu[n1 + n2 + dir] -9ms- us[n3 + n4(spare)]', 2, ['n1,n3', 'n2,n3']],
  ['eu[n1 + dir] -9ms- us[n2 + late(spare)]', 2, ['late,n1', 'n1,n2']],
])('shards and regions decide who keeps a key: %s', (line, copies, expected) => {
  const join: Command[] = line.includes('late')
    ? [{ kind: 'tell', node: 'late', order: { name: 'join' } }]
    : []
  const { now } = ran('hashing', line, { copies }, join).nodes.find(({ id }) => id === 'dir')!.disk.view
  expect(new Set(allKeys(now.posts).map((key) => [...ownersOf(now, key)].sort().join()))).toEqual(
    new Set(expected),
  )
})

describe.each(EVERY_SIM.filter(({ kit }) => kit !== undefined))('$id', (sim) => {
  const kit = sim.kit!
  const { scenario } = findPlace([sim], `${sim.id}/own`)!

  test.each(kit.presets)('$title: works over three continents, under any names', async (preset) => {
    const cluster = spreadOver(unwrapInput(readCluster(preset.line, kit)), REGION_SETS.at(-1)!)
    const nodes = cluster.nodes.map((node, i) => ({ ...node, id: `Zoë-${'zyxwvutsrqponm'[i]}` }))
    const line = writeCluster({ ...cluster, nodes }, kit)
    const { violations, history } = ran(sim.id, line)
    expect(violations).toEqual([])
    expect(history.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(history.length / 2)
    const lab = createLocalLab([sim])
    const { trouble, frame } = await lab.open(`#/${scenario.id}?dice=2&line=${encodeURIComponent(line)}&v=4`)
    expect([trouble, frame.nodes.length]).toEqual([null, nodes.length])
    expect(JSON.stringify(frame, (_, value) => (Number.isNaN(value) ? 'NaN' : value))).not.toMatch(
      /NaN|undefined/,
    )
  })

  test('keeps its guarantees in chaos, with 1 to 9 nodes in any regions', () => {
    const options = { settings: {}, broken: [], isChaotic: true, isAnyCluster: true, endUs: 20_000_000 }
    for (let seed = 1; seed <= SEEDS; seed++) {
      const { violations, isStuck } = trial(sim, scenario, String(seed), true, options)
      expect([violations, isStuck], `seed ${seed}: ${drawLine(kit, String(seed))}`).toEqual([[], false])
    }
  })
})

test('the speed at which requests under load are followed allows for distance', async () => {
  const lab = createLocalLab(SIMS)
  const nearUs = (await lab.open('load/own')).frame.flow!.hopUs
  const { frame, trouble } = await lab.setLine('users(10/s) -> api; eu[users] -40ms- us[api]')
  expect([trouble, frame.flow?.hopUs]).toEqual([null, nearUs + 39_000])
})

test('presets and drawn clusters have the same nodes in both grammars', () => {
  for (const { kit, nodesOf } of EVERY_SIM) {
    if (kit === undefined) continue
    const drawn = Array.from({ length: 20 }, (_, seed) => drawLine(kit, String(seed)))
    for (const line of [...kit.presets.map((preset) => preset.line), ...drawn])
      expect(nodesOf!(line, 2), line).toEqual(nodesOf!(line, 1))
  }
})
