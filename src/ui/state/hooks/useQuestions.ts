// The "why not" questions available at the playhead: the questions about the selected node, or the most relevant
// questions if no node is selected. They are fetched only while paused, and cleared during playback so that stale
// questions are never shown.

import { useEffect, useState } from 'react'
import type { WhyNotQuestion } from '../../../kit/explain/question.ts'
import { usePlaying } from '../player.ts'
import { useLab, useView, useWorkspace } from '../workspace.ts'

export function useQuestions(): readonly WhyNotQuestion[] {
  const { lab, player } = useWorkspace()
  const { frame } = useLab()
  const { selection } = useView()
  const { isPlaying } = usePlaying(player)
  const node = selection?.kind === 'node' ? selection.id : null
  const [questions, setQuestions] = useState<readonly WhyNotQuestion[]>([])

  // Deliberate extra dependency: refetch when the playhead moves
  useEffect(() => {
    if (isPlaying) return setQuestions([])
    let isStale = false
    void lab.whyNot(node).then((found) => {
      if (!isStale) setQuestions(found)
    })
    return () => {
      isStale = true
    }
  }, [lab, node, frame.fingerprint, frame.atUs, isPlaying])
  return questions
}
