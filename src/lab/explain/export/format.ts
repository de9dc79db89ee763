// The names of the export formats. They are defined apart from the writers, so that listing the formats does not load
// any writer.

import { quoted, type Result } from '../../../kit/util/result.ts'

export const FORMATS = ['run', 'jsonl', 'edn', 'history', 'knossos', 'elle', 'shiviz'] as const
export type Format = (typeof FORMATS)[number]

/** The labels in the page's "Save as" list. */
export const FORMAT_TITLES: Readonly<Record<Format, string>> = {
  run: 'Run file',
  jsonl: 'Events (JSON Lines)',
  edn: 'History (EDN)',
  history: 'History (JSON Lines)',
  knossos: 'History for Knossos',
  elle: 'History for Elle',
  shiviz: 'ShiViz log',
}

export function formatNamed(name: string): Result<Format> {
  const format = FORMATS.find((known) => known === name)
  if (format !== undefined) return { ok: true, value: format }
  return { ok: false, error: `unknown format: ${quoted(name)}; try ${FORMATS.join(', ')}` }
}

export interface ExportedFile {
  readonly name: string
  readonly text: string
}
