// Parts of the page that are loaded apart: each when it is first asked for, or once the page has been at rest for a
// moment. From then on nothing is asked of the network, and everything works without one. Whose browser saves data gets
// no more than is asked for.

import { lazy } from 'react'
import { createStore, useStore } from './store.ts'

const AT_REST_MS = 1500
const parts: (() => Promise<unknown>)[] = []
const rest = createStore({ isReached: false })

/** As `lazy`, and fetched ahead. */
export const later: typeof lazy = (load) => {
  parts.push(load)
  return lazy(load)
}

/** Gives a function that calls it off. A part that does not come is asked for again when it is needed. */
export function fetchAtRest(fetchMore: () => void): () => void {
  const timer = setTimeout(() => {
    if (!savesData()) {
      for (const load of parts) load().catch(() => {})
      fetchMore()
    }
    rest.set({ isReached: true })
  }, AT_REST_MS)
  return () => clearTimeout(timer)
}

function savesData(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean } }
  return connection?.saveData === true
}

/** For what is added to the page once it may be fetched, and is not worth waiting for. */
export function useAtRest(): boolean {
  return useStore(rest).isReached
}
