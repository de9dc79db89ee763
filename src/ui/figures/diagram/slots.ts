// Assigns events to columns (slots) for the event-mode axis. Hidden events get no slot of their own, and consecutive
// local events may share a slot.

import { HIDDEN, LOCAL } from './filter.ts'

export interface Slots {
  readonly count: number
  /** Each row's slot. A hidden row has the slot of the preceding event, or -1 if there is none. */
  readonly slotOf: Int32Array
  /** The first row of each slot, plus a final entry holding the row count. */
  readonly rowOf: Int32Array
}

export function slotsOf(classes: Uint8Array, isCollapsed: boolean): Slots {
  const slotOf = new Int32Array(classes.length)
  const rowOf = new Int32Array(classes.length + 1)
  let slot = -1
  let isRun = false
  for (let row = 0; row < classes.length; row++) {
    const kind = classes[row]!
    if (kind !== HIDDEN) {
      const isLocal = kind === LOCAL
      if (!(isCollapsed && isLocal && isRun)) rowOf[++slot] = row
      isRun = isLocal
    }
    slotOf[row] = slot
  }
  const count = slot + 1
  rowOf[count] = classes.length
  return { count, slotOf, rowOf: rowOf.subarray(0, count + 1) }
}
