// Pure geometry of a wait-for graph. Transactions are placed on a circle in name order, with an arrow from each waiting
// transaction to the transaction that blocks it. Also extracts a deadlock cycle for the caption.

import type { Hue } from '../../../kit/pictures/picture.ts'
import type { WaitPicture } from '../../../kit/pictures/transactionsPicture.ts'
import { direction, type Point, type Size, translatePoint } from '../shared/geometry.ts'

export interface WaitGraphGeometry {
  readonly nodes: readonly {
    readonly id: string
    readonly at: Point
    readonly hue: Hue
    readonly isInCycle: boolean
  }[]
  readonly arrows: readonly {
    readonly key: string
    readonly from: Point
    readonly to: Point
    readonly isInCycle: boolean
  }[]
  readonly radius: number
}

/** The radius of a transaction's circle, which contains its name. */
const RADIUS = 18
const MIN_RADIUS = 9

export function waitGraphGeometry(waits: readonly WaitPicture[], { width, height }: Size): WaitGraphGeometry {
  const ids = [...new Set(waits.flatMap(({ from, to }) => [from, to]))].sort(byName)
  const centre = { x: width / 2, y: height / 2 }
  const room = Math.max(0, Math.min(width, height) / 2)
  const radius = Math.max(MIN_RADIUS, Math.min(RADIUS, (Math.PI * room) / Math.max(1, ids.length) / 2))
  const at = new Map(ids.map((id, i) => [id, onCircle(centre, room - radius - 2, i, ids.length)]))
  const inCycle = new Set(waits.flatMap(({ from, to, isInCycle }) => (isInCycle ? [from, to] : [])))
  const hues = new Map(waits.map(({ from, hue }) => [from, hue]))
  return {
    radius,
    nodes: ids.map((id) => ({
      id,
      at: at.get(id)!,
      hue: hues.get(id) ?? null,
      isInCycle: inCycle.has(id),
    })),
    arrows: waits.map(({ from, to, node, what, isInCycle }) => {
      const [a, b] = [at.get(from)!, at.get(to)!]
      const way = direction(a, b)
      const key = `${from} ${to} ${node} ${what}`
      return { key, from: translatePoint(a, way, radius), to: translatePoint(b, way, -radius - 3), isInCycle }
    }),
  }
}

/** Positions items clockwise from the top. A single item goes in the center. */
function onCircle(centre: Point, radius: number, i: number, count: number): Point {
  if (count === 1) return centre
  const angle = (i / count) * 2 * Math.PI - Math.PI / 2
  return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) }
}

function byName(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true })
}

/**
 * Returns the transactions of one cycle in wait order, with the first transaction repeated at the end. Empty if there
 * is no cycle.
 */
export function waitCycleOf(waits: readonly WaitPicture[]): readonly string[] {
  const next = new Map(waits.filter(({ isInCycle }) => isInCycle).map(({ from, to }) => [from, to]))
  const [first] = next.keys()
  if (first === undefined) return []
  const round = [first]
  for (let at = next.get(first); at !== undefined && round.length <= next.size; at = next.get(at)) {
    round.push(at)
    if (at === first) break
  }
  return round
}
