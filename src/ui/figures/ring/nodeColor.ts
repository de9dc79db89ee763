// The color of a node on the ring and its bars, as data attributes for quietRing.css.

import type { RingPicture } from '../../../kit/pictures/picture.ts'
import { HUES } from './namedKeys.ts'

/** Hues repeat, so later nodes get another shade. A crashed node has no hue. */
export function colorOf({ nodes }: RingPicture, index: number) {
  const { hue, isUp } = nodes[index]!
  return isUp
    ? { 'data-hue': hue ?? undefined, 'data-shade': Math.floor(index / HUES) % 3 }
    : { 'data-down': true }
}
