// Regions, distances and places of a scenario's nodes, for the stage.

import type { MapPicture, NodePicture } from '../../sim/picture.ts'
import type { Scenario } from '../../sim/scenario.ts'

export function mapOf({ topology, isOwn }: Scenario, drawn: readonly NodePicture[]): MapPicture | null {
  const regions = [...new Set(topology.flatMap(({ region }) => region ?? []))]
  if (!isOwn && regions.length === 0) return null
  const nodes = topology.map(({ id, region = null, place = null }, i) => ({
    id,
    region,
    place,
    isClient: drawn[i]?.glyph === 'client',
  }))
  const distances = regions.flatMap((a, i) =>
    regions.slice(i + 1).flatMap((b) => {
      const us = topology.find(({ region }) => region === a)?.distancesUs?.[b]
      return us === undefined ? [] : [{ between: [a, b] as const, us }]
    }),
  )
  return { nodes, distances }
}
