// The `import` command: prints a diagram or free text as an explicit design. Guesses, loads and notices go to standard error.

import { toMermaid } from '../design/export/mermaid.ts'
import { describeLoad } from '../design/import/wording.ts'
import { printBoard } from '../design/text/print.ts'
import {
  findRunProblem,
  importFile,
  loadDesignSupport,
  mergeNotices,
  printGuesses,
  printNotices,
} from './designInput.ts'
import { textFrom } from './files.ts'
import { printError, printLine } from './output.ts'
export interface ImportOptions {
  readonly json?: boolean
  readonly mermaid?: boolean
  readonly page?: string
}

/** A design that cannot run yet is still printed, with a warning, so that the user can correct the text. */
export async function importCommand(file: string, { json, mermaid, page }: ImportOptions): Promise<number> {
  const source = { file, text: await textFrom(file) }
  const imported = await importFile(source, page)
  const { format, board, guesses, loads = [] } = imported
  const problem = await findRunProblem(source, imported)
  const notices = mergeNotices(imported.notices, (await loadDesignSupport()).describe(board.design).notices)
  printGuesses(guesses)
  for (const load of loads) printError(`load: ${load.name}: ${describeLoad(load)}`)
  printNotices(notices)
  if (problem !== null) printError(`warning: the design cannot run yet: ${problem}`)
  if (json) printLine(JSON.stringify({ ...board, format, guesses, loads, notices, problem }))
  else printLine((mermaid ? toMermaid(board) : printBoard(board)).trimEnd())
  return 0
}
