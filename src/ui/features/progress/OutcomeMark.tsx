// A small icon for the outcome of a completed lesson, with a label for screen readers.

import type { Outcome } from '../../state/progress/progress.ts'

const SHAPES: Readonly<Record<Outcome, string>> = {
  right: 'M2 6.5L5 9.5L10 3',
  wrong: 'M2.5 2.5L9.5 9.5M9.5 2.5L2.5 9.5',
  played: 'M6 5.9V6.1',
}

export const OUTCOME_LABELS: Readonly<Record<Outcome, string>> = {
  right: 'predicted right',
  wrong: 'predicted wrong',
  played: 'played',
}

/** Set `isSaid` if a visible label is already next to the icon. */
export function OutcomeMark({ outcome, isSaid = false }: { outcome: Outcome; isSaid?: boolean }) {
  return (
    <>
      <svg className="outcome" data-outcome={outcome} viewBox="0 0 12 12" aria-hidden>
        <path d={SHAPES[outcome]} />
      </svg>
      {!isSaid && <span className="vh">{OUTCOME_LABELS[outcome]}: </span>}
    </>
  )
}
