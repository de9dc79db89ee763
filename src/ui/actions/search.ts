// The shortcuts that start and stop a run-until search.

import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export function untilAction({ view, player }: Workspace): Action {
  return action({
    id: 'move.until',
    title: 'Run until…',
    keys: ['Shift+g'],
    group: 'Playback',
    run: () => {
      player.pause()
      view.set({ dialog: { kind: 'until' } })
    },
  })
}

/** While a search is running, stopping it takes priority over other uses of Escape. */
export function stopSearchActions({ view }: Workspace): readonly Action[] {
  const { search } = view.get()
  if (search === null) return []
  return [
    action({
      id: 'move.stopSearch',
      title: 'Stop looking',
      keys: ['Escape'],
      group: 'Playback',
      run: () => search.abort(),
    }),
  ]
}
