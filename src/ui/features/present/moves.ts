// Next and Back in a presentation. They move through a story's steps, question and ending, and then to the next story
// in the set list. The speaker's window jumps to each step without animation, because browsers suspend animation in a
// window that is covered by another.

import { NEXT } from '../../../lab/run/words/next.ts'
import { isQuestionOpen } from '../../state/player.ts'
import { goToAdjacentStory, setListPosition } from '../../state/setList/position.ts'
import { isOver, isTakeawayShown } from '../../state/storyEnd.ts'
import type { Workspace } from '../../state/workspace.ts'
import type { Move } from './messages.ts'

let latest: Promise<unknown> = Promise.resolve()

/** Queues a navigation command. Commands run one at a time, because each starts where the previous one ended. */
export function move(workspace: Workspace, wanted: Move): Promise<unknown> {
  const make = async () => {
    workspace.player.pause()
    await workspace.lab.settled()
    if (wanted.kind === 'choose') return workspace.lab.predict(wanted.option)
    return wanted.kind === 'next' ? next(workspace) : back(workspace)
  }
  latest = latest.then(make, make)
  return latest
}

async function next({ lab, view }: Workspace): Promise<unknown> {
  if (isQuestionOpen(lab.getState())) await lab.predict('skip')
  const state = lab.getState()
  if (isTakeawayShown(state, view.get())) return goToAdjacentStory(1)
  if (isOver(state)) return view.set({ summedUp: state.frame.fingerprint })
  const does = state.press?.does ?? 'next'
  return does === 'next' ? lab.seek({ by: 'beat', step: 1 }, true) : lab.inject(does)
}

async function back({ lab, view }: Workspace): Promise<unknown> {
  const state = lab.getState()
  const { run, frame } = state
  if (isTakeawayShown(state, view.get())) return view.set({ summedUp: null })
  const earlier = [...run.stops, ...(run.predict === null ? [] : [run.predict])]
    .map(({ row }) => row)
    .filter((row) => row < frame.row)
  if (earlier.length > 0) return lab.seek({ row: Math.max(...earlier) })
  const opening = await lab.seek({ to: 'opening' })
  return opening.frame.row < frame.row ? null : goToAdjacentStory(-1)
}

/** Returns the label of the Next button, or null at the end of the presentation. */
export function nextLabel({ lab, view }: Workspace): string | null {
  const state = lab.getState()
  if (isTakeawayShown(state, view.get()))
    return setListPosition.get().place?.nextTitle == null ? null : 'Next story'
  if (isQuestionOpen(state) || state.frame.row === state.run.predict?.row) return 'Reveal'
  return isOver(state) ? 'Finish' : (state.press?.label ?? NEXT)
}
