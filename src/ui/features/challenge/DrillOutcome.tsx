// Shows a drill's result in place of the "What clients saw" panel. That panel's metrics include the warm-up and omit
// pending requests, so those metrics would differ from the scorecard.

import type { RequirementScore } from '../../../kit/challenge/score.ts'
import { ResultMark } from '../panels/Result.tsx'
import './challenge.css'

export function DrillOutcome({ requirement }: { readonly requirement: RequirementScore }) {
  const { status, measured, required, method } = requirement
  return (
    <section className="sandbox-outcome drill-outcome" aria-labelledby="drill-outcome">
      <h2 id="drill-outcome">What the drill measured</h2>
      <p className="drill-figure">
        <ResultMark isGood={status === 'passed'} label={`${status}:`} />{' '}
        {measured?.text ?? 'No request succeeded'}
      </p>
      <p>{`Target: ${required?.text}.`}</p>
      <p className="soft">{`${method} Counts below stop at the playhead.`}</p>
    </section>
  )
}
