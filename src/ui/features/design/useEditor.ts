// Provides one editor per opened run, so that the undo history survives a visit to the sandbox or to Inspect.

import { createContext, use, useEffect, useMemo, useSyncExternalStore } from 'react'
import { useStore } from '../../base/store.ts'
import { opened } from '../../state/openLink.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { Editor, type EditorState } from './editor.ts'

const editors = new WeakMap<object, Editor>()

export const EditorContext = createContext<Editor | null>(null)

export function useOpenEditor(): Editor {
  const workspace = useWorkspace()
  const run = useStore(opened)
  const editor = useMemo(() => editors.get(run) ?? new Editor(workspace), [workspace, run])
  editors.set(run, editor)
  const key = useLabPart(({ line, tree }) => `${tree?.at} ${line?.text}`)
  const draft = useViewPart((view) => view.draft)
  // `key` and `draft` are deliberate extra dependencies, because dialogs and scripts can also change the design.
  useEffect(() => void editor.sync(), [editor, key, draft])
  return editor
}

export function useEditor(): Editor {
  return use(EditorContext)!
}

export function useEditorPart<T>(part: (state: EditorState) => T): T {
  const { store } = useEditor()
  return useSyncExternalStore(store.subscribe, () => part(store.get()))
}
