// Persists My runs in localStorage, shared by all tabs. If saving fails, the data lasts until the page closes and can
// still be exported.

import { pluralize } from '../../../kit/system/words.ts'
import { createStore } from '../../base/store.ts'
import {
  EMPTY,
  type Entry,
  mergeShelves,
  newId,
  readShelf,
  resolveEdit,
  type Shelf,
  withEntry,
  writeShelf,
} from './shelf.ts'

const KEY = 'netsplit.shelf'
const ADVICE = 'Export My runs before you close this page.'
const REFUSED = `This browser stores nothing for this page. ${ADVICE}`
const FULL = `This browser’s storage is full, so the latest changes are not kept. ${ADVICE}`
const SAVED_NOTICE = 'Kept in this browser, under My runs'

interface StoredShelf {
  readonly shelf: Shelf
  /** The reason why the saved runs could not all be persisted, or null if they were. */
  readonly problem: string | null
}

export const shelfStore = createStore<StoredShelf>(loadShelf())

window.addEventListener('storage', ({ key }) => {
  if (key !== KEY && key !== null) return
  const { shelf, problem } = shelfStore.get()
  shelfStore.set(problem === null ? loadShelf() : { shelf: mergeShelves(shelf, loadShelf().shelf) })
})

export function updateShelf(how: (shelf: Shelf) => Shelf): void {
  const there = loadShelf()
  // Start from the stored shelf if possible, because another tab may have changed it.
  const isCurrent = there.problem === null && shelfStore.get().problem === null
  const shelf = how((isCurrent ? there : shelfStore.get()).shelf)
  // Do not overwrite unreadable data: it may come from a newer version.
  shelfStore.set({ shelf, problem: there.problem ?? store(shelf) })
}

export function idOf(content: string): string | null {
  return shelfStore.get().shelf.entries.find((entry) => entry.content === content)?.id ?? null
}

/** Saves the entry, and returns the notice to show. */
export function saveShelfEntry(
  entry: Omit<Entry, 'id' | 'keptMs'>,
  id = idOf(entry.content) ?? newId(),
): string {
  updateShelf((shelf) => withEntry(shelf, { ...entry, id, keptMs: Date.now() }))
  return shelfStore.get().problem ?? SAVED_NOTICE
}

/**
 * Saves an edit without overwriting changes from another tab. Returns the id of the entry that holds the edit, and a
 * notice.
 */
export function saveEdit(edit: Omit<Entry, 'keptMs'>, baseContent: string): { id: string; notice: string } {
  let entry: Entry = { ...edit, keptMs: Date.now() }
  updateShelf((shelf) => {
    entry = resolveEdit(shelf, entry, baseContent)
    return withEntry(shelf, entry)
  })
  const conflict = `This run was changed in another tab. Both versions are in My runs; this one is “${entry.name}”.`
  return {
    id: entry.id,
    notice: shelfStore.get().problem ?? (entry.id === edit.id ? SAVED_NOTICE : conflict),
  }
}

/** Merges an exported file into the shelf, and returns the notice to show. */
export function importShelf(name: string, text: string): string {
  const read = readShelf(text)
  if (!read.ok) return `${name} cannot be imported: ${read.error}`
  const before = shelfStore.get().shelf.entries.length
  updateShelf((shelf) => mergeShelves(shelf, read.value))
  const { shelf, problem } = shelfStore.get()
  const added = shelf.entries.length - before
  return (
    problem ??
    (added === 0
      ? `All runs of ${name} are in My runs already`
      : `${pluralize(added, 'run')} from ${name} added to My runs`)
  )
}

function loadShelf(): StoredShelf {
  try {
    const read = readShelf(localStorage.getItem(KEY) ?? writeShelf(EMPTY))
    if (read.ok) return { shelf: read.value, problem: null }
    return {
      shelf: EMPTY,
      problem: `The runs saved in this browser cannot be read: ${read.error}. Nothing new is kept. ${ADVICE}`,
    }
  } catch {
    return { shelf: EMPTY, problem: REFUSED }
  }
}

function store(shelf: Shelf): string | null {
  try {
    localStorage.setItem(KEY, writeShelf(shelf))
    return null
  } catch (error) {
    return (error as Error).name === 'QuotaExceededError' ? FULL : REFUSED
  }
}
