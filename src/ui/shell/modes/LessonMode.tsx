// The workspace mode for a story: one picture and one caption. The side panel opens only when the current step needs
// it.

import { FlaskConical } from 'lucide-react'
import { memo, type ReactNode, type RefObject, useCallback, useEffect, useRef, useState } from 'react'
import type { StepFigure } from '../../../kit/story/scenario.ts'
import type { LessonPhase } from '../../../lab/session/lessonFlow.ts'
import { action } from '../../actions/action.ts'
import { useModeCommands } from '../../actions/modeCommands.ts'
import { openInSandbox } from '../../actions/sandbox.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { lazyView } from '../../base/lazy.ts'
import { useFocusIfLost } from '../../base/useFocusIfLost.ts'
import { Header } from '../../features/header/Header.tsx'
import { useCounter } from '../../features/lesson/counter.ts'
import { LessonFooter } from '../../features/lesson/LessonFooter.tsx'
import { LessonQuestion } from '../../features/lesson/LessonQuestion.tsx'
import { LessonResults } from '../../features/lesson/LessonResults.tsx'
import { LessonWhy } from '../../features/lesson/LessonWhy.tsx'
import { moveInLesson, skipToControl } from '../../features/lesson/navigation.ts'
import { Tradeoff } from '../../features/lesson/Tradeoff.tsx'
import { StageView } from '../../features/stage/StageView.tsx'
import { useSubjectMarker } from '../../figures/shared/subject.ts'
import { useStep } from '../../state/hooks/useStep.ts'
import { findLessonPosition } from '../../state/lesson.ts'
import { isQuestionOpen } from '../../state/player.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { Shell } from '../Shell.tsx'
import '../../features/lesson/lesson.css'

const LessonControl = lazyView(
  async () => (await import('../../features/lesson/LessonControl.tsx')).LessonControl,
)
const Interview = lazyView(async () => (await import('../../features/lesson/Interview.tsx')).Interview)
const FollowUp = lazyView(async () => (await import('../../features/lesson/Interview.tsx')).FollowUp)
const LessonChartView = lazyView(
  async () => (await import('../../features/figures/LessonChartView.tsx')).LessonChartView,
)
const LogView = lazyView(async () => (await import('../../features/figures/LogView.tsx')).LogView)
const TimeView = lazyView(async () => (await import('../../features/figures/TimeView.tsx')).TimeView)

const FIGURES: Readonly<Record<StepFigure, ReactNode>> = {
  log: <LogView />,
  chart: <LessonChartView />,
  sequence: <TimeView isAlone />,
}

export function LessonMode() {
  const summedUp = useViewPart((view) => view.summedUp)
  const id = useLabPart(({ scenario }) => scenario.id)
  const phase = useLabPart((state) => findLessonPosition(state, summedUp).phase)
  const isQuestion = useLabPart(isQuestionOpen)
  const figure = useStep()?.show
  const ending = useLabPart(({ scenario }) => scenario.ending)
  const needsInput = isQuestion || phase === 'control' || phase === 'followUp'
  const [isWhyOpen, toggleWhy] = useWhy(`${id} ${phase}`)
  const next = useRef<HTMLButtonElement>(null)
  useLessonKeys(isWhyOpen, toggleWhy)
  useFocusReturn(next, phase)
  useFocusIfLost(next, 'afterEnter')
  const hasPanel = phase !== 'tradeoff' && (needsInput || isWhyOpen || figure !== undefined)
  return (
    <Shell
      mode="lesson"
      needsDetails={figure !== undefined}
      header={<LessonHeader phase={phase} />}
      keepsSide={needsInput || isWhyOpen}
      side={
        hasPanel && (
          <div className="lesson-panel">
            {isWhyOpen && <LessonWhy />}
            {isQuestion && <LessonQuestion />}
            {ending && phase === 'control' && <LessonControl key={id} control={ending.control} />}
            {ending && phase === 'followUp' && <FollowUp {...ending.followUp} />}
            {!isWhyOpen && figure && <SideFigure figure={figure} />}
          </div>
        )
      }
      transport={
        <LessonFooter key={id} phase={phase} nextRef={next} isWhyOpen={isWhyOpen} onWhy={toggleWhy} />
      }
    >
      {phase === 'tradeoff' ? (
        <Boundary what="the trade-off">
          <Tradeoff />
        </Boundary>
      ) : ending && phase === 'interview' ? (
        <Boundary what="the model answer">
          <Interview {...ending} />
        </Boundary>
      ) : (
        <>
          <StageView />
          <LessonResults />
        </>
      )}
    </Shell>
  )
}

function SideFigure({ figure }: { readonly figure: StepFigure }) {
  const mark = useSubjectMarker()
  return (
    <div data-figure={figure} {...mark('figure')}>
      {FIGURES[figure]}
    </div>
  )
}

const LessonHeader = memo(function LessonHeader({ phase }: { readonly phase: LessonPhase }) {
  const workspace = useWorkspace()
  const title = useLabPart(({ scenario }) => scenario.title)
  const isBuiltIn = useLabPart(({ isHanded, isOwnStory }) => !isHanded && !isOwnStory)
  const progress = useCounter(phase)
  return (
    <Header section="Learn" title={<h1>{title}</h1>} progress={progress}>
      {isBuiltIn && (
        <button
          type="button"
          className="btn"
          aria-label="Open in sandbox"
          onClick={() => openInSandbox(workspace)}
        >
          <FlaskConical size={18} aria-hidden /> <span className="page-label">Open in sandbox</span>
        </button>
      )}
    </Header>
  )
})

/** The "Why?" panel explains one event, so the panel closes as soon as the playhead moves. */
function useWhy(page: string): readonly [boolean, () => void] {
  const { lab, player, view } = useWorkspace()
  const [asked, setAsked] = useState<{ page: string; row: number } | null>(null)
  const isOpen = useLabPart(({ frame }) => asked?.page === page && asked.row === frame.row)
  if (asked !== null && !isOpen) setAsked(null)
  const toggle = () => {
    const { announcedRow } = view.get()
    player.pause()
    if (announcedRow !== null) void lab.seek({ row: announcedRow })
    void lab.settled().then(() => setAsked(isOpen ? null : { page, row: lab.getState().frame.row }))
  }
  return [isOpen, toggle]
}

/**
 * Registers the lesson's keyboard shortcuts. While something is selected, the E key keeps its usual meaning and
 * explains the selection instead of the current step.
 */
function useLessonKeys(isWhyOpen: boolean, toggleWhy: () => void): void {
  const workspace = useWorkspace()
  const list = useCallback(() => {
    const make = (id: string, title: string, keys: readonly string[], run: () => void) =>
      action({ id: `move.${id}`, title, keys, run, group: 'Playback' })
    return [
      make('nextBeat', 'Next step', ['ArrowRight', 'PageDown'], () => moveInLesson(workspace, 'NEXT')),
      make('previousBeat', 'Previous step', ['ArrowLeft', 'PageUp'], () => moveInLesson(workspace, 'BACK')),
      make('why', 'Why?', workspace.view.get().selection === null ? ['e'] : [], toggleWhy),
      ...(isWhyOpen ? [make('closeWhy', 'Close “Why?”', ['Escape'], toggleWhy)] : []),
      ...(findLessonPosition(workspace.lab.getState(), null).hasEnding
        ? [make('tryIt', 'Skip to “Try it”', [], () => skipToControl(workspace))]
        : []),
    ]
  }, [workspace, isWhyOpen, toggleWhy])
  useModeCommands(list)
}

/** Moves focus to the Next button when the focused control disappears at the end of a question or a lesson. */
function useFocusReturn(next: RefObject<HTMLButtonElement | null>, phase: string): void {
  const screen = useLabPart(
    (state) => `${phase === 'followUp'} ${state.scenario.id} ${isQuestionOpen(state)}`,
  )
  const previous = useRef(screen)
  useEffect(() => {
    const isLost = document.hasFocus() && document.activeElement === document.body
    if (previous.current !== screen && isLost) next.current?.focus()
    previous.current = screen
  }, [screen, next])
}
