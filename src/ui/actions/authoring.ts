// Whether the story editor is open in the side panel, and the commands that open it.

import { createStore, useStore } from '../base/store.ts'
import { useLabPart, type Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

/** The scenario whose story is being edited. The editor is not shown for any other scenario. */
const writing = createStore<{ readonly scenario: string | null }>({ scenario: null })

export function useIsWriting(): boolean {
  const { scenario } = useStore(writing)
  return useLabPart((state) => !state.isHanded && state.scenario.id === scenario)
}

export function startWriting({ lab, player, view }: Workspace): void {
  player.pause()
  // Skip the question, so that the author can move freely through the run.
  void lab.predict('skip')
  view.set({ dialog: null, isEditingCluster: false })
  writing.set({ scenario: lab.getState().scenario.id })
}

export function stopWriting(): void {
  writing.set({ scenario: null })
}

export function authorActions(workspace: Workspace): readonly Action[] {
  const { isHanded, story } = workspace.lab.getState()
  if (isHanded) return []
  const title = story === null ? 'Tell your own story' : 'Edit the story'
  const also = 'ask a question, steps, notes, interview, candidate'
  return [action({ id: 'story.write', title, also, group: 'Build', run: () => startWriting(workspace) })]
}
