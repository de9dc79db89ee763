// Moves focus to a newly mounted element if the focused button was just removed. Screen readers then announce the new
// element, and keyboard navigation continues from there.

import { type RefObject, useEffect } from 'react'

export function useFocusIfLost(place: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    if (document.activeElement === document.body) place.current?.focus({ preventScroll: true })
  }, [place])
}
