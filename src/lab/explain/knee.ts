// Runs the capacity search: the same design at several loads, without faults or a trace.

import { designedNodesOf } from '../../design/support.ts'
import { type Place, type RunDocument, scenarioOf, specOfRun } from '../../document/document.ts'
import { createWorld } from '../../engine/world.ts'
import { type Knee, kneeOf, type LoadPoint, loadsAround, nextLoad } from '../../kit/metrics/knee.ts'
import type { Sim } from '../../kit/system/sim.ts'

/**
 * Returns the request rates that the capacity search starts with, or an empty list for a system without a fixed rate.
 */
export function loadsFor(place: Place): readonly number[] {
  const { underLoad } = place.sim
  if (underLoad === undefined) return []
  const topology = designedNodesOf(place)
  const perS = underLoad.loadOf(topology)
  return perS === 0 ? [] : loadsAround(perS, underLoad.scaleOutOf(topology))
}

/** Runs the capacity search. Returns null for a system without a fixed request rate. */
export function findKnee(sims: readonly Sim[], document: RunDocument): Knee | null {
  const place = scenarioOf(sims, document)
  const loads = loadsFor(place)
  if (loads.length === 0) return null
  const points: LoadPoint[] = []
  for (let load = nextLoad(loads, points); load !== null; load = nextLoad(loads, points))
    points.push(tryLoad(place, document, load))
  return kneeOf(points)
}

/** Measures the design at one request rate, without the run's interventions. */
export function tryLoad({ sim, scenario }: Place, document: RunDocument, perS: number): LoadPoint {
  if (sim.underLoad === undefined) throw new Error(`assertion failed: ${sim.id} is under load`)
  return sim.underLoad.measure(designedNodesOf({ sim, scenario }), perS, (topology) => {
    const spec = specOfRun({ sim, scenario: { ...scenario, topology } }, document, [])
    return createWorld({ ...spec, observer: null }, { isHashed: false })
  })
}
