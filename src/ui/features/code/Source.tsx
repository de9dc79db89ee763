// Shows source code: a draft to edit, or fixed text to read.

import { EditorView } from '@codemirror/view'
import { useEffect, useRef } from 'react'
import type { Draft } from '../../state/code/draft.ts'
import { createReadOnlyState, followDraft, getDraftState } from './codeView.ts'
import './code.css'

interface Props {
  readonly content: Draft | string
  /** The accessible name of fixed text. */
  readonly label: string
  readonly onView?: (view: EditorView) => void
}

export function Source({ content, label, onView }: Props) {
  const parent = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const isFixed = typeof content === 'string'
    const state = isFixed ? createReadOnlyState(content, label) : getDraftState(content)
    const view = new EditorView({
      parent: parent.current!,
      state,
      scrollTo: EditorView.scrollIntoView(state.selection.main),
    })
    const unfollow = isFixed ? null : followDraft(view, content)
    onView?.(view)
    return () => {
      unfollow?.()
      view.destroy()
    }
  }, [content, label, onView])
  return <div className="code-source source-editor" translate="no" ref={parent} />
}
