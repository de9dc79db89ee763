// The page of a generated question. The learner predicts from the paused stage, and then the run plays.

import { RotateCcw } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import type { Result } from '../../../kit/util/result.ts'
import { Notice } from '../../actions/Notice.tsx'
import { CannotOpen, Simulating } from '../../base/ExerciseMessage.tsx'
import { joinUnits } from '../../base/format.ts'
import { useFocusRescue } from '../../base/useFocusIfLost.ts'
import { LessonText } from '../../features/glossary/LessonText.tsx'
import { PageBar } from '../../features/header/PageBar.tsx'
import { FurtherLinks } from '../../features/review/FurtherLinks.tsx'
import { type OpenQuestion, openQuestion } from '../../features/review/openQuestion.ts'
import { QuestionPanel } from '../../features/review/QuestionPanel.tsx'
import { trimFrame } from '../../features/review/trim.ts'
import { type Attempt, useAttempt } from '../../features/review/useAttempt.ts'
import { StageView, WATCH_ONLY } from '../../features/stage/StageView.tsx'
import { Caption, StepTransport } from '../../features/transport/Transport.tsx'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Shell } from '../Shell.tsx'
import '../../features/lesson/lesson.css'
import '../../features/review/review.css'

/** `path` is the part of the address after `#/review`. */
export function ReviewPage({ path }: { readonly path: string }) {
  const workspace = useWorkspace()
  useFocusRescue()
  const [opened, setOpened] = useState<Result<OpenQuestion> | null>(null)
  useEffect(() => {
    openQuestion(workspace, path).then(setOpened, ({ message }: Error) =>
      setOpened({ ok: false, error: message }),
    )
  }, [workspace, path])
  // When the learner leaves, the lab opens the next run before this page is replaced.
  const session = useLabPart((state) => state.session)
  if (opened?.ok && opened.value.session === session) return <Workspace open={opened.value} />
  return (
    <div className="lab">
      <Bar />
      {opened?.ok === false ? (
        <CannotOpen noun="question" error={opened.error}>
          <a href={`${PRACTICE_LINK}/questions`}>All questions</a>
        </CannotOpen>
      ) : (
        <Simulating noun="question" />
      )}
    </div>
  )
}

function Bar({ title }: { readonly title?: string }) {
  return (
    <PageBar section="Practice" title={title && <h1>{title}</h1>}>
      {false}
    </PageBar>
  )
}

function Workspace({ open }: { readonly open: OpenQuestion }) {
  const attempt = useAttempt(open)
  return (
    <>
      <Shell
        mode="lesson"
        header={<Bar title={open.title} />}
        keepsSide
        side={
          <div className="lesson-panel">
            <QuestionPanel script={open.question.script} attempt={attempt}>
              <FurtherLinks {...open} />
            </QuestionPanel>
          </div>
        }
        transport={<Footer attempt={attempt} />}
      >
        <StageView
          handlers={WATCH_ONLY}
          trim={(frame) => trimFrame(frame, open.question, attempt.choice === null)}
        />
      </Shell>
      <Notice />
    </>
  )
}

function Footer({ attempt }: { readonly attempt: Attempt }) {
  const { choice, isAtAnswer, isRevealed, nextLabel } = attempt
  const caption = useLabPart(({ run }) => (isAtAnswer ? run.beats.at(-1)!.say : ''))
  const next = useRef<HTMLButtonElement>(null)
  // The options are disabled once one is chosen.
  useEffect(() => {
    if (choice !== null) next.current!.focus()
  }, [choice])
  return (
    <StepTransport
      backLabel={
        <>
          <RotateCcw size={20} aria-hidden /> Replay
        </>
      }
      canGoBack={isRevealed}
      onBack={() => isRevealed && attempt.replay()}
      nextRef={next}
      nextLabel={<span>{nextLabel}</span>}
      isNextSecondary={!isRevealed}
      onNext={() => (choice === null ? attempt.choose('skip') : attempt.next())}
    >
      <Caption text={caption}>
        <p role="status">
          <LessonText text={joinUnits(caption)} />
        </p>
      </Caption>
    </StepTransport>
  )
}
