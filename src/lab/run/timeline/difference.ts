// Compares the documents of two runs of one scenario to find the earliest time at which the runs can differ.

import {
  interventionsOf,
  type Place,
  placeOf,
  type RunDocument,
  sampleOfRun,
  stockDocument,
} from '../../../document/document.ts'
import { isSameTopology } from '../../../document/line.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { firstChangeUs } from './timeline.ts'

const differenceCache = new WeakMap<RunDocument, WeakMap<RunDocument, number | null>>()
const listCache = new WeakMap<RunDocument, { scenario: Scenario; list: readonly Intervention[] }>()
const sampleCache = new WeakMap<RunDocument, number>()

/**
 * Returns the time of the first difference in µs: 0 if the runs start differently, and null if both documents describe
 * the same run.
 */
export function firstDifferenceUs(a: RunDocument, b: RunDocument, place: Place): number | null {
  if (a === b) return null
  const others = differenceCache.get(a) ?? new WeakMap<RunDocument, number | null>()
  differenceCache.set(a, others)
  const before = others.get(b)
  if (before !== undefined) return before
  const { scenario } = place
  const isSame = isSameStart(a, b, scenario) && sampleOnce(a, place) === sampleOnce(b, place)
  const found = isSame ? firstChangeUs(listOnce(a, scenario), listOnce(b, scenario)) : 0
  others.set(b, found)
  return found
}

/** Every edit is compared with each cached run, and a manual run has hundreds of interventions. */
function listOnce(document: RunDocument, scenario: Scenario): readonly Intervention[] {
  if (listCache.get(document)?.scenario !== scenario)
    listCache.set(document, { scenario, list: interventionsOf(document, scenario) })
  return listCache.get(document)!.list
}

function sampleOnce(document: RunDocument, place: Place): number {
  if (place.sim.designs === undefined) return 1
  if (!sampleCache.has(document)) sampleCache.set(document, sampleOfRun(placeOf(place, document), document))
  return sampleCache.get(document)!
}

/** True if the run is unmodified for the duration of the scenario's story. */
export function isStock(place: Place, document: RunDocument): boolean {
  const { scenario } = place
  const changedUs = firstDifferenceUs(document, stockDocument(place, document.dice), place)
  return changedUs === null || changedUs > scenario.durationUs
}

function isSameStart(a: RunDocument, b: RunDocument, scenario: Scenario): boolean {
  const startOf = ({ seed, dice, settings, broken }: RunDocument) =>
    JSON.stringify([seed, dice, Object.entries(settings).sort(byKey), [...broken].sort()])
  const nodesOf = ({ startDesign: design, ...run }: RunDocument) =>
    design === undefined ? run : isSameJson(design, scenario.design) ? {} : { design }
  return isSameTopology(nodesOf(a), nodesOf(b)) && startOf(a) === startOf(b)
}

function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : a > b ? 1 : 0
}
