// Prefetches the system actions for the current playhead and selection. Prefetching is skipped during playback, when
// the actions change too fast to use.

import { useEffect } from 'react'
import { usePlaying } from '../state/player.ts'
import { useLab, useView, useWorkspace } from '../state/workspace.ts'
import { fetchOffers, offersKeyOf } from './offers.ts'

export function usePrefetchedOffers(): void {
  const workspace = useWorkspace()
  const { status } = useLab()
  useView()
  const { isPlaying } = usePlaying(workspace.player)
  const of = offersKeyOf(workspace)

  // The cache key `of` is a deliberate extra dependency: the actions must be refetched when the playhead or selection
  // changes.
  useEffect(() => {
    if (isPlaying || status === 'loading') return
    let isStale = false
    void fetchOffers(workspace).then((found) => {
      if (!isStale) workspace.offers.set(found)
    })
    return () => {
      isStale = true
    }
  }, [workspace, of, isPlaying, status])
}
