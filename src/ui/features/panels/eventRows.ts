// Pure layout for a virtualized list. Browsers limit element height to roughly ten million pixels, so the scroll
// position is scaled for taller lists.

/** The maximum height of the list element, chosen so that all browsers support it. */
const MAX_HEIGHT_PX = 12_000_000
/** Extra rows rendered above and below the viewport. */
const OVERSCAN = 8

export interface RowsInView {
  readonly heightPx: number
  readonly from: number
  readonly to: number
  /** Returns a row's top offset in pixels. */
  readonly topOf: (i: number) => number
  /** Returns the scroll position that brings a row into view, or null if it is already visible. */
  readonly scrollTo: (i: number) => number | null
}

export function rowsInView(total: number, rowPx: number, scrollTop: number, boxPx: number): RowsInView {
  const wholePx = total * rowPx
  const heightPx = Math.min(wholePx, MAX_HEIGHT_PX)
  const pace = heightPx < wholePx ? (wholePx - boxPx) / (heightPx - boxPx) : 1
  const offset = scrollTop * pace
  return {
    heightPx,
    from: Math.max(0, Math.floor(offset / rowPx) - OVERSCAN),
    to: Math.min(total, Math.ceil((offset + boxPx) / rowPx) + OVERSCAN),
    topOf: (i) => scrollTop + i * rowPx - offset,
    scrollTo: (i) => {
      const top = i * rowPx
      const isSeen = top >= offset && top + rowPx <= offset + boxPx
      return isSeen ? null : Math.max(0, (top - boxPx / 2) / pace)
    },
  }
}

/** Returns the row that a navigation key moves to from the active row, or null for other keys. */
export function lineAfterKey(key: string, active: number, total: number, page: number): number | null {
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: page,
    PageUp: -page,
    Home: -total,
    End: total,
  }
  const step = steps[key]
  return step === undefined ? null : Math.min(Math.max(active + step, 0), total - 1)
}
