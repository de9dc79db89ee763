// Provides one editor per session, so that its selection and typed text survive a visit to the sandbox or to Inspect.

import { createContext, use, useEffect, useSyncExternalStore } from 'react'
import { useStore } from '../../base/store.ts'
import { opened } from '../../state/openLink.ts'
import { registerEditor } from '../../state/pendingEdits.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { Editor, type EditorState } from './editor.ts'

let latest: Editor | null = null

export const EditorContext = createContext<Editor | null>(null)

export function getEditor(workspace: Workspace): Editor {
  if (latest?.isOpen) return latest
  const editor = new Editor(workspace)
  registerEditor('design', async () => editor.isOpen && editor.flushText().then(() => editor.sync()))
  latest = editor
  return editor
}

export function useOpenEditor(): Editor {
  const { state } = useStore(opened)
  useLabPart(({ session }) => session)
  const editor = getEditor(useWorkspace())
  const tree = useLabPart((state) => state.tree)
  // The extra dependencies are deliberate: dialogs and scripts can also change the design, and opening restores the text.
  useEffect(() => void editor.sync(), [editor, tree])
  useEffect(() => editor.store.set({ revealsTextError: editor.unparsedText !== null }), [editor, state])
  return editor
}

export function useEditor(): Editor {
  return use(EditorContext)!
}

export function useEditorPart<T>(part: (state: EditorState) => T): T {
  const { store } = useEditor()
  return useSyncExternalStore(store.subscribe, () => part(store.get()))
}
