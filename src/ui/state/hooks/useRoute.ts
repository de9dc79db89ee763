// Routing: derives the open page from the URL, and updates the URL with the run's link as the playhead moves. Playhead
// moves replace the URL at most once a second. Only opening another scenario adds a history entry, so Back returns to
// the previous scenario instead of stepping through playhead positions.

import { useEffect, useLayoutEffect, useState } from 'react'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import { type StoredSession, toStoredSession } from '../../../lab/session/storedSession.ts'
import { reviews } from '../code/trust.ts'
import { homePage, linkHere, opened, openHome, openLink } from '../openLink.ts'
import { usePlaying } from '../player.ts'
import { writeView } from '../viewParts.ts'
import { useLab, useView, type Workspace } from '../workspace.ts'
import { fetchCatalogue } from './useCatalogue.ts'

export type Route =
  | { readonly page: 'lab'; readonly text: string | null }
  /** `system` is the system to scroll to, or null for the top of the page. */
  | { readonly page: 'gallery'; readonly system: string | null }
  /** `term` is the name or an alias of the glossary term to show, or null for the top of the page. */
  | { readonly page: 'glossary'; readonly term: string | null }
  | { readonly page: 'audience'; readonly talk: string }
  | { readonly page: 'set'; readonly link: string }
  | { readonly page: 'replay'; readonly query: string }
  /** `path` is the rest of the URL after the page name. */
  | { readonly page: 'diagnose'; readonly path: string }

export function routeOf(hash: string): Route {
  const [, page, at = ''] = /^#\/(gallery|glossary|audience)(?:\/(.*))?$/.exec(hash) ?? []
  if (page === 'gallery') return { page, system: at || null }
  if (page === 'glossary') return { page, term: at || null }
  if (page === 'audience') return { page, talk: at }
  if (/^#\/set(\?|$)/.test(hash)) return { page: 'set', link: hash }
  const [, name, rest = ''] = /^#\/(replay|diagnose)([/?].*)?$/.exec(hash) ?? []
  if (name === 'replay') return { page: name, query: rest.slice(1) }
  if (name === 'diagnose') return { page: name, path: rest }
  return { page: 'lab', text: hash === '' || hash === '#' || hash === '#/' ? null : hash }
}

/** The URL hash that this page last wrote. Navigating back to this hash does not reopen the run. */
let lastWrittenHash = ''
/**
 * The URL hash that the page last handled. If the current hash differs, a navigation is in progress and the URL must
 * not be overwritten.
 */
let lastHandledHash = ''
let isReturningToLab = false

/** Shows the lab page with its current run. `link` must be the link to that run. */
export function goToLab(link: string): void {
  lastWrittenHash = link
  isReturningToLab = true
  homePage.set({ isShown: false })
  goTo(link)
}

/**
 * Navigates to `hash`. Browsers block navigation from a sandboxed file, even to itself, so in that case this pushes the
 * URL and dispatches the hashchange event manually.
 */
export function goTo(hash: string): void {
  if (window.origin !== 'null') {
    location.hash = hash
    return
  }
  history.pushState(null, '', hash)
  dispatchEvent(new HashChangeEvent('hashchange'))
}

function followLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null
  if (link === null || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  goTo(link.getAttribute('href')!)
}

/**
 * Returns the current route. Also opens the run in the URL, both on page load and whenever the user changes the URL.
 */
export function useRoute(workspace: Workspace, home: string): Route {
  const [route, setRoute] = useState(() => routeOf(location.hash))
  const { page } = route
  // A layout effect, so that the listener is in place when a new page redirects in an effect of its own.
  useLayoutEffect(() => {
    const onHash = () => {
      const next = routeOf(location.hash)
      const text = next.page === 'lab' ? next.text : null
      // If the hash equals the last one written, the user either pressed Back or followed a link. A link must be
      // reopened, because the run may have changed since. Only Back restores `history.state`, which tells the two cases
      // apart.
      const isOpen = text === lastWrittenHash && (isReturningToLab || readHistorySession() !== null)
      isReturningToLab = false
      if (page === 'lab' || page === 'set' || text === null || isOpen) return setRoute(next)
      // Keep the previous page visible until the run has opened, so that the old run does not flash up.
      lastWrittenHash = text
      const here = location.hash
      const show = () => location.hash === here && setRoute(next)
      void Promise.race([openLink(workspace, text, readHistorySession()), sleep(MAX_OPEN_WAIT_MS)]).finally(
        show,
      )
    }
    addEventListener('hashchange', onHash)
    if (window.origin === 'null') addEventListener('click', followLink)
    return () => {
      removeEventListener('hashchange', onHash)
      removeEventListener('click', followLink)
    }
  }, [workspace, page])
  useLayoutEffect(() => {
    if (route.page !== 'lab' || route.text !== null) return
    lastWrittenHash = ''
    void openHome(workspace, home)
  }, [workspace, home, route])
  // Depend on the route object rather than its text. The page rewrites the URL without creating a route, so two
  // consecutive routes can have the same text.
  useEffect(() => {
    if (route.page !== 'lab' || route.text === null || route.text === lastWrittenHash) return
    void openLink(workspace, route.text, readHistorySession())
  }, [workspace, route])
  // `route` is a deliberate extra dependency. Once the effects above have run for a new route, mark the route's hash as
  // handled.
  useEffect(() => {
    lastHandledHash = location.hash
  }, [route])
  useEffect(() => {
    if (page === 'gallery' || page === 'glossary') fetchCatalogue(workspace)
  }, [workspace, page])
  return route
}

const MAX_OPEN_WAIT_MS = 1000

function sleep(ms: number): Promise<void> {
  return new Promise((over) => setTimeout(over, ms))
}

/** The session stored in the current browser history entry, or null. */
export function readHistorySession(): StoredSession | null {
  return (history.state as { readonly kept?: StoredSession } | null)?.kept ?? null
}

/** Safari allows only 100 URL changes per 30 seconds. */
const MIN_WRITE_INTERVAL_MS = 500
let writtenMs = Number.NEGATIVE_INFINITY

/**
 * Writes the URL and stores the session in the URL's history entry, so that the session survives a reload or navigating
 * away.
 */
function write(lab: Lab, address: string, isNew = false): void {
  const to = (state: unknown) =>
    isNew ? history.pushState(state, '', address) : history.replaceState(state, '', address)
  writtenMs = performance.now()
  // Fall back to null if the session exceeds the browser's size limit. The link still contains the run and its ancestor
  // branches.
  for (const state of [{ kept: toStoredSession(lab.getState()) }, null]) {
    try {
      to(state)
      lastHandledHash = location.hash
      return
    } catch {
      // If both attempts fail, leave the URL unchanged: some browsers do not let a page in an iframe change its URL.
    }
  }
}

export function writeAddress(lab: Lab, address: string): void {
  lastWrittenHash = address
  const isSamePlace = location.hash.split('?')[0] === address.split('?')[0] || location.hash.length < 3
  write(lab, address, !isSamePlace)
}

/**
 * Adds a history entry. Call this before switching screens within a run, so that the browser's Back button returns to
 * the current screen.
 */
export async function addHistoryEntry(workspace: Workspace): Promise<void> {
  const link = await linkHere(workspace)
  const address = link.slice(link.indexOf('#'))
  writeAddress(workspace.lab, address)
  // The URLs must differ, or going back would not fire hashchange.
  lastWrittenHash = `${address}&`
  write(workspace.lab, lastWrittenHash, true)
}

const URL_DEBOUNCE_MS = 1000
/** Both events are needed: on a reload `pagehide` fires too late, but phones do not fire `beforeunload`. */
const UNLOAD_EVENTS = ['beforeunload', 'pagehide']

/** False during a navigation, which includes the time that a link's code waits for approval. */
function ownsAddress(): boolean {
  return location.hash === lastHandledHash && reviews.get().pending.length === 0
}

function writeLink(lab: Lab, link: string): void {
  const at = link.indexOf('#')
  // Keep the suffix from `addHistoryEntry`. Without it, two entries would be equal and Back would do nothing.
  if (location.hash === `${link.slice(at)}&`) return
  // If the URL changed while the link was being generated, a navigation is in progress and the URL must not be
  // overwritten.
  if (at >= 0 && ownsAddress()) writeAddress(lab, link.slice(at))
}

/**
 * Updates the URL as soon as the open run is edited. Requests the link immediately, so that it does not wait behind
 * slower work such as simulating the rest of the run. Returns an unsubscribe function.
 */
function followEdits(workspace: Workspace, linkOf: typeof linkHere): () => void {
  const { lab } = workspace
  let before = lab.getState()
  let askedMs = Number.NEGATIVE_INFINITY
  let isStopped = false
  const stop = lab.subscribe(() => {
    const now = lab.getState()
    const isEdit = now.tree !== before.tree && now.scenario.id === before.scenario.id && now.trouble === null
    const isOpen = () => !isStopped && opened.get().state !== null
    before = now
    if (!isEdit || !isOpen() || performance.now() - askedMs < MIN_WRITE_INTERVAL_MS) return
    askedMs = performance.now()
    void linkOf(workspace).then((link) => isOpen() && writeLink(lab, link))
  })
  return () => {
    isStopped = true
    stop()
  }
}

/** Keeps the URL in sync with the run, so that a copied URL reproduces what is on screen. */
export function useAddress(workspace: Workspace, isLab: boolean, linkOf = linkHere): void {
  const state = useLab()
  const { frame, run, trouble, status, tree, story } = state
  const { isPlaying } = usePlaying(workspace.player)
  const view = useView()
  const see = writeView(view, state).join('&')
  const isRedrawn = !isSameJson(state.board.canvas, (opened.get().state ?? state).board.canvas)
  const isEdited = state.canUndo || isRedrawn || view.designView !== null || view.draft !== null
  const beside = JSON.stringify([
    state.prediction,
    state.compare?.against,
    state.branches.map(({ name }) => name),
  ])
  const isTrue =
    isLab && trouble === null && status === 'ready' && (!isPlaying || (state.isSandbox && isEdited))
  // A sandbox may never pause, so during playback its URL tracks edits but not the playhead.
  const moment = isPlaying ? tree : run
  const restingUs = isPlaying ? null : frame.atUs
  const restingRow = isPlaying ? null : frame.row
  useEffect(() => (isLab ? followEdits(workspace, linkOf) : undefined), [workspace, isLab, linkOf])
  // Saves the session without waiting for the link, which takes a while to generate, and again when the page unloads.
  // The extra effect dependencies are deliberate.
  useEffect(() => {
    if (!isLab || tree === null) return
    const keep = () => {
      if (ownsAddress()) write(workspace.lab, location.hash)
    }
    const timer = setTimeout(keep, writtenMs + MIN_WRITE_INTERVAL_MS - performance.now())
    for (const leaving of UNLOAD_EVENTS) addEventListener(leaving, keep)
    return () => {
      clearTimeout(timer)
      for (const leaving of UNLOAD_EVENTS) removeEventListener(leaving, keep)
    }
  }, [workspace, isLab, tree, restingRow, beside])
  // Deliberate extra dependency: the link changes with the playhead position, the run and the view
  useEffect(() => {
    if (!isTrue) return
    let isStale = false
    const timer = setTimeout(
      () => {
        void linkOf(workspace).then((link) => isStale || writeLink(workspace.lab, link))
      },
      isPlaying ? writtenMs + MIN_WRITE_INTERVAL_MS - performance.now() : URL_DEBOUNCE_MS,
    )
    return () => {
      isStale = true
      clearTimeout(timer)
    }
  }, [workspace, isTrue, isPlaying, restingRow, restingUs, moment, see, beside, story, linkOf])
}
