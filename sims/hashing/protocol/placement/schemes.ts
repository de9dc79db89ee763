// All placement schemes, in display order.

import { bounded } from './bounded.ts'
import { directory } from './directory.ts'
import { jump } from './jump.ts'
import { maglev } from './maglev.ts'
import { modulo } from './modulo.ts'
import { partitions } from './partitions.ts'
import type {
  Member,
  PartitionAssignment,
  Placement,
  PlacementOptions,
  Scheme,
  SchemeId,
} from './placement.ts'
import { ranges } from './ranges.ts'
import { rendezvous } from './rendezvous.ts'
import { ring } from './ring.ts'

export const SCHEMES: readonly Scheme[] = [
  ring,
  modulo,
  rendezvous,
  jump,
  maglev,
  bounded,
  partitions,
  ranges,
  directory,
]

export function schemeOf(id: SchemeId): Scheme {
  const found = SCHEMES.find((scheme) => scheme.id === id)
  if (found === undefined) throw new Error(`assertion failed: there is a scheme ${id}`)
  return found
}

/** A placement and, for stateful schemes, the partition assignment that it was built from. */
export interface PlacementResult {
  readonly placement: Placement
  readonly deal: PartitionAssignment | null
}

/** Computes a placement, either from scratch or from a previous placement by the same scheme. */
export function computePlacement(
  scheme: Scheme,
  members: readonly Member[],
  options: PlacementOptions,
  before: PlacementResult | null = null,
): PlacementResult {
  const deal = scheme.deal === null ? null : scheme.deal(members, options, before?.deal ?? null)
  return { placement: scheme.place(members, options, deal, before?.placement), deal }
}
