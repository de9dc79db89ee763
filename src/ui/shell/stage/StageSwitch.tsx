// Which figure stands on the stage, in its corner.

import { STAGE_TITLES, showStage } from '../../commands/stages.ts'
import { useLabPart, useWorkspace } from '../../hooks/workspace.ts'
import { stagesOf } from '../../state/view.ts'
import { useStage } from './StagePlace.tsx'
import './placement.css'

export function StageSwitch() {
  const workspace = useWorkspace()
  const stage = useStage()
  const stages = useLabPart(stagesOf)
  return (
    <fieldset className="choices stage-switch" aria-label="On the stage">
      {stages.map((id) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === stage}
          data-selected={id === stage || undefined}
          onClick={() => showStage(workspace, id)}
        >
          {STAGE_TITLES[id]}
        </button>
      ))}
    </fieldset>
  )
}
