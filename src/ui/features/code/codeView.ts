// Sets up CodeMirror for TypeScript, and marks the lines of errors and handlers.

import { autocompletion } from '@codemirror/autocomplete'
import { isolateHistory } from '@codemirror/commands'
import { typescriptLanguage } from '@codemirror/lang-javascript'
import { setDiagnostics } from '@codemirror/lint'
import { EditorState, type Extension, StateEffect, StateField, Transaction } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, keymap } from '@codemirror/view'
import type { CodeProblem } from '../../../kit/code/program.ts'
import { BASIC_EDITING } from '../../base/editor/setup.ts'
import type { Draft } from '../../state/code/draft.ts'
import { completeMember } from './completion.ts'

const setHandler = StateEffect.define<DecorationSet>()
const HANDLER_LINE = Decoration.line({ class: 'code-handler' })
const handlerField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) =>
    effects.find((each) => each.is(setHandler))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
})

function createState(doc: string, label: string, more: Extension): EditorState {
  const attributes = EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' })
  return EditorState.create({
    doc,
    extensions: [more, typescriptLanguage, BASIC_EDITING, handlerField, attributes],
  })
}

export function createReadOnlyState(source: string, label: string): EditorState {
  return createState(source, label, EditorState.readOnly.of(true))
}

/** The cursor and the undo history outlive the view, which is rebuilt when a replay opens. */
const draftStates = new WeakMap<Draft, EditorState>()

export function getDraftState(draft: Draft): EditorState {
  if (!draftStates.has(draft)) draftStates.set(draft, createDraftState(draft))
  return draftStates.get(draft)!
}

function createDraftState(draft: Draft): EditorState {
  return createState(draft.get().source, 'Your code', [
    // The pane runs the code on this key, which would otherwise insert a line.
    keymap.of([{ key: 'Mod-Enter', run: () => true }]),
    autocompletion({ icons: false, override: [completeMember] }),
    EditorView.updateListener.of(({ transactions, state }) => {
      draftStates.set(draft, state)
      if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
        draft.edit(state.doc.toString())
    }),
  ])
}

/** Shows changes to the draft that were not typed here, each as one undoable step. Returns an unsubscribe function. */
export function followDraft(view: EditorView, draft: Draft): () => void {
  const follow = () => {
    const { source } = draft.get()
    if (view.state.toText(source).eq(view.state.doc)) return
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: source },
      annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
    })
  }
  follow()
  return draft.subscribe(follow)
}

function findLine({ state: { doc } }: EditorView, line: number) {
  const { from, to, text } = doc.line(Math.min(line, doc.lines))
  return { start: from, from: to - text.trimStart().length, to }
}

export function markProblem(view: EditorView, problem: CodeProblem | null): void {
  const marks = problem?.line
    ? [{ ...findLine(view, problem.line), message: problem.message, severity: 'error' as const }]
    : []
  view.dispatch(setDiagnostics(view.state, marks))
}

/** Line 0 clears the mark. The view does not scroll away from someone who is typing. */
export function markHandler(view: EditorView, line: number): void {
  if (line === 0) return view.dispatch({ effects: setHandler.of(Decoration.none) })
  const { start } = findLine(view, line)
  view.dispatch({ effects: setHandler.of(Decoration.set(HANDLER_LINE.range(start))) })
  if (!view.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(start, { yMargin: 100 }) })
}

export function goToLine(view: EditorView, line: number): void {
  const anchor = findLine(view, line).from
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
  view.focus()
}
