// Starts and ends a presentation. This window becomes the speaker's and opens the audience's. The module is in the
// initial bundle, because browsers allow a pop-up only in direct response to a click.

import { createStore } from '../../base/store.ts'
import { OPENING_VIEW } from '../view.ts'
import type { Workspace } from '../workspace.ts'
import type { Timer } from './timer.ts'

export interface Talk {
  /** A secret shared by the two windows. Every message between them carries it. */
  readonly id: string
  readonly timer: Timer
}

const KEY = 'netsplit.talk'

export const speaking = createStore({
  talk: stored(),
  audience: null as Window | null,
  isBlocked: false,
})

speaking.subscribe(() => {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(speaking.get().talk))
  } catch {
    // Without session storage, the presentation does not survive a reload.
  }
})

function stored(): Talk | null {
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Talk | null
  } catch {
    return null
  }
}

/** Starts presenting from the beginning of the story, with its question unanswered. */
export function present({ lab, player, view }: Workspace): void {
  player.pause()
  const { placement, draft, designView } = view.get()
  view.set({ ...OPENING_VIEW, placement, draft, designView })
  void lab.compare(null)
  void lab.rehearse()
  beginTalk()
}

export function beginTalk(): void {
  const id = crypto.getRandomValues(new Uint32Array(3)).join('')
  const timer: Timer = { minutes: 45, beforeMs: 0, sinceMs: Date.now() }
  speaking.set({ talk: speaking.get().talk ?? { id, timer } })
  openAudience()
}

export function openAudience(): void {
  const id = speaking.get().talk?.id
  const address = `${location.href.split(/[?#]/)[0]}#/audience/${id}`
  const audience = window.open(address, `audience${id}`, 'popup,width=1280,height=720')
  speaking.set({ audience, isBlocked: audience === null })
}

export function endTalk(): void {
  speaking.get().audience?.close()
  speaking.set({ talk: null, audience: null, isBlocked: false })
}
