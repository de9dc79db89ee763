// The My work page: the user's documents, the records that cannot be read, and the set list editor.

import { FileDown, FileUp, Plus } from 'lucide-react'
import { useDeferredValue, useEffect, useState } from 'react'
import { DESIGN_SCENARIO, stockLink } from '../../../document/links/stockLink.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { download, openFileAction } from '../../actions/files.ts'
import { Notice } from '../../actions/Notice.tsx'
import { useStore } from '../../base/store.ts'
import { fetchCatalogue } from '../../state/hooks/useCatalogue.ts'
import { library, loadMyWork } from '../../state/work/myWork.ts'
import { type Damaged, toWorkFile } from '../../state/work/record.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { AppearanceButton } from '../header/AppearanceButton.tsx'
import { PageBar } from '../header/PageBar.tsx'
import { SetListEditor } from '../setList/SetListEditor.tsx'
import { Backup, exportAll } from './Backup.tsx'
import { DocumentList } from './DocumentList.tsx'
import './work.css'

export function MyWork() {
  const workspace = useWorkspace()
  const { documents, damaged, hasReadFailed } = useStore(library.store)
  const [isLoaded, setLoaded] = useState(false)
  // The set list's menu has every document and lesson, so it is rendered after the list has been painted.
  const isListShown = useDeferredValue(isLoaded)
  const hasWork = documents.length > 0
  const canExport = hasWork && !hasReadFailed
  useEffect(() => void loadMyWork().then(() => setLoaded(true)), [])
  useEffect(() => void (isListShown && fetchCatalogue(workspace)), [workspace, isListShown])
  return (
    <div className="work-page">
      <PageBar section="My work">
        <AppearanceButton />
      </PageBar>
      <main>
        <div>
          <header>
            <h1 tabIndex={-1}>My work</h1>
            <button type="button" className="btn" onClick={openFileAction(workspace).run}>
              <FileUp size={18} aria-hidden /> Import
            </button>
            <button type="button" className="btn" disabled={!canExport} onClick={() => exportAll(workspace)}>
              <FileDown size={18} aria-hidden /> Export all
            </button>
            <a className="primary" href={stockLink(DESIGN_SCENARIO)}>
              <Plus size={18} aria-hidden /> New design
            </a>
          </header>
          {canExport && <Backup editedMs={documents[0]!.editedMs} />}
          {damaged.length > 0 && <DamagedRecords damaged={damaged} />}
          {(isLoaded || hasWork) && <DocumentList />}
        </div>
        {isListShown && <SetListEditor />}
      </main>
      <Notice />
    </div>
  )
}

function DamagedRecords({ damaged }: { readonly damaged: readonly Damaged[] }) {
  const workspace = useWorkspace()
  const [isDownloaded, setDownloaded] = useState(false)
  const save = (): void => {
    download(workspace, 'netsplit-unreadable.json', toWorkFile(damaged.map(({ unreadable }) => unreadable)))
    setDownloaded(true)
  }
  const remove = (): void => {
    for (const { id } of damaged) library.write({ type: 'remove', id })
  }
  return (
    <section className="work-alert" aria-label="Unreadable records">
      <p>{`${pluralize(damaged.length, 'saved record')} cannot be read.`}</p>
      <button type="button" className="btn framed" onClick={save}>
        Download
      </button>
      {isDownloaded && (
        <button type="button" className="btn" onClick={remove}>
          Delete
        </button>
      )}
    </section>
  )
}
