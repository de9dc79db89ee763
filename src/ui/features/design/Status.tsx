// Status messages for the whole design: why it cannot run, whether only a scaled-down slice is simulated, its grammar
// version, and the faults in its run.

import type { ReactNode } from 'react'
import { pluralize } from '../../../kit/system/words.ts'
import { changeRun } from '../../actions/playback.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { Upgrade } from '../build/Upgrade.tsx'
import { useEditor, useEditorPart } from './useEditor.ts'

export function Problem({
  isTextOpen,
  onOpenText,
}: {
  readonly isTextOpen: boolean
  readonly onOpenText: () => void
}) {
  const editor = useEditor()
  const hasDraft = useViewPart((view) => view.draft !== null)
  const problem = useEditorPart((state) => (hasDraft ? state.problem : null))
  const where = useEditorPart(({ text, isParsed }) =>
    isParsed ? 'This design cannot run yet.' : `Line ${text.slice(0, problem?.from).split('\n').length}:`,
  )
  const isParsed = useEditorPart((state) => state.isParsed)
  const { suggestion } = problem ?? {}
  return (
    <div className="design-problem" data-empty={problem === null || undefined}>
      <p id="design-problem" role="status">
        {problem !== null && `${where} ${problem.error}`}
      </p>
      {suggestion !== undefined && (
        <button
          type="button"
          className="btn framed"
          title={suggestion}
          onClick={() => editor.write(suggestion, 'Apply the suggested fix')}
        >
          Apply the suggested fix
        </button>
      )}
      {problem !== null && !isParsed && !isTextOpen && (
        <button type="button" className="btn framed" onClick={onOpenText}>
          Show the text
        </button>
      )}
    </div>
  )
}

export function Status({ children }: { readonly children?: ReactNode }) {
  const workspace = useWorkspace()
  const slice = useEditorPart(({ model }) => model?.slice?.label)
  const actions = useLabPart(({ run }) => run.interventions.length)
  const clear = () => changeRun(workspace, () => workspace.lab.setInterventions([]))
  return (
    <div className="design-status">
      {slice !== undefined && <p className="design-slice">{slice}</p>}
      {actions > 0 && (
        <p>
          {`This run replays ${pluralize(actions, 'action')} from the sandbox. `}
          <button type="button" className="btn framed" onClick={clear}>
            Run without faults
          </button>
        </p>
      )}
      {children}
      <Upgrade isOpen />
    </div>
  )
}
