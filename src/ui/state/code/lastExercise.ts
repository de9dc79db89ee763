// The exercise that the list of exercises continues with: the one that the user worked on last.

import { stockLink } from '../../../document/links/stockLink.ts'
import { createStore, useStore } from '../../base/store.ts'

const KEY = 'netsplit.exercise'
const last = createStore({ id: load() ?? 'code/echo' })

export function useCodeLink(): string {
  return stockLink(useStore(last).id)
}

export function rememberExercise(id: string): void {
  last.set({ id })
  try {
    localStorage.setItem(KEY, id)
  } catch {
    // The editor already warns about blocked storage.
  }
}

function load(): string | null {
  try {
    return localStorage.getItem(KEY)
  } catch {
    return null
  }
}
