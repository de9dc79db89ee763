// The sentence for the moment. Stepping, it is the event's own; playing, the weightiest of what went by, at most one
// every second and a half, so that it can be read and heard.

import { useEffect, useRef, useState } from 'react'
import type { LabState } from '../../../lab/lab.ts'
import { usePlaying } from '../player.ts'
import { useLab, useWorkspace } from '../workspace.ts'

const APART_MS = 1500

interface Sentence {
  readonly text: string
  readonly weight: number
}

export function useNarration(): string {
  const state = useLab()
  const { isPlaying } = usePlaying(useWorkspace().player)
  const isHeld = useIsBetweenSteps(state)
  const now = sentenceOf(state)
  const best = useRef<Sentence | null>(null)
  const [shown, setShown] = useState(now.text)

  useEffect(() => {
    if (!isPlaying || isHeld) return
    const every = setInterval(() => {
      if (best.current !== null) setShown(best.current.text)
      best.current = null
    }, APART_MS)
    return () => {
      clearInterval(every)
      best.current = null
    }
  }, [isPlaying, isHeld])
  useEffect(() => {
    if (isHeld) return
    if (!isPlaying) setShown(now.text)
    else if (best.current === null || now.weight >= best.current.weight) best.current = now
  })
  return isPlaying || isHeld ? shown : now.text
}

/** Playback stops before the worker has delivered the step's frame, so this stays true until it has. */
function useIsBetweenSteps({ say }: LabState): boolean {
  const { lab, player } = useWorkspace()
  const { isOnJourney } = usePlaying(player)
  const [isArriving, setArriving] = useState(false)
  useEffect(() => {
    if (isOnJourney) setArriving(true)
    else void lab.settled().then(() => setArriving(player.getPlaying().isOnJourney))
  }, [lab, player, isOnJourney])
  return isOnJourney || (isArriving && say === null)
}

function sentenceOf({ frame, say, scenario, beat }: LabState): Sentence {
  // Before its first step a story only asks.
  if (say !== null) return { text: beat === 0 ? scenario.question : say, weight: 3 }
  if (frame.now === null) return { text: scenario.blurb, weight: 0 }
  return { text: ended(frame.now.text), weight: frame.now.landmark === null ? 1 : 2 }
}

function ended(text: string): string {
  return /[.?…]$/.test(text) ? text : `${text}.`
}
