// Spreads a cluster over a set of regions.

import type { Cluster } from './cluster.ts'
import { optionOf } from './nodes.ts'
import type { RegionSet } from './regionSets.ts'

/** Spreads each kind of node evenly over the regions, in node order. Board positions are cleared. */
export function spreadOver({ nodes }: Cluster, { regions, distances }: RegionSet): Cluster {
  const spread = nodes.map((node) => {
    const alike = nodes.filter(({ kind }) => kind === node.kind)
    // The replicas of a shard are adjacent in the list, so round-robin assignment puts them in different regions.
    if (optionOf(node, 'shard') !== null)
      return { ...node, region: regions[alike.indexOf(node) % regions.length] ?? null, place: null }
    const share = alike.indexOf(node) * Math.min(regions.length, alike.length)
    return { ...node, region: regions[Math.floor(share / alike.length)] ?? null, place: null }
  })
  return { nodes: spread, regions, distances }
}
