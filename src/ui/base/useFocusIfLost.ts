// Moves the focus to a new view if the focused button was just removed. Screen readers then announce the view, and
// keyboard navigation continues from there.

import { type RefObject, useEffect } from 'react'

let isAfterEnter = false

/** A button can disappear only once the lab has replied. */
const MAX_WATCHED_FRAMES = 120

/** Gives the focus to the side panel if a key press removes the button that had it, and nothing else takes it. */
function watchButton(button: Element, framesLeft = MAX_WATCHED_FRAMES): void {
  if (!button.isConnected && document.activeElement === document.body)
    document.querySelector<HTMLElement>('.lab-side')?.focus({ preventScroll: true })
  else if (framesLeft > 0 && document.activeElement === button)
    requestAnimationFrame(() => watchButton(button, framesLeft - 1))
}

export function useFocusRescue(): void {
  useEffect(() => {
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    const track = (event: Event) => {
      const { target } = event
      const key = event instanceof KeyboardEvent ? event.key : ''
      isAfterEnter = key === 'Enter'
      // A dialog restores the focus itself.
      const isOwn = target instanceof HTMLButtonElement && target.closest('[role=dialog]') === null
      if (isOwn && ['Enter', ' ', 'Escape'].includes(key)) watchButton(target)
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
