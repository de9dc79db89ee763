// Reads and writes My work in IndexedDB, one record per document.

import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb'
import { isRecord, type Stored } from './change.ts'
import { parseRecord } from './schema.ts'

const NAME = 'netsplit'
const STORE = 'documents'
/** The number of records between two reports of progress. */
const BATCH_SIZE = 100

type Store = IDBPObjectStore<unknown, [typeof STORE], typeof STORE, 'readonly' | 'readwrite'>

/** A browser may close an idle connection, and an open one blocks upgrades, so each operation opens its own. */
async function withDatabase<T>(use: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const database = await openDB(NAME, 1, { upgrade: (created) => void created.createObjectStore(STORE) })
  return use(database).finally(() => database.close())
}

function toStored(id: string, value: unknown): Stored | undefined {
  if (value === undefined) return undefined
  const record = parseRecord(value)
  return record?.id === id ? record : { id, unreadable: value }
}

function toValue(stored: Stored): unknown {
  return isRecord(stored) ? stored : stored.unreadable
}

async function listStored(store: Store): Promise<Stored[]> {
  const [ids, values] = await Promise.all([store.getAllKeys(), store.getAll()])
  return ids.flatMap((id, index) => toStored(String(id), values[index]) ?? [])
}

export function readAll(): Promise<Stored[]> {
  return withDatabase((database) => listStored(database.transaction(STORE).store))
}

export function readOne(id: string): Promise<Stored | undefined> {
  return withDatabase(async (database) => toStored(id, await database.get(STORE, id)))
}

/** Reads a record and stores what `change` returns, in one transaction. Resolves once that has been committed. */
export function update(
  id: string,
  change: (stored: Stored | undefined) => Stored | undefined,
): Promise<Stored | undefined> {
  return withDatabase(async (database) => {
    const transaction = database.transaction(STORE, 'readwrite')
    const { store, done } = transaction
    const wasReleased = releaseIfCached(transaction)
    const write = async (): Promise<Stored | undefined> => {
      const next = change(toStored(id, await store.get(id)))
      await (next ? store.put(toValue(next), next.id) : store.delete(id))
      return next
    }
    return Promise.all([write(), done]).then(
      ([next]) => next,
      (error) => (wasReleased() ? update(id, change) : Promise.reject(error)),
    )
  })
}

/**
 * WebKit freezes a page in the back/forward cache with its transaction still open, which blocks the next page. The
 * transaction is aborted instead, and repeated if the page returns.
 */
function releaseIfCached(transaction: { abort(): void; readonly done: Promise<void> }): () => boolean {
  let isReleased = false
  const release = ({ persisted }: PageTransitionEvent): void => {
    try {
      if (persisted) transaction.abort()
      isReleased = persisted
    } catch {
      // It is already committing, which needs no more script.
    }
  }
  const stop = () => removeEventListener('pagehide', release)
  addEventListener('pagehide', release)
  transaction.done.then(stop, stop)
  return () => isReleased
}

export type ProgressListener = (doneCount: number, totalCount: number) => void

/** Reads every record and adds those that `select` returns: all of them or none. Resolves once they are committed. */
export function addAll(
  select: (stored: readonly Stored[]) => readonly Stored[],
  onProgress: ProgressListener,
): Promise<readonly Stored[]> {
  return withDatabase(async (database) => {
    const transaction = database.transaction(STORE, 'readwrite', { durability: 'strict' })
    const { store } = transaction
    const write = async (): Promise<readonly Stored[]> => {
      const added = select(await listStored(store))
      for (let start = 0; start < added.length; start += BATCH_SIZE) {
        onProgress(start, added.length)
        const batch = added.slice(start, start + BATCH_SIZE)
        await Promise.all(batch.map(async (each) => store.put(toValue(each), each.id)))
      }
      return added
    }
    const abort = (error: unknown): never => {
      // A failed request aborts its transaction, but an exception does not.
      if (transaction.error === null) transaction.abort()
      throw transaction.error ?? error
    }
    const [added] = await Promise.all([write().catch(abort), transaction.done])
    return added
  })
}
