// Opens and closes the Inspect drawer.

import { setInspecting } from '../../actions/inspect.ts'
import { useViewPart, useWorkspace } from '../../state/workspace.ts'
import './inspectSwitch.css'

export function InspectSwitch() {
  const workspace = useWorkspace()
  const isOn = useViewPart((view) => view.isInspecting)
  return (
    <button
      type="button"
      role="switch"
      aria-checked={isOn}
      className="btn inspect-switch"
      onClick={() => setInspecting(workspace, !isOn)}
    >
      Inspect <i />
    </button>
  )
}
