// The bars under the header that concern saved work: a read or write that failed, and earlier work on the run that was opened.

import { X } from 'lucide-react'
import { useState } from 'react'
import { download } from '../../actions/files.ts'
import { useStore } from '../../base/store.ts'
import { goTo } from '../../state/history/goTo.ts'
import { routeOf } from '../../state/route.ts'
import { isChallenge } from '../../state/view.ts'
import { bindingStore } from '../../state/work/autosave.ts'
import { documentLink, library } from '../../state/work/myWork.ts'
import { toWorkFile } from '../../state/work/record.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

const FAILURES = {
  full: 'This browser’s storage is full.',
  unavailable: 'This browser does not let the page store data.',
}

/** `needsDocuments` is false on pages that work without the stored documents. */
export function StorageAlert({ needsDocuments }: { readonly needsDocuments: boolean }) {
  const workspace = useWorkspace()
  const { failure, pending, unsaved, hasReadFailed } = useStore(library.store)
  const hasWriteFailed = failure !== null && pending.length > 0
  if (!hasWriteFailed && !(hasReadFailed && needsDocuments)) return null
  return (
    <div className="work-alert" data-failed role="alert">
      <p>
        <b>{hasWriteFailed ? 'Your latest changes are not saved.' : 'Your saved work could not be read.'}</b>{' '}
        {hasWriteFailed && FAILURES[failure]}
      </p>
      {hasWriteFailed && unsaved.length > 0 && (
        <button
          type="button"
          className="primary"
          onClick={() => download(workspace, 'netsplit-unsaved.json', toWorkFile(unsaved))}
        >
          Download them
        </button>
      )}
      <button type="button" className={hasWriteFailed ? 'btn' : 'primary'} onClick={retry}>
        Try again
      </button>
    </div>
  )
}

async function retry(): Promise<void> {
  await Promise.all([library.load(), library.flush()])
  const route = routeOf(location.hash)
  // The address still names the document that could not be opened.
  if (route.page === 'work' && route.id !== null) goTo(location.hash)
}

/** A challenge or a candidate's link always opens as it was given, so work on it would otherwise seem lost. */
export function EarlierWork() {
  const { documents } = useStore(library.store)
  const { binding } = useStore(bindingStore)
  const session = useLabPart((state) => (state.isHanded || isChallenge(state) ? state.session : null))
  const [dismissed, setDismissed] = useState<number | null>(null)
  if (binding?.session !== session || binding.document.revision !== null || session === dismissed) return null
  const earlier = documents.find(({ origin }) => origin === binding.document.origin)
  if (earlier === undefined) return null
  return (
    <section className="work-alert" aria-label="Earlier work">
      <p>You have worked on this before.</p>
      <a className="primary" href={documentLink(earlier.id)}>
        Continue where you left off
      </a>
      <button type="button" className="icon" aria-label="Dismiss" onClick={() => setDismissed(session)}>
        <X size={16} aria-hidden />
      </button>
    </section>
  )
}
