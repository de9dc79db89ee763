// The icons that show progress in the course's lists.

import { Circle, CircleCheck, CircleX } from 'lucide-react'
import type { Outcome } from '../../state/progress/progress.ts'

export function DoneMark() {
  return <CircleCheck className="step-mark step-done" size={18} role="img" aria-label="Done:" />
}

/** A wrong prediction completes the lesson too, but its mark shows what to revisit. */
export function LessonMark({ outcome }: { readonly outcome: Outcome | undefined }) {
  if (outcome === undefined) return <Circle className="step-mark" size={18} aria-hidden />
  if (outcome !== 'wrong') return <DoneMark />
  return (
    <CircleX className="step-mark step-missed" size={18} role="img" aria-label="Predicted wrong:">
      <title>Your prediction was wrong</title>
    </CircleX>
  )
}
