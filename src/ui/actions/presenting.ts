// Presentation modes: an enlarged layout, or a speaker window with a second window for the audience.

import { endTalk, present, presentationStore } from '../state/presentation/talk.ts'
import { routeOf } from '../state/route.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

export function enlargeAction({ view, prefs }: Workspace): Action {
  const isPresenting = !view.get().isPresenting
  return action({
    id: 'page.enlarge',
    title: 'Enlarge for presenting',
    // Every other use of Escape comes earlier in the list of actions.
    keys: isPresenting ? ['m'] : ['m', 'Escape'],
    also: 'layout projector',
    group: 'Page',
    isOn: !isPresenting,
    run() {
      view.set({ isPresenting })
      prefs.set({ isPresenting })
    },
  })
}

export function presentAction(workspace: Workspace): Action {
  const isOn = presentationStore.get().talk !== null
  const isRun = !['gallery', 'glossary', 'work', 'interview'].includes(
    routeOf(globalThis.location?.hash ?? '').page,
  )
  const handed = workspace.lab.getState().isHanded ? 'this is a candidate’s version' : null
  return action({
    id: 'page.present',
    title: isOn ? 'Stop presenting' : 'Present in two windows',
    // Escape does not stop the presentation, because many presentation clickers send that key.
    keys: isOn ? ['Shift+q'] : [],
    also: 'speaker notes audience lecture interview clicker',
    group: 'Page',
    why: isOn ? null : isRun ? handed : 'open a story first',
    run: isOn ? endTalk : () => present(workspace),
  })
}
