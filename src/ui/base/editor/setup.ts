// The CodeMirror setup that the design and code editors share. Their parent element has the class `source-editor`.

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { nextDiagnostic } from '@codemirror/lint'
import type { Extension } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import './editor.css'

const colors = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--hue-2)' },
  { tag: tags.typeName, color: 'var(--hue-3)' },
  { tag: [tags.strong, tags.definition(tags.propertyName)], fontWeight: 'var(--weight-mid)' },
  { tag: tags.number, color: 'var(--hue-1)' },
  { tag: tags.string, color: 'var(--hue-4)' },
  { tag: tags.comment, color: 'var(--ink-3)' },
])

export const BASIC_EDITING: Extension = [
  syntaxHighlighting(colors),
  lineNumbers(),
  history(),
  bracketMatching(),
  closeBrackets(),
  indentOnInput(),
  EditorView.lineWrapping,
  // Tab never indents, so without a completion it moves the focus as everywhere else.
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    { key: 'F8', run: nextDiagnostic },
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
  // The page opens dropped files, so the editor must not also insert them.
  EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
]
