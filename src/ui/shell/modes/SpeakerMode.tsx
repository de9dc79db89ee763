// The speaker's window: the run, to be broken as ever, and beside it the clock, the script and the clicker's two buttons.

import { useCallback, useEffect, useRef } from 'react'
import { SelectionTools } from '../../actions/SelectionTools.tsx'
import { useStore } from '../../base/store.ts'
import { Looks } from '../../features/header/Bar.tsx'
import { InterviewClock } from '../../features/present/InterviewClock.tsx'
import { lead } from '../../features/present/lead.ts'
import type { Move } from '../../features/present/messages.ts'
import { move, nextLabel } from '../../features/present/moves.ts'
import { Prompter } from '../../features/present/Prompter.tsx'
import { PAGE_KEYS, useClicker } from '../../features/present/useClicker.ts'
import { StagePlace } from '../../features/stage/StagePlace.tsx'
import { endTalk, openAudience, speaking, type Talk } from '../../state/presentation/talk.ts'
import { running } from '../../state/setList/position.ts'
import { useLab, useLabPart, useView, useWorkspace } from '../../state/workspace.ts'
import { TimeBar } from '../ChartsPlace.tsx'
import { Faults } from '../Faults.tsx'
import { KeyMetrics } from '../Metrics.tsx'
import { PlayButton, Time } from '../Transport.tsx'
import { Trouble } from '../Trouble.tsx'
import '../../features/present/present.css'

export function SpeakerPage({ talk }: { talk: Talk }) {
  const workspace = useWorkspace()
  const title = useLabPart(({ scenario }) => scenario.title)
  const onMove = useCallback((wanted: Move) => move(workspace, wanted), [workspace])
  useEffect(() => lead(workspace, talk.id), [workspace, talk.id])
  useEffect(() => {
    // Figures and commands then know that there are neither lanes nor a board.
    const { view, prefs } = workspace
    view.set({ layout: 'presenting' })
    return () => view.set({ layout: prefs.get().layout })
  }, [workspace])
  useClicker(PAGE_KEYS, onMove)
  return (
    <div className="lab speaker">
      <header className="bar">
        <h1>{title}</h1>
        <span className="bar-space" />
        <nav aria-label="Page">
          <Looks />
          <button type="button" className="btn" aria-keyshortcuts="Shift+Q" onClick={endTalk}>
            Stop presenting <kbd aria-hidden>Shift Q</kbd>
          </button>
        </nav>
      </header>
      <main aria-label="Speaker’s window">
        <AudienceLine />
        <InterviewClock talk={talk} />
        <Prompter onMove={onMove} />
        <div className="speaker-run">
          <Trouble />
          <Faults />
          <StagePlace />
          <div className="speaker-tools">
            <PlayButton />
            <span className="data">
              <Time />
            </span>
            <span className="bar-space" />
            <SelectionTools />
          </div>
          <TimeBar />
          <KeyMetrics />
        </div>
        <Clicker onMove={onMove} />
      </main>
    </div>
  )
}

/** Above the usual page, for a run without a script. */
export function SpeakerBar({ talk }: { talk: Talk }) {
  const workspace = useWorkspace()
  useEffect(() => lead(workspace, talk.id), [workspace, talk.id])
  return (
    <section className="speaker-bar" aria-label="Speaker’s window">
      <AudienceLine />
      <InterviewClock talk={talk} />
      <button type="button" className="btn" aria-keyshortcuts="Shift+Q" onClick={endTalk}>
        Stop presenting
      </button>
    </section>
  )
}

function AudienceLine() {
  const { audience, isBlocked } = useStore(speaking)
  if (audience !== null)
    return (
      <p className="speaker-line quiet">
        Only you see this window. Share the other one, or move it to the projector.
      </p>
    )
  return (
    <p className="speaker-line" role="alert">
      {isBlocked
        ? 'The browser blocked the audience’s window. Allow pop-ups for this page.'
        : 'The audience’s window is not open.'}
      <button type="button" className="primary" onClick={openAudience}>
        Open the audience’s window
      </button>
    </p>
  )
}

function Clicker({ onMove }: { onMove: (move: Move) => void }) {
  useLab()
  useView()
  useStore(running)
  const label = nextLabel(useWorkspace())
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => button.current?.focus({ preventScroll: true }), [])
  return (
    <nav className="speaker-clicker" aria-label="Steps">
      <button type="button" className="btn" onClick={() => onMove({ kind: 'back' })}>
        Back <kbd aria-hidden>PgUp</kbd>
      </button>
      <button
        type="button"
        className="primary"
        ref={button}
        aria-disabled={label === null}
        onClick={() => onMove({ kind: 'next' })}
      >
        {label ?? 'The end'} <kbd aria-hidden>PgDn</kbd>
      </button>
    </nav>
  )
}
