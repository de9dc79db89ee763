// Opens a file that is dropped on the page as a saved run or a diagram. Drags of anything other than files are ignored.

import { useEffect } from 'react'
import type { Workspace } from '../state/workspace.ts'
import { openFile } from './files.ts'

const DROP_PROMPT = 'Drop to open the run or diagram'

export function useDroppedFiles(workspace: Workspace): void {
  useEffect(() => {
    const { view } = workspace
    const onOver = (event: DragEvent) => {
      if (!hasFiles(event)) return
      event.preventDefault()
      view.set({ notice: DROP_PROMPT })
    }
    const onLeave = (event: DragEvent) => {
      if (event.relatedTarget === null && view.get().notice === DROP_PROMPT) view.set({ notice: '' })
    }
    const onDrop = (event: DragEvent) => {
      if (!hasFiles(event)) return
      event.preventDefault()
      void openFile(workspace, event.dataTransfer?.files[0])
    }
    addEventListener('dragover', onOver)
    addEventListener('dragleave', onLeave)
    addEventListener('drop', onDrop)
    return () => {
      removeEventListener('dragover', onOver)
      removeEventListener('dragleave', onLeave)
      removeEventListener('drop', onDrop)
    }
  }, [workspace])
}

function hasFiles({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') ?? false
}
