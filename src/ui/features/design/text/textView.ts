// Sets up CodeMirror for design text, and connects it to the text's state.

import { autocompletion } from '@codemirror/autocomplete'
import { delimitedIndent, indentNodeProp, LRLanguage } from '@codemirror/language'
import { type Diagnostic, setDiagnostics } from '@codemirror/lint'
import { type Extension, Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { styleTags, tags } from '@lezer/highlight'
import { detectFormat } from '../../../../design/import/detect.ts'
import { HEADER } from '../../../../design/text/detect.ts'
import { locate } from '../../../../design/text/parse.ts'
import { parser } from '../../../../design/text/parser.generated.ts'
import type { Fix } from '../../../../design/text/problem.ts'
import { openImport } from '../../../actions/openImport.ts'
import { BASIC_EDITING } from '../../../base/editor/setup.ts'
import type { Editor } from '../editor.ts'
import { complete } from './completion.ts'
import type { DesignSource } from './defaults.ts'
import { isSameBoard, type TextSync } from './textSync.ts'

const LEAVING_EVENTS = ['pointerdown', 'focusin']

const language = LRLanguage.define({
  parser: parser.configure({
    props: [
      styleTags({
        Keyword: tags.keyword,
        'Type/Name Operation/Name': tags.typeName,
        'Component/Name Title/Name': tags.strong,
        'Quantity Value/Name': tags.number,
        String: tags.string,
        'Comment Position! Size!': tags.comment,
      }),
      indentNodeProp.add({
        'Flow Group': delimitedIndent({ closing: '}', align: false }),
        Options: delimitedIndent({ closing: ']', align: false }),
      }),
    ],
  }),
  languageData: {
    commentTokens: { line: '#' },
    closeBrackets: { brackets: ['(', '[', '{', '"'] },
    indentOnInput: /^\s*[}\]]$/,
  },
})

const EDITING: Extension = [
  language,
  BASIC_EDITING,
  EditorView.contentAttributes.of({
    'aria-label': 'The design as text',
    'aria-describedby': 'design-text-status design-problem',
    tabindex: '0',
  }),
  EditorView.domEventHandlers({ paste: importPasted }),
]

function importPasted(event: ClipboardEvent): boolean {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  const isDiagram = ['mermaid', 'excalidraw', 'drawio'].includes(detectFormat(text))
  if (isDiagram) openImport(text)
  return isDiagram
}

export function createTextView(parent: HTMLElement, sync: TextSync, source: DesignSource): EditorView {
  return new EditorView({
    parent,
    doc: sync.store.get().text,
    extensions: [
      EDITING,
      autocompletion({
        icons: false,
        override: [(context) => complete(context, source)],
        activateOnCompletion: ({ type }) => type === 'assignment',
      }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
          sync.type(state.doc.toString(), transactions.some(replacesAll))
      }),
    ],
  })
}

function replacesAll({ changes, startState }: Transaction): boolean {
  let kept = ''
  changes.iterGaps((from, _, length) => {
    kept += startState.sliceDoc(from, from + length)
  })
  return ['', HEADER].includes(kept.trim())
}

/** Returns a function that applies what is still being typed, and destroys the view. */
export function connectView(view: EditorView, sync: TextSync, editor: Editor): () => void {
  const markProblems = () => {
    if (sync.isTyping) return
    view.dispatch(setDiagnostics(view.state, listDiagnostics(sync, editor)))
    view.contentDOM.setAttribute('aria-invalid', String(sync.store.get().board === null))
  }
  // Dragging on the canvas does not take the focus, and must start from the typed design.
  const applyIfOutside = ({ target }: Event) => view.dom.contains(target as Node) || sync.apply()
  sync.onChanges = (changes) => {
    // Canvas edits belong to the page's undo history, but replaced text that was never applied must be recoverable.
    const isUndoable = sync.store.get().board === null
    view.dispatch({
      changes,
      annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(isUndoable)],
    })
  }
  const stops = [
    editor.store.subscribe(sync.follow),
    editor.store.subscribe(markProblems),
    sync.store.subscribe(markProblems),
  ]
  for (const type of LEAVING_EVENTS) addEventListener(type, applyIfOutside, true)
  sync.follow()
  markProblems()
  return () => {
    for (const stop of stops) stop()
    for (const type of LEAVING_EVENTS) removeEventListener(type, applyIfOutside, true)
    sync.onChanges = null
    view.destroy()
    void sync.apply()
  }
}

export function applyFix(view: EditorView, sync: TextSync, { changes }: Fix): void {
  // The fix's positions are stale once the user types again.
  if (!sync.isTyping) view.dispatch({ changes })
  view.focus()
  void sync.apply()
}

function listDiagnostics(sync: TextSync, editor: Editor): Diagnostic[] {
  const { board, problems } = sync.store.get()
  if (board === null)
    return problems.map(({ fixes, ...problem }) => ({
      ...problem,
      severity: 'error',
      actions: fixes.map((fix) => ({ name: fix.title, apply: (view) => applyFix(view, sync, fix) })),
    }))
  const { model, board: described } = editor.store.get()
  if (model === null || !isSameBoard(board, described)) return []
  const { problem, notices } = model
  if (problem) return [{ ...locate(board.spans, problem), severity: 'error', message: problem.error }]
  return notices
    .filter(({ severity }) => severity === 'warning')
    .map((notice) => ({ ...locate(board.spans, notice), severity: 'warning', message: notice.text }))
}
