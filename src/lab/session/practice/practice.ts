// Practice tasks and puzzles: lists them, opens them, and judges an attempt. Loaded on first use. Goals are evaluated
// once per run, so stepping costs nothing extra.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import type { Practice } from '../../../kit/story/practice.ts'
import type { Result } from '../../../kit/util/result.ts'
import { findRest, groupMoves } from '../../run/document/moves.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { Timeline } from '../../run/timeline/timeline.ts'
import { CHANGED_START, measureUsage } from './allowance.ts'
import { listTaskControls } from './controls.ts'
import { isOwnAttempt } from './ownAttempt.ts'
import { codeOf, createOwnPuzzle } from './ownPuzzle.ts'
import type { OwnPuzzle, PracticePicture, PuzzlePicture } from './picture.ts'
import { findEvidence, findPuzzle, type Puzzle, type Run } from './puzzle.ts'

const lessonOf = ({ lesson, scenario }: Practice) => lesson ?? scenario

/** `lineage` is the run's history, newest first. Without it, no attempt counts as the player's own. */
export async function practiceOf(run: Run, lineage: readonly RunDocument[] = []): Promise<PracticePicture> {
  const { sim, scenario } = run.place
  const all = (await sim.practice?.()) ?? []
  const lesson = all.find((one) => one.scenario === scenario.id)?.lesson ?? scenario.id
  const offered = all.filter((one) => lessonOf(one) === lesson)
  // The tasks on retired runs come last.
  offered.sort((a, b) => Number(a.scenario !== lesson) - Number(b.scenario !== lesson))
  const puzzle = await findPuzzle(run, run.document.puzzle)
  return {
    lesson,
    tasks: offered.map(({ id, scenario, task }) => ({ id, scenario, task })),
    current: puzzle && {
      ...judge(run, puzzle),
      isOwnAttempt: isOwnAttempt(run, puzzle, lineage),
    },
  }
}

function judge(
  { place, document, timeline }: Run,
  { practice, start, isIntact }: Puzzle,
): Omit<PuzzlePicture, 'isOwnAttempt'> {
  const {
    id,
    scenario,
    task,
    allowed,
    goal,
    hints,
    premise = null,
    explanation = null,
    fixes = [],
  } = practice
  const { mine, left, excess } = measureUsage(allowed, start, document, place.scenario)
  const { toBeat = null, fix: index = -1, own } = document.puzzle!
  const fix = fixes[index]
  return {
    id,
    scenario,
    task,
    premise,
    code: own ? codeOf(own) : null,
    hints,
    explanation,
    left,
    toBeat,
    controls: listTaskControls(place, practice),
    moves: groupMoves(mine).length,
    excess: isIntact ? excess : CHANGED_START,
    parts: goal.map((part) => ({ missing: part.missing, met: findEvidence(timeline, part) })),
    fixes: fixes.map(({ title }) => title),
    tried: fix ? { index, acts: fix.acts ? findEvidence(timeline, fix.acts) : null } : null,
  }
}

/** The run that a task starts with, at the moment of the first move. Null if the scenario has no such task. */
export async function openPuzzle(run: Run, id: string): Promise<RunDocument | null> {
  const { fix: _, ...ref } = run.document.puzzle?.id === id ? run.document.puzzle : { id }
  const puzzle = await findPuzzle(run, ref)
  return puzzle && atOpening(run.place, puzzle.start, puzzle.practice)
}

function atOpening(place: Place, start: RunDocument, { fromMs, isManual }: Practice): RunDocument {
  const us = Math.round(fromMs * 1000)
  if (!isManual) return { ...start, at: { us, row: null } }
  return { ...start, at: findRest(new Timeline(specOfRun(place, start)), us) }
}

/** A new puzzle that starts at the playhead, or else the open one. A win goes with it as the score to beat. */
export async function createSharedPuzzle(
  run: Run,
  playhead: Playhead,
  own: OwnPuzzle | undefined,
): Promise<Result<RunDocument>> {
  if (own) return createOwnPuzzle(run, playhead, own)
  const { current } = await practiceOf(run)
  const start = current && (await openPuzzle(run, current.id))
  if (!current || !start) return { ok: false, error: 'this run is not a puzzle' }
  const isWon = current.excess === null && (current.tried !== null || current.parts.every(({ met }) => met))
  return {
    ok: true,
    value: isWon ? { ...start, puzzle: { ...start.puzzle!, toBeat: current.moves } } : start,
  }
}
