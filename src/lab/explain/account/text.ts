// Formats the account as terminal output, or as the steps of a lesson or story.

import { milliseconds } from '../../../kit/system/words.ts'
import type { Account, AccountLine, Consequence } from './picture.ts'

const TIME_WIDTH = 12

export function formatAccount({ actions, otherHarms = [] }: Account): readonly string[] {
  const listed = actions.flatMap(({ text, atUs, consequences }) => [
    `${formatColumn(milliseconds(atUs))}  ${text}`,
    ...consequences.flatMap((line) => formatLine(line, (us) => `+${milliseconds(us - atUs)}`)),
  ])
  const others = otherHarms.flatMap((line) => formatLine(line, milliseconds))
  return others.length === 0 ? listed : [...listed, `${' '.repeat(TIME_WIDTH)}  Other harm`, ...others]
}

function formatColumn(time: string): string {
  return `${time} ms`.padStart(TIME_WIDTH)
}

function formatLine(line: Consequence, formatTime: (us: number) => string): readonly string[] {
  const { text, atUs, until, causes, explanation, mechanism } = line
  const end = until === undefined ? '' : ` (by ${formatTime(until.atUs)} ms)`
  // Print only explanations that were derived from reruns. Those that the system supplies are already printed with the
  // outcome.
  const isFromReruns = causes && (causes.actions.length > 1 || causes.rules || causes.settings)
  const details = [isFromReruns && explanation, mechanism]
  return [
    `${formatColumn(formatTime(atUs))}    ${text}${end}`,
    ...details.flatMap((detail) => (detail ? `${' '.repeat(TIME_WIDTH)}      ${detail}` : [])),
  ]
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
