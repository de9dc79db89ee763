// Status messages for the whole design: why it cannot run, whether only a sample or a slice is simulated, and the
// faults in its run.

import type { ReactNode } from 'react'
import type { Design } from '../../../design/design.ts'
import { isLiveChange } from '../../../lab/run/document/liveCommands.ts'
import { openImport } from '../../actions/openImport.ts'
import { changeRun } from '../../actions/playback.ts'
import { formatSeconds } from '../../base/format.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { ScaleLabel } from '../stage/ScaleLabel.tsx'
import { recoverFocus } from './panelParts.tsx'
import { useEditor, useEditorPart } from './useEditor.ts'

export function Problem() {
  const editor = useEditor()
  const draft = useLabPart((state) => state.draft?.content)
  const draftError = useEditorPart((state) => state.draftError)
  const problem = useEditorPart(({ model }) => model?.problem ?? null)
  const text =
    draftError === null
      ? problem && `This design cannot run yet. ${problem.error}`
      : `The draft in this link cannot be read. ${draftError}`
  const applyFix = (value: Design) =>
    editor.edit({ title: 'Apply the suggested fix', apply: () => ({ ok: true, value }) }).then(recoverFocus)
  return (
    <div className="design-problem" data-empty={text === null || undefined}>
      <p id="design-problem" role="status">
        {text}
      </p>
      {problem?.fix !== undefined && (
        <button type="button" className="btn framed" onClick={() => applyFix(problem.fix!)}>
          Apply the suggested fix
        </button>
      )}
      {draftError !== null && typeof draft === 'string' && (
        <button type="button" className="btn framed" onClick={() => openImport(draft, { isEdit: true })}>
          Show the text
        </button>
      )}
      {text !== null && problem?.fix === undefined && (
        <button type="button" className="btn framed" onClick={() => editor.undo().then(recoverFocus)}>
          Revert the last change
        </button>
      )}
    </div>
  )
}

export function Status({ children }: { readonly children?: ReactNode }) {
  return (
    <div className="design-status">
      <ScaleLabel />
      {children}
    </div>
  )
}

export function useFaultCount(): number {
  return useLabPart(({ run }) => run.interventions.filter((each) => !isLiveChange(each.do)).length)
}

/** Faults replay at their times after an edit restarts the run, until they are removed. */
export function RemoveFaults() {
  const workspace = useWorkspace()
  const clear = () => {
    const { lab } = workspace
    const live = lab.getState().run.interventions.filter((each) => isLiveChange(each.do))
    const kept = live.map(({ isPlanned: _planned, isDisabled: _disabled, title: _title, ...each }) => each)
    return changeRun(workspace, () => lab.setInterventions(kept))
  }
  return (
    <button type="button" className="btn framed" onClick={clear}>
      Run without faults
    </button>
  )
}

/** The properties are those of the latest design. After a rewind, the run may not have all of them yet. */
export function LaterChanges() {
  const { player } = useWorkspace()
  const atUs = useLabPart(
    ({ run, frame }) =>
      run.interventions.findLast((each) => each.do.kind === 'reconfigure' && each.atUs > frame.atUs)?.atUs,
  )
  if (atUs === undefined) return null
  return (
    <button type="button" className="text-button" onClick={() => player.seek({ us: atUs })}>
      {`These values apply from ${formatSeconds(atUs)}`}
    </button>
  )
}
