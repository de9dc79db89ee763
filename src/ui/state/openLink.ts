// Opens a link, a scenario name or a saved run. The lab opens the run, and the page applies the link's view options.
// Invalid options are reported in a notice and otherwise ignored.

import { readViewParameters } from '../../document/links/viewParameters.ts'
import { summarizeProblems } from '../../kit/util/result.ts'
import type { LabState } from '../../lab/session/state.ts'
import type { StoredSession } from '../../lab/session/storedSession.ts'
import { createStore } from '../base/store.ts'
import { setSandboxSpeed } from './sandbox.ts'
import { canEditCluster, isDesigning, OPENING_VIEW } from './view.ts'
import { readTrial, readView, writeView } from './viewParts.ts'
import type { Workspace } from './workspace.ts'

/** Counts calls to `openLink`, so that a call superseded by a later call does not update the view. */
let latest = 0

/** Matches the link of a custom cluster that has not been edited yet. */
const UNEDITED_CLUSTER_LINK = /\/own(\?dice=\d+(&grammar=\d+)?)?$/

/** Matches the parameter that `practiceLink` adds. */
const PRACTICE_PARAMETER = /&practice=([\w-]+)/

const SANDBOX = /^#\/\w+\/sandbox/

/**
 * Matches a link with no time, interventions or view options. Such a link may start playing when opened. Scripts open
 * scenarios by name rather than by link, so their runs start paused.
 */
const FRESH_LINK = /^#\/(?!.*[?&](t|x|see)=)/

/** The lab state right after opening, used to detect edits. Null while a run is being opened. */
export const opened = createStore({ state: null as LabState | null })

/** The home page is shown until a link, a file or a script opens something else. */
export const homePage = createStore({ isShown: false })

export function openHome(workspace: Workspace, scenario: string): Promise<LabState> {
  const isHome = !new URLSearchParams(location.search).has('embed')
  homePage.set({ isShown: isHome })
  return openLink(workspace, scenario, null, { isHome })
}

/** Opens `text` in the lab. `kept` is the session stored for this URL, if any. That session is restored in full. */
export async function openLink(
  { lab, view, player, prefs }: Workspace,
  text: string,
  kept: StoredSession | null = null,
  { isHome = false, isApart = false, isTrusted = false } = {},
): Promise<LabState> {
  const mine = ++latest
  const before = view.get()
  player.pause()
  view.set(OPENING_VIEW)
  opened.set({ state: null })
  const task = PRACTICE_PARAMETER.exec(text)?.[1]
  let state = await lab.open(text.replace(PRACTICE_PARAMETER, ''), kept, isApart, isTrusted)
  if (task !== undefined && state.trouble === null && state.task === null) {
    const picture = await lab.practice()
    if (mine === latest && picture?.tasks.some(({ id }) => id === task)) state = await lab.practise(task)
  }
  if (mine === latest) state = await restoreTrial(lab, text, state)
  if (mine !== latest) return state
  opened.set({ state })
  homePage.set({ isShown: isHome })
  if (state.trouble?.isKept) {
    view.set(before)
    return state
  }
  const { seen, problems } = readView(readViewParameters(text), state)
  view.set({
    // Keep the Inspect drawer closed for a design, because the canvas needs the space.
    isInspecting: prefs.get().isInspecting && !isDesigning({ designView: seen.designView ?? null }, state),
    isEditingCluster: UNEDITED_CLUSTER_LINK.test(text) && canEditCluster(state),
    ...seen,
    ...(problems.length > 0 && { notice: `In the link, ${summarizeProblems(problems)}` }),
  })
  if (state.isSandbox) setSandboxSpeed({ lab, player })
  const isLive = SANDBOX.test(text) || isDesigning(view.get(), state)
  if (isLive && FRESH_LINK.test(text)) player.play()
  return state
}

/** Shows a linked run as the trial that it came from, unless the lesson now has a different run under that option. */
async function restoreTrial(lab: Workspace['lab'], text: string, linked: LabState): Promise<LabState> {
  const trial = readTrial(readViewParameters(text), linked)
  if (trial === null || linked.trial !== null || linked.trouble !== null || linked.isHanded) return linked
  await lab.openTrial(trial)
  const state = await lab.seek({ row: linked.frame.row })
  return state.frame.fingerprint === linked.frame.fingerprint ? state : lab.openTrial(null)
}

/** Returns a link to the current run and view. */
export function linkHere({ lab, view }: Workspace, at: 'start' | 'playhead' = 'playhead'): Promise<string> {
  return lab.link({ at, see: writeView(view.get(), lab.getState()) })
}
