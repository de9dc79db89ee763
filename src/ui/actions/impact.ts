// Actions that open the impact dialog of a fault, whether active or healed.

import { isFault } from '../../lab/explain/impact/isFault.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export function openImpact({ player, view }: Workspace, fault: string): void {
  player.pause()
  view.set({ dialog: { kind: 'impact', fault } })
}

/** Lists a palette action for every fault that started at or before the playhead. */
export function impactActions(workspace: Workspace): readonly Action[] {
  const { run, frame } = workspace.lab.getState()
  const begun = run.interventions.filter((one) => one.atUs <= frame.atUs && isFault(one.do))
  return begun.map(({ id, title }) =>
    action({
      id: `impact.${id}`,
      title: `What it affected: ${title}`,
      group: 'Explore',
      run: () => openImpact(workspace, id),
    }),
  )
}
