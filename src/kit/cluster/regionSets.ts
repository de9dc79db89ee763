// Preset sets of regions with typical latencies between them.

import type { Distance } from '../topology/topology.ts'
import type { Cluster } from './cluster.ts'

export interface RegionSet extends Pick<Cluster, 'regions' | 'distances'> {
  readonly id: string
  readonly title: string
}

/**
 * Builds a set of three regions. `ms` lists their one-way latencies: first to second, second to third, and third to
 * first.
 */
function triangle(regions: readonly string[], ms: readonly number[]): Pick<Cluster, 'regions' | 'distances'> {
  const distances = regions.map(
    (region, i): Distance => ({ between: [region, regions[(i + 1) % 3]!], us: ms[i]! * 1000 }),
  )
  return { regions, distances }
}

export const REGION_SETS: readonly RegionSet[] = [
  { id: 'data-centre', title: 'One data center', regions: [], distances: [] },
  { id: 'zones', title: 'Three zones', ...triangle(['zone-a', 'zone-b', 'zone-c'], [2, 2, 2]) },
  { id: 'continents', title: 'Three continents', ...triangle(['europe', 'america', 'asia'], [45, 75, 110]) },
]
