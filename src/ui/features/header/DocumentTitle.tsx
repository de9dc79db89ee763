// The header's title for the user's own document. Pressing it renames the document.

import { Check, Pencil } from 'lucide-react'
import { useState } from 'react'
import { useStore } from '../../base/store.ts'
import { pendingEdits } from '../../state/pendingEdits.ts'
import { keepAs, useOpenRecord } from '../../state/work/autosave.ts'
import { library } from '../../state/work/myWork.ts'
import type { WorkRecord } from '../../state/work/schema.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { TitleField } from './TitleField.tsx'

/** `fallback` is the title until the document has been saved. */
export function DocumentTitle({ fallback }: { readonly fallback: string }) {
  const workspace = useWorkspace()
  const record = useOpenRecord()
  const [mode, setMode] = useState<'idle' | 'editing' | 'focused'>('idle')
  const title = record?.title ?? fallback
  return (
    <>
      <h1 className="vh">{title}</h1>
      {mode === 'editing' ? (
        <TitleField
          label="Title"
          title={title}
          onRename={(typed) => keepAs(workspace, typed)}
          onDone={(isByKey) => setMode(isByKey ? 'focused' : 'idle')}
        />
      ) : (
        <button
          type="button"
          className="btn document-title"
          aria-label={`Rename: ${title}`}
          // biome-ignore lint/a11y/noAutofocus: the field that had the focus is gone
          autoFocus={mode === 'focused'}
          onClick={() => setMode('editing')}
        >
          <span>{title}</span> <Pencil size={14} aria-hidden />
        </button>
      )}
      {record && <SaveStatus record={record} />}
    </>
  )
}

function SaveStatus({ record }: { readonly record: WorkRecord }) {
  const { failure, unsaved } = useStore(library.store)
  const isSaved = useStore(pendingEdits).count === 0 && !unsaved.includes(record)
  if (!isSaved && failure !== null) return null
  return (
    <span className="bar-progress page-label save-status" data-saved={isSaved}>
      {isSaved && <Check size={14} aria-hidden />} {isSaved ? 'Saved' : 'Saving…'}
    </span>
  )
}
