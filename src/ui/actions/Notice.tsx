// The status message that reports the result of the latest action.

import { useEffect } from 'react'
import { useViewPart, useWorkspace } from '../state/workspace.ts'

export function Notice() {
  const notice = useViewPart((view) => view.notice)
  return (
    <output className="notice" data-empty={notice === '' || undefined}>
      {notice}
    </output>
  )
}

/** Clears each notice once the user has had time to read it. */
export function useFadingNotice(): void {
  const { view } = useWorkspace()
  const notice = useViewPart((state) => state.notice)
  useEffect(() => {
    if (notice === '') return
    const timer = setTimeout(() => view.set({ notice: '' }), 3000 + 40 * notice.length)
    return () => clearTimeout(timer)
  }, [view, notice])
}
