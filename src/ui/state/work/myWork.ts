// The page's one library of documents: its start-up, its contact with other tabs, and what this tab last worked on.

import { once } from '../../../kit/util/once.ts'
import { createTabList, readTabValue, takeTabValue, writeTabValue } from '../tabStorage.ts'
import type { Change } from './change.ts'
import { Library } from './library.ts'
import type { WorkRecord } from './schema.ts'

export const library = new Library()

/** The ids of the documents that were opened or edited in this tab, most recent last. */
export const recentDocuments = createTabList('netsplit.work.recent')

/** The keys under which earlier releases stored documents in `localStorage`. */
export const EARLIER_KEY = /^netsplit\.(?:shelf$|draft\.v1\.)/
const PENDING_KEY = 'netsplit.work.pending'

export const MY_WORK_LINK = '#/work'
/** Opens the design that the user was editing, or a new one. */
export const DESIGN_LINK = '#/design'

export function documentLink(id: string): string {
  return `${MY_WORK_LINK}/${encodeURIComponent(id)}`
}

/** Returns whether a save was still pending when the page was reloaded. */
export function hasPendingWrites(): boolean {
  return Boolean(readTabValue<Change[]>(PENDING_KEY)?.length)
}

/** Resolves once the documents can be listed. Never rejects. */
export const loadMyWork = once(async (): Promise<void> => {
  const channel = new BroadcastChannel('netsplit.work')
  channel.onmessage = ({ data }: MessageEvent<string | null>) =>
    void (data === null ? library.load() : library.refresh(data))
  library.onWrite = (id) => channel.postMessage(id)
  // A reload aborts open transactions, so pending writes cross it in the tab's storage, which is synchronous. A page
  // that returns from the back/forward cache still has them.
  const takePending = (): readonly Change[] => takeTabValue<Change[]>(PENDING_KEY) ?? []
  addEventListener('pagehide', () => writeTabValue(PENDING_KEY, library.pending))
  addEventListener('pageshow', takePending)
  const loaded = library.load()
  for (const change of takePending()) library.write(change)
  await loaded
  try {
    if (Object.keys(localStorage).some((key) => EARLIER_KEY.test(key)))
      await (await import('./migration.ts')).migrate(library, localStorage)
  } catch {
    // The earlier data stays where it is, and the next start tries again.
  }
})

/** Returns the matching document that this tab used last, or else the one that was edited last. */
export function findRecent(isMatch: (record: WorkRecord) => boolean): WorkRecord | undefined {
  const matches = library.store.get().documents.filter(isMatch)
  const id = recentDocuments.get().items.findLast((recent) => matches.some((record) => record.id === recent))
  return matches.find((record) => record.id === id) ?? matches[0]
}
