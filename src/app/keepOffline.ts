// Has the browser keep the lab, once the first picture is there and nothing else waits for the line.

import type { Lab } from '../lab/remote/lab.ts'

const AT_REST_MS = 3000

export function keepOffline(lab: Lab): void {
  // Neither while it is developed, nor where the lab is one file.
  if (import.meta.env.MODE !== 'production') return
  const stop = lab.subscribe(() => {
    if (lab.getState().status !== 'ready') return
    stop()
    setTimeout(() => void register().catch(() => {}), AT_REST_MS)
  })
}

/** Rejects where the browser, a sandbox or the server does not allow it: then the lab needs the network as ever. */
async function register(): Promise<void> {
  await navigator.serviceWorker?.register('./offline.js')
}
