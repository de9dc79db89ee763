// Pure geometry of the branch tree. Each branch is a line along the time axis that leaves its parent at the fork time.
// Positions are pixels from the left edge.

import { scaleLinear } from 'd3-scale'
import type { BranchPicture } from '../../../lab/session/branches.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'

export interface TreeRow {
  readonly id: string
  readonly name: string
  readonly isCurrent: boolean
  readonly y: number
  readonly x: number
  readonly endX: number
  /** The y of the parent branch's row, or null for the main branch. */
  readonly fromY: number | null
  /**
   * The x at which the current run's path along this branch ends. Null if the branch is not part of the current run's
   * history.
   */
  readonly shownX: number | null
  /**
   * The position of the branch's name and of its background box, either beside the branch's line or on top of that
   * line.
   */
  readonly label: {
    readonly x: number
    readonly isBefore: boolean
    readonly boxX: number
    readonly w: number
  }
}

export interface TreeGeometry {
  readonly height: number
  readonly pitch: number
  /** Ordered top to bottom, with each parent above its descendants. */
  readonly rows: readonly TreeRow[]
}

/** The minimum row height in pixels, which is also the click target. */
const MIN_ROW_PX = 24
/** A hit target larger than this indicates a touch screen or a projector. */
const COARSE_HIT_PX = 40
const MIN_LINE_PX = 16

export function treeGeometry(
  branches: readonly BranchPicture[],
  endUs: number,
  width: number,
  sizes: Pick<FigureSizes, 'small' | 'hit'>,
): TreeGeometry {
  const scale = scaleLinear([0, Math.max(1, endUs)], [0, Math.max(1, width)]).clamp(true)
  const pitch = sizes.hit > COARSE_HIT_PX ? sizes.hit : Math.max(MIN_ROW_PX, sizes.small + 10)
  const ordered = orderDepthFirst(branches)
  const yOf = new Map(ordered.map(({ id }, row) => [id, (row + 0.5) * pitch]))
  const shown = currentPathOf(branches)
  const rows = ordered.map((branch): TreeRow => {
    const { id, name, parent, isCurrent } = branch
    const x = scale(branch.forkUs)
    const forks = branches.filter((one) => one.parent === id).map(({ forkUs }) => forkUs)
    const endX = Math.max(x + MIN_LINE_PX, scale(Math.max(branch.seenUs, ...forks)))
    const until = shown.get(id)
    return {
      id,
      name,
      isCurrent,
      y: yOf.get(id) ?? 0,
      x,
      endX,
      fromY: parent === null ? null : (yOf.get(parent) ?? null),
      shownX: until === undefined ? null : until === null ? endX : scale(until),
      label: labelAt(x, endX, textWidth(name, sizes.small), width),
    }
  })
  return { height: ordered.length * pitch, pitch, rows }
}

/** Orders branches depth-first with the latest fork first, so that no lines cross. */
function orderDepthFirst(branches: readonly BranchPicture[], parent: string | null = null): BranchPicture[] {
  return branches
    .filter((branch) => branch.parent === parent)
    .sort((a, b) => b.forkUs - a.forkUs)
    .flatMap((branch) => [branch, ...orderDepthFirst(branches, branch.id)])
}

/**
 * For each ancestor of the current branch, gives the time at which the current run forks from that ancestor. The
 * current branch itself maps to null.
 */
function currentPathOf(branches: readonly BranchPicture[]): Map<string, number | null> {
  const shown = new Map<string, number | null>()
  let untilUs: number | null = null
  let at = branches.find(({ isCurrent }) => isCurrent)
  while (at !== undefined) {
    const { id, parent, forkUs }: BranchPicture = at
    shown.set(id, untilUs)
    untilUs = forkUs
    at = branches.find((branch) => branch.id === parent)
  }
  return shown
}

/**
 * Places the label after the branch's line if there is room, otherwise before the line, otherwise on top of the line.
 */
function labelAt(x: number, endX: number, w: number, width: number): TreeRow['label'] {
  if (endX + 8 + w <= width) return { x: endX + 8, isBefore: false, boxX: endX + 5, w: w + 6 }
  if (x >= w + 12) return { x: x - 8, isBefore: true, boxX: x - w - 11, w: w + 6 }
  return { x: x + MIN_LINE_PX, isBefore: false, boxX: x + MIN_LINE_PX - 4, w: w + 8 }
}

/** Returns the row that a navigation key moves to, or null for other keys. */
export function rowAfterKey(key: string, row: number, rows: number): number | null {
  if (key === 'ArrowDown') return Math.min(row + 1, rows - 1)
  if (key === 'ArrowUp') return Math.max(row - 1, 0)
  if (key === 'Home') return 0
  return key === 'End' ? rows - 1 : null
}
