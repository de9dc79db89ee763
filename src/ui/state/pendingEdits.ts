// An editor turns a gesture into several calls to the lab. Opening something else waits for them, so that an edit is
// neither lost nor applied to the next document. Leaving the page asks first.

import { createStore } from '../base/store.ts'

type EditorName = 'design' | 'cluster' | 'story'

const editors = new Map<EditorName, () => Promise<unknown>>()

/** The number of edits that the user has made and the lab has not confirmed. */
export const pendingEdits = createStore({ count: 0 })

export function registerEditor(name: EditorName, finish: () => Promise<unknown>): void {
  editors.set(name, finish)
}

export async function finishEdits(): Promise<void> {
  await Promise.allSettled([...editors.values()].map((finish) => finish()))
}

/** Counts an edit as pending until its promise settles. */
export function trackEdit<T>(edit: Promise<T>): Promise<T> {
  const add = (change: number): void => pendingEdits.set({ count: pendingEdits.get().count + change })
  add(1)
  return edit.finally(() => add(-1))
}
