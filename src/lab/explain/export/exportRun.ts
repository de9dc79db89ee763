// Exports a run in any supported format, as a file name and the file's text.

import { writeFile } from '../../../document/links/link.ts'
import type { Recorded } from '../../run/recording/recorded.ts'
import { ednLines } from './edn.ts'
import { elleLines } from './elle.ts'
import { eventLines } from './events.ts'
import type { ExportedFile, Format } from './format.ts'
import { historyLines } from './history.ts'
import { knossosLines } from './knossos.ts'
import { shivizLines } from './shiviz.ts'

interface Writer {
  readonly ending: string
  readonly text: (run: Recorded) => string
}

const WRITERS: Readonly<Record<Format, Writer>> = {
  run: { ending: '.json', text: ({ document }) => writeFile(document) },
  jsonl: { ending: '.events.jsonl', text: (run) => joined(eventLines(run)) },
  edn: { ending: '.history.edn', text: (run) => joined(ednLines(run)) },
  history: { ending: '.history.jsonl', text: (run) => joined(historyLines(run)) },
  knossos: { ending: '.knossos.edn', text: (run) => joined(knossosLines(run)) },
  elle: { ending: '.elle.edn', text: (run) => joined(elleLines(run)) },
  shiviz: { ending: '.shiviz.log', text: (run) => joined(shivizLines(run)) },
}

export function exportRun(run: Recorded, format: Format): ExportedFile {
  const { ending, text } = WRITERS[format]
  return { name: `${baseName(run)}${ending}`, text: text(run) }
}

/** Returns the file name without its extension. It ends in "-unsafe" if the run disables a rule. */
function baseName({ document, interventions }: Recorded): string {
  const isUnsafe =
    document.broken.length > 0 ||
    interventions.some(({ do: command }) => command.kind === 'rule' && command.broken)
  return `${document.scenario.replaceAll('/', '-')}${isUnsafe ? '-unsafe' : ''}`
}

function joined(lines: Iterable<string>): string {
  return [...lines].map((line) => `${line}\n`).join('')
}
