// Navigation to another address of this page.

import { storeVisit } from './visit.ts'

/**
 * Browsers block navigation from a sandboxed file, even to its own fragment, and report none to the current address. In
 * those cases, this function changes the entry itself.
 */
export function goTo(hash: string): void {
  storeVisit()
  if (window.origin !== 'null' && hash !== location.hash) {
    location.hash = hash
    return
  }
  history[hash === location.hash ? 'replaceState' : 'pushState'](null, '', hash)
  dispatchEvent(new HashChangeEvent('hashchange'))
}

/** Shows another address in place of the current entry. */
export function redirectTo(hash: string): void {
  history.replaceState(null, '', hash)
  dispatchEvent(new HashChangeEvent('hashchange'))
}

export function followLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null
  if (link === null || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  goTo(link.getAttribute('href')!)
}
