// The design as text, kept in sync with the canvas. Edits are applied whenever the user pauses typing.

import { useEffect, useRef, useState } from 'react'
import { serializeMermaid } from '../../../design/legacy/grammar2/serialize.ts'
import { download } from '../../actions/files.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { useEditor, useEditorPart } from './useEditor.ts'

const PAUSE_MS = 600

export function TextPanel() {
  const { typed, type, apply } = useTypedText()
  const text = useEditorPart((state) => state.text)
  const problem = useEditorPart((state) => state.problem)
  const isCurrent = problem !== null && typed.trim() === text
  const offset = typed.length - typed.trimStart().length
  const [from, to] = isCurrent
    ? [problem.from + offset, Math.max(problem.to, problem.from + 1) + offset]
    : [0, 0]
  return (
    <section className="design-text" aria-label="Text">
      <div className="design-source">
        {/* A textarea cannot highlight a range, so the highlight is drawn on a copy of the text, placed behind the
            textarea. */}
        <pre aria-hidden translate="no">
          <span>{typed.slice(0, from)}</span>
          {isCurrent && <mark>{typed.slice(from, to) || ' '}</mark>}
          <span>{`${typed.slice(to)}\n`}</span>
        </pre>
        <textarea
          aria-label="The design as text"
          aria-invalid={isCurrent}
          aria-describedby="design-problem"
          // biome-ignore lint/a11y/noAutofocus: the panel is opened in order to type
          autoFocus
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          value={typed}
          onChange={({ target }) => type(target.value)}
          onBlur={apply}
        />
      </div>
      <MermaidTools />
    </section>
  )
}

function useTypedText() {
  const editor = useEditor()
  const text = useEditorPart((state) => state.text)
  const [typed, setTyped] = useState(text)
  const pending = useRef<{ text: string; timer: number } | null>(null)
  const [writing, setWriting] = useState(0)
  const apply = () => {
    if (pending.current === null) return
    clearTimeout(pending.current.timer)
    setWriting((count) => count + 1)
    void editor.write(pending.current.text).finally(() => setWriting((count) => count - 1))
    pending.current = null
  }
  // `apply` is deliberately not a dependency: the cleanup applies the typed text only when the panel closes.
  useEffect(() => apply, [editor])
  const shown = useRef(text)
  useEffect(() => {
    if (pending.current !== null || writing > 0 || shown.current === text) return
    shown.current = text
    setTyped((old) => (old.trim() === text ? old : text))
  }, [text, writing])
  const type = (next: string) => {
    clearTimeout(pending.current?.timer)
    pending.current = { text: next, timer: window.setTimeout(apply, PAUSE_MS) }
    setTyped(next)
  }
  return { typed, type, apply }
}

function MermaidTools() {
  const workspace = useWorkspace()
  const design = useEditorPart(({ model, isParsed }) => (isParsed ? model?.design : undefined))
  const save = () =>
    download(workspace, 'design.mmd', new Blob([serializeMermaid(design!)], { type: 'text/plain' }))
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(serializeMermaid(design!))
      workspace.view.set({ notice: 'Mermaid copied' })
    } catch {
      workspace.view.set({ notice: 'This browser does not allow copying here. Download the file instead' })
    }
  }
  return (
    <footer>
      <p className="quiet">
        Type <code>api x3 -&gt; redis</code>, or paste a Mermaid flowchart.
      </p>
      <button type="button" className="btn" disabled={!design} onClick={copy}>
        Copy Mermaid
      </button>
      <button type="button" className="btn" disabled={!design} onClick={save}>
        Download Mermaid
      </button>
    </footer>
  )
}
