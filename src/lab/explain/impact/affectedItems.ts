// Finds everything that one fault affected. To do so, it replays the run from the preceding checkpoint with a listener
// attached, so this tracking adds no overhead to normal runs.

import type { FaultListener } from '../../../engine/faultImpact.ts'
import type { OutboxEntry } from '../../../engine/node.ts'
import { createWorld } from '../../../engine/world.ts'
import type { Horizon } from '../../run/diagram/visibleRun.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'

export interface AffectedItems {
  /** Ids of the affected messages, without duplicates. */
  readonly messages: readonly number[]
  readonly unsent: readonly (OutboxEntry & { readonly from: number })[]
  /** The timers that the fault affected. `row` is the first event after a timer was affected. */
  readonly timers: readonly { readonly node: number; readonly name: string; readonly row: number }[]
  readonly writes: readonly { readonly node: number; readonly amount: number; readonly row: number }[]
}

/** Returns everything affected by the fault that began at `row`, up to the `known` horizon. */
export function findAffectedItems(
  timeline: Timeline,
  fault: string,
  row: number,
  known: Horizon,
): AffectedItems {
  const messages = new Set<number>()
  const unsent: (OutboxEntry & { readonly from: number })[] = []
  const timers: { node: number; name: string; row: number }[] = []
  const writes: { node: number; amount: number; row: number }[] = []
  const isIts = (id: string) => id === fault
  const faultListener: FaultListener = {
    message: (by, id) => isIts(by) && messages.add(id),
    unsent: (by, from, waiting) => isIts(by) && unsent.push({ ...waiting, from: from.index }),
    timer: (by, node, name) => isIts(by) && timers.push({ node: node.index, name, row: world.rows }),
    writes: (by, node, amount) => isIts(by) && writes.push({ node: node.index, amount, row: world.row }),
  }
  const world = createWorld({ ...timeline.spec, observer: null }, { faultListener })
  world.restore(timeline.marks.findLast(({ rows }) => rows <= row)!.snapshot)
  while (world.rows < known.rows) world.step()
  // The fault can still delay messages or timers after the last recorded event.
  if (known.rows === timeline.rows) world.advanceTo(known.us)
  return { messages: [...messages], unsent, timers, writes }
}
