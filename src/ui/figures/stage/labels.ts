// Places labels along routes, one after the other, clear of the cards and of each other.

import { type Box, boxAt, clampInto, grown, overlap } from '../shared/geometry.ts'
import { pointAt, type Route } from './routes.ts'

export interface Label {
  readonly text: string
  readonly box: Box
}

export interface Labeler {
  reserve(box: Box): void
  /** Without a free spot on the route, a required label moves beside it. Any other is left out. */
  along(
    route: Route,
    text: string,
    size: Pick<Box, 'w' | 'h'>,
    isRequired: boolean,
    shares?: readonly number[],
  ): Label | null
}

const SHARES = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82]
/** In label heights and half label widths. */
const NEAR = [
  [0, 0],
  [0, -0.85],
  [0, 0.85],
  [-1.2, 0],
  [1.2, 0],
] as const
/** Clear of a short, upright arrow and of its reply. */
const BESIDE = [-1.6, 1.6].map((x) => [x, 0] as const)
const FAR = [-1.3, 1.3, -2.3, 2.3, -3.3, 3.3, -4.3, 4.3].flatMap((y) =>
  [0, -1, 1].map((x) => [x, y] as const),
)
/** For a second label in a narrow gap between two cards. */
const ASIDE = [-2.5, 2.5, -3.5, 3.5].map((x) => [x, 0] as const)

export function createLabeler(cards: readonly Box[], stage: Box): Labeler {
  const taken = [...cards]
  return {
    reserve: (box) => void taken.push(box),
    along(route, text, { w, h }, isRequired, shares = SHARES) {
      // A label must not hide a short route.
      const [from, to] = [route[0]!, route.at(-1)!]
      const isShort = route.length > 8 && Math.abs(from.x - to.x) < w + 36 && Math.abs(from.y - to.y) < h + 24
      const isUpright = Math.abs(from.y - to.y) > Math.abs(from.x - to.x)
      const near = !isShort ? NEAR : isUpright ? [...BESIDE, ...NEAR.slice(1)] : NEAR.slice(1)
      for (const [dx, dy] of isRequired ? [...near, ...FAR, ...ASIDE] : near)
        for (const share of shares) {
          const { x, y } = pointAt(route, share)
          const box = clampInto(boxAt({ x: x + (dx * w) / 2, y: y + dy * h }, w, h), stage)
          if (taken.some((other) => overlap(box, other) > 0)) continue
          taken.push(grown(box, 1))
          return { text, box }
        }
      return null
    },
  }
}
