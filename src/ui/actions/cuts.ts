// Predefined partition shapes, such as "Leader alone". Each is defined relative to one server, the pivot.

import { type Shape, type ShapeName, shape } from '../../kit/chaos/partitions.ts'
import type { LabState } from '../../lab/session/state.ts'
import { servers } from './names.ts'

export interface CutShape extends Shape {
  readonly id: ShapeName
  /** The menu title: "Leader alone". */
  readonly title: string
}

const TITLES: readonly (readonly [ShapeName, (pivot: string) => string])[] = [
  ['leader-alone', (pivot) => `Leader alone (${pivot})`],
  ['minority', (pivot) => `${pivot} in a minority`],
  ['halves', () => 'Into halves'],
  ['isolate-one', (pivot) => `${pivot} from the other servers`],
  ['one-way', (pivot) => `One way: ${pivot} receives nothing`],
  ['bridge', (pivot) => `Two sides, connected only by ${pivot}`],
  ['majorities-ring', () => 'Ring: each node reaches a different majority'],
]

/**
 * Lists the distinct ways to partition the cluster. They are built around the selected node, or around the leader if no
 * node is selected.
 */
export function cutShapes(state: LabState, selected: string | null = null): readonly CutShape[] {
  const nodes = servers(state.frame).filter(({ isOutside }) => !isOutside)
  const ids = nodes.map(({ id }) => id)
  const leader = nodes.find(
    (node) => (node.glyph === 'leader' || node.glyph === 'coordinator') && node.status === 'up',
  )
  const pivot = selected !== null && ids.includes(selected) ? selected : (leader?.id ?? ids[0] ?? null)
  if (pivot === null || ids.length < 3) return []
  const shapes = TITLES.filter(([id]) => id !== 'leader-alone' || leader?.glyph === 'leader').map(
    ([id, title]): CutShape => {
      const about = id === 'leader-alone' ? (leader?.id ?? pivot) : pivot
      return { id, title: title(about), ...shape(id, ids, about) }
    },
  )
  return shapes.filter(
    (one, i) => one.links.length > 0 && !shapes.slice(0, i).some((earlier) => isSameCut(earlier, one)),
  )
}

/** True if two shapes cut the same links. In a small cluster, for example, a minority is a single node. */
function isSameCut(a: CutShape, b: CutShape): boolean {
  const [mine, others] = [a, b].map(({ links }) => links.map((link) => link.join(' ')).sort())
  return mine!.join() === others!.join()
}
