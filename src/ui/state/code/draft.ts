// The user's draft of each exercise. It is saved on every edit, and other tabs follow it.

import { createStore, type Store } from '../../base/store.ts'

const KEY = 'netsplit.draft.v1.'
const PROBE_KEY = 'netsplit.probe'

export interface Draft extends Store<{ readonly source: string; readonly isSaved: boolean }> {
  edit(source: string): void
}

export function openDraft(exercise: string, starter: string): Draft {
  const key = KEY + exercise
  const store = createStore({ source: starter, isSaved: false })
  const access = (operation: () => void) => {
    try {
      operation()
      store.set({ isSaved: true })
    } catch {
      store.set({ isSaved: false })
    }
  }
  const load = () => {
    store.set({ source: localStorage.getItem(key) ?? store.get().source })
    localStorage.setItem(PROBE_KEY, '')
    localStorage.removeItem(PROBE_KEY)
  }
  // An unsaved draft exists only here, so another tab must not replace it.
  const follow = () => store.get().isSaved && access(load)
  access(load)
  window.addEventListener('storage', (event) => event.key === key && follow())
  // A page in the back/forward cache misses storage events.
  addEventListener('pageshow', follow)
  return {
    ...store,
    edit(source) {
      store.set({ source })
      access(() => localStorage.setItem(key, source))
    },
  }
}
