// Shows what the address bar names: on load, on Back and Forward, and when a link is followed.

import { DESIGN_SCENARIO, SHOP_SCENARIO, stockLink } from '../../document/links/stockLink.ts'
import { enterEntry, getEntryKey, readEntry, writeEntry } from './history/entry.ts'
import { followLink } from './history/goTo.ts'
import { findVisit, trackVisits } from './history/visit.ts'
import { openDocument, openVisit } from './openDocument.ts'
import { adoptSession, opened, openLink, writeAddress } from './openLink.ts'
import { presentationStore } from './presentation/talk.ts'
import { isEmbedded, type Route, routeOf, routeStore } from './route.ts'
import { startAutosave } from './work/autosave.ts'
import {
  findRecent,
  hasPendingWrites,
  library,
  loadMyWork,
  MY_WORK_LINK,
  recentDocuments,
} from './work/myWork.ts'
import type { WorkRecord } from './work/schema.ts'
import type { Workspace } from './workspace.ts'

/** How long the previous page stays on screen while a run opens, so that the previous run does not flash up. */
const MAX_OPEN_WAIT_MS = 1000

/** `home` is the scenario of the home page. */
export function startRouter(workspace: Workspace, home: string): void {
  const onChange = (): void => {
    if (enterEntry()) void arrive(workspace, home)
  }
  startAutosave(workspace)
  trackVisits(workspace)
  if (hasPendingWrites()) void loadMyWork()
  for (const type of ['popstate', 'hashchange']) addEventListener(type, onChange)
  addEventListener('click', followLink)
  workspace.lab.subscribe(() => adoptUnknownSession(workspace))
  presentationStore.subscribe(() => void workspace.lab.setPresenting(presentationStore.get().talk !== null))
  onChange()
}

async function arrive(workspace: Workspace, home: string): Promise<void> {
  const [key, route] = [getEntryKey(), routeOf(location.hash)]
  const show = (shown: Route): void => {
    if (getEntryKey() === key) routeStore.set({ route: shown, key })
  }
  const showWhenOpen = async (opening: Promise<unknown>, shown: Route): Promise<void> => {
    if (routeStore.get().route !== null) await Promise.race([opening, sleep(MAX_OPEN_WAIT_MS)])
    show(shown)
  }
  if (route.page === 'lab')
    return showWhenOpen(
      openRun(workspace, route.text ?? home, key),
      isEmbedded() ? { ...route, text: route.text ?? home } : route,
    )
  workspace.player.pause()
  if (route.page === 'work') void loadMyWork()
  if (route.page !== 'design' && (route.page !== 'work' || route.id === null)) return show(route)
  await loadMyWork()
  if (getEntryKey() !== key) return
  const record =
    route.page === 'design' ? findRecent(isDesign) : library.find({ id: route.id!, revision: null })
  if (!record && route.page === 'work' && library.store.get().hasReadFailed) return show(route)
  if (record) recentDocuments.add(record.id)
  else if (route.page === 'work') workspace.view.set({ notice: 'This document is not saved in this browser' })
  const address = findAddress(record, route)
  writeEntry({}, address)
  if (!record || !('link' in record.content)) return arrive(workspace, home)
  const content =
    route.page === 'design' && record.content.kind === 'story'
      ? { ...record.content, kind: 'design' as const }
      : record.content
  const opening = openDocument(workspace, record, content, key)
  return showWhenOpen(
    opening.then(() => writeAddress(workspace)),
    routeOf(address),
  )
}

function openRun(workspace: Workspace, text: string, entry: string): Promise<unknown> {
  const visit = location.hash.length > 2 ? findVisit() : undefined
  const codeDraft = readEntry<string>('codeDraft')
  if (codeDraft !== undefined) recentDocuments.add(codeDraft)
  return visit ? openVisit(workspace, text, visit, entry) : openLink(workspace, text, { entry })
}

/** A design with a story is listed as a story, but is still a design. */
function isDesign({ content }: WorkRecord): boolean {
  if (content.kind === 'story')
    return [DESIGN_SCENARIO, SHOP_SCENARIO].some((id) => content.link.startsWith(`#/${id}?`))
  return content.kind === 'design' || (content.kind === 'handIn' && content.interview?.phase !== 'debrief')
}

function findAddress(record: WorkRecord | undefined, { page }: Route): string {
  if (record === undefined) return page === 'design' ? stockLink(SHOP_SCENARIO) : MY_WORK_LINK
  const { content } = record
  if (content.kind === 'setList') return MY_WORK_LINK
  return content.kind === 'code' ? stockLink(content.exercise) : content.link
}

/** A script, or a restart after a failed load, can start a session without `openLink`. */
function adoptUnknownSession(workspace: Workspace): void {
  const state = workspace.lab.getState()
  const { state: known, isOpening } = opened.get()
  if (isOpening || state.status !== 'ready' || state.session === known?.session) return
  if (routeStore.get().route?.page === 'lab')
    adoptSession(workspace, state, known ? {} : { entry: getEntryKey() })
}

function sleep(ms: number): Promise<void> {
  return new Promise((over) => setTimeout(over, ms))
}
