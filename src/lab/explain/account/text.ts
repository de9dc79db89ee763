// Formats the account as terminal output, or as the steps of a lesson or story.

import { milliseconds } from '../../../kit/system/words.ts'
import type { Account, AccountLine, Consequence } from './picture.ts'

export function formatAccount({ actions }: Account): readonly string[] {
  const column = (text: string) => `${text} ms`.padStart(12)
  return actions.flatMap(({ text, atUs, consequences }) => [
    `${column(milliseconds(atUs))}  ${text}`,
    ...consequences.flatMap((line) => {
      const end = line.until === undefined ? '' : ` (by +${milliseconds(line.until.atUs - atUs)} ms)`
      const mechanism = line.mechanism === undefined ? [] : [`${' '.repeat(18)}${line.mechanism}`]
      return [`${column(`+${milliseconds(line.atUs - atUs)}`)}    ${line.text}${end}`, ...mechanism]
    }),
  ])
}

/**
 * Converts lines to steps, merging lines at the same row. A step's caption is static, so a line that summarizes several
 * events is placed at the last of those events.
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
