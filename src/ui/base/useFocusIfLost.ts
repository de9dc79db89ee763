// Moves the focus to a new view if the focused button was just removed. Screen readers then announce the view, and
// keyboard navigation continues from there.

import { type RefObject, useEffect } from 'react'

let isAfterEnter = false

export function useEnterTracking(): void {
  useEffect(() => {
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    const track = (event: Event) => {
      isAfterEnter = event instanceof KeyboardEvent && event.key === 'Enter'
    }
    for (const type of ['keydown', 'pointerdown']) addEventListener(type, track, options)
    return () => listeners.abort()
  }, [])
}

/** Use `afterEnter` for a place with a focus ring, which would only distract after a click or a page load. */
export function useFocusIfLost(
  place: RefObject<HTMLElement | null>,
  when: 'always' | 'afterEnter' | 'never' = 'always',
): void {
  useEffect(() => {
    const isWanted = when === 'always' || (when === 'afterEnter' && isAfterEnter)
    if (isWanted && document.activeElement === document.body) place.current?.focus({ preventScroll: true })
  }, [place, when])
}
