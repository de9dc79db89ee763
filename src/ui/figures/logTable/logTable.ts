// Computes the accessible text and CSS classes of each log table cell.

import type { CellPicture, TablePicture, TableRowPicture } from '../../../kit/pictures/tablePicture.ts'

export interface CellView {
  readonly index: number
  readonly cell: CellPicture | null
  readonly classes: string
  /** True for the last applied entry, which gets a caret below it. */
  readonly isLastApplied: boolean
  readonly hasBar: boolean
  /** The screen reader label, e.g. "entry 5, x=7, term 3, committed". */
  readonly words: string
}

export interface RowView {
  readonly row: TableRowPicture
  /** The number of leading columns covered by the row's snapshot. `cells` holds the rest. */
  readonly gone: number
  readonly cells: readonly CellView[]
  /** True if the commit index bar goes just before the first visible cell. */
  readonly hasBarBefore: boolean
}

export function rowViews(table: TablePicture): readonly RowView[] {
  return table.rows.map((row) => {
    const lastApplied = row.cells.reduce((last, cell, i) => (cell?.isApplied ? i : last), -1)
    const gone = Math.max(0, (row.snapshot?.goneIndex ?? 0) - table.firstIndex + 1)
    return {
      row,
      gone,
      cells: Array.from({ length: table.columns }, (_, i) => view(table, row, i, lastApplied)).slice(gone),
      hasBarBefore: row.barAfter > 0 && row.barAfter === table.firstIndex + gone - 1,
    }
  })
}

function view(table: TablePicture, row: TableRowPicture, i: number, lastApplied: number): CellView {
  const cell = row.cells[i] ?? null
  const index = table.firstIndex + i
  const hasBar = row.barAfter === index
  return {
    index,
    cell,
    classes: classesOf(cell),
    isLastApplied: i === lastApplied,
    hasBar,
    words:
      table.names === undefined ? entryAriaLabel(cell, table, index) : namedCellAriaLabel(cell, table, i),
  }
}

function classesOf(cell: CellPicture | null): string {
  if (!cell) return 'cell missing'
  const flags = [
    cell.state,
    cell.isOnDisk ? '' : 'in-memory',
    cell.isMatched ? 'matched' : '',
    cell.members ? 'members' : '',
  ]
  return ['cell', ...flags.filter((flag) => flag !== '')].join(' ')
}

function entryAriaLabel(cell: CellPicture | null, table: TablePicture, index: number): string {
  if (!cell) return `no entry ${index}`
  const tag = cell.tag === '' ? [] : [`${table.key?.tag ?? 'term'} ${cell.tag}`]
  const parts = [`entry ${index}`, cell.text, ...tag, legendText(table, cell.state)]
  if (cell.members) parts.push(cell.members)
  if (cell.isApplied) parts.push(legendText(table, 'applied'))
  if (!cell.isOnDisk) parts.push('not yet on disk')
  if (cell.isMatched) parts.push(table.key?.matched ?? 'known to the leader')
  return parts.join(', ')
}

/** The screen reader label for a table with named columns, e.g. "x: 7, version 3, newest". */
function namedCellAriaLabel(cell: CellPicture | null, table: TablePicture, i: number): string {
  const name = table.names?.[i] ?? ''
  if (!cell) return `no ${name}`
  const parts = [
    `${name}: ${cell.text}`,
    ...(cell.tag === '' ? [] : [`${table.key?.tag ?? 'version'} ${cell.tag}`]),
    legendText(table, cell.state),
  ]
  if (!cell.isOnDisk) parts.push('not yet on disk')
  if (cell.isMatched) parts.push(legendText(table, 'matched'))
  return parts.join(', ')
}

/** Returns the marks to explain in the table's legend. Optional marks are listed only if they occur. */
export function legendMarksOf(table: TablePicture): readonly (keyof typeof LEGEND_LABELS)[] {
  const cells = table.rows.flatMap((row) => row.cells).filter((cell) => cell !== null)
  const has: Record<keyof typeof LEGEND_LABELS, boolean> = {
    committed: true,
    appended: true,
    overwritten: cells.some((cell) => cell.state === 'overwritten'),
    applied: table.names === undefined,
    bar: table.rows.some((row) => row.barAfter > 0),
    'in-memory': cells.some((cell) => !cell.isOnDisk),
    matched: cells.some((cell) => cell.isMatched),
    members: cells.some((cell) => cell.members),
  }
  return (Object.keys(LEGEND_LABELS) as (keyof typeof LEGEND_LABELS)[]).filter((key) => has[key])
}

export function legendText({ key }: TablePicture, mark: keyof typeof LEGEND_LABELS): string {
  const own: Partial<Record<keyof typeof LEGEND_LABELS, string | undefined>> = key ?? {}
  return own[mark] ?? LEGEND_LABELS[mark]
}

const LEGEND_LABELS = {
  committed: 'committed',
  appended: 'appended',
  overwritten: 'overwritten',
  applied: 'applied',
  bar: 'commit index',
  'in-memory': 'not on disk',
  matched: 'leader knows',
  members: 'configuration',
} as const

/** Returns the cell width in characters. It is the length of the longest entry, clamped to between 5 and 14. */
export function cellChars(table: TablePicture): number {
  const lengths = table.rows
    .flatMap((row) => row.cells)
    .map((cell) => (cell ? cell.tag.length + cell.text.length + 1 : 0))
  return Math.max(5, Math.min(14, ...[Math.max(0, ...lengths)]))
}

/** Whether the table needs a leading column for omitted or snapshotted entries. */
export function hasLeadingColumn({ hidden, rows }: TablePicture): boolean {
  return hidden > 0 || rows.some(({ snapshot }) => snapshot !== undefined)
}
