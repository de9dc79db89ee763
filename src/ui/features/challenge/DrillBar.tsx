// The bar shown while the user watches a drill (a grading run). It describes the drill and has a button that returns to
// the design.

import { ArrowLeft } from 'lucide-react'
import { editDesign } from '../../actions/build.ts'
import { useGradedDrill } from '../../state/hooks/useGradedDrill.ts'
import type { WatchedDrill } from '../../state/view.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import './challenge.css'

export function DrillBar({ drill }: { readonly drill: WatchedDrill }) {
  const workspace = useWorkspace()
  const { title, seed, drill: plan } = drill.requirement
  const isGraded = useGradedDrill() !== null
  const failsEarly = useLabPart(
    ({ run: { interventions } }) =>
      drill.requirement.status === 'failed' &&
      interventions.length > 0 &&
      interventions.every(({ atUs }) => atUs > drill.moment.atUs),
  )
  return (
    <section className="drill-bar" aria-label="Drill">
      {/* biome-ignore lint/a11y/noAutofocus: the button that had the focus is gone */}
      <button type="button" className="primary" autoFocus onClick={() => editDesign(workspace)}>
        <ArrowLeft size={18} aria-hidden /> Back to the design
      </button>
      <p>
        <b>{`${title}, seed ${seed}.`}</b>{' '}
        {isGraded ? plan?.text : 'You changed this run, so its grade no longer applies.'}
        {isGraded && drill.followUp && failsEarly && ' This design fails even before that.'}
      </p>
      {drill.followUp && (
        <details>
          <summary>{drill.followUp.question}</summary>
          <b>What to expect:</b> {drill.followUp.expected}
        </details>
      )}
    </section>
  )
}
