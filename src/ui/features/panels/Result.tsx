// A check mark or cross, alone or with the result of a prediction.

import { Check, X } from 'lucide-react'
import type { PredictionResult } from '../../state/prediction.ts'
import './result.css'

/** Pass `label` for screen readers when no adjacent text conveys the result. */
export function ResultMark({ isGood, label }: { readonly isGood: boolean; readonly label?: string }) {
  const Icon = isGood ? Check : X
  return (
    <span className="result-mark" data-good={isGood}>
      <Icon size={14} strokeWidth={3} aria-hidden />
      {label !== undefined && <span className="vh">{`${label} `}</span>}
    </span>
  )
}

export function PredictionVerdict({
  result,
  showsQuestion = false,
}: {
  readonly result: PredictionResult
  readonly showsQuestion?: boolean
}) {
  const { isRight, chosen, answer, feedback } = result
  return (
    <p className="result prediction-result" data-good={isRight}>
      <ResultMark isGood={isRight} />
      <span>
        {showsQuestion && <small>{`${result.question} `}</small>}
        <b>{isRight ? 'Correct.' : 'Not quite.'}</b> You predicted “{chosen}”.{' '}
        <small>
          {!showsQuestion && feedback}
          {!isRight && ` The answer is “${answer}”.`}
        </small>
      </span>
    </p>
  )
}
