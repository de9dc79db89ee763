// The bottom sheet that lists the actions for a node, link or message tapped on a phone.

import { useEffect, useState } from 'react'
import type { MenuItem } from '../../../lab/run/frame.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { actionsOn } from '../../actions/faults.ts'
import { titleOf } from '../../actions/Menus.tsx'
import type { Selection } from '../../state/view.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'

export function NodeSheet({ target }: { target: Selection }) {
  const workspace = useWorkspace()
  useLab()
  const [items, setItems] = useState<readonly MenuItem[]>([])
  useEffect(() => {
    if (target.kind === 'node') void workspace.lab.menu(target.id, target.isCompared).then(setItems)
  }, [workspace, target])
  return (
    <DialogFrame title={titleOf(workspace, target)} kind="sheet">
      <ul className="sheet-actions">
        {actionsOn(workspace, target, items).map((action) => (
          <li key={action.id}>
            <button
              type="button"
              className="btn"
              disabled={action.why !== null}
              onClick={() => {
                workspace.view.set({ dialog: null })
                action.run()
              }}
            >
              {action.title}
              {action.why !== null && <span className="muted">{action.why}</span>}
            </button>
          </li>
        ))}
      </ul>
    </DialogFrame>
  )
}
