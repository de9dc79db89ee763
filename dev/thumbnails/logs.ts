// The thumbnail of replicated logs: the last few entries of each.

import type { LogsStill } from '../../src/catalog/thumbnail.ts'
import type { TablePicture } from '../../src/kit/pictures/tablePicture.ts'

const MAX_ROWS = 6
const MAX_COLUMNS = 7
const MIN_COLUMNS = 4

/** Short or identical logs say less than the cluster does. */
export function hasDivergedLogs({ names, columns, rows }: TablePicture): boolean {
  const logs = new Set(rows.map(({ cells }) => cells.map((cell) => cell?.tag).join()))
  return names === undefined && columns >= MIN_COLUMNS && logs.size > 1
}

export function drawLogs({ rows }: TablePicture): LogsStill {
  const end = Math.max(...rows.map(({ cells }) => cells.findLastIndex((cell) => cell !== null))) + 1
  return {
    kind: 'logs',
    rows: rows.slice(0, MAX_ROWS).map(({ node, cells }) => ({
      name: node,
      cells: cells
        .slice(Math.max(0, end - MAX_COLUMNS), end)
        .map((cell) => cell && [cell.tag, cell.hue, cell.state === 'committed']),
    })),
  }
}
