// The page's addresses, and the route that is on screen.

import { createStore } from '../base/store.ts'

export type Route =
  /** `text` is the run's link, or null for the home page. */
  | { readonly page: 'lab'; readonly text: string | null }
  /** `system` is the system to scroll to, or null for the top of the page. */
  | { readonly page: 'gallery'; readonly system: string | null }
  /** `term` is the name or an alias of the glossary term to show, or null for the top of the page. */
  | { readonly page: 'glossary'; readonly term: string | null }
  /** `id` is the document to open, or null for the list. */
  | { readonly page: 'work'; readonly id: string | null }
  | { readonly page: 'design' }
  /** `section` names one of the lists, or is null for the plan. */
  | { readonly page: 'practice'; readonly section: string | null }
  /** `chapter` is the number of the chapter to scroll to, or null for the top of the page. */
  | { readonly page: 'puzzles'; readonly chapter: string | null }
  | { readonly page: 'audience'; readonly talk: string }
  | { readonly page: 'set'; readonly link: string }
  | { readonly page: 'replay'; readonly query: string }
  /** `path` is the rest of the URL after the page name. */
  | { readonly page: 'diagnose' | 'interview' | 'review'; readonly path: string }

export function routeOf(hash: string): Route {
  const [, page, at = ''] =
    /^#\/(gallery|glossary|audience|work|design|puzzles|practice)(?:\/(.*))?$/.exec(hash) ?? []
  if (page === 'practice' && at === 'puzzles') return { page: at, chapter: null }
  if (page === 'practice' || (page === 'gallery' && at === 'design'))
    return { page: 'practice', section: at || null }
  if (page === 'gallery') return { page, system: at || null }
  if (page === 'glossary') return { page, term: at || null }
  if (page === 'audience') return { page, talk: at }
  if (page === 'work') return { page, id: new URLSearchParams(`id=${at}`).get('id') || null }
  if (page === 'design') return { page }
  if (page === 'puzzles') return { page, chapter: at || null }
  if (/^#\/set(\?|$)/.test(hash)) return { page: 'set', link: hash }
  const [, name, rest = ''] = /^#\/(replay|diagnose|interview|review)([/?].*)?$/.exec(hash) ?? []
  if (name === 'replay') return { page: name, query: rest.slice(1) }
  if (name === 'diagnose' || name === 'interview' || name === 'review') return { page: name, path: rest }
  return { page: 'lab', text: hash === '' || hash === '#' || hash === '#/' ? null : hash }
}

/** The route is null until the first address has been handled. `key` identifies its history entry. */
export const routeStore = createStore({ route: null as Route | null, key: '' })

export function isHome(route: Route | null): boolean {
  return route?.page === 'lab' && route.text === null
}

export function isEmbedded(): boolean {
  return new URLSearchParams(location.search).has('embed')
}
