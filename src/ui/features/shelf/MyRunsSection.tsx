// The gallery section for the user's own work: a sandbox for each system, My runs, and the set list editor.

import { Pencil, Plus, X } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { SANDBOXES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { download, openFileAction } from '../../actions/files.ts'
import { useStore } from '../../base/store.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { type Entry, nameOf, withEntry, withoutEntry, writeShelf } from '../../state/shelf/shelf.ts'
import { shelfStore, updateShelf } from '../../state/shelf/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { SetListEditor } from '../setList/SetListEditor.tsx'
import './shelf.css'

export function MyRunsSection() {
  const list = useCatalogue()
  const buildable = list.filter(({ sim, scenarios }) =>
    scenarios.some(({ id }) => id === `${sim.id}/sandbox`),
  )
  return (
    <section className="your-own" aria-labelledby="group-own">
      <header>
        <h2 id="group-own" tabIndex={-1}>
          Sandboxes
        </h2>
        <p className="soft">Break a running system, change its cluster, or ask your own question.</p>
      </header>
      <div>
        <nav aria-label="Sandboxes">
          {buildable.map(({ sim }) => (
            <a
              key={sim.id}
              className="btn framed"
              href={stockLink(SANDBOXES.find(({ system }) => system === sim.id)?.id ?? `${sim.id}/sandbox`)}
            >
              <Plus size={14} aria-hidden /> {sim.title}
            </a>
          ))}
        </nav>
        <ShelfList />
        <SetListEditor />
      </div>
    </section>
  )
}

/** The number of saved runs listed before "Show all". More would make the page too long. */
const MAX_COLLAPSED_ENTRIES = 5

function ShelfList() {
  const workspace = useWorkspace()
  const { shelf, problem } = useStore(shelfStore)
  const { entries } = shelf
  const [removed, setRemoved] = useState<readonly Entry[]>([])
  const [isAll, setAll] = useState(false)
  const heading = useRef<HTMLHeadingElement>(null)
  const last = removed.find(({ id }) => entries.every((entry) => entry.id !== id))
  const remove = (entry: Entry) => {
    updateShelf((now) => withoutEntry(now, entry.id))
    setRemoved([entry, ...removed])
  }
  const putBack = (entry: Entry) => {
    updateShelf((now) => withEntry(now, entry))
    setRemoved(removed.filter((other) => other !== entry))
    heading.current?.focus()
  }
  const save = () => download(workspace, 'netsplit-shelf.json', new Blob([writeShelf(shelf)]))
  return (
    <section aria-labelledby="shelf-title">
      <h3 id="shelf-title" tabIndex={-1} ref={heading}>
        My runs
      </h3>
      <p className={problem === null ? 'soft' : 'strong'}>
        {problem ?? 'The clusters and stories you make are kept in this browser.'}
      </p>
      <ul className="shelf-rows">
        {(isAll ? entries : entries.slice(0, MAX_COLLAPSED_ENTRIES)).map((entry) => (
          <Row key={entry.id} entry={entry} remove={() => remove(entry)} />
        ))}
      </ul>
      {last !== undefined && <Removed key={last.id} name={nameOf(last)} undo={() => putBack(last)} />}
      <p className="acts">
        {entries.length > MAX_COLLAPSED_ENTRIES && (
          <button type="button" className="btn" onClick={() => setAll(!isAll)}>
            {isAll ? 'Show fewer' : `Show all ${entries.length}`}
          </button>
        )}
        <button type="button" className="btn" onClick={openFileAction(workspace).run}>
          Import a file
        </button>
        {entries.length + shelf.draft.picks.length > 0 && (
          <button type="button" className="btn" onClick={save}>
            Export My runs
          </button>
        )}
      </p>
    </section>
  )
}

function Removed({ name, undo }: { name: string; undo: () => void }) {
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => button.current?.focus(), [])
  return (
    <p className="acts">
      <span id="shelf-removed">“{name}” was removed.</span>
      <button type="button" className="btn" ref={button} aria-describedby="shelf-removed" onClick={undo}>
        Undo
      </button>
    </p>
  )
}

function Row({ entry, remove }: { entry: Entry; remove: () => void }) {
  const [isRenaming, setRenaming] = useState(false)
  const pencil = useRef<HTMLButtonElement>(null)
  const name = nameOf(entry)
  const rename = (typed: string) => {
    if (typed !== name) updateShelf((shelf) => withEntry(shelf, { ...entry, name: typed.trim() }))
    setRenaming(false)
  }
  const when = new Date(entry.keptMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <li>
      <div className="shelf-name">
        {isRenaming ? (
          <NameField name={name} rename={rename} leave={() => pencil.current?.focus()} />
        ) : (
          <a href={entry.link}>{name}</a>
        )}
        <p className="quiet">
          {entry.about} · {when}
        </p>
      </div>
      <button
        type="button"
        className="icon"
        ref={pencil}
        aria-label={`Rename: ${name}`}
        onClick={() => setRenaming(true)}
      >
        <Pencil size={15} aria-hidden />
      </button>
      <button type="button" className="icon" aria-label={`Remove: ${name}`} onClick={remove}>
        <X size={16} aria-hidden />
      </button>
    </li>
  )
}

/** An inline rename field that commits on blur. */
function NameField({
  name,
  rename,
  leave,
}: {
  name: string
  rename: (name: string) => void
  leave: () => void
}) {
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    field.current?.focus()
    field.current?.select()
  }, [])
  const onKey = (event: React.KeyboardEvent<HTMLInputElement>) => {
    if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return
    if (event.key === 'Escape') event.currentTarget.value = name
    event.preventDefault()
    leave()
  }
  return (
    <input
      ref={field}
      className="text-input"
      aria-label="Name"
      maxLength={100}
      defaultValue={name}
      onKeyDown={onKey}
      onBlur={({ target }) => rename(target.value)}
    />
  )
}
