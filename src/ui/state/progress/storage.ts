// Persists progress in localStorage, shared by all tabs. If storage is blocked, progress lasts until the page closes.

import { createStore } from '../../base/store.ts'
import { EMPTY_PROGRESS, type Progress, parse, serialize } from './progress.ts'

const KEY = 'netsplit.progress'

interface StoredProgress {
  readonly progress: Progress
  /** Whether the browser is persisting the progress. */
  readonly isKept: boolean
}

export const progressStore = createStore<StoredProgress>(load(EMPTY_PROGRESS))

window.addEventListener('storage', ({ key }) => {
  if (key === KEY || key === null) progressStore.set(load(progressStore.get().progress))
})

/**
 * Applies `how` to the progress and saves the result. Re-reads the progress from storage first, because another tab may
 * have changed it.
 */
export function updateProgress(how: (progress: Progress) => Progress): void {
  const before = progressStore.get()
  const progress = how(before.isKept ? load(before.progress).progress : before.progress)
  progressStore.set({ progress, isKept: store(progress) })
}

/** Loads the saved progress. Falls back to the in-memory progress, `unkept`, if storage cannot be read. */
function load(unkept: Progress): StoredProgress {
  try {
    return { progress: parse(localStorage.getItem(KEY) ?? '') ?? EMPTY_PROGRESS, isKept: true }
  } catch {
    return { progress: unkept, isKept: false }
  }
}

function store(progress: Progress): boolean {
  try {
    localStorage.setItem(KEY, serialize(progress))
    return true
  } catch {
    return false
  }
}
