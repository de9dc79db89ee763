// The address: which page is open, and the link of the run written back as the playhead moves. Moving replaces the
// address at most once a second; another scenario is a new entry, so that Back goes there and not to every stop.

import { useEffect, useLayoutEffect, useState } from 'react'
import type { Lab } from '../../../lab/remote/lab.ts'
import { type Kept, keptOf } from '../../../lab/session/kept.ts'
import { homePage, linkHere, openHome, openLink } from '../openLink.ts'
import { usePlaying } from '../player.ts'
import { writeView } from '../viewParts.ts'
import { useLab, useView, type Workspace } from '../workspace.ts'
import { fetchCatalogue } from './useCatalogue.ts'

export type Route =
  | { readonly page: 'lab'; readonly text: string | null }
  /** `system`: the one to begin at; null for the top. */
  | { readonly page: 'gallery'; readonly system: string | null }
  /** `term`: any name of the one to show; null for the top. */
  | { readonly page: 'glossary'; readonly term: string | null }
  | { readonly page: 'audience'; readonly talk: string }
  | { readonly page: 'set'; readonly link: string }
  | { readonly page: 'replay'; readonly query: string }
  /** `path`: what follows the page's name. */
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

/** The address as this page last wrote it: going back to it opens nothing anew. */
let written = ''
/** The address that the page has acted on. Any other one is a navigation in progress, which must not be written over. */
let handled = ''
let isReturningToLab = false

/** Shows the lab with the run that is open in it; `link` is that run's. */
export function goToLab(link: string): void {
  written = link
  isReturningToLab = true
  homePage.set({ isShown: false })
  goTo(link)
}

/**
 * Browsers let no file lead anywhere from inside a sandbox, not even to itself. There the address is written, and the page
 * told.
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

/** Opens in the lab whatever the address names, now and whenever it changes by hand. */
export function useRoute(workspace: Workspace, home: string): Route {
  const [route, setRoute] = useState(() => routeOf(location.hash))
  const { page } = route
  useEffect(() => {
    const onHash = () => {
      const next = routeOf(location.hash)
      const text = next.page === 'lab' ? next.text : null
      // A link may name the last address of a run that has moved on since. Unlike Back, it brings no history state.
      const isOpen = text === written && (isReturningToLab || keptHere() !== null)
      isReturningToLab = false
      if (page === 'lab' || page === 'set' || text === null || isOpen) return setRoute(next)
      // The page that led here stays until the run is there: no other one flashes up.
      written = text
      const here = location.hash
      const show = () => location.hash === here && setRoute(next)
      void Promise.race([openLink(workspace, text, keptHere()), after(LONGEST_WAIT_MS)]).finally(show)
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
    written = ''
    void openHome(workspace, home)
  }, [workspace, home, route])
  // The page rewrites the address without a new route, so two routes in a row can have the same text.
  useEffect(() => {
    if (route.page !== 'lab' || route.text === null || route.text === written) return
    void openLink(workspace, route.text, keptHere())
  }, [workspace, route])
  // Deliberate extra dependency: the effects above have acted on this route.
  useEffect(() => {
    handled = location.hash
  }, [route])
  useEffect(() => {
    if (page === 'gallery' || page === 'glossary') fetchCatalogue(workspace)
  }, [workspace, page])
  return route
}

const LONGEST_WAIT_MS = 1000

function after(ms: number): Promise<void> {
  return new Promise((over) => setTimeout(over, ms))
}

/** What the browser's history holds for this address beside it. */
export function keptHere(): Kept | null {
  return (history.state as { readonly kept?: Kept } | null)?.kept ?? null
}

/** Safari takes a hundred changes of the address in half a minute. */
const MIN_APART_MS = 500
let writtenMs = Number.NEGATIVE_INFINITY

/** Writes an address with all that was done, so that neither a reload nor a visit elsewhere loses any of it. */
function write(lab: Lab, address: string, isNew = false): void {
  const to = (state: unknown) =>
    isNew ? history.pushState(state, '', address) : history.replaceState(state, '', address)
  writtenMs = performance.now()
  // Null where all that was done is more than this browser takes: the link still holds the run and what it came from.
  for (const state of [{ kept: keptOf(lab.getState()) }, null]) {
    try {
      to(state)
      handled = location.hash
      return
    } catch {
      // At last it stays as it is: some browsers let no framed page write an address.
    }
  }
}

export function writeAddress(lab: Lab, address: string): void {
  written = address
  const isSamePlace = location.hash.split('?')[0] === address.split('?')[0] || location.hash.length < 3
  write(lab, address, !isSamePlace)
}

/** Call before a change of screen within one run, so that the browser's Back button returns to this one. */
export async function addHistoryEntry(workspace: Workspace): Promise<void> {
  const link = await linkHere(workspace)
  const address = link.slice(link.indexOf('#'))
  writeAddress(workspace.lab, address)
  // The addresses must differ, or going back would not be noticed.
  written = `${address}&`
  write(workspace.lab, written, true)
}

const APART_MS = 1000
/** For a reload the second comes too late; phones know only the second. */
const LEAVING = ['beforeunload', 'pagehide']

/** Keeps the address true to the run, so that what is copied from there is what is on the screen. */
export function useAddress(workspace: Workspace, isLab: boolean, linkOf = linkHere): void {
  const state = useLab()
  const { frame, run, trouble, status, tree, story } = state
  const { isPlaying } = usePlaying(workspace.player)
  const view = useView()
  const see = writeView(view, state).join('&')
  const isEdited = state.canUndo || view.designView !== null || view.draft !== null
  const beside = JSON.stringify([
    state.prediction,
    state.compare?.against,
    state.branches.map(({ name }) => name),
  ])
  const isTrue =
    isLab && trouble === null && status === 'ready' && (!isPlaying || (state.isSandbox && isEdited))
  // A sandbox may never rest, so while it plays its address follows the edits, though not the playhead.
  const moment = isPlaying ? tree : run
  const restingUs = isPlaying ? null : frame.atUs
  const restingRow = isPlaying ? null : frame.row
  // Deliberate extra dependency. What was done is kept at once, as the link to its moment takes a while;
  // at the latest when the page is left.
  useEffect(() => {
    if (!isLab || tree === null) return
    const keep = () => {
      if (location.hash === handled) write(workspace.lab, location.hash)
    }
    const timer = setTimeout(keep, writtenMs + MIN_APART_MS - performance.now())
    for (const leaving of LEAVING) addEventListener(leaving, keep)
    return () => {
      clearTimeout(timer)
      for (const leaving of LEAVING) removeEventListener(leaving, keep)
    }
  }, [workspace, isLab, tree, restingRow, beside])
  // Deliberate extra dependency: the link changes with the moment, the run and the view
  useEffect(() => {
    if (!isTrue) return
    let isStale = false
    const timer = setTimeout(
      () => {
        void linkOf(workspace).then((link) => {
          const at = link.indexOf('#')
          // Who changed the address in the meantime means to go there.
          if (isStale || at < 0 || location.hash !== handled) return
          writeAddress(workspace.lab, link.slice(at))
        })
      },
      isPlaying ? writtenMs + MIN_APART_MS - performance.now() : APART_MS,
    )
    return () => {
      isStale = true
      clearTimeout(timer)
    }
  }, [workspace, isTrue, isPlaying, restingRow, restingUs, moment, see, beside, story, linkOf])
}
