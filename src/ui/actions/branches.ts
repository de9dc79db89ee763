// Branch commands: switch branches, compare with another branch, and return to the main branch.

import type { BranchPicture } from '../../lab/session/branches.ts'
import { milliseconds } from '../figures/shared/time.ts'
import { presentationStore } from '../state/presentation/talk.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export const MAIN = 'main'

/** Actions for the branch menu: one per branch, plus the dialog for renaming and removing branches. */
export function branchActions(workspace: Workspace): readonly Action[] {
  const { branches } = workspace.lab.getState()
  return [...branches.map((branch) => showAction(workspace, branch)), editAction(workspace)]
}

export function everyBranchAction(workspace: Workspace): readonly Action[] {
  const { branches } = workspace.lab.getState()
  if (branches.length < 2) return []
  const made = branches.filter(({ id }) => id !== MAIN)
  return [
    ...branchActions(workspace),
    ...made.flatMap((branch) => [renameAction(workspace, branch), removeAction(workspace, branch)]),
  ]
}

/** Branch actions with keyboard shortcuts: main branch, previous branch, next branch and compare. */
export function branchKeys(workspace: Workspace): readonly Action[] {
  const { lab } = workspace
  const { branches, compare, isSandbox, isOwnStory } = lab.getState()
  const current = branches.find(({ isCurrent }) => isCurrent)
  // In a lesson, a branch is an experiment to cancel. Anywhere else it is the user's work, or the run of a talk.
  const isLesson = !isSandbox && !isOwnStory && presentationStore.get().talk === null
  const { selection, isPresenting } = workspace.view.get()
  const isFree = isLesson && selection === null && !(isPresenting && current?.id === MAIN)
  const home = action({
    id: 'branch.home',
    title: 'Back to the main line',
    // Escape first closes overlays, then clears the selection, and only then returns to the main branch.
    keys: isFree ? ['Escape'] : [],
    group: 'Playback',
    why: current === undefined || current.id === MAIN ? 'this is the main line' : null,
    run: pauseAndRun(workspace, () => lab.branch(MAIN)),
  })
  const side = action({
    id: 'compare.toggle',
    title: compare === null ? 'Compare with…' : 'Stop comparing',
    keys: ['c'],
    group: 'Explore',
    run: () => {
      workspace.player.pause()
      if (compare !== null) void lab.compare(null)
      else workspace.view.set({ dialog: { kind: 'compare' } })
    },
  })
  return [home, ...neighbours(workspace), side]
}

/** Actions for the previous and next branch. They wrap around at the ends of the list. */
function neighbours(workspace: Workspace): readonly Action[] {
  const { branches } = workspace.lab.getState()
  const at = branches.findIndex(({ isCurrent }) => isCurrent)
  const make = (id: string, title: string, key: string, step: number) => {
    const next = branches[(at + step + branches.length) % branches.length]
    return action({
      id: `branch.${id}`,
      title,
      keys: [key],
      group: 'Playback',
      why: branches.length < 2 || next === undefined ? 'there is only one run' : null,
      run: pauseAndRun(workspace, () => workspace.lab.branch(next?.id ?? MAIN)),
    })
  }
  return [make('previous', 'Previous branch', ',', -1), make('next', 'Next branch', '.', 1)]
}

function showAction(workspace: Workspace, { id, name, isCurrent, partsUs }: BranchPicture): Action {
  return action({
    id: `branch.${id}`,
    title: isCurrent ? name : `${name}, apart from ${milliseconds(partsUs)}`,
    full: `Show the branch: ${name}`,
    group: 'Playback',
    why: isCurrent ? 'on show' : null,
    run: pauseAndRun(workspace, () => workspace.lab.branch(id)),
  })
}

function editAction(workspace: Workspace): Action {
  return action({
    id: 'branch.edit',
    title: 'Rename, remove or compare…',
    full: 'Rename, remove or compare branches…',
    group: 'Page',
    run: () => {
      workspace.player.pause()
      workspace.view.set({ dialog: { kind: 'branches' } })
    },
  })
}

function renameAction(workspace: Workspace, { id, name }: BranchPicture): Action {
  return action({
    id: `branch.rename.${id}`,
    title: `Rename the branch: ${name}…`,
    group: 'Page',
    run: () => workspace.view.set({ dialog: { kind: 'branches', rename: id } }),
  })
}

function removeAction(workspace: Workspace, { id, name }: BranchPicture): Action {
  return action({
    id: `branch.remove.${id}`,
    title: `Remove the branch: ${name}`,
    group: 'Heal and undo',
    run: pauseAndRun(workspace, () => workspace.lab.removeBranch(id)),
  })
}

function pauseAndRun({ player }: Workspace, verb: () => Promise<unknown>): () => void {
  return () => {
    player.pause()
    void verb()
  }
}
