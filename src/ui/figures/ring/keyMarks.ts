// Positions keys on the ring at a given time. A key's angle is fixed by its hash. A key that changes owner moves
// outward to the rim, following the progress of the message that carries it.

import type { RingFlightPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { histogramOf, maxCountOf } from './bins.ts'
import type { RingModel } from './model.ts'
import { angleOf } from './polar.ts'
import type { RingGeometry } from './ringGeometry.ts'

/** Returns a moved key's progress, from 0 (not sent) to 1 (arrived), or null if the key does not move. */
export function progressOf(
  { keys, flights, keyBytes }: RingPicture,
  isMoved: boolean,
  key: number,
  atUs: number,
): number | null {
  if (!isMoved) return null
  const { owners, held } = keys[key]!
  // If no data is transferred, as in a cache tier, the key belongs to its new owner immediately.
  if (keyBytes === null || held.includes(owners[0]!)) return 1
  const flight = flights.find((one) => one.key === key && one.to === owners[0])
  return flight === undefined ? 0 : transferProgressOf(flight, atUs)
}

function transferProgressOf({ sentUs, arrivesUs }: RingFlightPicture, atUs: number): number {
  if (arrivesUs <= sentUs) return atUs < sentUs ? 0 : 1
  return Math.max(0, Math.min(1, (atUs - sentUs) / (arrivesUs - sentUs)))
}

export interface KeyMark {
  readonly key: number
  readonly angle: number
  readonly radius: number
  /** The index of the node whose hue is used to draw this key, or null for a key that is not moving. */
  readonly whose: number | null
  /** True if one of the key's owners has not received the key yet. */
  readonly isAwaited: boolean
}

/** A bin of keys, used when keys are too dense to draw individually. */
interface KeyPile {
  readonly angle: number
  readonly count: number
  /** The number of keys in the bin that change owner. */
  readonly moved: number
}

export interface KeyMarks {
  readonly marks: readonly KeyMark[]
  readonly piles: readonly KeyPile[] | null
  /** The key count of the largest bin. */
  readonly most: number
}

/** Keys are drawn individually only if each gets this many pixels of the ring's circumference. */
const KEY_PX = 4
const PILE_PX = 3

export function keyMarks(model: RingModel, geometry: RingGeometry, atUs: number): KeyMarks {
  const { keys } = model.picture
  const around = 2 * Math.PI * geometry.radii.keys
  if (keys.length * KEY_PX <= around)
    return { marks: keys.map((_, key) => markOf(model, geometry, key, atUs)), piles: null, most: 1 }
  const piles = pilesOf(model, Math.max(1, Math.floor(around / PILE_PX)))
  // Keys in transit are few, so they are still drawn individually.
  const flying = [...new Set(model.picture.flights.map(({ key }) => key))]
  return {
    marks: flying.map((key) => markOf(model, geometry, key, atUs)),
    piles,
    most: maxCountOf(piles.map(({ count }) => count)),
  }
}

function markOf(model: RingModel, { radii }: RingGeometry, key: number, atUs: number): KeyMark {
  const { picture, states } = model
  const { at, owners } = picture.keys[key]!
  const { isMoved, isAwaited } = states[key]!
  const progress = progressOf(picture, isMoved, key, atUs)
  const radius = radii.keys + (radii.rim - radii.keys) * (progress ?? 0)
  return { key, angle: angleOf(at), radius, whose: isMoved || isAwaited ? owners[0]! : null, isAwaited }
}

function pilesOf({ picture, states }: RingModel, count: number): readonly KeyPile[] {
  const all = histogramOf(
    count,
    picture.keys.map(({ at }) => at),
  )
  const moved = histogramOf(
    count,
    picture.keys.flatMap(({ at }, i) => (states[i]!.isMoved ? [at] : [])),
  )
  return Array.from(all, (each, i) => ({
    angle: angleOf(0) + ((i + 0.5) / count) * 2 * Math.PI,
    count: each,
    moved: moved[i]!,
  }))
}
