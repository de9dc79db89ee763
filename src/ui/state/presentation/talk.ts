// Starts and ends a presentation. This window becomes the speaker's window and opens a second window for the audience.
// The module is in the initial bundle, because browsers allow a pop-up only in direct response to a click.

import { createStore } from '../../base/store.ts'
import { readTabValue, writeTabValue } from '../tabStorage.ts'
import { OPENING_VIEW } from '../view.ts'
import type { Workspace } from '../workspace.ts'
import type { Timer } from './timer.ts'

export interface Talk {
  /**
   * A secret shared by the speaker's window and the audience's window. Every message between the windows includes this
   * secret.
   */
  readonly id: string
  readonly timer: Timer
}

const KEY = 'netsplit.talk'

export const presentationStore = createStore({
  talk: readTabValue<Talk>(KEY),
  audience: null as Window | null,
  isBlocked: false,
})

presentationStore.subscribe(() => writeTabValue(KEY, presentationStore.get().talk))

/** Starts presenting what is on screen, or the story from its start. A question that is still ahead is asked again. */
export function present({ lab, player, view }: Workspace, from: 'start' | 'playhead' = 'playhead'): void {
  player.pause()
  const { placement, unparsedText, designView, revealed } = view.get()
  view.set({ ...OPENING_VIEW, placement, unparsedText, designView, revealed })
  if (from === 'start') void lab.compare(null)
  void lab.rehearse(from)
  beginTalk()
}

export function beginTalk(): void {
  const id = crypto.getRandomValues(new Uint32Array(3)).join('')
  const timer: Timer = { minutes: 45, beforeMs: 0, sinceMs: Date.now() }
  presentationStore.set({ talk: presentationStore.get().talk ?? { id, timer } })
  openAudience()
}

export function openAudience(): void {
  const id = presentationStore.get().talk?.id
  const address = `${location.href.split(/[?#]/)[0]}#/audience/${id}`
  const audience = window.open(address, `audience${id}`, 'popup,width=1280,height=720')
  presentationStore.set({ audience, isBlocked: audience === null })
}

export function endTalk(): void {
  presentationStore.get().audience?.close()
  presentationStore.set({ talk: null, audience: null, isBlocked: false })
}
