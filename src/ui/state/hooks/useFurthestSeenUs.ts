// The furthest time that the user has reached in this run. The scrub bar draws nothing after that time, to avoid
// revealing the answer to a prediction question.

import { useRef } from 'react'
import { useLabPart, useViewPart } from '../workspace.ts'
import { interventionsKeyOf } from './useChain.ts'

/** Rounds down to a multiple of `stepUs`, and renders only when the result changes. */
export function useFurthestSeenUs(stepUs = 1): number {
  const begun = useViewPart((view) => view.begun)
  const seen = useRef({ past: '', us: 0 })
  return useLabPart(({ frame, run }) => {
    // Reset the furthest time when the interventions change. Further playback only extends the same run, so it causes
    // no reset.
    const past = `${begun} ${interventionsKeyOf(run)}`
    const before = seen.current.past === past ? seen.current.us : 0
    seen.current = { past, us: Math.max(before, frame.atUs) }
    return seen.current.us - (seen.current.us % stepUs)
  })
}
