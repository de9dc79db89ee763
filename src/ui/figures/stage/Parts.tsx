// The parts of a card. Each value exposes its state through data attributes, which cards.css uses to style both cards
// and the legend.

import { createContext, Fragment, use } from 'react'
import type {
  CounterPart,
  LogPart,
  NodePart,
  PartValue,
  QueuePart,
  TablePart,
  TimerPart,
} from '../../../kit/pictures/nodeParts.ts'
import { RETRY_MARK } from '../../../kit/pictures/nodeParts.ts'
import { formatDuration } from '../../base/format.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { dataWidth, textWidth } from '../shared/textWidth.ts'
import { contentWidth } from './cardSize.ts'
import { MomentContext } from './moment.ts'

const FONT_PX = 12
/** The combined width of the padding, border and gap of one value's chip. */
const CHIP_EXTRA_PX = 13
const MORE_PX = 28
const LOG_CELL_CHARS = 6

const NEGATIVE_NUMBER = /(?:^|[\s=])[-−]\$?\d/

export function marksOf({ text = '', state, hue, isVolatile, isChanged }: Partial<PartValue>) {
  return {
    'data-negative': NEGATIVE_NUMBER.test(text) || undefined,
    'data-state': state,
    'data-hue': hue ?? undefined,
    'data-volatile': isVolatile || undefined,
    'data-changed': isChanged,
  }
}

/** The id of the node whose card is being drawn. */
export const NodeIdContext = createContext('')

function usePartAttributes(title: string) {
  const mark = useSubjectMarker()
  return { 'data-part': title, ...mark(`${use(NodeIdContext)}/${title}`) }
}

export function Part({ part }: { readonly part: NodePart }) {
  switch (part.kind) {
    case 'log':
      return <Log {...part} />
    case 'table':
      return <Table {...part} />
    case 'queue':
      return <Queue {...part} widthPx={contentWidth('full')} />
    case 'timer':
      return <Timer {...part} />
    case 'counter':
      return <Counter {...part} />
  }
}

/** Renders a part on a single line. If not all values fit, the one with the `wanted` text is among those shown. */
export function CompactPart({
  part,
  wanted,
}: {
  readonly part: NodePart
  readonly wanted?: string | undefined
}) {
  const widthPx = contentWidth('compact')
  if (part.kind === 'counter' || part.kind === 'timer') return <Part part={part} />
  const line = { kind: 'queue', title: part.title, isUntitled: true, lines: 1, widthPx } as const
  const isWanted = ({ text }: PartValue) => Boolean(wanted && text.includes(wanted))
  if (part.kind === 'log') {
    const tail = part.entries.slice(countHidden(part.entries) > 0 ? 1 : 0)
    const newest = tail.slice(-countFitting([...tail].reverse(), widthPx, 1, 0, false))
    const start = newest.some(isWanted) ? -1 : part.entries.findLastIndex(isWanted)
    const entries = start < 0 ? newest : part.entries.slice(start)
    return <Queue {...line} items={entries} total={entries.length} empty={part.empty} />
  }
  const all =
    part.kind === 'queue'
      ? part.items
      : part.rows.map((row) => ({ ...row, text: compactRowText(row, wanted) }))
  const row = part.kind === 'table' ? all.find(isWanted) : undefined
  // A count of the other rows would shorten the wanted row, and read like a part of its value.
  if (row !== undefined) return <Queue {...line} items={[row]} total={1} />
  // The order can be the point, so a wanted item moves to the front only if some are cut off.
  const fitsAll = countFitting(all, widthPx, 1, 0, false) === part.total
  const items = fitsAll ? all : [...all.filter(isWanted), ...all.filter((item) => !isWanted(item))]
  if (part.kind === 'table' && items.length > 0 && countFitting(items, widthPx, 1, 0, true) === 1)
    return <Queue {...line} items={items.slice(0, 1)} total={1} />
  return <Queue {...line} items={items} total={part.total} />
}

const MAX_COMPACT_CHARS = 16

/** A row that would be cut off keeps only the clause that the step is about. */
function compactRowText({ key, text }: TablePart['rows'][number], wanted = ''): string {
  const whole = `${key} ${text}`
  const clause = wanted && text.split(', ').find((each) => each.includes(wanted))
  return clause && whole.length > MAX_COMPACT_CHARS ? `${key} ${clause}` : whole
}

/** Counts the log entries that are hidden between the first displayed entry and the displayed tail of the log. */
function countHidden([first, second]: LogPart['entries']): number {
  return first && second ? second.index - first.index - 1 : 0
}

function Log({ title, entries, empty = 'empty', shorterBy, unsynced }: LogPart) {
  const hidden = countHidden(entries)
  return (
    <div
      className="card-log"
      data-has-earlier={(entries[0]?.index ?? 0) > 1 || undefined}
      {...usePartAttributes(title)}
    >
      {entries.length === 0 && !unsynced && <span className="card-title">{`${title}: ${empty}`}</span>}
      {entries.map((entry, i) => (
        <Fragment key={entry.index}>
          {i === 1 && hidden > 0 && <small className="card-gap">{`…\n${hidden} more`}</small>}
          <span className="card-value" {...marksOf(entry)}>
            <small>
              {entry.tag ? `${entry.index} ${entry.tag}` : `#${entry.index}`}
              {entry.note && <b data-retry={entry.note === RETRY_MARK || undefined}>{` ${entry.note}`}</b>}
            </small>
            <span data-condensed={entry.text.length > LOG_CELL_CHARS || undefined}>{entry.text}</span>
          </span>
        </Fragment>
      ))}
      {unsynced && (
        <small className="card-gap card-unsynced">
          <s>{unsynced}</s>
          no fsync
        </small>
      )}
      {shorterBy !== undefined && entries.length > 0 && (
        <small className="card-gap">{`shorter by ${shorterBy}`}</small>
      )}
    </div>
  )
}

function Table({ title, lines, rows, total }: TablePart) {
  return (
    <div
      className="card-table"
      {...usePartAttributes(title)}
      style={{ '--lines': lines } as React.CSSProperties}
    >
      <span className="card-title">
        <span>{total === 0 ? `${title}: none` : title}</span>
        {total > rows.length && <span>{`+${total - rows.length} more`}</span>}
      </span>
      {rows.map(({ key, ...row }) => (
        <span key={key} className="card-value" {...marksOf(row)}>
          <span>{key}</span>
          <span>{row.text}</span>
        </span>
      ))}
    </div>
  )
}

interface QueueProps extends QueuePart {
  readonly widthPx: number
  /** Leaves out the title, unless there is nothing else to show. */
  readonly isUntitled?: boolean
  /** Replaces the whole line if there are no items. */
  readonly empty?: string | undefined
}

function Queue({ title, lines, items, total, widthPx, isUntitled = false, empty }: QueueProps) {
  const hasTitle = title !== '' && (!isUntitled || items.length === 0)
  const titlePx = hasTitle ? textWidth(title, FONT_PX) : 0
  const fitsAll = total === countFitting(items, widthPx, lines, titlePx, false)
  const shown = fitsAll ? items : items.slice(0, countFitting(items, widthPx, lines, titlePx, true))
  const roomPx = widthPx - CHIP_EXTRA_PX - (total > shown.length ? MORE_PX : 0)
  const heading = total === 0 ? (empty ?? `${title}: none`) : title
  const isTight =
    total === 0
      ? textWidth(heading, FONT_PX) > widthPx
      : shown.some(({ text }) => dataWidth(text, FONT_PX) > roomPx)
  return (
    <div
      className="card-queue"
      data-tight={isTight || undefined}
      {...usePartAttributes(title)}
      style={{ '--lines': lines } as React.CSSProperties}
    >
      {hasTitle && <span className="card-title">{heading}</span>}
      {shown.map((item, i) => (
        <span key={i} className="card-value" {...marksOf(item)}>
          <span>{item.text}</span>
        </span>
      ))}
      {total > shown.length && <span className="card-title">{`+${total - shown.length}`}</span>}
    </div>
  )
}

/** Returns how many items fit. The first item is always included, and is truncated if it is too long. */
function countFitting(
  items: readonly PartValue[],
  widthPx: number,
  lines: number,
  startPx: number,
  hasMore: boolean,
): number {
  let [line, usedPx] = [1, startPx]
  const limitPx = () => widthPx + 3 - (hasMore && line === lines ? MORE_PX : 0)
  const overflow = items.findIndex(({ text }) => {
    const itemPx = dataWidth(text, FONT_PX) + CHIP_EXTRA_PX
    if (usedPx + itemPx > limitPx()) [line, usedPx] = [line + 1, 0]
    usedPx += itemPx
    return line > lines
  })
  return overflow < 0 ? items.length : Math.max(1, overflow)
}

export function Counter({ title, ...value }: CounterPart) {
  return (
    <span className="card-counter" {...usePartAttributes(title)}>
      <span className="card-title">{title}</span>{' '}
      <span className="card-value" {...marksOf(value)}>
        <span>{value.text}</span>
      </span>
    </span>
  )
}

export function Timer({
  title,
  span,
  idle = 'off',
  scaleUs = 1,
  isBare = false,
}: TimerPart & { readonly isBare?: boolean }) {
  const atUs = use(MomentContext)
  const leftUs = span === null ? 0 : Math.max(0, span.untilUs - atUs)
  const share = span === null ? 0 : leftUs / Math.max(scaleUs, span.untilUs - span.fromUs)
  return (
    <span className="card-timer" {...usePartAttributes(title)} data-idle={span === null || undefined}>
      {!isBare && <span className="card-title">{title}</span>}
      <span className="card-bar">
        <i style={{ width: `${Math.round(100 * Math.min(1, share))}%` }} />
      </span>
      {!isBare && <span className="card-title">{span === null ? idle : formatDuration(leftUs)}</span>}
    </span>
  )
}
