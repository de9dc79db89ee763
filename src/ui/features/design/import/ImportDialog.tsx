// Takes a diagram or text, and checks that it can be read. The result opens on the Design page.

import { useEffect, useState } from 'react'
import type { Format } from '../../../../design/import/detect.ts'
import type { Imported } from '../../../../design/import/imported.ts'
import { pluralize } from '../../../../kit/system/words.ts'
import type { Refusal, TextReading } from '../../../../kit/topology/topology.ts'
import { DialogFrame } from '../../../actions/Frame.tsx'
import { openFileAction } from '../../../actions/files.ts'
import { type ImportRequest, importStore } from '../../../actions/openImport.ts'
import { holdPlayback } from '../../../actions/playback.ts'
import { useViewPart, useWorkspace, type Workspace } from '../../../state/workspace.ts'
import { openNewDesign } from '../openNewDesign.ts'
import { getEditor } from '../useEditor.ts'
import { reportImport } from './report.ts'
import './import.css'

const FORMAT_TITLES: Record<Format, string> = {
  design: 'Netsplit design',
  json: 'Netsplit design',
  mermaid: 'Mermaid',
  excalidraw: 'Excalidraw',
  drawio: 'draw.io',
  text: 'Free text',
}
/** A text area with a whole drawing in it is slow, and nobody edits one by hand. */
const MAX_SHOWN_LENGTH = 100_000
const TYPING_DELAY_MS = 250
const FAILURE = { ok: false, error: 'The importer failed to load or run. Try again', from: 0, to: 0 } as const

interface Input {
  readonly request: ImportRequest
  readonly text: string
  readonly page?: number
}

async function accept(
  workspace: Workspace,
  imported: Imported,
  { isEdit, title }: ImportRequest,
): Promise<void> {
  importStore.set({ request: null, unused: '' })
  if (isEdit) await getEditor(workspace).replace(imported.board, 'Import a design', true)
  else if (!(await openNewDesign(workspace, imported.board, title))) return
  reportImport(imported)
}

/** Reads the input in the lab. The previous reading stays while the next one is pending. */
function useReading(input: Input) {
  const { lab } = useWorkspace()
  const [result, setResult] = useState<{ input: Input; reading: TextReading<Imported> | null } | null>(null)
  useEffect(() => {
    const { request, text, page } = input
    let isCurrent = true
    const read = async () => {
      const reading = text.trim() === '' ? null : await lab.importDesign(text, page).catch(() => FAILURE)
      if (isCurrent) setResult({ input, reading })
    }
    const timer = setTimeout(read, text === request.text ? 0 : TYPING_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [lab, input])
  return {
    reading: result?.reading ?? null,
    isPending: result?.input !== input,
    isOfEarlierFile: result?.input.request !== input.request,
  }
}

export function ImportDialog({ request }: { readonly request: ImportRequest }) {
  const workspace = useWorkspace()
  const [input, setInput] = useState<Input>({ request, text: request.text })
  if (input.request !== request) setInput({ request, text: request.text })
  const { text } = input
  const setText = (typed: string): void => {
    // The notice is about a file that could not be read, which this text replaces.
    workspace.view.set({ notice: '' })
    setInput({ request, text: typed })
  }
  const { reading, isPending, isOfEarlierFile } = useReading(input)
  const notice = useViewPart((view) => view.notice)
  const imported = reading?.ok ? reading.value : null
  const close = () => importStore.set({ request: null, ...(text !== request.text && { unused: text }) })
  const isLong = text.length > MAX_SHOWN_LENGTH
  useEffect(() => {
    workspace.view.set({ dialog: null, notice: '' })
    return holdPlayback(workspace)
  }, [workspace])
  return (
    <DialogFrame title="Import a design" kind="wide" onClose={close}>
      <div className="import-source">
        <textarea
          aria-label="Diagram or text to import"
          placeholder={
            isLong
              ? 'The source is too long to show. Paste here to replace it.'
              : 'Paste Mermaid, Excalidraw or draw.io, or type: users -> lb -> api x3 -> postgres'
          }
          className="text-input"
          rows={8}
          spellCheck={false}
          // biome-ignore lint/a11y/noAutofocus: An empty dialog is opened in order to paste or type.
          autoFocus={request.text === ''}
          value={isLong ? '' : text}
          onChange={(event) => setText(event.target.value)}
        />
        <button type="button" className="btn framed" onClick={openFileAction(workspace).run}>
          Choose a file
        </button>
        {imported && imported.guesses.pages.length > 1 && (
          <select
            className="text-input"
            aria-label="Diagram"
            value={input.page ?? imported.guesses.page}
            onChange={({ target }) => setInput({ ...input, page: Number(target.value) })}
          >
            {[...imported.guesses.pages.entries()].map(([page, title]) => (
              <option key={page} value={page}>
                {title}
              </option>
            ))}
          </select>
        )}
      </div>
      {reading?.ok === false && !notice && !isOfEarlierFile && <Failure refusal={reading} onFix={setText} />}
      <footer className="import-footer" aria-busy={isPending}>
        <p role="status">
          {notice ||
            (imported ? summarize(imported) : isPending ? 'Reading…' : 'Nothing leaves your browser.')}
        </p>
        <button type="button" className="btn" onClick={close}>
          Cancel
        </button>
        <button
          type="button"
          className="primary"
          disabled={isPending || !imported?.board.design.components.length}
          onClick={() => accept(workspace, imported!, request)}
        >
          Import
        </button>
      </footer>
    </DialogFrame>
  )
}

function summarize({ format, board: { design, canvas } }: Imported): string {
  const lists = {
    component: design.components,
    connection: design.connections,
    flow: design.flows ?? [],
    note: canvas.notes,
  }
  const counts = Object.entries(lists).flatMap(([noun, { length }]) =>
    length > 0 ? pluralize(length, noun) : [],
  )
  return `${FORMAT_TITLES[format]}: ${counts.join(', ') || 'empty'}`
}

function Failure({
  refusal: { error, suggestion },
  onFix,
}: {
  readonly refusal: Refusal
  readonly onFix: (text: string) => void
}) {
  return (
    <div className="import-error">
      <p role="alert">{error}</p>
      {suggestion !== undefined && (
        <button type="button" className="btn framed" onClick={() => onFix(suggestion)}>
          Apply the suggested fix
        </button>
      )}
    </div>
  )
}
