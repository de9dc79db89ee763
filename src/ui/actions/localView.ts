// Actions that switch between one node's local view and the global view.

import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

/**
 * Shift+V toggles the local view. While the local view is shown, exiting it takes priority over other uses of Escape.
 */
export function localViewActions(workspace: Workspace): readonly Action[] {
  const { lab, view } = workspace
  const { seen, frame } = lab.getState()
  if (seen !== null)
    return [
      action({
        id: 'seen.all',
        title: 'See everything',
        keys: ['Escape', 'Shift+v'],
        group: 'Explore',
        run: () => void lab.seeAs(null),
      }),
    ]
  const { selection } = view.get()
  const first = frame.cluster.nodes.find(({ glyph }) => glyph !== 'client')?.id
  const node = selection?.kind === 'node' ? selection.id : first
  return node === undefined ? [] : [seeAsNodeAction(workspace, node, ['Shift+v'])]
}

export function seeAsNodeAction(
  { lab, player }: Workspace,
  node: string,
  keys: readonly string[] = [],
): Action {
  return action({
    id: `seen.${node}`,
    title: `See as ${node}`,
    scope: `what ${node} knows, and nothing else`,
    keys,
    group: 'Explore',
    run: () => {
      player.pause()
      void lab.seeAs(node)
    },
  })
}

export function allLocalViewActions(workspace: Workspace): readonly Action[] {
  return workspace.lab.getState().frame.cluster.nodes.map(({ id }) => seeAsNodeAction(workspace, id))
}
