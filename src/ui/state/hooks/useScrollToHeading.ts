// Scrolls to the heading identified in the URL.

import { useEffect } from 'react'

/** Scrolls to and focuses the heading with this `id` once `isThere` is true. Does nothing if `id` is null. */
export function useScrollToHeading(id: string | null, isThere = true): void {
  useEffect(() => {
    if (!isThere || id === null) return
    const heading = document.getElementById(id)
    heading?.scrollIntoView({ block: 'start' })
    heading?.focus({ preventScroll: true })
    // Scroll again after the fonts load, because they change the line breaks and shift the layout.
    void document.fonts.ready.then(() => heading?.scrollIntoView({ block: 'start' }))
  }, [id, isThere])
}
