// The lesson view, at every screen size: one picture and one caption. A side panel opens only when the step needs it.

import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react'
import type { StepFigure } from '../../../kit/story/scenario.ts'
import { action } from '../../actions/action.ts'
import { lessonCommands } from '../../actions/inspect.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { useShape } from '../../base/useShape.ts'
import { LessonFooter } from '../../features/lesson/LessonFooter.tsx'
import { LessonHeader } from '../../features/lesson/LessonHeader.tsx'
import { LessonQuestion } from '../../features/lesson/LessonQuestion.tsx'
import { LessonResults } from '../../features/lesson/LessonResults.tsx'
import { LessonWhy } from '../../features/lesson/LessonWhy.tsx'
import { moveInLesson } from '../../features/lesson/navigation.ts'
import { Tradeoff } from '../../features/lesson/Tradeoff.tsx'
import { LogView, TimeView } from '../../features/stage/Figures.tsx'
import { LessonStage } from '../../features/stage/LessonStage.tsx'
import { findLessonPosition } from '../../state/lesson.ts'
import { isAsked } from '../../state/player.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { ChartsPlace, TimeBar } from '../ChartsPlace.tsx'
import { Clock, Transport } from '../Transport.tsx'
import { Trouble } from '../Trouble.tsx'
import { useLayoutAttributes } from '../useLayoutAttributes.ts'
import '../../features/lesson/lesson.css'

const Practising = lazyView(async () => (await import('../../features/practice/Practising.tsx')).Practising)

/** A figure has the side panel to itself, so its rows are taller than in Inspect. */
const ROW_PX = 40
const CHART_ROW_PX = 30

const FIGURES: Readonly<Record<StepFigure, ReactNode>> = {
  log: <LogView />,
  chart: <ChartsPlace rowMost={CHART_ROW_PX} />,
  sequence: <TimeView isAlone />,
}

export function LessonLab() {
  const summedUp = useViewPart((view) => view.summedUp)
  const id = useLabPart(({ scenario }) => scenario.id)
  const isPractice = useLabPart(({ task }) => task !== null)
  const phase = useLabPart((state) => (isPractice ? 'practice' : findLessonPosition(state, summedUp).phase))
  const [isWhyOpen, toggleWhy] = useWhy(`${id} ${phase}`)
  const next = useRef<HTMLButtonElement>(null)
  useLessonKeys(!isPractice, toggleWhy)
  useFocusReturn(next)
  useLayoutAttributes('learning', useShape() === 'wide' && !isPractice ? ROW_PX : null)
  return (
    <div className="lab lesson" data-phase={phase}>
      <LessonHeader isSummary={phase === 'takeaway' || phase === 'tradeoff'} />
      <main>
        <Trouble />
        <div className="lesson-body">
          {phase === 'tradeoff' ? (
            <Boundary what="the trade-off">
              <Tradeoff />
            </Boundary>
          ) : (
            <>
              <div className="lesson-scene">
                <section className="area-stage" aria-label="Stage">
                  <LessonStage />
                </section>
                <LessonResults />
              </div>
              <Panel isPractice={isPractice} isWhyOpen={isWhyOpen} />
            </>
          )}
        </div>
      </main>
      {phase === 'practice' ? (
        <Timeline />
      ) : (
        <LessonFooter key={id} phase={phase} nextRef={next} isWhyOpen={isWhyOpen} onWhy={toggleWhy} />
      )}
    </div>
  )
}

function Panel({ isPractice, isWhyOpen }: { isPractice: boolean; isWhyOpen: boolean }) {
  const isQuestion = useLabPart(isAsked)
  const figure = useLabPart(({ run, beat }) => run.beats[beat - 1]?.show)
  if (!isPractice && !isQuestion && !isWhyOpen && figure === undefined) return null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
    <section className="lesson-panel" aria-label="This step" tabIndex={0}>
      <Boundary what="this panel">
        {isWhyOpen && <LessonWhy />}
        {isQuestion && <LessonQuestion />}
        {isPractice ? (
          <Practising />
        ) : (
          figure !== undefined && !isWhyOpen && <div data-figure={figure}>{FIGURES[figure]}</div>
        )}
      </Boundary>
    </section>
  )
}

function Timeline() {
  return (
    <footer className="lesson-timeline">
      <TimeBar />
      <div className="narrow-foot">
        <Transport />
        <Clock />
      </div>
    </footer>
  )
}

/** "Why?" explains one event, so it closes as soon as the playhead moves. */
function useWhy(page: string): readonly [boolean, () => void] {
  const { lab, player } = useWorkspace()
  const [asked, setAsked] = useState<{ page: string; row: number } | null>(null)
  const isOpen = useLabPart(({ frame }) => asked?.page === page && asked.row === frame.row)
  if (asked !== null && !isOpen) setAsked(null)
  const toggle = () => {
    player.pause()
    void lab.settled().then(() => setAsked(isOpen ? null : { page, row: lab.getState().frame.row }))
  }
  return [isOpen, toggle]
}

function useLessonKeys(isActive: boolean, toggleWhy: () => void): void {
  const workspace = useWorkspace()
  useEffect(() => {
    if (!isActive) return
    const make = (id: string, title: string, keys: readonly string[], run: () => void) =>
      action({ id: `move.${id}`, title, keys, run, group: 'Playback' })
    lessonCommands.set(workspace, [
      make('nextBeat', 'Next step', ['ArrowRight', 'PageDown'], () => moveInLesson(workspace, 'NEXT')),
      make('previousBeat', 'Previous step', ['ArrowLeft', 'PageUp'], () => moveInLesson(workspace, 'BACK')),
      make('why', 'Why?', ['e'], toggleWhy),
    ])
    return () => void lessonCommands.delete(workspace)
  }, [workspace, isActive, toggleWhy])
}

/** When a question, a task or a lesson ends, the focused control disappears with it. Next takes over. */
function useFocusReturn(next: RefObject<HTMLButtonElement | null>): void {
  const screen = useLabPart((state) => `${state.scenario.id} ${state.task} ${isAsked(state)}`)
  const previous = useRef(screen)
  useEffect(() => {
    const isLost = document.hasFocus() && document.activeElement === document.body
    if (previous.current !== screen && isLost) next.current?.focus()
    previous.current = screen
  }, [screen, next])
}
