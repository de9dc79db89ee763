// Opens the user's documents, earlier visits, and designs that are about to become documents.

import type { Board } from '../../design/canvas.ts'
import { DESIGN_SCENARIO, stockLink } from '../../document/links/stockLink.ts'
import type { LabState } from '../../lab/session/state.ts'
import { getEntryKey } from './history/entry.ts'
import { redirectTo } from './history/goTo.ts'
import { claimEntry, findVisitOf, type Visit } from './history/visit.ts'
import { opened, openLink } from './openLink.ts'
import { routeStore } from './route.ts'
import { hasCanvas, isChallenge, type View } from './view.ts'
import { bindingStore } from './work/autosave.ts'
import { library, loadMyWork, MY_WORK_LINK } from './work/myWork.ts'
import type { RunContent, WorkRecord } from './work/schema.ts'
import type { Workspace } from './workspace.ts'

/** `entry` is the key of the history entry to use, as in `Opening`. A document whose link is damaged is set aside. */
export async function openDocument(
  workspace: Workspace,
  record: WorkRecord,
  content: RunContent,
  entry?: string,
): Promise<LabState> {
  const state = await openContent(workspace, record, content, entry)
  if (!state.trouble?.isDamaged) return state
  // The bare record would be read as a document again.
  library.write({
    type: 'setAside',
    id: record.id,
    revision: record.revision,
    unreadable: { damaged: record },
  })
  workspace.lab.dismiss()
  workspace.view.set({ notice: `“${record.title}” is damaged and cannot be opened` })
  if (entry === getEntryKey()) redirectTo(MY_WORK_LINK)
  return state
}

function openContent(
  workspace: Workspace,
  { id, revision, origin = '' }: WorkRecord,
  { kind, link, revealed = [], unparsedText, interview }: RunContent,
  entry?: string,
): Promise<LabState> {
  // A saved run is a bookmark: experiments on it do not change it.
  if (kind === 'run') return openLink(workspace, link, { entry, isStored: true })
  const earlier = findVisitOf(revision)
  const view: Partial<View> = {
    unparsedText: unparsedText ?? null,
    ...(kind === 'handIn' && { revealed, interview: interview ?? null }),
    ...(kind === 'design' && { designView: 'design' }),
  }
  const visit = earlier && atSavedBranch(earlier)
  return openLink(workspace, link, {
    entry,
    view,
    visit,
    isStored: true,
    isRewound: true,
    document: { id, revision, origin },
  })
}

/** Keeps a visit's branches and undo history, but starts where the document does. */
function atSavedBranch(visit: Visit): Visit | undefined {
  const { tree } = visit.kept
  if (tree.current !== tree.versions[tree.at]!.saved) return undefined
  const kept = {
    ...visit.kept,
    playhead: { row: -1, us: 0 },
    prediction: tree.isHanded ? visit.kept.prediction : null,
    against: null,
    seenBy: null,
  }
  const view = { ...visit.view, collision: null, isWriting: false }
  return { ...visit, kept, view, see: visit.see.filter((part) => part.startsWith('revealed:')) }
}

/**
 * Returns to an earlier visit. If its document has been edited since, opens that instead, so that the next edit builds
 * on the latest one. `link` is the visit's address.
 */
export async function openVisit(
  workspace: Workspace,
  link: string,
  visit: Visit,
  entry?: string,
): Promise<LabState> {
  const { lab, view } = workspace
  await loadMyWork()
  const found = library.find(visit.document)
  const record = visit.document.revision === null ? undefined : found
  if (record && record.revision !== visit.document.revision && 'link' in record.content)
    return openDocument(workspace, record, record.content, entry)
  if (entry !== undefined && visit.kept.tree === lab.getState().tree && !opened.get().isOpening) {
    // The session is still open, so it need not be simulated again.
    view.set(visit.view)
    claimEntry(workspace, entry)
    await lab.compare(visit.kept.against)
    return lab.getState()
  }
  const text = link.startsWith(`#/${visit.scenario}?`) ? link : stockLink(visit.scenario)
  // The session became a document only after this visit, which therefore starts another.
  const document = found && !record ? undefined : visit.document
  return openLink(workspace, text, { entry, visit, document })
}

/** Opens a design in a session of its own, so that it replaces nothing. A challenge on screen stays the challenge. */
export async function openBoard(workspace: Workspace, board: Board): Promise<LabState> {
  const { lab, view } = workspace
  const state = lab.getState()
  const page = routeStore.get().route?.page
  const isInChallenge = (page === 'lab' || page === 'set') && hasCanvas(state) && isChallenge(state)
  if (!isInChallenge) return openLink(workspace, stockLink(DESIGN_SCENARIO), { board })
  const text = state.isHanded ? await lab.link({ for: 'audience' }) : stockLink(state.scenario.id)
  const origin = bindingStore.get().binding?.document.origin
  const { revealed, interview } = view.get()
  return openLink(workspace, text, { board, origin, view: { revealed, interview } })
}
