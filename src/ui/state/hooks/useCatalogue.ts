// The catalogue of all scenarios. It is fetched on demand, because the worker must load every system to build it.

import { useEffect } from 'react'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { GallerySection } from '../../../lab/session/state.ts'
import { useStore } from '../../base/store.ts'
import { useLabPart, useWorkspace, type Workspace } from '../workspace.ts'

const requestedLabs = new WeakSet<Lab>()

/** Fetches the catalogue once per lab. The lab reports a failure itself, and the next call retries. */
export function fetchCatalogue({ lab, catalogue }: Workspace): void {
  if (requestedLabs.has(lab)) return
  requestedLabs.add(lab)
  lab.gallery().then(
    (list) => catalogue.set({ list }),
    () => requestedLabs.delete(lab),
  )
}

/** Empty until the catalogue has loaded. */
export function useCatalogue(): readonly GallerySection[] {
  const workspace = useWorkspace()
  // Wait until the lab is ready. Fetching earlier would start a new session, replacing the session that a set list is
  // about to resume.
  const isReady = useLabPart(({ status }) => status === 'ready')
  useEffect(() => {
    if (isReady) fetchCatalogue(workspace)
  }, [workspace, isReady])
  return useStore(workspace.catalogue).list
}
