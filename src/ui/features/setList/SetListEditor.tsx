// The gallery's editor for building a set list from saved runs and built-in lessons.

import { ArrowDown, ArrowUp, X } from 'lucide-react'
import { useRef, useState } from 'react'
import { stockLink } from '../../../document/links/stockLink.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { useStore } from '../../base/store.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { goTo, routeOf } from '../../state/hooks/useRoute.ts'
import { beginTalk } from '../../state/presentation/talk.ts'
import { MAX_STORIES, type SetList, writeSetList } from '../../state/setList/setList.ts'
import { type Draft, listOf, nameOf, newId, withItemMoved } from '../../state/shelf/shelf.ts'
import { shelfStore, updateShelf } from '../../state/shelf/storage.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { SetListLinks } from './SetListLinks.tsx'
import { saveSetList } from './savedSetLists.ts'
import './setList.css'

function edit(how: (draft: Draft) => Partial<Draft>): void {
  updateShelf((shelf) => ({ ...shelf, draft: { ...shelf.draft, ...how(shelf.draft) } }))
}

export function SetListEditor() {
  const { shelf } = useStore(shelfStore)
  const { title, picks } = shelf.draft
  const list = listOf(shelf)
  const heading = useRef<HTMLHeadingElement>(null)
  const remove = (id: string) => {
    edit((draft) => ({ picks: draft.picks.filter((pick) => pick.id !== id) }))
    heading.current?.focus()
  }
  return (
    <section className="set-editor" aria-labelledby="set-title">
      <h3 id="set-title" tabIndex={-1} ref={heading}>
        Set list
      </h3>
      {picks.length === 0 ? (
        <p className="soft">A few stories in order, as one link, for a lecture or an interview.</p>
      ) : (
        <input
          className="text-input"
          aria-label="Title of the set list"
          placeholder="Title of the set list"
          maxLength={100}
          value={title}
          onChange={({ target }) => edit(() => ({ title: target.value }))}
        />
      )}
      <ol className="shelf-rows">
        {picks.map(({ id }, at) => (
          <Row
            key={id}
            title={list.items[at]!.title}
            at={at}
            count={picks.length}
            remove={() => remove(id)}
          />
        ))}
      </ol>
      {picks.length < MAX_STORIES ? (
        <Add />
      ) : (
        <p className="quiet">A set list holds at most {MAX_STORIES} stories.</p>
      )}
      {picks.length > 0 && <SetListActions list={list} />}
    </section>
  )
}

function Row({ title, at, count, remove }: { title: string; at: number; count: number; remove: () => void }) {
  const move = (step: 1 | -1) => () => edit(({ picks }) => ({ picks: withItemMoved(picks, at, at + step) }))
  return (
    <li>
      <span className="data quiet" aria-hidden>
        {at + 1}
      </span>
      <span className="shelf-name">{title}</span>
      <button
        type="button"
        className="icon"
        aria-label={`Move up: ${title}`}
        aria-disabled={at === 0}
        onClick={move(-1)}
      >
        <ArrowUp size={16} aria-hidden />
      </button>
      <button
        type="button"
        className="icon"
        aria-label={`Move down: ${title}`}
        aria-disabled={at === count - 1}
        onClick={move(1)}
      >
        <ArrowDown size={16} aria-hidden />
      </button>
      <button type="button" className="icon" aria-label={`Take out: ${title}`} onClick={remove}>
        <X size={16} aria-hidden />
      </button>
    </li>
  )
}

function Add() {
  const sections = useCatalogue()
  const runs = useStore(shelfStore).shelf.entries.filter(({ link }) => routeOf(link).page === 'lab')
  const groups = [
    {
      label: 'My runs',
      stories: runs.map((entry) => ({ of: entry.id, title: nameOf(entry), link: entry.link })),
    },
    ...sections.map(({ sim, scenarios }) => ({
      label: sim.title,
      stories: scenarios
        .filter(({ id }) => id !== `${sim.id}/own`)
        .map(({ id, title }) => ({ of: id, title, link: stockLink(id) })),
    })),
  ].filter(({ stories }) => stories.length > 0)
  const all = groups.flatMap(({ stories }) => stories)
  const [wanted, setWanted] = useState('')
  const story = all.find(({ of }) => of === wanted) ?? all[0]
  if (story === undefined) return null
  return (
    <div className="set-add">
      <select
        className="text-input"
        aria-label="Story to add"
        value={story.of}
        onChange={({ target }) => setWanted(target.value)}
      >
        {groups.map(({ label, stories }) => (
          <optgroup key={label} label={label}>
            {stories.map(({ of, title }) => (
              <option key={of} value={of}>
                {title}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <button
        type="button"
        className="btn"
        onClick={() => edit(({ picks }) => ({ picks: [...picks, { ...story, id: newId() }] }))}
      >
        Add to the set list
      </button>
    </div>
  )
}

function SetListActions({ list }: { list: SetList }) {
  const { view } = useWorkspace()
  const [shared, setShared] = useState<SetList | null>(null)
  const play = async () => goTo(await writeSetList(list))
  const present = () => {
    beginTalk()
    void play()
  }
  const shelve = async () => view.set({ notice: await saveSetList(list) })
  return (
    <p className="acts">
      <button type="button" className="primary" onClick={play}>
        Play
      </button>
      <button type="button" className="btn" onClick={present}>
        Present
      </button>
      <button type="button" className="btn" onClick={() => setShared(list)}>
        Get links
      </button>
      <button type="button" className="btn" onClick={shelve}>
        Save to My runs
      </button>
      {shared !== null && (
        <DialogFrame title={shared.title} kind="small" onClose={() => setShared(null)}>
          <SetListLinks list={shared} />
        </DialogFrame>
      )}
    </p>
  )
}
