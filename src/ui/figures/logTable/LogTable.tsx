// Logs aligned across nodes, with one row per node and one column per index. It is an HTML table, so screen readers can
// read it.

import { type CSSProperties, useLayoutEffect, useMemo, useRef } from 'react'
import type { TablePicture } from '../../../kit/pictures/tablePicture.ts'
import { useSizes } from '../shared/sizes.ts'
import { MAX_ROW_NAME_CHARS, truncateName } from '../shared/textWidth.ts'
import { useBox } from '../shared/useBox.ts'
import {
  type CellView,
  cellChars,
  hasLeadingColumn,
  legendMarksOf,
  legendText,
  type RowView,
  rowViews,
} from './logTable.ts'
import './logTable.css'

export interface LogTableProps {
  readonly table: TablePicture
  /** The selected node, whose row is highlighted. */
  readonly selected?: string | null
  readonly onSelect?: (node: string) => void
  readonly showKey?: boolean
}

export function LogTable({ table, selected = null, onSelect, showKey = true }: LogTableProps) {
  const rows = useMemo(() => rowViews(table), [table])
  const scroller = useRef<HTMLDivElement>(null)
  const { width } = useBox(scroller)
  const sizes = useSizes()
  const lastIndex = table.firstIndex + table.columns

  // Keep the newest entries in view when columns are added.
  useLayoutEffect(() => {
    const element = scroller.current
    if (!element || width === 0) return
    showWholeColumns(element)
    element.scrollLeft = element.scrollWidth
  }, [lastIndex, width, sizes])

  return (
    <div className="log-table" style={{ '--cell-chars': cellChars(table) } as CSSProperties}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <section ref={scroller} className="log-scroll" tabIndex={0} aria-label={table.title}>
        <table>
          <caption className="vh">{table.title}</caption>
          <Head table={table} />
          <tbody>
            {rows.map((view) => (
              <Row
                key={view.row.node}
                view={view}
                table={table}
                isSelected={view.row.node === selected}
                onSelect={onSelect}
              />
            ))}
          </tbody>
        </table>
      </section>
      {showKey && <LogLegend table={table} />}
    </div>
  )
}

/** Widens the last column until the overflow is a whole number of columns, so that no entry is cut in half. */
function showWholeColumns(element: HTMLElement): void {
  element.style.removeProperty('--end-more')
  const widthOf = (part: string) => element.querySelector(part)?.getBoundingClientRect().width ?? 0
  const pitch = widthOf('.log-index')
  const away = element.scrollWidth - element.clientWidth - widthOf('.log-hidden')
  const more = away > 0 && pitch > 0 ? pitch - (away % pitch) : 0
  element.style.setProperty('--end-more', `${more}px`)
}

function Head({ table }: { readonly table: TablePicture }) {
  return (
    <thead>
      <tr>
        <th scope="col" className="log-name">
          {table.title}
        </th>
        {hasLeadingColumn(table) && (
          <th scope="col" className="log-hidden">
            {table.hidden > 0 ? `${table.hidden} earlier` : <span className="vh">snapshot</span>}
          </th>
        )}
        {Array.from({ length: table.columns }, (_, i) => (
          <th key={table.firstIndex + i} scope="col" className="log-index">
            {table.names?.[i] ?? table.firstIndex + i}
          </th>
        ))}
        <th scope="col" className="log-end">
          {table.endTitle}
        </th>
      </tr>
    </thead>
  )
}

function Row({
  view,
  table,
  isSelected,
  onSelect,
}: {
  readonly view: RowView
  readonly table: TablePicture
  readonly isSelected: boolean
  readonly onSelect: ((node: string) => void) | undefined
}) {
  const { row } = view
  return (
    <tr
      className={`${isSelected ? 'is-selected' : ''}${row.isUp ? '' : ' is-down'}${row.isHearsay ? ' is-hearsay' : ''}`}
    >
      <th scope="row" className="log-name">
        {onSelect ? (
          <button
            type="button"
            aria-label={row.node}
            aria-pressed={isSelected}
            onClick={() => onSelect(row.node)}
          >
            {truncateName(row.node, MAX_ROW_NAME_CHARS)}
          </button>
        ) : (
          row.node
        )}
      </th>
      {hasLeadingColumn(table) && (
        <td colSpan={1 + view.gone} className={view.hasBarBefore ? 'log-hidden has-bar' : 'log-hidden'}>
          {row.snapshot ? (
            <span className="log-snapshot">snapshot to {row.snapshot.lastIndex}</span>
          ) : (
            table.hidden > 0 && (row.front ?? <span aria-hidden="true">…</span>)
          )}
        </td>
      )}
      {view.cells.map((cell) => (
        <Cell key={cell.index} view={cell} />
      ))}
      <td className="log-end data">{row.end}</td>
    </tr>
  )
}

function Cell({ view }: { readonly view: CellView }) {
  const { cell } = view
  const marks = `${view.isLastApplied ? ' is-applied' : ''}${view.hasBar ? ' has-bar' : ''}`
  if (!cell) return <td className={`log-cell${marks}`} aria-label={view.words} />
  return (
    <td className={`log-cell${marks}`} aria-label={view.words} data-hue={cell.hue ?? undefined}>
      <span className={view.classes} title={cell.members} aria-hidden="true">
        <span className="tag">{cell.tag}</span>
        <span className="text">{cell.text}</span>
      </span>
    </td>
  )
}

function LogLegend({ table }: { readonly table: TablePicture }) {
  return (
    <ul className="log-key">
      {legendMarksOf(table).map((key) => (
        <li key={key}>
          <i className={`key-mark key-${key}`} aria-hidden="true" />
          {legendText(table, key)}
        </li>
      ))}
      {table.note && <li className="log-note">{table.note}</li>}
    </ul>
  )
}
