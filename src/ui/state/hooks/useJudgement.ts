// The checker's verdict on the client history up to the playhead. Requested only while paused, because checking can be
// slow.

import { useEffect, useState } from 'react'
import type { Judgement } from '../../../lab/explain/verdicts/judgement.ts'
import { usePlaying } from '../player.ts'
import { useLab, useWorkspace } from '../workspace.ts'

/** The latest judgement, and whether it applies to the current frame. */
export function useJudgement(): { readonly judgement: Judgement | null; readonly isCurrent: boolean } {
  const { lab, player } = useWorkspace()
  const { frame } = useLab()
  const { isPlaying } = usePlaying(player)
  const [found, setFound] = useState<{ readonly of: string; readonly judgement: Judgement } | null>(null)
  const moment = frame.fingerprint

  useEffect(() => {
    if (isPlaying) return
    let isStale = false
    void lab.judge().then((judgement) => {
      if (!isStale) setFound({ of: moment, judgement })
    })
    return () => {
      isStale = true
    }
  }, [lab, moment, isPlaying])
  return { judgement: found?.judgement ?? null, isCurrent: found?.of === moment }
}
