// The workspace mode for a puzzle: the goal above the sandbox's stage, and the player's moves beside it.

import { useCallback, useEffect } from 'react'
import { PUZZLES } from '../../../catalog/puzzles.ts'
import type { PracticePicture, PuzzlePicture } from '../../../lab/session/practice/picture.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import { Header } from '../../features/header/Header.tsx'
import { findCard } from '../../features/puzzle/campaign.ts'
import { PuzzlePanel } from '../../features/puzzle/PuzzlePanel.tsx'
import { Caption } from '../../features/sandbox/Caption.tsx'
import { Keys } from '../../features/sandbox/Keys.tsx'
import { MoveCaption, MoveTransport } from '../../features/sandbox/Manual.tsx'
import { stepThroughMoves } from '../../features/sandbox/moves.ts'
import { Scene } from '../../features/sandbox/Scene.tsx'
import { Toolbar } from '../../features/sandbox/Toolbar.tsx'
import { useAccounts, useSandboxPicture } from '../../features/sandbox/useSandbox.ts'
import { useToolbox } from '../../features/sandbox/useTools.ts'
import { stepThroughAccount } from '../../features/sandbox/WhatHappened.tsx'
import { FullTransport } from '../../features/transport/Transport.tsx'
import { usePuzzles } from '../../state/hooks/usePuzzles.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Loading } from '../Loading.tsx'
import { Shell } from '../Shell.tsx'
import { SandboxMode } from './SandboxMode.tsx'

export function PuzzleMode() {
  const { player } = useWorkspace()
  const session = useLabPart((state) => state.session)
  const [sandbox, puzzles] = [useSandboxPicture(), usePuzzles()]
  useEffect(() => player.pause, [player])
  if (sandbox === null || puzzles === null) return <Loading text="Loading the puzzle…" />
  const { current } = puzzles
  // A link can name a puzzle that no longer exists. Its run still opens.
  if (current === null) return <SandboxMode />
  return <Game key={`${session} ${current.id}`} sandbox={sandbox} puzzles={puzzles} puzzle={current} />
}

interface Props {
  readonly sandbox: SandboxPicture
  readonly puzzles: PracticePicture
  readonly puzzle: PuzzlePicture
}

function Game({ sandbox, puzzles, puzzle }: Props) {
  const workspace = useWorkspace()
  const toolbox = useToolbox(sandbox.latencyUs)
  const isManual = useLabPart(({ frame }) => frame.manual !== undefined)
  const step = useCallback(
    (by: 1 | -1) => (isManual ? stepThroughMoves(workspace, by) : void stepThroughAccount(workspace, by)),
    [workspace, isManual],
  )
  return (
    <Shell
      mode="sandbox"
      header={<Header section="Learn" title={<h1>{titleOf(puzzle)}</h1>} />}
      side={<PuzzlePanel puzzles={puzzles} puzzle={puzzle} />}
      transport={isManual ? <MoveTransport /> : <FullTransport onStep={step} />}
    >
      <p className="puzzle-goal">
        {puzzle.premise} <b>{puzzle.task}</b>
      </p>
      <Keys tools={toolbox.actor} onStep={step} />
      <Toolbar actor={toolbox.actor} sandbox={sandbox} />
      <Scene toolbox={toolbox} />
      {isManual ? <MoveCaption /> : <LiveCaption />}
    </Shell>
  )
}

function LiveCaption() {
  return <Caption account={useAccounts().atPlayhead} />
}

function titleOf(puzzle: PuzzlePicture): string {
  const card = findCard(puzzle)
  if (card) return `Puzzle ${PUZZLES.indexOf(card) + 1}: ${card.title}`
  return puzzle.code === null ? 'Puzzle' : `Puzzle ${puzzle.code}`
}
