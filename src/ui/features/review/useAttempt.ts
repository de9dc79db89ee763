// One attempt at a question: the learner answers, the run plays, and the answer is revealed.

import { useEffect, useMemo, useState } from 'react'
import { useEntryState } from '../../state/history/entry.ts'
import { goTo, redirectTo } from '../../state/history/goTo.ts'
import { roundLink } from '../../state/study/address.ts'
import { getToday, toDate } from '../../state/study/days.ts'
import { prepareQuestion } from '../../state/study/prepare.ts'
import type { Activity } from '../../state/study/record.ts'
import { logActivity } from '../../state/study/storage.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { findExit, findNextQuestion } from '../study/round.ts'
import { getLearner, useLearner, useToday } from '../study/useLearner.ts'
import type { Choice, OpenQuestion } from './openQuestion.ts'

const PLAY_MS = 2_500

export interface Attempt {
  readonly choice: Choice | null
  /** Whether the playhead is at the moment that shows the answer. */
  readonly isAtAnswer: boolean
  readonly isRevealed: boolean
  readonly nextLabel: string
  choose(choice: Choice): Promise<void>
  replay(): Promise<void>
  /** Skips to the answer, or from there to what follows. */
  next(): Promise<void>
}

export function useAttempt(open: OpenQuestion): Attempt {
  const { lab, player } = useWorkspace()
  const [choice, setChoice] = useEntryState<Choice | null>('choice', null)
  const isAtAnswer = useLabPart(({ run, frame }) => choice !== null && frame.row >= run.beats.at(-1)!.row)
  const [isRevealed, setRevealed] = useState(false)
  if (isAtAnswer && !isRevealed) setRevealed(true)
  const [learner, today] = [useLearner(), useToday()]
  const exit = useMemo(() => findExit(open.round, learner, today), [open, learner, today])
  const play = () => player.playTo({ ...lab.getState().run.beats.at(-1)!, playMs: PLAY_MS })
  usePreparedNext(open)
  return {
    choice,
    isAtAnswer,
    isRevealed,
    nextLabel: isRevealed
      ? (exit?.label ?? 'Next question')
      : choice === null
        ? 'I don’t know'
        : 'Show the answer',
    async choose(chosen) {
      setChoice(chosen)
      const { prediction } = await lab.predict(chosen)
      logActivity(toActivity(open, prediction!.answer === chosen))
      play()
    },
    async replay() {
      player.pause()
      await lab.seek({ to: 'opening' })
      play()
    },
    async next() {
      // The answer may still be on its way to the lab.
      await lab.settled()
      if (!isRevealed) return player.seek({ row: lab.getState().run.beats.at(-1)!.row })
      // A round is one history entry, so that Back leaves it.
      return exit ? goTo(exit.link) : redirectTo(roundLink(open.round))
    },
  }
}

function toActivity({ question, round }: OpenQuestion, isCorrect: boolean): Activity {
  const { family: id, version: v, seed } = question
  return { kind: 'question', id, v, seed, isCorrect, isPlacement: round.kind === 'placement' }
}

/** In the placement, the next question depends on the answer, so both are prepared. */
function usePreparedNext(open: OpenQuestion): void {
  const workspace = useWorkspace()
  useEffect(() => {
    if (open.round.kind === 'lesson') return
    const [{ study, progress }, today] = [getLearner(), getToday()]
    for (const isCorrect of [true, false]) {
      const log = [...study.log, { ...toActivity(open, isCorrect), date: toDate(today), atMs: Date.now() }]
      const next = findNextQuestion(open.round, { study: { ...study, log }, progress }, today)
      if (next !== null) prepareQuestion(workspace, next.family)
    }
  }, [workspace, open])
}
