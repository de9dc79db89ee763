// Actions that save the space-time diagram as an image. The drawing code is loaded on demand.

import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export const IMAGE_MIME_TYPES = { svg: 'image/svg+xml', png: 'image/png' } as const
export type PictureFormat = keyof typeof IMAGE_MIME_TYPES

export function diagramSaveActions(workspace: Workspace): readonly Action[] {
  return (Object.keys(IMAGE_MIME_TYPES) as PictureFormat[]).map((format) =>
    action({
      id: `page.save.diagram.${format}`,
      title: `Diagram (${format.toUpperCase()})`,
      full: `Save as: Diagram (${format.toUpperCase()})`,
      group: 'Page',
      run: () => void save(workspace, format),
    }),
  )
}

async function save(workspace: Workspace, format: PictureFormat): Promise<void> {
  try {
    const { saveDiagram } = await import('./diagramFiles.ts')
    await saveDiagram(workspace, format)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    workspace.view.set({ notice: `The diagram could not be saved: ${reason}` })
  }
}
