// Parses the history.txt format of Jepsen and Maelstrom. Each line is one operation: process, type, function, value and
// an optional error.

import { BadHistory, inputExcerpt } from './badHistory.ts'
import { EDN } from './notations.ts'
import { type Form, readValue } from './reader.ts'

const ROW = /^([\w:.-]+)\s+:?(invoke|ok|fail|info)\s+:?(\S+)\s+(\S.*)$/

export function isTable(text: string): boolean {
  return /^\s*[\w:.-]+[ \t]+:?(?:invoke|ok|fail|info)[ \t]/.test(text)
}

/** Parses each client operation line, skipping nemesis lines. Throws `BadHistory` on a malformed line. */
export function* readTable(text: string): Generator<Form> {
  for (const [index, untrimmed] of text.split('\n').entries()) {
    const row = untrimmed.trim()
    if (row === '' || /^:?nemesis\b/.test(row)) continue
    const [, process = '', type = '', f = '', rest = ''] = ROW.exec(row) ?? []
    // An unsuccessful operation may have an error after its value. Copying from a terminal can turn the tab between
    // them into spaces, so trailing text is allowed for those operations only.
    const value = readValue(rest.split('\t')[0]!, EDN, type === 'fail' || type === 'info')
    if (value === undefined)
      throw new BadHistory(
        index + 1,
        `expected process, type, function and value, but found ${inputExcerpt(row)}; try history.edn instead`,
      )
    yield { line: index + 1, value: { process, type, f, value } }
  }
}
