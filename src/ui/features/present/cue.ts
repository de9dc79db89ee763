// All that the audience's window is told: which run, which moment of it, and how to show it. Notes have no place in it,
// and the answer has one only at the end of the story.

import type { LabState } from '../../../lab/session/state.ts'
import type { Theme } from '../../state/prefs.ts'
import { placeText, running } from '../../state/setList/position.ts'
import { isSummedUp } from '../../state/storyEnd.ts'
import type { View } from '../../state/view.ts'
import type { Workspace } from '../../state/workspace.ts'

export interface Cue {
  /** The audience's version of the run. */
  readonly link: string
  readonly moment: { readonly row: number } | { readonly us: number }
  /** The speaker has gone on from the question. */
  readonly isRevealed: boolean
  readonly chosen: number | null
  readonly ending: { readonly learnt: string | null; readonly answer: number | null } | null
  readonly seenBy: string | null
  readonly view: Pick<View, 'isInspecting' | 'inspectTab' | 'placement' | 'key' | 'bars' | 'selection'>
  readonly theme: Theme
  /** In a set list: "2 of 4". */
  readonly place: string | null
}

export function cueOf({ lab, view, prefs, player }: Workspace, link: string): Cue {
  const state = lab.getState()
  const { frame, prediction, run, seen } = state
  const { isInspecting, inspectTab, placement, key, bars, selection } = view.get()
  const { place } = running.get()
  const us = Math.floor(player.nowUs())
  const isEnd = isAnswered(state) && isSummedUp(state, view.get())
  return {
    link,
    moment: us > frame.rowAtUs ? { us } : { row: frame.row },
    isRevealed: run.predict !== null && isAnswered(state) && frame.row > run.predict.row,
    chosen: prediction?.chosen ?? null,
    ending: isEnd ? { learnt: run.learnt, answer: prediction?.answer ?? null } : null,
    seenBy: seen?.node ?? null,
    view: { isInspecting, inspectTab, placement, key, bars, selection },
    theme: prefs.get().theme,
    place: place && placeText(place),
  }
}

function isAnswered({ prediction }: LabState): boolean {
  return prediction === null || prediction.chosen !== null || prediction.skipped
}
