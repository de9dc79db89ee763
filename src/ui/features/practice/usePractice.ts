// What can be practised on the run on show. It is the same for every moment of a run, so it is asked once for each run.

import { useEffect, useState } from 'react'
import type { PracticePicture } from '../../../lab/session/practice/picture.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'

/** Null until the lab has answered for the first time. */
export function usePractice(): PracticePicture | null {
  const { lab } = useWorkspace()
  const { run, task } = useLab()
  const [picture, setPicture] = useState<PracticePicture | null>(null)

  // Another run, or another task, has another answer.
  useEffect(() => {
    let isStale = false
    void lab.practice().then((found) => {
      if (!isStale) setPicture(found)
    })
    return () => {
      isStale = true
    }
  }, [lab, run, task])
  return picture
}
