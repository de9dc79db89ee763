// The toolbar of actions for the selected node, link or message.

import { ChevronDown } from 'lucide-react'
import { Toolbar } from 'react-aria-components'
import { formatShortcut } from '../base/keys.ts'
import { usePlaying } from '../state/player.ts'
import type { Selection } from '../state/view.ts'
import { useLab, useOffers, useWorkspace } from '../state/workspace.ts'
import { actionsOn } from './faults.ts'
import { ActionsButton } from './Menus.tsx'

export function SelectionToolbar({ selection }: { selection: Selection }) {
  const workspace = useWorkspace()
  const { onSelection } = useOffers()
  useLab()
  usePlaying(workspace.player)
  const actions = actionsOn(workspace, selection, onSelection)
  if (actions.length === 0) return null
  const shown = actions.slice(0, 3)
  const name =
    selection.kind === 'node'
      ? selection.id
      : selection.kind === 'link'
        ? `${selection.a}–${selection.b}`
        : 'message'
  return (
    <Toolbar className="do" aria-label={`Break ${name}`}>
      <b>{name}</b>
      {shown.map((action) => (
        <button
          key={action.id}
          type="button"
          className="btn"
          disabled={action.why !== null}
          title={action.why ?? action.scope}
          onClick={action.run}
        >
          {action.title} {action.keys[0] !== undefined && <kbd>{formatShortcut(action.keys[0])}</kbd>}
        </button>
      ))}
      {actions.length > shown.length && (
        <ActionsButton label={`More for ${name}`} actions={() => actions.slice(3)}>
          more <ChevronDown size={14} aria-hidden />
        </ActionsButton>
      )}
    </Toolbar>
  )
}
