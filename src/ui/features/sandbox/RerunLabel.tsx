// Names the rerun that is on screen, and leads back to the user's own run.

import { ArrowLeft } from 'lucide-react'
import { changeRun } from '../../actions/playback.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'

/** The row that had the focus is gone, and the label may be scrolled out of view. */
function takeFocus(element: HTMLElement | null): void {
  element?.focus()
}

export function RerunLabel() {
  const workspace = useWorkspace()
  const rerun = useLabPart(({ branches }) => branches.find(({ isCurrent, isRerun }) => isCurrent && isRerun))
  if (rerun === undefined) return null
  const leave = (): void => {
    changeRun(workspace, () => workspace.lab.branch(rerun.parent!))
    // The pressed button disappears.
    document.querySelector<HTMLElement>('.sandbox-tools button')?.focus()
  }
  return (
    <section key={rerun.id} className="rerun-label" aria-label="Rerun" tabIndex={-1} ref={takeFocus}>
      <p>
        <span className="soft">Rerun</span> <b>{rerun.name}</b>
      </p>
      <button type="button" className="btn framed" onClick={leave}>
        <ArrowLeft size={16} aria-hidden /> Back to your run
      </button>
    </section>
  )
}
