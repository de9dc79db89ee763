// Where a story begins and ends. Its last step is told like every other, and who goes on from there is told what it teaches.

import { NEXT } from '../../lab/run/words/next.ts'
import type { LabState } from '../../lab/session/state.ts'
import type { View } from './view.ts'

/** Its own first thing to press is yet to be pressed. */
export function isAtOpening({ press, beat }: LabState): boolean {
  return press !== null && press.label !== NEXT && beat < 2
}

/** The last step is told. */
export function isOver({ press, beat, run, frame, task }: LabState): boolean {
  return task === null && press === null && (beat >= run.beats.length || frame.row >= run.rows - 1)
}

/** What it teaches is on the screen. */
export function isSummedUp(state: LabState, { summedUp }: Pick<View, 'summedUp'>): boolean {
  return summedUp === state.frame.fingerprint && isOver(state) && state.compare === null
}
