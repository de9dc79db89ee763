// Imports a design from a file or an API call with the page's importer, and reports errors with their position.

import { SYSTEMS } from '../app/systems.ts'
import type { Board } from '../design/canvas.ts'
import { type Design, findComponent, labelOf } from '../design/design.ts'
import { detectFormat } from '../design/import/detect.ts'
import type { PageChoice } from '../design/import/diagram.ts'
import type { Guesses, Imported } from '../design/import/imported.ts'
import { type DesignSupport, designsOf } from '../design/support.ts'
import { titleOf } from '../design/title.ts'
import { DESIGN_SCENARIO } from '../document/links/stockLink.ts'
import type { Notice } from '../kit/topology/grammar.ts'
import { BadInput } from './badInput.ts'
import { printError } from './output.ts'
export interface DesignFile {
  /** The name to use in error messages. */
  readonly file: string
  readonly text: string
}

/** Text in any format that can be imported, or a design as data. */
export type DesignInput = string | Design | Board | DesignFile

export function toDesignFile(input: DesignInput): DesignFile {
  if (typeof input === 'string') return { file: 'design', text: input }
  return 'file' in input ? input : { file: 'design', text: JSON.stringify(input) }
}

/** Distinguishes a design or diagram from a saved run and from a file that holds a link. */
export function isDesignFile(text: string): boolean {
  const format = detectFormat(text)
  if (format === 'json') return /"components"\s*:/.test(text) && !/"scenario"\s*:\s*"/.test(text)
  return format !== 'text' || (/->|→/.test(text) && !/#\/|\?\w+=/.test(text))
}

export async function loadDesignSupport(): Promise<DesignSupport> {
  const [sim] = await SYSTEMS.of(DESIGN_SCENARIO)
  return designsOf(sim!)!
}

/** Throws `BadInput` if the text cannot be read. The design may still be unable to run. */
export async function importFile(source: DesignFile, page?: PageChoice): Promise<Imported> {
  const imported = await (await loadDesignSupport()).importDesign(source.text, page)
  if (!imported.ok)
    throw new BadInput(
      `${locate(source, imported.from)}: ${imported.error}${formatSuggestion(imported.suggestion)}`,
    )
  const { format, board } = imported.value
  if (format === 'text' && board.design.components.length === 0)
    throw new BadInput(`${locate(source, 0)}: it is empty, or has only comments`)
  return imported.value
}

/** Returns the reason why the imported design cannot run, with its position in the source, or null. */
export async function findRunProblem(
  source: DesignFile,
  { format, board, guesses }: Imported,
): Promise<string | null> {
  const { problem } = (await loadDesignSupport()).describe(board.design)
  if (problem === null) return null
  const { component: name = '' } = problem
  let offset = source.text.indexOf(labelOf(findComponent(board.design, name) ?? { name }))
  if (format === 'design') {
    const parser = await import('../design/text/parse.ts')
    const { isolateDesign } = await import('../design/import/designText.ts')
    const parsed = parser.parseBoard(isolateDesign(source.text, guesses.page))
    if (parsed.ok) offset = parser.locate(parsed.value.spans, problem).from
  }
  return `${locate(source, Math.max(0, offset))}: ${problem.error}`
}

export function formatSuggestion(text: string | undefined): string {
  return text ? `\nTry: ${text.replaceAll('\n', '\n     ')}` : ''
}

/** Formats a position as file:line:column, which editors and terminals can open. */
function locate({ file, text }: DesignFile, offset: number): string {
  const lines = text.slice(0, offset).split(/\r\n?|\n/)
  return `${file === '-' ? '<stdin>' : file}:${lines.length}:${lines.at(-1)!.length + 1}`
}

export function printGuesses({ kinds, arrows, flows }: Guesses): void {
  const quote = (label: string) => JSON.stringify(titleOf(label))
  for (const { label, role, product, reason, details } of kinds.filter(({ mergedInto }) => !mergedInto))
    printError(
      `guess: ${quote(label)}: ${[product ?? (role === 'store' ? 'database' : role), ...details].join(', ')} (${reason})`,
    )
  for (const { from, to, mode, isReversed, reason } of arrows)
    if (reason !== '')
      printError(
        `guess: ${quote(from)} -> ${quote(to)}: ${mode}${isReversed ? ', reversed' : ''} (${reason})`,
      )
  for (const { flow, isKept } of flows) if (isKept) printError(`guess: flow ${quote(flow.name)}`)
}

export function printNotices(notices: readonly Notice[]): void {
  for (const { severity, text } of notices) printError(`${severity}: ${text}`)
}

export function mergeNotices(first: readonly Notice[], second: readonly Notice[]): Notice[] {
  return [...first, ...second.filter(({ text }) => first.every((notice) => notice.text !== text))]
}
