// Reads design text as it is, or from the code blocks of a Markdown file.

import { note } from '../../kit/topology/grammar.ts'
import type { Result } from '../../kit/util/result.ts'
import { parseBoard } from '../text/parse.ts'
import { findDesignBlocks } from './detect.ts'
import { findPage, type PageChoice } from './diagram.ts'
import { type Imported, NO_GUESSES } from './imported.ts'

export function importDesignText(text: string, choice: PageChoice = 0): Result<Imported> {
  const pages = findDesignBlocks(text).map((_, i) => `Design ${i + 1}`)
  const found = findPage(pages, choice)
  if (!found.ok) return found
  const page = found.value
  const parsed = parseBoard(isolateDesign(text, page))
  if (!parsed.ok) return parsed
  const { design, canvas } = parsed.value
  const guesses = { ...NO_GUESSES, pages, page }
  const notices =
    pages.length > 1
      ? [note(`The file has ${pages.length} designs. Only “${pages[page]}” was imported.`)]
      : []
  return { ok: true, value: { format: 'design', board: { design, canvas }, guesses, notices } }
}

/** Blanks out the text before the code block, so that errors keep their positions in the file. */
export function isolateDesign(text: string, page: number): string {
  const [from, to] = findDesignBlocks(text)[page] ?? [0, text.length]
  return text.slice(0, from).replace(/[^\r\n]/g, ' ') + text.slice(from, to)
}
