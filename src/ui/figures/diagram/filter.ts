// Applies the diagram's filters for message kinds and nodes, and classifies each event as hidden, local to its node, or
// notable.

import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { DELIVER, INTERVENTION, LOST } from '../../../lab/run/diagram/part.ts'

export interface Filter {
  /** Indexes into MARKS. */
  readonly hiddenMarks: ReadonlySet<number>
  /** Indexes into `columns.nodes`. */
  readonly hiddenLanes: ReadonlySet<number>
}

export const HIDDEN = 0
export const LOCAL = 1
export const NOTABLE = 2

export function shownMessages(columns: RunColumns, filter: Filter): Int32Array {
  const shown = new Int32Array(columns.messageCount)
  let count = 0
  for (let id = 0; id < columns.messageCount; id++) if (isShown(columns, filter, id)) shown[count++] = id
  return shown.subarray(0, count)
}

function isShown({ messages }: RunColumns, filter: Filter, id: number): boolean {
  return (
    !filter.hiddenMarks.has(messages.mark[id]!) &&
    !filter.hiddenLanes.has(messages.from[id]!) &&
    !filter.hiddenLanes.has(messages.to[id]!)
  )
}

/** Returns HIDDEN, LOCAL or NOTABLE for each row. Rows in `landmarks` are NOTABLE regardless of the filter. */
export function classify(
  columns: RunColumns,
  filter: Filter,
  shown: Int32Array,
  landmarks: Int32Array,
): Uint8Array {
  const { rows, messages, rowCount } = columns
  const classes = new Uint8Array(rowCount)
  for (let row = 0; row < rowCount; row++) {
    const kind = rows.kind[row]!
    if (filter.hiddenLanes.has(rows.lane[row]!) || kind === DELIVER || kind === LOST) continue
    classes[row] = kind === INTERVENTION ? NOTABLE : LOCAL
  }
  for (const id of shown) {
    classes[messages.sentRow[id]!] = NOTABLE
    if (messages.endRow[id]! >= 0) classes[messages.endRow[id]!] = NOTABLE
  }
  for (const row of landmarks) if (row < rowCount) classes[row] = NOTABLE
  return classes
}
