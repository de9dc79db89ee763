// Tells whether the user is waiting for the lab. Brief calls do not count, and neither does playback.

import { useEffect, useState } from 'react'
import { usePlaying } from '../player.ts'
import { useWorkspace } from '../workspace.ts'

const POLL_MS = 300

export function useIsLabBusy(): boolean {
  const { lab, player } = useWorkspace()
  const { isPlaying } = usePlaying(player)
  const [isWaiting, setWaiting] = useState(false)
  useEffect(() => {
    if (isPlaying) return
    let wasBusy = false
    const timer = setInterval(() => {
      setWaiting(wasBusy && lab.isBusy())
      wasBusy = lab.isBusy()
    }, POLL_MS)
    return () => clearInterval(timer)
  }, [lab, isPlaying])
  return isWaiting && !isPlaying
}
