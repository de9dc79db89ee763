// Everything that can be opened. To list it the worker loads every system, so it is asked for only when it is wanted.

import { useEffect } from 'react'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { GallerySection } from '../../../lab/session/state.ts'
import { useStore } from '../../base/store.ts'
import { useLabPart, useWorkspace, type Workspace } from '../workspace.ts'

const asked = new WeakSet<Lab>()

/** The lab itself reports a failure; whoever wants the list next asks again. */
export function fetchCatalogue({ lab, catalogue }: Workspace): void {
  if (asked.has(lab)) return
  asked.add(lab)
  lab.gallery().then(
    (list) => catalogue.set({ list }),
    () => asked.delete(lab),
  )
}

/** Empty until the lab has answered. */
export function useCatalogue(): readonly GallerySection[] {
  const workspace = useWorkspace()
  // Asking begins a session, which would take the place of the one that a set list is about to resume.
  const isReady = useLabPart(({ status }) => status === 'ready')
  useEffect(() => {
    if (isReady) fetchCatalogue(workspace)
  }, [workspace, isReady])
  return useStore(workspace.catalogue).list
}
