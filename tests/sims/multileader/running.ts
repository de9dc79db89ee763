// Runs a cluster with scripted commands or under chaos, and reads its state.

import type { Write } from '../../../sims/multileader/protocol/writes.ts'
import { sim } from '../../../sims/multileader/sim.ts'
import { findPlace, placeOf } from '../../../src/document/document.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import type { Json } from '../../../src/engine/json.ts'
import type { Settings } from '../../../src/engine/process.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import type { WorldSpec } from '../../../src/engine/worldSpec.ts'
import { between } from '../../../src/kit/chaos/partitions.ts'
import { measureOutcome } from '../../../src/kit/outcome/measure.ts'
import { trialSpec } from '../../../src/lab/tools/batch/trial.ts'
import { specOf } from '../running.ts'

export const RESOLUTIONS = ['wallClock', 'lamport', 'siblings', 'crdt'] as const
export const CHAOS_END_US = 6_000_000

export type Step = readonly [atMs: number, command: Command]

export const tell = (node: string, name: string, value?: Json, key?: string): Command => ({
  kind: 'tell',
  node,
  order: { name, ...(value !== undefined && { value }), ...(key !== undefined && { key }) },
})
export const SPLIT: Command = { kind: 'cut', name: 'split', links: between(['n1'], ['n2']) }
export const HEAL: Command = { kind: 'heal' }

/** c1 uses n1 and c2 uses n2. Every message takes 10 ms, and a disk sync 1 ms. */
export function scriptedSpec(
  settings: Settings,
  steps: readonly Step[],
  rules: readonly string[],
): WorldSpec {
  const { scenario } = placeOf(findPlace([sim], 'multileader/own')!, { line: 'n*2 + c*2' })
  const add = steps.map(([atMs, command], i) => ({ id: `i${i}`, atUs: atMs * 1000, do: command }))
  const steady = { workloadEveryUs: 0, latencyMinUs: 10_000, latencyMaxUs: 10_000, antiEntropyUs: 200_000 }
  return specOf(sim, scenario, '1', { settings: { ...steady, ...settings }, add, rules })
}

export function run(
  settings: Settings,
  steps: readonly Step[],
  endMs = 4_000,
  rules: readonly string[] = [],
): World {
  const world = createWorld(scriptedSpec(settings, steps, rules))
  world.advanceTo(endMs * 1000)
  return world
}

export function chaosSpec(seed: number, settings: Settings = {}): WorldSpec {
  const options = { settings, broken: [], isChaotic: true, endUs: CHAOS_END_US }
  return trialSpec(sim, sim.scenarios[0]!, String(seed), false, options)
}

export const regionsOf = (world: World) => world.nodes.filter(({ process }) => process === 'leader')
export const valuesOf = (world: World, key: string) =>
  regionsOf(world).map(({ memory }) => memory.data[key]?.value)
export const logOf = (world: World): readonly Write[] => regionsOf(world)[0]!.disk.log
export const outcomeOf = (world: World) => measureOutcome(sim, world).outcome
