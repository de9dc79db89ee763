// The numbered steps of the selected flow, and the controls that add, reorder and remove them.

import { Ellipsis, MousePointerClick, Plus } from 'lucide-react'
import type { Design, Flow } from '../../../../design/design.ts'
import { labelIn } from '../../../../design/edit.ts'
import {
  findSibling,
  listNextHops,
  moveHop,
  removeHop,
  setHopParallel,
} from '../../../../design/flowEdits.ts'
import { labelVisit, startOf } from '../../../../design/visits.ts'
import { ActionsButton } from '../../../actions/Menus.tsx'
import type { Editor } from '../editor.ts'
import { addStep } from '../edits.ts'
import { focusPanel, menuItem, recoverFocus } from '../panelParts.tsx'
import { useEditor, useEditorPart } from '../useEditor.ts'
import { describeHop, hasOrder } from './describeHop.ts'
import { Operation } from './Operation.tsx'

interface Props {
  readonly design: Design
  readonly flow: Flow
}

interface StepProps extends Props {
  readonly index: number
}

export function Steps({ design, flow }: Props) {
  const editor = useEditor()
  const isRecording = useEditorPart((state) => state.isRecording)
  const next = listNextHops(design, flow)
  const listSteps = () =>
    next.map((hop) => {
      const { from, to, fromVisit = 1 } = hop
      const isUsed = flow.hops.some((each) => startOf(each) === startOf(hop) && each.to === to)
      const label = `${labelVisit(labelIn(design, from), fromVisit)} → ${labelIn(design, to)}${isUsed ? ' (again)' : ''}`
      return {
        ...menuItem(label, () => editor.edit(addStep(from, to, false, fromVisit))),
        id: `${startOf(hop)} ${to}`,
      }
    })
  return (
    <div className="design-path">
      <ol className="design-steps" aria-label="Steps">
        {[...flow.hops.keys()].map((index) => (
          <Step key={index} {...{ design, flow, index }} />
        ))}
      </ol>
      <div className="design-buttons">
        {next.length > 0 && (
          <ActionsButton label="Add step" className="btn framed" actions={listSteps}>
            <Plus size={16} aria-hidden /> Add step
          </ActionsButton>
        )}
        <button
          type="button"
          className="btn framed"
          title="Add steps by clicking arrows on the canvas"
          aria-pressed={isRecording}
          onClick={() => editor.selectFlow(flow.name, !isRecording)}
        >
          <MousePointerClick size={16} aria-hidden /> Pick arrows
        </button>
      </div>
    </div>
  )
}

function Step({ design, flow, index }: StepProps) {
  const editor = useEditor()
  const model = useEditorPart((state) => state.model?.flows.find(({ name }) => name === flow.name))
  const step = model?.steps[index]
  return (
    <li>
      <b aria-hidden>{index + 1}</b>
      <p>{describeHop(design, flow, index, model?.roles[index] ?? 'call', step)}</p>
      <ActionsButton
        label={`Change step ${index + 1}`}
        className="btn ic"
        actions={() => listChanges(editor, { design, flow, index })}
      >
        <Ellipsis size={16} aria-hidden />
      </ActionsButton>
      <Operation {...{ design, flow, index, step }} />
    </li>
  )
}

function listChanges(editor: Editor, { design, flow, index }: StepProps) {
  const { from, to, isParallel } = flow.hops[index]!
  const [previous, next] = hasOrder(design, from)
    ? [findSibling(flow, index, -1), findSibling(flow, index, 1)]
    : []
  const title = `Change step ${index + 1}`
  const move = (direction: -1 | 1) => () =>
    editor.edit({ title, apply: (old, name) => moveHop(old, name, index, direction) })
  const toggleParallel = () =>
    editor.edit({ title, apply: (old, name) => setHopParallel(old, name, index, !isParallel) })
  return [
    ...(previous === undefined
      ? []
      : [
          menuItem(`Run ${isParallel ? 'after' : 'in parallel with'} step ${previous + 1}`, toggleParallel),
          menuItem(`Move before step ${previous + 1}`, move(-1)),
        ]),
    ...(next === undefined ? [] : [menuItem(`Move after step ${next + 1}`, move(1))]),
    menuItem('Edit the connection', () => {
      editor.select({ kind: 'link', a: from, b: to })
      setTimeout(focusPanel)
    }),
    menuItem('Remove step', () =>
      editor.edit({ title, apply: (old, name) => removeHop(old, name, index) }).then(recoverFocus),
    ),
  ]
}
