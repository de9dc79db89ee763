// This tab's view of My work: the stored records, with the writes that have not been committed yet applied on top. A
// write that fails stays in that list, so it can still be opened, exported and retried.

import { createStore } from '../../base/store.ts'
import { applyChange, type Change, enqueue, findTarget, isRecord, type Stored } from './change.ts'
import type { ProgressListener } from './database.ts'
import { createId, createRecord, type Damaged } from './record.ts'
import type { Content, WorkRecord } from './schema.ts'

/** The version of a document that an editor has open. The revision is null until the first save. */
export interface DocumentRef {
  readonly id: string
  readonly revision: string | null
}

export type StorageFailure = 'full' | 'unavailable'

export interface LibraryState {
  /** Most recently edited first. */
  readonly documents: readonly WorkRecord[]
  readonly damaged: readonly Damaged[]
  readonly unsaved: readonly WorkRecord[]
  /** The writes that have not been committed. */
  readonly pending: readonly Change[]
  /** Why the latest write failed, or null if every write has succeeded. */
  readonly failure: StorageFailure | null
  /** True if storage could not be read, so that `documents` may be incomplete. */
  readonly hasReadFailed: boolean
  /** The latest copy that this tab made because another tab had changed the same document. */
  readonly conflictCopy: WorkRecord | null
}

/** A lesson needs no storage, so the first load leaves it out. */
const loadDatabase = () => import('./database.ts')

export function classifyFailure(error: unknown): StorageFailure {
  return (error as Error | null)?.name === 'QuotaExceededError' ? 'full' : 'unavailable'
}

export class Library {
  readonly store = createStore<LibraryState>({
    documents: [],
    damaged: [],
    unsaved: [],
    pending: [],
    failure: null,
    hasReadFailed: false,
    conflictCopy: null,
  })
  /** Called with the id of each record that this tab has written, or with null after it has written many. */
  onWrite: (id: string | null) => void = () => {}
  private stored = new Map<string, Stored>()
  /** The writes of the current attempt that have not succeeded, and those made since it began. */
  private writing: readonly Change[] = []
  private waiting: readonly Change[] = []
  private queue: Promise<unknown> = Promise.resolve()
  private importCount = 0

  get pending(): readonly Change[] {
    return [...this.writing, ...this.waiting]
  }

  get isWriting(): boolean {
    return this.pending.length > 0 || this.importCount > 0
  }

  /** Reads every record. Never rejects: see `hasReadFailed`. */
  load(): Promise<void> {
    return this.inTurn(async () => {
      const all = await loadDatabase()
        .then(({ readAll }) => readAll())
        .catch(() => null)
      if (all !== null) this.stored = new Map(all.map((stored) => [stored.id, stored]))
      this.store.set({ hasReadFailed: all === null })
    })
  }

  /** Reads a record that another tab has written. */
  refresh(id: string): Promise<void> {
    return this.inTurn(async () =>
      this.remember(
        id,
        await loadDatabase()
          .then(({ readOne }) => readOne(id))
          .catch(() => this.stored.get(id)),
      ),
    )
  }

  find({ id, revision }: DocumentRef): WorkRecord | undefined {
    const { documents } = this.store.get()
    return documents.find((each) => each.revision === revision) ?? documents.find((each) => each.id === id)
  }

  /** Saves an edit of the version `base`, and returns the new version. */
  save(base: DocumentRef, defaultTitle: string, content: Content, origin?: string): DocumentRef {
    const id = this.find(base)?.id ?? base.id
    const title = this.findFreeTitle(defaultTitle, id)
    const record = { ...createRecord(title, content), id, defaultTitle, ...(origin && { origin }) }
    this.write({ type: 'save', id, record, baseRevision: base.revision })
    return { id, revision: record.revision }
  }

  /** Adds a record, under a new id if its own is in use. */
  add(given: WorkRecord): WorkRecord {
    const isTaken =
      this.find(given) !== undefined || this.store.get().damaged.some(({ id }) => id === given.id)
    const record = isTaken ? { ...given, id: createId(), revision: createId() } : given
    this.write({ type: 'save', id: record.id, record, baseRevision: null })
    return record
  }

  duplicate({ id, title, content }: WorkRecord): WorkRecord {
    return this.add(createRecord(this.findFreeTitle(`${title} (copy)`, id), content))
  }

  write(change: Change): void {
    this.waiting = enqueue(this.waiting, change)
    this.publish()
    void this.flush()
  }

  /** Attempts every pending write. A failure holds up only the later writes of the same document. */
  flush(): Promise<void> {
    return this.inTurn(async () => {
      this.writing = this.waiting
      this.waiting = []
      let failure: LibraryState['failure'] = null
      const failedIds = new Set<string>()
      for (const change of this.writing) {
        if (failedIds.has(change.id) && change.type !== 'remove') continue
        try {
          await this.commit(change)
        } catch (error) {
          failedIds.add(change.id)
          failure = classifyFailure(error)
        }
      }
      this.waiting = this.pending.reduce(enqueue, [])
      this.writing = []
      this.store.set({ failure })
    })
  }

  /** Attempts every pending write, and resolves to whether this document is then in storage. */
  async confirm(document: DocumentRef): Promise<boolean> {
    await this.flush()
    const record = this.find(document)
    return record !== undefined && !this.store.get().unsaved.includes(record)
  }

  /**
   * Stores what `select` returns for the existing records, in one transaction. Unlike other writes, these are listed
   * only once they are committed, and a failure rejects.
   */
  async addAll(
    select: (existing: readonly Stored[]) => readonly Stored[],
    onProgress: ProgressListener,
  ): Promise<readonly Stored[]> {
    this.importCount++
    return this.inTurn(async () => {
      const { addAll } = await loadDatabase()
      const added = await addAll((stored) => select([...stored, ...this.store.get().unsaved]), onProgress)
      for (const each of added) this.stored.set(each.id, each)
      this.onWrite(null)
      return added
    }).finally(() => this.importCount--)
  }

  private async commit(change: Change): Promise<void> {
    const { update } = await loadDatabase()
    const id = findTarget(change, this.stored.values())
    const next = await update(id, (stored) => applyChange(change, stored))
    this.remember(next?.id ?? id, next)
    this.writing = this.writing.filter((each) => each !== change)
    this.onWrite(next?.id ?? id)
    if (isRecord(next) && next.id !== id) this.store.set({ conflictCopy: next })
  }

  private remember(id: string, stored: Stored | undefined): void {
    if (stored === undefined) this.stored.delete(id)
    else this.stored.set(id, stored)
  }

  private inTurn<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task).finally(() => this.publish())
    this.queue = result.catch(() => {})
    return result
  }

  private publish(): void {
    const { pending } = this
    const all = new Map(this.stored)
    for (const change of pending) {
      const id = findTarget(change, all.values())
      const next = applyChange(change, all.get(id))
      if (next === undefined) all.delete(id)
      else all.set(next.id, next)
    }
    const documents = [...all.values()].filter(isRecord).sort((a, b) => b.editedMs - a.editedMs)
    this.store.set({
      documents,
      pending,
      damaged: [...all.values()].flatMap((stored) => (isRecord(stored) ? [] : stored)),
      unsaved: documents.filter((record) => record !== this.stored.get(record.id)),
    })
  }

  private findFreeTitle(wanted: string, ownId: string): string {
    const taken = new Set(this.store.get().documents.flatMap(({ id, title }) => (id === ownId ? [] : title)))
    let title = wanted
    for (let number = 2; taken.has(title); number++) title = `${wanted} ${number}`
    return title
  }
}
