// The global keyboard listener. It ignores keys in text fields, open menus and dialogs, and widgets that handle arrow
// keys themselves.

import { useEffect } from 'react'
import { belongsToWidget, isChord, isTyping, keyName } from '../base/keys.ts'
import { useFocusRescue } from '../base/useFocusIfLost.ts'
import { finishMoves, hasPendingMoves } from '../state/moveQueue.ts'
import type { Workspace } from '../state/workspace.ts'
import type { Action } from './action.ts'
import { createKeyQueue } from './keyQueue.ts'
import { fetchOffers, offersKeyOf } from './offers.ts'
import { importStore } from './openImport.ts'
import { actionFor, listCurrentActions } from './registry.ts'

export function useKeys(workspace: Workspace): void {
  useFocusRescue()
  useEffect(() => {
    const keys = createKeyQueue({
      isSettled: () =>
        isStopped(workspace) ||
        (!workspace.lab.isBusy() && workspace.offers.get().of === offersKeyOf(workspace)),
      isStepping: () => hasPendingMoves() && !isStopped(workspace),
      async settle() {
        await finishMoves()
        await workspace.lab.settled()
        return fetchOffers(workspace)
      },
      find: (name, offers) =>
        actionFor(name, listCurrentActions(workspace, offers ?? workspace.offers.get())),
      run: (action) => run(workspace, action),
    })
    const onKey = (event: KeyboardEvent) => {
      const name = keyName(event)
      if (event.defaultPrevented || !mayAct(workspace, name, event.target)) return
      if (keys.press(name)) event.preventDefault()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [workspace])
}

function run(workspace: Workspace, { id, title, why, run }: Action): void {
  // Shortcuts are blocked while any overlay other than the palette is open. The palette is exempt because it opens
  // without waiting in the key queue, so any key that is still queued was pressed before the palette opened.
  if (isOverlayOpen(workspace) && workspace.view.get().dialog?.kind !== 'palette') return
  if (isStopped(workspace)) return workspace.view.set({ notice: `${title}: start the lab again first` })
  if (why === null || id.startsWith('need.')) run()
  else workspace.view.set({ notice: `${title}: ${why}` })
}

/** True if the worker has stopped. Keys pressed in that state must not be queued, or they would run after a restart. */
function isStopped({ lab }: Workspace): boolean {
  return lab.getState().stopped !== null
}

function mayAct(workspace: Workspace, name: string, target: EventTarget | null): boolean {
  if (isOverlayOpen(workspace)) return false
  if (target instanceof Element && target.closest('[role=dialog],[role=menu]') !== null) return false
  if (isTyping(target) || belongsToWidget(name, target)) return false
  return isChord(name) || workspace.prefs.get().keysOn
}

function isOverlayOpen({ view }: Workspace): boolean {
  const { dialog, menu } = view.get()
  return dialog !== null || menu !== null || importStore.get().request !== null
}
