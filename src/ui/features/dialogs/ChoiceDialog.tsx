// A dialog for a command that takes a set of nodes: the user selects the nodes, then submits the command.

import { useState } from 'react'
import { Checkbox, CheckboxGroup, Label } from 'react-aria-components'
import type { MenuItem } from '../../../lab/run/frame.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { inject } from '../../actions/faults.ts'
import { useWorkspace } from '../../state/workspace.ts'

export function ChoiceDialog({ item: { title, command, choice } }: { readonly item: MenuItem }) {
  const workspace = useWorkspace()
  const [ticked, setTicked] = useState<string[] | null>(null)
  if (command.kind !== 'tell' || choice === undefined) return null
  const { field, label, help, among } = choice
  const before = command.order[field] as readonly string[]
  const chosen = among.filter((id) => (ticked ?? before).includes(id))
  const isSame = among.every((id) => chosen.includes(id) === before.includes(id))
  const give = (): void => {
    workspace.view.set({ dialog: null })
    inject(workspace, { ...command, order: { ...command.order, [field]: chosen } })
  }
  return (
    <DialogFrame title={title} kind="small">
      <CheckboxGroup className="checks" value={chosen} onChange={setTicked}>
        <Label>{label}</Label>
        <div className="row-of-buttons">
          {among.map((id) => (
            <Checkbox key={id} value={id} className="check">
              <i className="check-box" />
              {id}
            </Checkbox>
          ))}
        </div>
      </CheckboxGroup>
      <p className="soft scope">{chosen.length === 0 ? 'Choose at least one.' : help}</p>
      <div className="acts">
        <button type="button" className="primary" disabled={isSame || chosen.length === 0} onClick={give}>
          Change
        </button>
      </div>
    </DialogFrame>
  )
}
