// The side panel of a puzzle: the player's moves, and then the win.

import { useEffect, useMemo, useState } from 'react'
import { pluralize } from '../../../kit/system/words.ts'
import { isAction, selectLines } from '../../../lab/explain/account/picture.ts'
import type { PracticePicture, PuzzlePicture } from '../../../lab/session/practice/picture.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { MoveList } from '../sandbox/MoveList.tsx'
import { useAccounts } from '../sandbox/useSandbox.ts'
import { WhatHappened } from '../sandbox/WhatHappened.tsx'
import { findCard } from './campaign.ts'
import { Exits } from './Exits.tsx'
import { PuzzleControls } from './PuzzleControls.tsx'
import { findNextStop, findUnmetPart } from './progress.ts'
import { Win } from './Win.tsx'
import './puzzle.css'

/** A move at the end of the run needs time to take effect. */
const MIN_RUN_ON_US = 1_000_000

interface Props {
  readonly puzzles: PracticePicture
  readonly puzzle: PuzzlePicture
}

export function PuzzlePanel({ puzzles, puzzle }: Props) {
  const { player } = useWorkspace()
  const isMet = useLabPart(({ frame }) => findUnmetPart(puzzle.parts, frame.row) === undefined)
  const isWon = puzzle.excess === null && (isMet || puzzle.tried !== null)
  const [hintCount, setHintCount] = useState(0)
  useEffect(() => (isWon ? player.pause() : undefined), [player, isWon])
  return (
    <div className="puzzle-panel">
      <header>
        <h2 aria-live="polite">{isWon ? 'Solved' : 'Your move'}</h2>
        <p className="soft">{formatScore(puzzle)}</p>
      </header>
      {isWon ? (
        <Win puzzle={puzzle} />
      ) : (
        <Attempt puzzle={puzzle} hintCount={hintCount} onHint={() => setHintCount(hintCount + 1)} />
      )}
      <Exits puzzles={puzzles} puzzle={puzzle} isWon={isWon} />
    </div>
  )
}

function formatScore(puzzle: PuzzlePicture): string {
  const { moves, toBeat } = puzzle
  const par = findCard(puzzle)?.par
  return [pluralize(moves, 'move'), par && `par ${par}`, toBeat && `${toBeat} to beat`]
    .filter(Boolean)
    .join(', ')
}

interface AttemptProps {
  readonly puzzle: PuzzlePicture
  readonly hintCount: number
  readonly onHint: () => void
}

function Attempt({ puzzle, hintCount, onHint }: AttemptProps) {
  const { lab } = useWorkspace()
  const { id, hints, moves, left, excess, controls } = puzzle
  const manual = useLabPart(({ frame }) => frame.manual)
  // The first step of the history opened the puzzle.
  const canUndo = useLabPart(({ tree }) => tree!.at > (moves > 0 ? 0 : 1))
  return (
    <>
      {manual ? (
        <MoveList manual={manual} />
      ) : (
        <LiveAttempt puzzle={puzzle}>
          <PuzzleControls {...controls} />
        </LiveAttempt>
      )}
      <div className="puzzle-status" aria-live="polite">
        {hintCount > 0 && <p className="puzzle-hint">{hints[(hintCount - 1) % hints.length]}</p>}
        {excess === null ? (
          <p className="soft">{left.length === 0 ? 'No faults allowed' : `${left.join(', ')} left`}</p>
        ) : (
          <p className="broken">{excess}</p>
        )}
      </div>
      <footer className="move-buttons">
        <button
          type="button"
          className={excess ? 'primary' : 'btn outlined'}
          aria-disabled={!canUndo}
          onClick={() => canUndo && void lab.undo()}
        >
          Undo
        </button>
        {hints.length > 0 && (
          <button type="button" className="btn outlined" onClick={onHint}>
            {hintCount === 0 ? 'Hint' : `Hint ${((hintCount - 1) % hints.length) + 1}/${hints.length}`}
          </button>
        )}
        <button type="button" className="btn outlined" onClick={() => void lab.practise(id)}>
          Start over
        </button>
      </footer>
    </>
  )
}

/** In real time, the player acts and then lets the run go on. */
function LiveAttempt({ puzzle: { parts, moves }, children }: React.PropsWithChildren<Pick<Props, 'puzzle'>>) {
  const { lab, player } = useWorkspace()
  const missing = useLabPart(({ frame }) => findUnmetPart(parts, frame.row)?.missing)
  const stop = useLabPart(({ frame }) => findNextStop(parts, frame.row))
  const isAtEnd = useLabPart(({ frame, run }) => frame.atUs >= run.endUs)
  const runOn = () => {
    const { frame, run } = lab.getState()
    player.seek(stop === null ? { us: Math.max(run.endUs, frame.atUs + MIN_RUN_ON_US) } : { row: stop })
  }
  return (
    <div className="puzzle-live">
      {children}
      <p aria-live="polite">
        {isAtEnd && moves > 0 && <b>Not solved. </b>}
        {missing}
      </p>
      <button type="button" className={moves > 0 ? 'primary' : 'btn outlined'} onClick={runOn}>
        See what happens
      </button>
      {moves > 0 && <History />}
    </div>
  )
}

function History() {
  const { furthest } = useAccounts()
  // Status lines describe the next request of a client, but a puzzle's requests are scripted.
  const lines = useMemo(
    () => selectLines(furthest).filter((line) => isAction(line) || line.topic !== 'status'),
    [furthest],
  )
  return <WhatHappened lines={lines} sandbox={null} />
}
