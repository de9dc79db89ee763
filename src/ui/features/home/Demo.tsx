// The home page demo. Its single button crashes the leader, then plays the resulting steps.

import { Pause, Play, RotateCcw, Zap } from 'lucide-react'
import { useEffect, useState } from 'react'
import { getEntryKey } from '../../state/history/entry.ts'
import { openLink } from '../../state/openLink.ts'
import { isQuestionOpen, usePlaying } from '../../state/player.ts'
import { isAtOpening } from '../../state/storyEnd.ts'
import { useLab, useWorkspace, type Workspace } from '../../state/workspace.ts'

const READING_TIME_MS = 2_200
const INTRO = 'This is a live Raft cluster, simulated in your browser. Will the write survive a crash?'

/** `children` are shown beside the button. */
export function Demo({ children }: { readonly children: React.ReactNode }) {
  const workspace = useWorkspace()
  const state = useLab()
  const { frame, run, press, scenario } = state
  const [isRunning, setRunning] = useState(false)
  const isOver = run.stops.every(({ row }) => row <= frame.row)
  useAutoAdvance(workspace, isRunning && !isOver, frame.row)
  const start = () => {
    setRunning(true)
    if (press !== null && press.does !== 'next') void workspace.lab.inject(press.does)
    else void advance(workspace)
  }
  const reset = () => {
    setRunning(false)
    void openLink(workspace, scenario.id, { entry: getEntryKey() })
  }
  const { Icon, label, act } = isAtOpening(state)
    ? { Icon: Zap, label: press?.label, act: start }
    : isOver
      ? { Icon: RotateCcw, label: 'Start over', act: reset }
      : isRunning
        ? { Icon: Pause, label: 'Pause', act: () => setRunning(false) }
        : { Icon: Play, label: 'Continue', act: start }
  return (
    <>
      <p className="home-caption soft" aria-live="polite">
        {isAtOpening(state) ? INTRO : run.beats.findLast(({ row }) => row <= frame.row)?.say}
      </p>
      <div className="home-buttons">
        <button type="button" className="primary" onClick={act}>
          <Icon size={18} aria-hidden /> {label}
        </button>
        {children}
      </div>
    </>
  )
}

function useAutoAdvance(workspace: Workspace, isOn: boolean, row: number): void {
  const { isPlaying } = usePlaying(workspace.player)
  // `row` is a deliberate extra dependency: each step gets its own reading time.
  useEffect(() => {
    if (!isOn || isPlaying) return
    const timer = setTimeout(() => void advance(workspace), READING_TIME_MS)
    return () => clearTimeout(timer)
  }, [workspace, isOn, isPlaying, row])
}

/**
 * Advances one step. Skips the lesson's prediction question, because the home page has already asked its own question.
 */
async function advance({ lab, player }: Workspace): Promise<void> {
  if (isQuestionOpen(lab.getState())) await lab.predict('skip')
  player.seek({ by: 'beat', step: 1 })
}
