// The "why not" questions available at the playhead: those about the selected node, or the most relevant ones if no
// node is selected. Fetched only while paused, and cleared during playback so that none are stale.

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
