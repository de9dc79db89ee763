// Builds shareable links, which include the page's URL.

/**
 * Prefixes a fragment link with the page's URL. An inline (`about:`) page has no URL, so the link is returned as a bare
 * fragment, which any Netsplit page can open.
 */
export function toAbsoluteLink(link: string): string {
  return link.startsWith('#') && location.protocol !== 'about:'
    ? `${location.href.split(/[?#]/)[0]}${link}`
    : link
}

/** Returns the iframe markup that embeds a run in another page, with the reduced embed UI. */
export function embedCodeOf(link: string): string {
  const address = link.replace('#', '?embed#').replaceAll('&', '&amp;').replaceAll('"', '&quot;')
  return `<iframe src="${address}" width="960" height="540" title="Netsplit"></iframe>`
}

const LOOPBACK_HOST = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/

/** Returns a warning if links to this page cannot be opened on another computer, otherwise null. */
export function localLinkWarning(pageUrl: string): string | null {
  const { protocol, hostname } = new URL(pageUrl)
  if (protocol !== 'file:' && !LOOPBACK_HOST.test(hostname)) return null
  return `Links point to ${protocol === 'file:' ? 'a local file' : hostname}, so they only open on this computer.`
}
