// Gives the focus a new place if Enter replaced the view that had it. After a click or a page load, a focus ring
// would only distract.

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

export function useFocusAfterEnter(place: RefObject<HTMLElement | null>, isWanted: boolean): void {
  useEffect(() => {
    if (isWanted && isAfterEnter && document.activeElement === document.body)
      place.current?.focus({ preventScroll: true })
  }, [place, isWanted])
}
