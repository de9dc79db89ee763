// Buttons that switch to or from the scenario's variant, or show both runs side by side.

import { contrastAction, sideBySideAction } from '../../actions/contrast.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'

export function ContrastButton() {
  useLab()
  const action = contrastAction(useWorkspace())
  if (action === null) return null
  return (
    <button type="button" className="btn framed" onClick={action.run}>
      {action.title}
    </button>
  )
}

export function SideBySideButton() {
  useLab()
  const action = sideBySideAction(useWorkspace())
  if (action === null) return null
  return (
    <button type="button" className="btn framed" aria-label={action.title} onClick={action.run}>
      Side by side
    </button>
  )
}
