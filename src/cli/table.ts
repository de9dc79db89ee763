// The `table` command: prints measured figures next to published ones, and fails if any is outside its tolerance.

import { TABLES } from '../app/systems.ts'
import { isWithinTolerance, type TableRow } from '../kit/metrics/table.ts'
import { quoted } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'
import { printLine } from './output.ts'

export interface TableOptions {
  readonly short?: boolean
  readonly json?: boolean
}

export async function table(id: string, options: TableOptions): Promise<number> {
  const load = Object.hasOwn(TABLES, id) ? TABLES[id] : undefined
  if (load === undefined)
    throw new BadInput(`unknown table: ${quoted(id)}; try ${Object.keys(TABLES).join(', ')}`)
  const { title, source, rows } = await load()
  const found = collectTableRows(rows(options.short ? 'short' : 'full'))
  if (options.json) printLine(JSON.stringify({ id, title, source, rows: found }))
  else print(title, source, found)
  return found.every(isWithinTolerance) ? 0 : 1
}

/** Collects the rows, showing a running count on a terminal because some tables take minutes. */
function collectTableRows(rows: Iterable<TableRow>): readonly TableRow[] {
  const found: TableRow[] = []
  const { stderr } = process
  for (const row of rows) {
    found.push(row)
    if (stderr.isTTY) stderr.write(`\r${found.length} figures measured`)
  }
  if (stderr.isTTY) stderr.write('\r\u001b[K')
  return found
}

function print(title: string, source: string, rows: readonly TableRow[]): void {
  printLine(`${title}\n  published: ${source}`)
  const cells = rows.map((row) => [
    row.label,
    `${figure(row.measured)}`,
    `${figure(row.published)}`,
    `\u00b1${figure(row.allowed)}`,
    row.unit,
    isWithinTolerance(row) ? '' : 'OFF',
  ])
  const table = [['', 'measured', 'published', 'allowed', '', ''], ...cells]
  const widths = table[0]!.map((_, i) => Math.max(...table.map((row) => row[i]!.length)))
  for (const row of table)
    printLine(
      `  ${row.map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join('  ')}`.trimEnd(),
    )
}

function figure(value: number): string {
  return String(Number(value.toPrecision(4)))
}
