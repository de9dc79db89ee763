// The current position in a set list (a playlist of stories), used to advance to the next story when one ends. The rest
// of the set list code is loaded separately.

import { createStore } from '../../base/store.ts'

export interface Place {
  /** The zero-based position in the set list. */
  readonly at: number
  readonly count: number
  readonly nextTitle: string | null
  readonly go: (at: number) => Promise<void>
}

/** `place` is null outside a set list. `isTurning` is true while another story of the list is being opened. */
export const setListPosition = createStore({ place: null as Place | null, isTurning: false })

/** Goes to the next or previous story. Returns null if there is none. */
export function goToAdjacentStory(step: 1 | -1): Promise<void> | null {
  const { place } = setListPosition.get()
  if (place === null) return null
  const at = place.at + step
  return at < 0 || at >= place.count ? null : place.go(at)
}

export function placeText({ at, count }: Place): string {
  return `${at + 1} of ${count}`
}
