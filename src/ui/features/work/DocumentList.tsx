// The list of documents, with a filter, and each document's actions.

import {
  Code,
  Copy,
  FileDown,
  ListOrdered,
  type LucideIcon,
  Network,
  Pencil,
  Play,
  Presentation,
  Send,
  Trash2,
  Workflow,
} from 'lucide-react'
import { useState } from 'react'
import { pluralize } from '../../../kit/system/words.ts'
import { download } from '../../actions/files.ts'
import { useStore } from '../../base/store.ts'
import { documentLink, library } from '../../state/work/myWork.ts'
import { toWorkFile } from '../../state/work/record.ts'
import type { Content, WorkRecord } from '../../state/work/schema.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { TitleField } from '../header/TitleField.tsx'
import { freezeItemsOf } from '../setList/savedSetLists.ts'
import { TIME_FORMAT } from './timeFormat.ts'

const KINDS: Readonly<Record<Content['kind'], readonly [name: string, Icon: LucideIcon]>> = {
  design: ['Design', Workflow],
  cluster: ['Cluster', Network],
  story: ['Story', Presentation],
  handIn: ['Hand-in', Send],
  answer: ['Answer', Send],
  run: ['Saved run', Play],
  code: ['Code', Code],
  setList: ['Set list', ListOrdered],
}

const PAGE_SIZE = 20
const MIN_FILTERED_COUNT = 8

export function DocumentList() {
  const { documents, pending, hasReadFailed } = useStore(library.store)
  const [query, setQuery] = useState('')
  const [limit, setLimit] = useState(PAGE_SIZE)
  // A deleted document keeps its row, with Undo, until the user leaves the page.
  const [deleted, setDeleted] = useState<readonly WorkRecord[]>([])
  const isGone = (record: WorkRecord): boolean => !documents.some(({ id }) => id === record.id)
  const wanted = query.trim().toLowerCase()
  const found = [...documents, ...deleted.filter(isGone)]
    .filter(({ title, content }) => `${title} ${describe(content)}`.toLowerCase().includes(wanted))
    .sort((a, b) => b.editedMs - a.editedMs)
  const remove = (record: WorkRecord): void => {
    freezeItemsOf(record.id)
    library.write({ type: 'remove', id: record.id })
    setDeleted([record, ...deleted.filter(({ id }) => id !== record.id)])
  }
  return (
    <section aria-label="Documents">
      {(documents.length >= MIN_FILTERED_COUNT || query !== '') && (
        <input
          type="search"
          className="text-input"
          aria-label="Filter the documents"
          placeholder="Filter by title, kind or component"
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      )}
      {found.length === 0 && !hasReadFailed && (
        <p className="soft">
          {wanted
            ? 'No document matches.'
            : 'Designs, clusters, stories and code are saved here as you edit them, in this browser.'}
        </p>
      )}
      <ul className="work-rows">
        {found.slice(0, limit).map((record) => (
          <Row
            key={record.id}
            record={record}
            isDeleted={isGone(record)}
            isPending={pending.some(({ id }) => id === record.id)}
            onDelete={() => remove(record)}
          />
        ))}
      </ul>
      {found.length > limit && (
        <button type="button" className="btn framed" onClick={() => setLimit(found.length)}>
          {`Show all ${found.length}`}
        </button>
      )}
    </section>
  )
}

function describe(content: Content): string {
  const [name] = KINDS[content.kind]
  if ('interview' in content)
    return `Mock interview · ${content.interview.phase === 'debrief' ? 'debrief' : 'in progress'}`
  if (content.kind === 'code') return `${name} · ${pluralize(content.source.split('\n').length, 'line')}`
  return `${name} · ${content.kind === 'setList' ? pluralize(content.items.length, 'item') : content.about}`
}

interface RowProps {
  readonly record: WorkRecord
  readonly isDeleted: boolean
  readonly isPending: boolean
  readonly onDelete: () => void
}

function Row({ record, isDeleted, isPending, onDelete }: RowProps) {
  const workspace = useWorkspace()
  const [mode, setMode] = useState<'idle' | 'renaming' | 'focused'>('idle')
  const { id, title, content, editedMs } = record
  const [, Icon] = KINDS[content.kind]
  const restore = (): void => {
    library.add(record)
    setMode('focused')
  }
  if (isDeleted)
    return (
      <li>
        <p className="work-name soft" id={`deleted-${id}`}>
          {isPending ? `Deleting “${title}”…` : `Deleted “${title}”`}
        </p>
        <button
          type="button"
          className="btn framed"
          ref={takeFocus}
          aria-describedby={`deleted-${id}`}
          onClick={restore}
        >
          Undo
        </button>
      </li>
    )
  const actions: readonly (readonly [string, LucideIcon, () => unknown])[] = [
    ['Rename', Pencil, () => setMode('renaming')],
    ['Duplicate', Copy, () => library.duplicate(record)],
    ['Export', FileDown, () => download(workspace, `${title}.netsplit.json`, toWorkFile([record]))],
    ['Delete', Trash2, onDelete],
  ]
  return (
    <li>
      <Icon size={20} aria-hidden />
      <div className="work-name">
        {mode === 'renaming' ? (
          <TitleField
            label="Title"
            title={title}
            onRename={(typed) => library.write({ type: 'rename', id, title: typed })}
            onDone={(isByKey) => setMode(isByKey ? 'focused' : 'idle')}
          />
        ) : (
          <a href={documentLink(id)} ref={mode === 'focused' ? takeFocus : null}>
            {title}
          </a>
        )}
        <p className="muted">{`${describe(content)} · ${TIME_FORMAT.format(editedMs)}`}</p>
      </div>
      <div className="work-actions">
        {actions.map(([name, ActionIcon, run]) => (
          <button
            key={name}
            type="button"
            className="btn ic"
            title={name}
            aria-label={`${name}: ${title}`}
            onClick={run}
          >
            <ActionIcon size={16} aria-hidden />
          </button>
        ))}
      </div>
    </li>
  )
}

/** For an element that replaces the one that had the focus. */
function takeFocus(element: HTMLElement | null): void {
  element?.focus()
}
