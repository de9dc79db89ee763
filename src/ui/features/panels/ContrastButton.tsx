// The scenario's one change, put in, taken out, and put beside: at the end of the story, at the rules, in the palette.

import { besideAction, contrastAction } from '../../actions/contrast.ts'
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

/** Both runs at once, at the same moment. */
export function BesideButton() {
  useLab()
  const action = besideAction(useWorkspace())
  if (action === null) return null
  return (
    <button type="button" className="btn framed" aria-label={action.title} onClick={action.run}>
      Side by side
    </button>
  )
}
