// Commands that are specific to one workspace mode, such as a lesson or the cluster editor. While that mode is active,
// its commands override any common command with the same id or keyboard shortcut.

import { useEffect } from 'react'
import { useWorkspace, type Workspace } from '../state/workspace.ts'
import type { Action } from './action.ts'

export const modeCommands = new WeakMap<Workspace, () => readonly Action[]>()

export function useModeCommands(list: () => readonly Action[]): void {
  const workspace = useWorkspace()
  useEffect(() => {
    modeCommands.set(workspace, list)
    return () => void modeCommands.delete(workspace)
  }, [workspace, list])
}
