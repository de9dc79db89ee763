// The lesson's controls in the playback bar: the caption, and the labels and actions of the Back and Next buttons.

import { type Ref, useEffect, useState } from 'react'
import { describeRequests } from '../../../kit/outcome/text.ts'
import { NEXT } from '../../../lab/run/words/next.ts'
import { findLessonEffect, type LessonPhase } from '../../../lab/session/lessonFlow.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { startWriting } from '../../actions/authoring.ts'
import { startOver } from '../../actions/playing.ts'
import { lazyView } from '../../base/lazy.ts'
import { useStore } from '../../base/store.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { useStep } from '../../state/hooks/useStep.ts'
import { findLessonPosition } from '../../state/lesson.ts'
import { isQuestionOpen } from '../../state/player.ts'
import { findPredictionResult, type PredictionResult } from '../../state/prediction.ts'
import { setListPosition } from '../../state/setList/position.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { LessonText } from '../glossary/LessonText.tsx'
import { PredictionVerdict } from '../panels/Result.tsx'
import { Caption, StepTransport } from '../transport/Transport.tsx'
import { moveInLesson } from './navigation.ts'
import { PuzzleButton } from './PuzzleButton.tsx'
import { useCompletion } from './useCompletion.ts'

const NextLessonLabel = lazyView(
  async () => (await import('./NextLesson.tsx')).NextLessonLabel,
  () => <span>{NEXT}</span>,
)

/** A longer variant name on the button would leave too little room for the caption. */
const MAX_VARIANT_NAME_CHARS = 20

const CHANGED_RUN =
  'You changed this run. Turn on Inspect to explore it, or choose “Start over” from the menu.'

interface CaptionProps {
  readonly phase: LessonPhase
  readonly isWhyOpen: boolean
  readonly onWhy: () => void
}

export function LessonFooter({
  nextRef,
  ...caption
}: CaptionProps & { readonly nextRef: Ref<HTMLButtonElement> }) {
  const { phase } = caption
  const workspace = useWorkspace()
  const { place } = useStore(setListPosition)
  const result = useStoryPrediction()
  const isQuestion = useLabPart(isQuestionOpen)
  const isFirst = useLabPart((state) => phase === 'story' && !findLessonPosition(state, null).hasPreviousStep)
  const isLast = useLabPart(
    (state) => findLessonEffect({ ...findLessonPosition(state, null), phase }, 'NEXT') === 'openNextLesson',
  )
  useCompletion(isLast)
  const ending = useLabPart((state) => findCustomStoryEnding(state))
  const isOwnEnd = isLast && ending !== null && place === null
  const hasOptions = useLabPart(({ run }) => Boolean(run.predict?.options.length))
  const isHeld = useLabPart(({ isHanded }) => isHanded) && isQuestion
  const label = useLabPart(({ press }) =>
    isQuestion && !isHeld ? (hasOptions ? 'Skip' : 'Show what happens') : (press?.label ?? NEXT),
  )
  const compareLabel = useLabPart(({ scenario }) => {
    const name = scenario.sides?.[1]
    return name !== undefined && name.length <= MAX_VARIANT_NAME_CHARS
      ? `Compare: ${name}`
      : 'Change one thing'
  })
  return (
    <StepTransport
      onBack={() => moveInLesson(workspace, 'BACK')}
      onNext={() => (isOwnEnd ? ending.run(workspace) : moveInLesson(workspace, 'NEXT'))}
      canGoBack={!isFirst || Boolean(place?.at)}
      canGoOn={!isHeld && (!isLast || place?.nextTitle !== null)}
      isNextSecondary={isHeld || (isQuestion && hasOptions)}
      nextRef={nextRef}
      followUps={isLast && phase !== 'followUp' && ending === null && <PuzzleButton />}
      nextLabel={
        isOwnEnd ? (
          <span>{ending.label}</span>
        ) : isLast && place === null ? (
          <NextLessonLabel />
        ) : (
          <span>
            {isLast ? label : phase === 'takeaway' ? compareLabel : phase === 'tradeoff' ? 'Try it' : label}
          </span>
        )
      }
    >
      {phase === 'tradeoff'
        ? result !== null && <PredictionVerdict result={result} showsQuestion />
        : phase !== 'interview' && <StepCaption {...caption} />}
    </StepTransport>
  )
}

const CUSTOM_STORY_ENDINGS = {
  author: { label: 'Edit the story', run: startWriting },
  candidate: {
    label: 'Send the answer back',
    run: ({ view }: Workspace) => view.set({ dialog: { kind: 'share' } }),
  },
  audience: { label: 'Start over', run: startOver },
}

/**
 * Returns the button shown at the end of a custom or shared story, which has no next lesson. Returns null for a
 * built-in lesson.
 */
function findCustomStoryEnding({ isHanded, isOwnStory, run }: LabState) {
  if (isHanded) return run.predict === null ? CUSTOM_STORY_ENDINGS.audience : CUSTOM_STORY_ENDINGS.candidate
  return isOwnStory ? CUSTOM_STORY_ENDINGS.author : null
}

/**
 * Remembers the result of the user's prediction for the trade-off page. The variant has no question of its own, so the
 * result is saved from the original run.
 */
function useStoryPrediction(): PredictionResult | null {
  const { lab } = useWorkspace()
  const [result, setResult] = useState<PredictionResult | null>(null)
  const chosen = useLabPart(({ prediction }) => prediction?.chosen)
  const isVariant = useLabPart(({ isContrast, trial }) => isContrast || trial !== null)
  useEffect(() => {
    if (!isVariant) setResult(chosen === null ? null : findPredictionResult(lab.getState()))
  }, [lab, chosen, isVariant])
  return result
}

function summarize({ run, frame, canUndo, scenario, isOwnStory }: LabState): string {
  if (run.experiment !== undefined && frame.clients !== null)
    return `${describeRequests(frame.clients.outcome)}. To return to the lesson, choose “Start over” from the menu.`
  if (isOwnStory) return run.learnt ?? run.beats.at(-1)?.say ?? scenario.question
  return run.learnt ?? (canUndo ? CHANGED_RUN : scenario.blurb)
}

function StepCaption({ phase, isWhyOpen, onWhy }: CaptionProps) {
  const withLabels = useNodeLabels()
  const isExperiment = useLabPart(({ run }) => run.experiment !== undefined)
  // Lesson captions reveal things that a single node cannot know, so the captions are replaced in a node's local view.
  const viewer = useLabPart(({ seen }) => seen?.node ?? null)
  const isTakeaway = phase === 'takeaway' && viewer === null
  const step = useStep()
  const caption = useLabPart((state) => {
    if (isTakeaway) return summarize(state)
    return (
      (phase === 'control' ? state.scenario.ending?.control.prompt : step?.say) ?? state.scenario.question
    )
  })
  const text = viewer === null ? caption : `You see only what ${viewer} knows.`
  const hasReason = viewer === null && step?.why !== undefined
  const hasCause = useLabPart(({ beat, frame }) => beat > 0 && frame.now !== null)
  return (
    <Caption text={text}>
      {isTakeaway && <b className="strong">{isExperiment ? 'Outcome of your change: ' : 'Takeaway: '}</b>}
      <p role="status">
        <LessonText text={isExperiment ? withLabels(text) : text} />
      </p>{' '}
      {(hasCause || hasReason) && !isTakeaway && phase !== 'control' && (
        <button type="button" className="lesson-why" aria-expanded={isWhyOpen} onClick={onWhy}>
          {hasReason ? 'Why?' : 'Trace'}
        </button>
      )}
    </Caption>
  )
}
