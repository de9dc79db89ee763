// Exports all documents, remembers when, and offers to do so if the browser may delete them.

import { useEffect, useState } from 'react'
import { download } from '../../actions/files.ts'
import { createStore, useStore } from '../../base/store.ts'
import { library } from '../../state/work/myWork.ts'
import { toWorkFile } from '../../state/work/record.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'
import { TIME_FORMAT } from './timeFormat.ts'

const KEY = 'netsplit.work.exportedMs'

const lastExport = createStore({ exportedMs: readExportedMs() })

window.addEventListener('storage', ({ key }) => {
  if (key === KEY) lastExport.set({ exportedMs: readExportedMs() })
})

function readExportedMs(): number | null {
  try {
    return new Date(Number(localStorage.getItem(KEY))).getTime() || null
  } catch {
    return null
  }
}

export function exportAll(workspace: Workspace): void {
  download(workspace, 'netsplit-work.json', toWorkFile(library.store.get().documents))
  const exportedMs = Date.now()
  lastExport.set({ exportedMs })
  try {
    localStorage.setItem(KEY, String(exportedMs))
  } catch {
    // The time then lasts until the page closes.
  }
}

/** Asks the browser not to evict the documents. Firefox asks the user, so the request waits for this page. */
function useIsEvictable(): boolean {
  const [isEvictable, setEvictable] = useState(false)
  useEffect(() => {
    const request = navigator.storage?.persist?.().catch(() => false)
    void Promise.resolve(request).then((isGranted) => setEvictable(!isGranted))
  }, [])
  return isEvictable
}

export function Backup({ editedMs }: { readonly editedMs: number }) {
  const workspace = useWorkspace()
  const { exportedMs } = useStore(lastExport)
  const isEvictable = useIsEvictable()
  const isDue = isEvictable && (exportedMs === null || editedMs > exportedMs)
  const backUp = (): void => {
    exportAll(workspace)
    // The pressed button disappears.
    document.querySelector<HTMLElement>('.work-page h1')?.focus()
  }
  return (
    <section className="work-backup" aria-label="Backup" data-due={isDue || undefined}>
      <p>
        {isDue && 'This browser may delete your work. '}
        Last export:{' '}
        {exportedMs === null ? (
          'never'
        ) : (
          <time dateTime={new Date(exportedMs).toISOString()}>{TIME_FORMAT.format(exportedMs)}</time>
        )}
      </p>
      {isDue && (
        <button type="button" className="btn framed" onClick={backUp}>
          Download a backup
        </button>
      )}
    </section>
  )
}
