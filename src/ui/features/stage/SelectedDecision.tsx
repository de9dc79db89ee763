// The selected node's latest unusual decision. It covers the legend, so that it takes no room from the figure.

import { formatSeconds } from '../../base/format.ts'
import { labelProse } from '../../state/nodeLabels.ts'
import { frameOfSide } from '../../state/sides.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'

export function SelectedDecision() {
  const id = useViewPart(({ selection }) => (selection?.kind === 'node' ? selection.id : null))
  const isCompared = useViewPart(({ selection }) => selection?.isCompared)
  const nodes = useLabPart((state) => (id === null ? null : frameOfSide(state, isCompared).cluster.nodes))
  const { lab } = useWorkspace()
  const decision = nodes?.find((each) => each.id === id)?.decision
  return (
    <div className="stage-decision" aria-live="polite">
      {decision && (
        <p>
          <b>{`At ${formatSeconds(decision.atUs)}:`}</b> {labelProse(lab.getState(), decision.text)}
        </p>
      )}
    </div>
  )
}
