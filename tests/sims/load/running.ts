// A system of boxes from its text, run without a page.

import { sim } from '../../../sims/load/sim.ts'
import { nodesFromLine } from '../../../src/design/legacy/grammar1/nodes.ts'
import type { Command } from '../../../src/engine/intervention.ts'
import type { Trace } from '../../../src/engine/trace.ts'
import { createWorld, type World } from '../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../src/kit/system/worldSpec.ts'

export const S = 1_000_000

interface Options {
  readonly seed?: string
  readonly broken?: readonly string[]
  readonly settings?: Readonly<Record<string, number>>
  /** What happens is written here. */
  readonly trace?: Trace
  /** By second: what is done then. */
  readonly do?: readonly (readonly [second: number, command: Command])[]
}

export function running(text: string, options: Options = {}): World {
  const { seed = '1', broken = [], settings = {}, trace = null, do: deeds = [] } = options
  const scenario = { ...sim.scenarios[0]!, topology: nodesFromLine(text) }
  const interventions = deeds.map(([second, command], i) => ({ id: `i${i}`, atUs: second * S, do: command }))
  return createWorld(
    worldSpec(sim, scenario, seed, { ...defaultSettings(sim), ...settings }, broken, interventions),
    { trace },
  )
}

export function memoryOf(world: World, id: string) {
  return world.nodes.find((node) => node.id === id)!.memory
}
