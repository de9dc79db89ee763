// Holds the story while it is being typed. A controlled text field needs its value before the lab replies, so the
// latest edit is held here until the lab confirms it.

import { useState } from 'react'
import type { OwnStory, StoryMoment } from '../../../document/ownStory.ts'
import { registerEditor, trackEdit } from '../../state/pendingEdits.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { EMPTY_STORY } from './edits.ts'

export interface Draft {
  readonly story: OwnStory
  readonly here: StoryMoment
  /**
   * Applies an edit. `title` is its undo label. With `isTyping`, consecutive edits with the same title form one undo
   * step.
   */
  readonly change: (title: string, changed: Partial<OwnStory>, isTyping?: boolean) => void
}

export function useDraft(): Draft {
  const { lab } = useWorkspace()
  const [unsent, setUnsent] = useState<OwnStory | null>(null)
  const kept = useLabPart((state) => state.story)
  const story = unsent ?? kept ?? EMPTY_STORY
  const change: Draft['change'] = (title, changed, isTyping = false) => {
    const next = { ...story, ...changed }
    setUnsent(next)
    const sent = trackEdit(lab.setStory(next, title, isTyping)).then(() =>
      setUnsent((latest) => (latest === next ? null : latest)),
    )
    registerEditor('story', () => sent)
  }
  return { story, here: useLabPart((state) => state.here), change }
}
