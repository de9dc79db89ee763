// Finds the event that last changed a node's field. The search goes backward, replaying one checkpoint interval at a
// time; older intervals are longer. Once the search has replayed `MAX_REPLAYED_ROWS` events, it skips intervals in
// which the field has the same value at the start and at the end. This keeps the search fast in long runs.

import { clone } from '../../../engine/clone.ts'
import type { NodeView } from '../../../engine/observer.ts'
import { snapshotNode } from '../../../engine/snapshot.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { Checkpoint, Timeline } from '../../run/timeline/timeline.ts'

/** The node state that is available both in a world and in a checkpoint. */
type NodeStateView = Pick<NodeView, 'disk' | 'memory' | 'up' | 'paused'> & {
  readonly timers: readonly { readonly name: string; readonly cause: number }[]
}

export type Field = (node: NodeStateView) => unknown

/** After this many replayed events, the search compares checkpoints instead of replaying every interval. */
const MAX_REPLAYED_ROWS = 60_000

/** Returns the last row at or before `row` that changed the field, or null. */
export function lastChange(timeline: Timeline, row: number, node: number, field: Field): number | null {
  const { marks } = timeline
  const world = createWorld({ ...timeline.spec, observer: null })
  const within = (mark: Checkpoint, end: number) => changeWithin(timeline, world, mark, end, node, field)
  let end = Math.min(row, timeline.rows - 1) + 1
  let last = marks.findLastIndex(({ rows }) => rows < end)
  for (let stretch = 1, played = 0; last >= 0; stretch *= 2) {
    if (played >= MAX_REPLAYED_ROWS) {
      const far = lastThatDiffers(marks, last, node, field)
      return far < 0 ? null : within(marks[far]!, marks[far + 1]!.rows)
    }
    const first = Math.max(0, last - stretch + 1)
    const begin = marks[first]!
    const found = within(begin, end)
    if (found !== null) return found
    played += end - begin.rows
    end = begin.rows
    last = first - 1
  }
  return null
}

/**
 * Finds the latest checkpoint interval, at or before `from`, in which the field's start and end values differ. Returns
 * its index, or -1.
 */
function lastThatDiffers(marks: readonly Checkpoint[], from: number, node: number, field: Field): number {
  const valueAt = (mark: number) => field(snapshotNode(marks[mark]!.snapshot, node)!)
  let index = from
  while (index >= 0 && isSameJson(valueAt(index), valueAt(index + 1))) index--
  return index
}

/** Replays from a checkpoint up to row `end` (exclusive), and returns the last row that changed the field, or null. */
function changeWithin(
  { trace }: Timeline,
  world: World,
  from: Checkpoint,
  end: number,
  node: number,
  field: Field,
): number | null {
  world.restore(from.snapshot)
  const looked = world.nodes[node]!
  let known = clone(field(looked))
  let found: number | null = null
  for (let row = from.rows; row < end; row++) {
    world.step()
    const mayChange = trace.node(row) === node || trace.kind(row) === 'intervention'
    if (!mayChange || isSameJson(field(looked), known)) continue
    known = clone(field(looked))
    found = row
  }
  return found
}
