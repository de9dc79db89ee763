// The diagram's horizontal scale, mapping events and times to pixels and back. The unit is one microsecond in time
// mode, and one event column (slot) in event mode. Pixels count from the plot's left edge.

import { scaleLinear } from 'd3-scale'
import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { firstAtLeast } from './search.ts'
import type { Slots } from './slots.ts'

export type Mode = 'time' | 'event'

/** The visible range of the axis, in axis units. */
export interface Span {
  readonly from: number
  readonly to: number
}

export interface Scale {
  readonly mode: Mode
  readonly width: number
  /** Axis units per pixel. */
  readonly perPx: number
  readonly span: Span
  /** Returns the x of an event. Row -1 is the start of the run. */
  x(row: number): number
  /** Returns the x of time `us`, which lies between event `row` and the next one. */
  xAt(row: number, us: number): number
  /** Returns the first row at or to the right of `x`. */
  rowFrom(x: number): number
  usAt(x: number): number
}

export function scaleOf(columns: RunColumns, slots: Slots, mode: Mode, span: Span, width: number): Scale {
  return mode === 'time' ? timeScale(columns, span, width) : eventScale(columns, slots, span, width)
}

/** Returns the span of the whole run, with a small margin at both ends. */
export function wholeSpan(columns: RunColumns, slots: Slots, mode: Mode): Span {
  const length = Math.max(1, mode === 'time' ? columns.knownUs : slots.count)
  const air = mode === 'time' ? length * 0.02 : Math.max(1, length * 0.01)
  return { from: -air, to: length + air }
}

function timeScale({ rows, rowCount }: RunColumns, span: Span, width: number): Scale {
  const perPx = (span.to - span.from) / Math.max(1, width)
  const xOfUs = scaleLinear([span.from, span.to], [0, Math.max(1, width)])
  return {
    mode: 'time',
    width,
    perPx,
    span,
    x: (row) => xOfUs(row < 0 ? 0 : rows.atUs[row]!),
    xAt: (_, us) => xOfUs(us),
    rowFrom: (x) => firstAtLeast(rows.atUs, xOfUs.invert(x), 0, rowCount),
    usAt: xOfUs.invert,
  }
}

function eventScale(columns: RunColumns, slots: Slots, span: Span, width: number): Scale {
  const { rows, rowCount, knownUs } = columns
  const { slotOf, rowOf, count } = slots
  const perPx = (span.to - span.from) / Math.max(1, width)
  const xOfSlot = scaleLinear([span.from - 0.5, span.to - 0.5], [0, Math.max(1, width)])
  const usOf = (slot: number) =>
    slot < 0 ? 0 : slot >= count ? knownUs : rows.atUs[Math.min(rowOf[slot]!, rowCount - 1)]!
  return {
    mode: 'event',
    width,
    perPx,
    span,
    x: (row) => xOfSlot(row < 0 ? -1 : slotOf[row]!),
    xAt(row, us) {
      const slot = row < 0 ? -1 : slotOf[row]!
      const [before, after] = [row < 0 ? 0 : rows.atUs[row]!, usOf(slot + 1)]
      const share = after > before ? Math.min(1, Math.max(0, (us - before) / (after - before))) : 0
      return xOfSlot(slot + (us > before ? share : 0))
    },
    rowFrom(x) {
      const slot = Math.ceil(xOfSlot.invert(x))
      if (slot < 0) return 0
      return slot >= count ? rowCount : rowOf[slot]!
    },
    usAt(x) {
      const at = xOfSlot.invert(x)
      const slot = Math.floor(at)
      const [before, after] = [usOf(slot), usOf(slot + 1)]
      return before + (after - before) * (at - slot)
    },
  }
}
