// What a write does to a stored record. The same rules apply to this tab's copy and, inside a transaction, to storage.

import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { Damaged } from './record.ts'
import type { WorkRecord } from './schema.ts'

export type Stored = WorkRecord | Damaged

export type Change =
  /** `baseRevision` is the revision that was edited, or null for a new document. */
  | {
      readonly type: 'save'
      readonly id: string
      readonly record: WorkRecord
      readonly baseRevision: string | null
    }
  | { readonly type: 'rename'; readonly id: string; readonly title: string }
  /** `revision` is that of the document that it replaces, if any. */
  | {
      readonly type: 'setAside'
      readonly id: string
      readonly revision?: string
      readonly unreadable: unknown
    }
  | { readonly type: 'remove'; readonly id: string }

export function isRecord(stored: Stored | undefined): stored is WorkRecord {
  return stored !== undefined && 'content' in stored
}

/** A revision identifies its document even after a conflict has moved it to a copy. */
export function findTarget(change: Change, all: Iterable<Stored>): string {
  if (change.type === 'save' && change.baseRevision !== null)
    for (const stored of all)
      if (isRecord(stored) && stored.revision === change.baseRevision) return stored.id
  return change.id
}

/** Returns what to store, or undefined to delete. A save that would overwrite someone else's edit returns a copy. */
export function applyChange(change: Change, stored: Stored | undefined): Stored | undefined {
  if (change.type === 'remove') return undefined
  if (change.type === 'setAside')
    return isRecord(stored) && stored.revision !== change.revision
      ? stored
      : { id: change.id, unreadable: change.unreadable }
  if (change.type === 'rename') return isRecord(stored) ? withTitle(stored, change.title) : stored
  const { record, baseRevision } = change
  if (stored === undefined) return record
  if (!isRecord(stored)) return { ...record, id: record.revision }
  if (stored.revision !== baseRevision && !isSameJson(stored.content, record.content))
    return withTitle({ ...record, id: record.revision }, `${stored.title} (copy)`)
  const saved = { ...record, id: stored.id }
  if (stored.defaultTitle === undefined) return withTitle(saved, stored.title)
  return stored.defaultTitle === record.defaultTitle ? { ...saved, title: stored.title } : saved
}

/** Appends a change to the writes that are waiting. Consecutive saves of one document become one. */
export function enqueue(waiting: readonly Change[], change: Change): readonly Change[] {
  if (change.type === 'remove') return [...waiting.filter(({ id }) => id !== change.id), change]
  const last = waiting.at(-1)
  if (change.type !== 'save' || last?.type !== 'save' || last.record.revision !== change.baseRevision)
    return [...waiting, change]
  return [...waiting.slice(0, -1), { ...last, record: { ...change.record, id: last.id } }]
}

function withTitle({ defaultTitle: _, ...record }: WorkRecord, title: string): WorkRecord {
  return { ...record, title }
}
