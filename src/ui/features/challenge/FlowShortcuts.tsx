// Buttons that open a flow's steps, because a challenge's requirements push the flows out of sight.

import { useEditor, useEditorPart } from '../design/useEditor.ts'

export function FlowShortcuts() {
  const editor = useEditor()
  const flows = useEditorPart(({ model }) => model?.design.flows)
  const open = (name: string) => {
    editor.selectFlow(name)
    requestAnimationFrame(() => document.querySelector('.design-flow')?.scrollIntoView({ block: 'start' }))
  }
  if (!flows?.length) return null
  return (
    <div className="challenge-flows">
      Edit the steps of
      {flows.map(({ name }) => (
        <button
          key={name}
          type="button"
          className="btn framed"
          aria-label={`Edit the steps of ${name}`}
          onClick={() => open(name)}
        >
          {name}
        </button>
      ))}
    </div>
  )
}
