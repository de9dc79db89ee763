// Formats the account as terminal output, or as the steps of a lesson or story.

import { milliseconds } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import {
  type Account,
  type AccountLine,
  type Consequence,
  type ControlRun,
  formatPeriod,
  listControlNotes,
  selectDetails,
} from './picture.ts'

const TIME_WIDTH = 12

export function formatAccount({ actions, otherHarms = [] }: Account): readonly string[] {
  const nameAction = (text: string, atUs: number) =>
    `the action at ${milliseconds(atUs)} ms${actions.filter((each) => each.atUs === atUs).length > 1 ? ` (“${text}”)` : ''}`
  const listed = actions.flatMap(({ text, atUs, consequences, control }) => [
    `${formatColumn(milliseconds(atUs))}  ${text}`,
    ...formatLines(consequences, (us) => `+${milliseconds(us - atUs)}`),
    ...(control ? formatControl(control, nameAction(text, atUs)) : []).map(
      (text) => `${' '.repeat(TIME_WIDTH)}    ${text}`,
    ),
  ])
  const others = formatLines(otherHarms, milliseconds)
  const title = actions.length === 0 ? 'Harm without any fault' : 'Other harm'
  return others.length === 0 ? listed : [...listed, `${' '.repeat(TIME_WIDTH)}  ${title}`, ...others]
}

function formatControl(control: ControlRun, name: string): readonly string[] {
  const { untilUs, totals } = control
  const counts = totals.map(
    ({ title, count, without }) =>
      `${title} ${formatThousands(count)} with, ${formatThousands(without)} without`,
  )
  const table = `Totals at ${milliseconds(untilUs)} ms, with and without ${name}: ${counts.join('; ')}`
  return [totals.length > 0 ? table : [], listControlNotes(control)].flat()
}

function formatColumn(time: string): string {
  return `${time} ms`.padStart(TIME_WIDTH)
}

function formatLines(lines: readonly Consequence[], formatTime: (us: number) => string): readonly string[] {
  return lines.flatMap((line, i) => [
    `${formatColumn(formatPeriod(line, formatTime)[0]!)}    ${formatHeadline(line, formatTime)}`,
    ...listDetails(lines, i).map((text) => `${' '.repeat(TIME_WIDTH)}      ${text}`),
  ])
}

export function listDetails(lines: readonly Consequence[], index: number): readonly string[] {
  const { mechanisms, explanation } = selectDetails(lines, index)
  return [mechanisms, explanation ?? []].flat()
}

/** The period is that of the first clause, and not of what happened afterwards. */
function formatHeadline(line: Consequence, formatTime: (us: number) => string): string {
  return line.text.replace(/(?=; )|$/, formatEnd(line, formatTime))
}

function formatEnd(line: Consequence, formatTime: (us: number) => string): string {
  const [, end] = formatPeriod(line, formatTime)
  if (line.topic === 'outage' || end === undefined) return ''
  return ` (${line.tone === 'harm' ? 'the last at' : line.topic === 'recovery' ? 'confirmed for the last client at' : 'all by'} ${end} ms)`
}

/**
 * Converts "What happened" lines to lesson steps, merging lines that refer to the same event. A step's caption cannot
 * change, so a line that summarizes several events is attached to the last of them.
 */
export function listSteps(lines: readonly (AccountLine & Partial<Consequence>)[]): readonly AccountLine[] {
  const steps = new Map<number, AccountLine>()
  for (const line of lines) {
    const { row, atUs } = line.until ?? line
    const text = [steps.get(row)?.text, `${line.text}.`, line.explanation].filter(Boolean).join(' ')
    steps.set(row, { row, atUs, text })
  }
  return [...steps.values()].sort((a, b) => a.row - b.row)
}
