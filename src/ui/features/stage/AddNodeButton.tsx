// A button that adds a spare node to the hash ring in the sandbox.

import { Plus } from 'lucide-react'
import { changeRun } from '../../actions/playback.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'

export function AddNodeButton({ spare }: { readonly spare: string }) {
  const workspace = useWorkspace()
  return (
    <button
      type="button"
      className="primary"
      onClick={() => changeRun(workspace, () => join(workspace, spare))}
    >
      <Plus size={16} aria-hidden /> Add a node
    </button>
  )
}

async function join({ lab, view }: Workspace, node: string): Promise<void> {
  const item = (await lab.menu(node)).find(({ id }) => id === 'join')
  if (item === undefined) view.set({ notice: `${node} cannot join now` })
  else await lab.inject(item.command)
}
