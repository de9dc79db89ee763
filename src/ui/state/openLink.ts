// Opening whatever a person has in hand, a link, a scenario's name, a saved run: the run is the lab's, and what the link
// says of the page is the page's. What it says that cannot be is named, and costs nothing else.

import { seenIn } from '../../document/links/see.ts'
import { oneSentence } from '../../kit/util/result.ts'
import type { Kept } from '../../lab/session/kept.ts'
import type { LabState } from '../../lab/session/state.ts'
import { createStore } from '../base/store.ts'
import { setSandboxSpeed } from './sandbox.ts'
import { canEditCluster, isDesigning, OPENING_VIEW } from './view.ts'
import { readView, writeView } from './viewParts.ts'
import type { Workspace } from './workspace.ts'

/** Opened while another was on its way: the earlier one no longer says what is on show. */
let latest = 0

/** A cluster of one's own to which nothing was done yet. */
const UNBUILT = /\/own(\?dice=\d+(&grammar=\d+)?)?$/

const SANDBOX = /^#\/\w+\/sandbox/

/** A link that names no moment. Scripts open scenarios by name, and find them paused. */
const FRESH_LINK = /^#\/(?!.*[?&](t|x|see)=)/

/** The run as it was opened, to tell edits from it; null while one is on its way. */
export const opened = createStore({ state: null as LabState | null })

/** The home page is shown until anything else is opened, by a link, a file or a script. */
export const homePage = createStore({ isShown: false })

export function openHome(workspace: Workspace, scenario: string): Promise<LabState> {
  const isHome = !new URLSearchParams(location.search).has('embed')
  homePage.set({ isShown: isHome })
  return openLink(workspace, scenario, null, { isHome })
}

/** With what was `kept` of the session that had this address, all of it is there again. */
export async function openLink(
  { lab, view, player, prefs }: Workspace,
  text: string,
  kept: Kept | null = null,
  { isHome = false, isApart = false } = {},
): Promise<LabState> {
  const mine = ++latest
  const before = view.get()
  player.pause()
  view.set(OPENING_VIEW)
  opened.set({ state: null })
  const state = await lab.open(text, kept, isApart)
  if (mine !== latest) return state
  opened.set({ state })
  homePage.set({ isShown: isHome })
  if (state.trouble?.isKept) {
    view.set(before)
    return state
  }
  const { seen, problems } = readView(seenIn(text), state)
  view.set({
    // A canvas needs the room.
    isInspecting: prefs.get().isInspecting && !isDesigning({ designView: seen.designView ?? null }, state),
    isEditingCluster: UNBUILT.test(text) && canEditCluster(state),
    ...seen,
    ...(problems.length > 0 && { notice: `In the link, ${oneSentence(problems)}` }),
  })
  if (state.isSandbox) setSandboxSpeed({ lab, player })
  const isLive = SANDBOX.test(text) || isDesigning(view.get(), state)
  if (isLive && FRESH_LINK.test(text)) player.play()
  return state
}

/** The link to what is on the screen. */
export function linkHere({ lab, view }: Workspace, at: 'start' | 'playhead' = 'playhead'): Promise<string> {
  return lab.link({ at, see: writeView(view.get(), lab.getState()) })
}
