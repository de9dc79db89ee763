// Opens a link, a scenario name or a saved run in a session of its own, and gives that session its view, its document
// and its history entry. If the run cannot be opened, none of those change.

import type { Board } from '../../design/canvas.ts'
import { stockLink } from '../../document/links/stockLink.ts'
import { readViewParameters } from '../../document/links/viewParameters.ts'
import { summarizeProblems } from '../../kit/util/result.ts'
import type { LabState } from '../../lab/session/state.ts'
import { createStore } from '../base/store.ts'
import { getEntryKey, writeEntry } from './history/entry.ts'
import { addHistoryEntry, claimEntry, ownsEntry, type Visit } from './history/visit.ts'
import { finishEdits } from './pendingEdits.ts'
import { presentationStore } from './presentation/talk.ts'
import { routeOf, routeStore } from './route.ts'
import { setSandboxSpeed } from './sandbox.ts'
import { canEditCluster, isDesigning, type View } from './view.ts'
import { readTrial, readView, writeView } from './viewParts.ts'
import { bind, createDocument, type SessionDocument } from './work/autosave.ts'
import { loadMyWork } from './work/myWork.ts'
import type { Workspace } from './workspace.ts'

export interface Opening {
  /** The key of the history entry that is to show the run. By default, the run gets a new entry. */
  readonly entry?: string | undefined
  /** Restores an earlier visit of the run. */
  readonly visit?: Visit | undefined
  /** The document that the run is. By default, the first edit starts a new one. */
  readonly document?: SessionDocument | undefined
  /** The origin of a new document, if it is not the run that is being opened. */
  readonly origin?: string | undefined
  /** Replaces the run's design. */
  readonly board?: Board
  readonly view?: Partial<View>
  readonly isTrusted?: boolean
  /** The link comes from My work. */
  readonly isStored?: boolean
  /** Starts at the opening instead of the playhead, with the latest design and load. */
  readonly isRewound?: boolean
}

/** Counts calls to `openLink`, so that a call superseded by a later call does not update the view. */
let latest = 0

/** Matches the link of a custom cluster that has not been edited yet. */
const UNEDITED_CLUSTER_LINK = /\/own(\?dice=\d+(&grammar=\d+)?)?$/

/** Matches the parameter that `puzzleLink` adds. */
const PUZZLE_PARAMETER = /&practice=([\w-]+)/

const SANDBOX = /^#\/\w+\/(sandbox|versus)/

/**
 * Matches a link with no time, interventions or view options. Such a link may start playing when opened. Scripts open
 * scenarios by name rather than by link, so their runs start paused.
 */
const FRESH_LINK = /^#\/(?!.*[?&](t|x|see)=)/

/** The lab state right after the latest successful opening. */
export const opened = createStore({ state: null as LabState | null, isOpening: false })

/** Resolves to the lab's state, which has the previous `session` if the run could not be opened. */
export async function openLink(workspace: Workspace, text: string, opening: Opening = {}): Promise<LabState> {
  const { lab, view, player } = workspace
  const { visit, board, isTrusted = false, isStored = false, isRewound = false } = opening
  const mine = ++latest
  player.pause()
  view.set({ dialog: null, menu: null })
  opened.set({ isOpening: true })
  if (lab.getState().stopped === null) await finishEdits()
  if (mine !== latest) return lab.getState()
  player.pause()
  const { session } = lab.getState()
  const request = {
    kept: visit?.kept ?? null,
    isApart: true,
    isDocument: Boolean(opening.document?.revision),
    isTrusted,
    isStored,
    foldsLiveChanges: isRewound,
  }
  let state = await lab.open(text.replace(PUZZLE_PARAMETER, ''), { ...request, ...(board && { board }) })
  if (state.session === session || state.status !== 'ready' || state.trouble?.isDamaged) {
    if (mine === latest) keepSession(workspace, opening)
    return state
  }
  const see = visit?.see ?? readViewParameters(text)
  if (mine === latest && isRewound) state = await lab.seek({ to: 'opening' })
  if (mine === latest && !visit) state = await startPuzzle(lab, text, state)
  if (mine === latest) state = await restoreTrial(lab, see, state)
  // A built-in lesson is the only run that can do without the user's documents.
  if (state.isSandbox || state.isHanded || state.isOwnStory) await loadMyWork()
  if (mine !== latest) return state
  applyView(workspace, text, see, state, { ...visit?.view, ...opening.view })
  adoptSession(workspace, state, opening)
  const isFresh = FRESH_LINK.test(text) || isRewound || board !== undefined
  const isLive = SANDBOX.test(text) || isDesigning(view.get(), state)
  if (isLive && isFresh && state.draft === null && !state.isOwnStory) player.play()
  return state
}

/** Gives a session that has just begun its document and its history entry. */
export function adoptSession(
  workspace: Workspace,
  state: LabState,
  { entry, document, origin }: Opening = {},
): void {
  // A document whose link opened only in part must not be overwritten with that part.
  const isWhole = state.trouble === null || state.work !== null
  bind(workspace, state, (isWhole && document) || createDocument(origin ?? state.origin))
  void workspace.lab.setPresenting(presentationStore.get().talk !== null)
  if (state.isSandbox) setSandboxSpeed(workspace)
  opened.set({ state, isOpening: false })
  if (entry !== undefined) return claimEntry(workspace, entry)
  const text = stockLink(state.scenario.id)
  addHistoryEntry(workspace, text)
  routeStore.set({ route: { page: 'lab', text }, key: getEntryKey() })
  void writeAddress(workspace)
}

/** After a failure, the previous session stays on screen, even in an entry that was meant for another run. */
function keepSession(workspace: Workspace, { entry }: Opening): void {
  const state = workspace.lab.getState()
  const isAdopted = opened.get().state?.session === state.session
  opened.set({ isOpening: false })
  if (entry === undefined || state.status !== 'ready') return
  if (isAdopted) claimEntry(workspace, entry)
  else adoptSession(workspace, state, { entry })
}

function applyView(
  { view, prefs }: Workspace,
  text: string,
  see: readonly string[],
  state: LabState,
  given: Partial<View>,
): void {
  const { seen, problems } = readView(see, state)
  const isDesign = isDesigning({ designView: given.designView ?? seen.designView ?? null }, state)
  view.set({
    // Keep the Inspect drawer closed for a design, because the canvas needs the space.
    isInspecting: prefs.get().isInspecting && !isDesign,
    isEditingCluster:
      canEditCluster(state) &&
      ((state.draft ?? given.unparsedText ?? null) !== null || UNEDITED_CLUSTER_LINK.test(text)),
    ...seen,
    ...given,
    ...(problems.length > 0 && { notice: `In the link, ${summarizeProblems(problems)}` }),
  })
}

async function startPuzzle(lab: Workspace['lab'], text: string, state: LabState): Promise<LabState> {
  const puzzle = PUZZLE_PARAMETER.exec(text)?.[1]
  if (puzzle === undefined || state.trouble !== null) return state
  const { tasks } = await lab.practice()
  const isStillOpen = lab.getState().session === state.session
  const exists = tasks.some(({ id, scenario }) => id === puzzle && scenario === state.scenario.id)
  return isStillOpen && exists ? lab.practise(puzzle) : state
}

/** Shows a linked run as the trial that it came from, unless the lesson now has a different run under that option. */
async function restoreTrial(
  lab: Workspace['lab'],
  see: readonly string[],
  linked: LabState,
): Promise<LabState> {
  const trial = readTrial(see, linked)
  if (trial === null || linked.trial !== null || linked.trouble !== null || linked.isHanded) return linked
  await lab.openTrial(trial)
  const state = await lab.seek({ row: linked.frame.row })
  return state.frame.fingerprint === linked.frame.fingerprint ? state : lab.openTrial(null)
}

/** Returns a link to the current run and view. */
export function linkHere({ lab, view }: Workspace, at: 'start' | 'playhead' = 'playhead'): Promise<string> {
  return lab.link({ at, see: writeView(view.get(), lab.getState()) })
}

/** Puts the current link in the address bar, unless the user navigates while it is being generated. */
export async function writeAddress(workspace: Workspace, linkOf = linkHere): Promise<void> {
  // A set list has an address of its own.
  if (linkOf === linkHere && routeOf(location.hash).page !== 'lab') return
  const link = await linkOf(workspace)
  if (ownsEntry(workspace) && !opened.get().isOpening && link !== location.hash) writeEntry({}, link)
}
