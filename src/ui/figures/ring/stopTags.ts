// Places a numbered tag for each of a key's replicas just outside the replica's token. The tags are spread apart so
// that they do not overlap.

import type { Point } from '../shared/geometry.ts'
import { angleOf, onCircle } from './polar.ts'
import type { RingGeometry } from './ringGeometry.ts'

export interface StopTag {
  readonly node: number
  readonly token: Point
  readonly tag: Point
}

/** Positions the tags for a key's replicas. `stops` must be in clockwise order from the key. */
export function stopTags(
  stops: readonly { readonly node: number; readonly at: number }[],
  { centre, radii }: RingGeometry,
  labelPx: number,
): readonly StopTag[] {
  const least = (labelPx * 1.6) / radii.rim
  const first = stops[0]?.at ?? 0
  // Unwrap the angles, so that they keep increasing past the ring's origin.
  const angles = stops.map(({ at }) => angleOf(at) + (at < first ? 2 * Math.PI : 0))
  const spread = [...angles]
  for (let i = 1; i < spread.length; i++) spread[i] = Math.max(spread[i]!, spread[i - 1]! + least)
  const shift = (spread.at(-1)! - angles.at(-1)!) / 2
  return stops.map(({ node }, i) => ({
    node,
    token: onCircle(centre, radii.outer, angles[i]!),
    tag: onCircle(centre, radii.rim, spread[i]! - shift),
  }))
}
