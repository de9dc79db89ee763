// The service worker. It caches the build so that the lab opens offline, and so that an open page can still load its
// assets after a new version is deployed. The HTML page is fetched network-first, so a new version appears on the next
// load.

/** The build manifest, injected at the end of the build. */
declare const BUILD: { readonly id: string; readonly page: string; readonly files: readonly string[] }

/** Number of cached versions to retain, since pages of older versions may still be open. */
const MAX_CACHED_VERSIONS = 3
/** Time to wait for the network before serving the cached page, in case the connection hangs rather than fails. */
const NETWORK_TIMEOUT_MS = 4000

const scope = self as unknown as ServiceWorkerGlobalScope
const root = new URL('./', scope.location.href).href
const cachePrefix = `netsplit ${root} `
const cacheName = cachePrefix + BUILD.id

scope.addEventListener('install', (event) => event.waitUntil(precacheBuild()))
scope.addEventListener('activate', (event) => event.waitUntil(takeOver()))
scope.addEventListener('fetch', (event) => {
  const { request } = event
  const address = request.url.split(/[?#]/)[0]!
  if (request.mode === 'navigate') {
    if (address === root || address === `${root}index.html`) event.respondWith(servePage(request))
  } else if (address.startsWith(`${root}assets/`)) event.respondWith(serveAsset(request))
})

async function precacheBuild(): Promise<void> {
  const cache = await caches.open(cacheName)
  const keep = async (file: string) => {
    const known = await caches.match(file)
    await (known === undefined ? cache.add(file) : cache.put(file, known))
  }
  await Promise.all(BUILD.files.map((file) => keep(root + file)))
  // Use the embedded copy of the page, because the server may already have a newer version.
  await cache.put(root, new Response(BUILD.page, { headers: { 'content-type': 'text/html; charset=utf-8' } }))
  await scope.skipWaiting()
}

async function takeOver(): Promise<void> {
  const versions = (await caches.keys()).filter((name) => name.startsWith(cachePrefix))
  await Promise.all(versions.slice(0, -MAX_CACHED_VERSIONS).map((name) => caches.delete(name)))
  await scope.clients.claim()
}

/** Serves an asset cache-first. Asset names contain a content hash, so a cached asset is never stale. */
async function serveAsset(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request)
}

async function servePage(request: Request): Promise<Response> {
  const fresh = fetch(request)
  const late = new Promise<null>((tell) => setTimeout(() => tell(null), NETWORK_TIMEOUT_MS))
  const soon = await Promise.race([fresh, late]).catch(() => null)
  return soon ?? (await (await caches.open(cacheName)).match(root)) ?? fresh
}
