// Opening the impact of a fault: of one in force, and of one that is long healed.

import { isFault } from '../../lab/explain/impact/isFault.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export function openImpact({ player, view }: Workspace, fault: string): void {
  player.pause()
  view.set({ dialog: { kind: 'impact', fault } })
}

/** For the palette: every fault that has begun. */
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
