// A virtualized event list that handles up to a million rows. Only visible rows are in the DOM, with their positions
// exposed through ARIA. Focus stays on the list itself, so focus is never lost during scrolling.

import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { milliseconds } from '../../../kit/system/words.ts'
import type { FeedLine } from '../../../lab/run/frame.ts'
import { lineAfterKey, rowsInView } from './eventRows.ts'

const ROW_HEIGHT_PX = matchMedia('(pointer: coarse)').matches ? 44 : 30

export interface EventListProps {
  /** Rows get the DOM ids `${id}-0`, `${id}-1` and so on. */
  readonly id: string
  readonly label: string
  readonly total: number
  readonly lineOf: (i: number) => FeedLine | undefined
  /** Requests the rows in [from, to). Null if all rows are already loaded. */
  readonly want: ((from: number, to: number) => void) | null
  /** The index of the row at the playhead, or -1. */
  readonly current: number
  readonly onGo: (i: number) => void
  readonly onWhy: (i: number) => void
  /** Called with the index of the keyboard-focused row: -1 if there is none yet, or null when the list loses focus. */
  readonly onActive?: (i: number | null) => void
}

export function EventList(props: EventListProps) {
  const { id, total, want, current, onGo, onWhy, onActive } = props
  const box = useRef<HTMLDivElement>(null)
  const [top, setTop] = useState(0)
  const [height, setHeight] = useState(400)
  const [active, setActive] = useState(-1)
  const rows = rowsInView(total, ROW_HEIGHT_PX, top, height)
  const { from, to } = rows
  const show = (i: number) => {
    // `top` lags behind the element until its scroll event arrives.
    const next = rowsInView(total, ROW_HEIGHT_PX, box.current?.scrollTop ?? top, height).scrollTo(i)
    if (next !== null && box.current !== null) box.current.scrollTop = next
  }
  const latestShow = useRef(show)
  latestShow.current = show

  useEffect(() => want?.(from, to), [want, from, to])
  useLayoutEffect(() => {
    const element = box.current
    if (element === null) return
    const observer = new ResizeObserver(() => setHeight(element.clientHeight))
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  useLayoutEffect(() => setActive(current), [current])
  // Also runs on resize, so that shrinking the pane does not hide the active row.
  useLayoutEffect(() => {
    if (active >= 0) latestShow.current(active)
  }, [active, height])

  const onKeyDown = (event: KeyboardEvent) => {
    const next = lineAfterKey(event.key, active, total, Math.max(1, Math.floor(height / ROW_HEIGHT_PX) - 1))
    if (next !== null) {
      setActive(next)
      show(next)
      onActive?.(next)
    } else if (event.key === 'Enter' && active >= 0) onGo(active)
    else if (event.key === 'e' && active >= 0) onWhy(active)
    else return
    event.preventDefault()
  }
  const inView = Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i)
  return (
    <div
      ref={box}
      className="feed-list"
      role="listbox"
      aria-label={props.label}
      aria-activedescendant={active >= from && active < to ? `${id}-${active}` : undefined}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onFocus={() => onActive?.(active)}
      onBlur={() => onActive?.(null)}
      onScroll={(event) => setTop(event.currentTarget.scrollTop)}
    >
      <div style={{ height: rows.heightPx, position: 'relative' }} role="presentation">
        {inView.map((i) => (
          <Row key={i} i={i} topPx={rows.topOf(i)} isActive={i === active} list={props} />
        ))}
      </div>
    </div>
  )
}

interface RowProps {
  readonly i: number
  readonly topPx: number
  readonly isActive: boolean
  readonly list: EventListProps
}

function Row({ i, topPx, isActive, list }: RowProps) {
  const { id, total, current, onGo, onWhy } = list
  const line = list.lineOf(i)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the focus and the keys
    // biome-ignore lint/a11y/useFocusableInteractive: the list points to its active row
    <div
      id={`${id}-${i}`}
      className="feed-row"
      role="option"
      aria-selected={i === current}
      aria-current={i === current ? 'true' : undefined}
      aria-setsize={total}
      aria-posinset={i + 1}
      data-active={isActive || undefined}
      data-future={(list.want !== null && i > current) || undefined}
      data-landmark={line?.landmark ?? undefined}
      {...(line !== undefined && line.hue !== null && { 'data-hue': line.hue })}
      style={{ top: topPx, height: ROW_HEIGHT_PX }}
      onClick={() => onGo(i)}
    >
      <span className="feed-mark" aria-hidden />
      <span className="feed-text" title={line?.text}>
        {line?.text ?? '…'}
      </span>
      <span
        className="feed-why muted"
        aria-hidden
        onClick={(event) => {
          event.stopPropagation()
          onWhy(i)
        }}
      >
        why
      </span>
      <time className="data muted">{line === undefined ? '' : milliseconds(line.atUs)}</time>
    </div>
  )
}
