// Formats the account as terminal output, or as the steps of a lesson or story.

import { group } from 'd3-array'
import { milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import {
  type Account,
  type AccountLine,
  type ActionAccount,
  type Consequence,
  isAction,
  type RerunTable,
  selectLines,
  type Totals,
} from './picture.ts'
import { formatSummary, formatTotal, toSentence } from './sentences.ts'

const TIME_WIDTH = 12

export function formatAccount(account: Account): readonly string[] {
  const { summary, reruns } = account
  return [
    `  ${formatSummary(summary)}`,
    '',
    ...selectLines(account).flatMap((line) => formatLine(line, account.sample !== undefined)),
    ...(reruns?.rows.length ? ['', ...formatTable(reruns)] : []),
  ]
}

function formatLine(line: ActionAccount | Consequence, isSampled: boolean): readonly string[] {
  const time = `${milliseconds(line.atUs)} ms`.padStart(TIME_WIDTH)
  if (isAction(line)) return [`${time}  ${line.text}${line.impact ? ` (${line.impact})` : ''}`]
  const { text, repeats, until, mechanism, explanation } = line
  const more =
    until &&
    ` (${formatThousands(repeats! - 1)} more like it${isSampled ? ' in the sample' : ''}, until ${milliseconds(until.atUs)} ms)`
  const details = [mechanism?.split('\n') ?? [], explanation ?? []].flat()
  return [
    `${time}    ${text}${more ?? ''}`,
    ...details.map((each) => `${' '.repeat(TIME_WIDTH)}      ${each}`),
  ]
}

function formatTable({ columns, totals, rows }: RerunTable): readonly string[] {
  const cells = (title: string, values: Totals | null) => [
    title,
    ...columns.map(({ topic }) => formatTotal(values, topic)),
  ]
  const table = [
    ['Same seed', ...columns.map(({ title }) => title)],
    cells('This run', totals),
    ...rows.map((row) => cells(row.title, row.totals)),
  ]
  const widths = table[0]!.map((_, i) => Math.max(...table.map((row) => row[i]!.length)))
  return table.map(
    (row) =>
      `  ${row.map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join('  ')}`,
  )
}

/** Converts lines to the steps of a story. Lines about the same event share a caption. */
export function listSteps(lines: readonly AccountLine[]): readonly AccountLine[] {
  return [...group(lines, ({ row }) => row).values()]
    .map((same) => ({
      row: same[0]!.row,
      atUs: Math.max(...same.map(({ atUs }) => atUs)),
      text: [...new Set(same.map(({ text }) => toSentence(text)))].join(' '),
    }))
    .sort((a, b) => a.row - b.row)
}
