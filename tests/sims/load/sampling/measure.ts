// Measures a design, in full or sampled.

import { mark, measureBetween } from '../../../../sims/load/measure/window.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { parseBoard } from '../../../../src/design/text/parse.ts'
import { placeOf } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { kneeOf, nextLoad } from '../../../../src/kit/metrics/knee.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../design/designs.ts'
import { OWN } from '../compile/running.ts'

const S = 1_000_000

export const designOf = (text, sample?) =>
  need(parseBoard(`design 5\n${sample ? `sample 1:${sample}\n` : ''}${text}`)).design

function specOf(scenario, faults = [], seed = '1') {
  const interventions = faults.map(([second, command], i) => ({ id: `i${i}`, atUs: second * S, do: command }))
  return worldSpec(sim, scenario, seed, defaultSettings(sim), [], interventions)
}

export const start = (design, faults = [], seed = '1') =>
  createWorld(specOf(placeOf(OWN, { design }).scenario, faults, seed))

export function measure(world, fromS, toS) {
  world.advanceTo(fromS * S)
  const before = mark(world)
  world.advanceTo(toS * S)
  return { ...measureBetween(before, mark(world)), violations: world.violations }
}

/** One point of the capacity search. */
export function measureLoad(design, load) {
  const { scenario } = placeOf(OWN, { design })
  const run = (topology) => createWorld({ ...specOf({ ...scenario, topology }), observer: null })
  return sim.underLoad.measure(scenario.topology, load, run)
}

/** The capacity search, from the given loads. */
export function findLimit(design, loads) {
  const points = []
  for (let load = nextLoad(loads, points); load !== null; load = nextLoad(loads, points))
    points.push(measureLoad(design, load))
  const { most, bottleneck } = kneeOf(points)
  return { perS: most?.targetPerS ?? 0, bottleneck: bottleneck && `${bottleneck.box} ${bottleneck.resource}` }
}

const FAULT_S = 8
const HEAL_S = 13

/** Measures a design when it is healthy, when it is overloaded, and through a fault that lasts five seconds. */
export function measureStates({ text, fault }, sample, seed = '1') {
  const design = designOf(text, sample)
  const commands = typeof fault === 'function' ? fault(sample > 1) : [fault]
  const faults = [...commands.map((command) => [FAULT_S, command]), [HEAL_S, { kind: 'heal' }]]
  const overload = [[0, { kind: 'plan', name: 'load', nodes: ['users'], plan: { load: 1.6 } }]]
  return {
    healthy: measure(start(design, [], seed), 5, 20),
    overloaded: measure(start(design, overload, seed), 5, 20),
    fault: measure(start(design, faults, seed), 5, 20),
  }
}
