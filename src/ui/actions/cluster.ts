// The ways to the board. Its own commands are loaded with it, and it lends them to the registry while it is open.

import { ownLink } from '../../document/links/stockLink.ts'
import type { LabState } from '../../lab/lab.ts'
import { goTo } from '../state/hooks/useRoute.ts'
import { speaking } from '../state/presentation/talk.ts'
import { hasBoard, isBuilding } from '../state/view.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export const lentActions = new WeakMap<Workspace, () => readonly Action[]>()

export function boardActions(workspace: Workspace): readonly Action[] {
  return lentActions.get(workspace)?.() ?? waysToBoard(workspace)
}

export function waysToBoard({ lab, view, player }: Workspace): readonly Action[] {
  const state = lab.getState()
  const { line } = state.scenario
  const isPresented = view.get().layout === 'presenting' || speaking.get().talk !== null
  if (line === null || state.isHanded || isPresented || isBuilding(view.get(), state)) return []
  const open = (): void => {
    player.pause()
    view.set({ isBoardOpen: true, selection: null, phoneTab: 'cluster' })
  }
  const way = hasBoard(state)
    ? { id: 'board.open', title: 'Edit the cluster', keys: ['Shift+e'], run: open }
    : { id: 'board.use', title: 'Use this cluster', run: () => goTo(linkToBoard(state, line)) }
  return [action({ ...way, group: 'Build', also: 'board build add node region' })]
}

/** With the story's settings, except its times: those are too short for regions. */
export function linkToBoard({ sim, frame }: LabState, line: string): string {
  const settings = sim.settings
    .filter((spec) => !spec.key.endsWith('Us'))
    .map(({ key }) => `&set=${encodeURIComponent(`${key}:${frame.settings[key]}`)}`)
  return `${ownLink(sim.id, line)}${settings.join('')}&see=board:open`
}
