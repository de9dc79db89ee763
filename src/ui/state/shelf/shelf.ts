// The data model of My runs (the shelf): saved runs as links, and the draft set list. Browser storage and exported
// files use the same format.

import * as v from 'valibot'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { MAX_STORIES, PageLink, type SetList } from '../setList/setList.ts'

const FORMAT = 'netsplit-shelf'
const VERSION = 1

const EntrySchema = v.object({
  id: v.string(),
  title: v.string(),
  /** A name chosen by the user, shown instead of the title. */
  name: v.optional(v.string()),
  about: v.string(),
  link: PageLink,
  /** Identifies the run regardless of the playhead position, so that a reopened run can be matched to this entry. */
  content: v.string(),
  keptMs: v.number(),
})

/**
 * An item in the draft set list (a playlist of stories). `of` is a scenario id or the id of a saved entry. Editing a
 * saved entry also updates the items that refer to it.
 */
const Pick = v.object({ id: v.string(), of: v.string(), title: v.string(), link: PageLink })
const Schema = v.object({
  entries: v.array(EntrySchema),
  draft: v.object({ title: v.string(), picks: v.pipe(v.array(Pick), v.maxLength(MAX_STORIES)) }),
})

export type Entry = v.InferOutput<typeof EntrySchema>
export type Shelf = v.InferOutput<typeof Schema>
export type Draft = Shelf['draft']

export const EMPTY: Shelf = { entries: [], draft: { title: '', picks: [] } }

export function newId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-')
}

export function nameOf({ name, title }: Entry): string {
  return name || title
}

/**
 * Adds the entry. If an entry with the same id exists, it is replaced, but its user-chosen name is kept. Entries are
 * sorted newest first.
 */
export function withEntry(shelf: Shelf, entry: Entry): Shelf {
  const whole = { ...shelf.entries.find(({ id }) => id === entry.id), ...entry }
  const entries = [whole, ...withoutEntry(shelf, entry.id).entries].sort((a, b) => b.keptMs - a.keptMs)
  const picks = shelf.draft.picks.map((pick) =>
    pick.of === entry.id ? { ...pick, title: nameOf(whole), link: whole.link } : pick,
  )
  return { entries, draft: { ...shelf.draft, picks } }
}

/**
 * Returns the entry to save for an edit that was based on `baseContent`. Normally this is the edited entry itself. If
 * another tab has changed the entry in the meantime, the edit is saved as a separate copy.
 */
export function resolveEdit({ entries }: Shelf, edit: Entry, baseContent: string): Entry {
  const stored = entries.find(({ id }) => id === edit.id)
  if (stored === undefined || [baseContent, edit.content].includes(stored.content)) return edit
  return { ...edit, id: newId(), name: `${stored.name || edit.title} (copy)` }
}

export function withoutEntry(shelf: Shelf, id: string): Shelf {
  return { ...shelf, entries: shelf.entries.filter((entry) => entry.id !== id) }
}

/**
 * Merges two collections of saved runs without overwriting anything. If a run has conflicting versions, both are kept.
 * The draft set list comes from `shelf`, or from `other` if the draft in `shelf` is empty.
 */
export function mergeShelves(shelf: Shelf, other: Shelf): Shelf {
  let all = shelf.draft.picks.length === 0 ? { ...shelf, draft: other.draft } : shelf
  for (const entry of other.entries) {
    if (all.entries.some(({ link }) => link === entry.link)) continue
    all = withEntry(all, all.entries.some(({ id }) => id === entry.id) ? { ...entry, id: newId() } : entry)
  }
  return all
}

export function withItemMoved<T>(list: readonly T[], from: number, to: number): T[] {
  const rest = list.filter((_, at) => at !== from)
  rest.splice(Math.max(0, to), 0, ...list.slice(from, from + 1))
  return rest
}

export function listOf({ draft }: Shelf): SetList {
  return {
    title: draft.title.trim() || 'Set list',
    items: draft.picks.map(({ title, link }) => ({ title, link })),
  }
}

/**
 * Makes `list` the draft set list. An item that matches a saved entry is linked to that entry again, so that the item
 * picks up later edits to the entry.
 */
export function withList(shelf: Shelf, list: SetList): Shelf {
  const picks = list.items.map(({ title, link }) => {
    const of = shelf.entries.find((entry) => entry.link === link)?.id ?? ''
    return { id: newId(), of, title, link }
  })
  return { ...shelf, draft: { title: list.title, picks } }
}

export function writeShelf(shelf: Shelf): string {
  return JSON.stringify({ format: FORMAT, version: VERSION, ...shelf })
}

export function readShelf(text: string): Result<Shelf> {
  let value: { readonly version?: unknown } | null
  try {
    value = JSON.parse(text)
  } catch {
    return { ok: false, error: 'it is cut short or damaged' }
  }
  if (value?.version !== VERSION)
    return {
      ok: false,
      error: `it has version ${quoted(value?.version)}, and this page knows version ${VERSION}`,
    }
  const read = v.safeParse(Schema, value)
  if (read.success) return { ok: true, value: read.output }
  const [issue] = read.issues
  return { ok: false, error: `${v.getDotPath(issue)} is ${quoted(issue.input ?? 'missing')}` }
}
