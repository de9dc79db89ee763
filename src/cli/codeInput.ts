// Finds a code exercise by name, and applies `--code` to a run document.

import { SYSTEMS } from '../app/systems.ts'
import { checkCode } from '../document/code.ts'
import { findPlace, type Place, type RunDocument, stockPlaceOf, withTopology } from '../document/document.ts'
import { CODE_API_VERSION } from '../kit/code/program.ts'
import { EXERCISE_TITLES } from '../kit/code/titles.ts'
import { quoted } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'

export interface CodeFile {
  /** The name that messages use. */
  readonly file: string
  readonly text: string
}

/** True for "code" and "code/…", whether or not that exercise exists. */
export const isExerciseName = (name: string): boolean => /^code(\/[\w-]*)?$/i.test(name)

const IDS = Object.keys(EXERCISE_TITLES)

export const unknownExercise = (name: string) =>
  new BadInput(`unknown exercise: ${quoted(name)}; try ${IDS.join(', ')}`)

export async function loadExercise(name: string): Promise<Place> {
  if (!IDS.includes(name.toLowerCase())) throw unknownExercise(name)
  return findPlace(await SYSTEMS.of(name), name)!
}

/** The run keeps its seed and faults, so that a failing link can be tried on corrected code. */
export function withCodeFile(document: RunDocument, { file, text }: CodeFile): RunDocument {
  // The page's editor does the same, so a link is the same on every platform.
  const source = text.replace(/\r\n?/g, '\n')
  const checked = checkCode(stockPlaceOf(SYSTEMS.loaded(), document).sim, { api: CODE_API_VERSION, source })
  if (!checked.ok) throw new BadInput(`--code ${file}: ${checked.error}`)
  if (source.trim() === '') throw new BadInput(`--code ${file}: it is empty`)
  if (source.includes('\0')) throw new BadInput(`--code ${file}: it is not a text file`)
  if (source === document.code?.source) return document
  const at = document.at && { us: document.at.us, row: null }
  return { ...withTopology(document, { code: checked.value }), at, fingerprint: null, marks: [] }
}
