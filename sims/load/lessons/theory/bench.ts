// Builds a benchmark world from design text. The network and disks take no time, so only the components are measured.

import { type Command, createWorld, type World } from '../../../../src/kit/index.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { nodesFromText } from '../../compile/builtIn.ts'
import { sim } from '../../sim.ts'

export type TimedCommand = readonly [atUs: number, command: Command]

/**
 * Builds the world. Each command's intervention id is its index in `commands`, so a heal command can refer to a fault
 * by that index.
 */
export function bench(
  statements: string,
  seed: string,
  commands: readonly TimedCommand[] = [],
  broken: readonly string[] = [],
): World {
  const scenario = { ...sim.scenarios[0]!, topology: nodesFromText(statements) }
  const settings = { ...defaultSettings(sim), latencyMinUs: 0, latencyMaxUs: 0 }
  const interventions = commands.map(([atUs, command], i) => ({ id: String(i), atUs, do: command }))
  return createWorld({ ...worldSpec(sim, scenario, seed, settings, broken, interventions), observer: null })
}

export function memoryOf<Memory>(world: World, id: string): Memory {
  return world.nodes.find((node) => node.id === id)!.memory
}
