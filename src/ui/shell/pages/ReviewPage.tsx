// The page of a generated question. The learner predicts from the paused stage, and then the run plays.

import { useEffect, useRef, useState } from 'react'
import type { Question } from '../../../lab/tools/questions/question.ts'
import { LessonText } from '../../features/glossary/LessonText.tsx'
import { PageBar } from '../../features/header/PageBar.tsx'
import { parseQuestionAddress, questionLink } from '../../features/review/address.ts'
import { takeQuestion } from '../../features/review/prepare.ts'
import { type Choice, QuestionPanel } from '../../features/review/QuestionPanel.tsx'
import { trimFrame } from '../../features/review/trim.ts'
import { StageView, WATCH_ONLY } from '../../features/stage/StageView.tsx'
import { Caption, StepTransport } from '../../features/transport/Transport.tsx'
import { getEntryKey, writeEntry } from '../../state/history/entry.ts'
import { goTo } from '../../state/history/goTo.ts'
import { openLink } from '../../state/openLink.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Loading } from '../Loading.tsx'
import { Shell } from '../Shell.tsx'
import '../../features/review/review.css'

export function ReviewPage({ path }: { readonly path: string }) {
  const workspace = useWorkspace()
  const [question, setQuestion] = useState<Question | null>(null)
  useEffect(() => {
    const address = parseQuestionAddress(path)
    if (!address.ok) return
    void takeQuestion(workspace, address.value.family, address.value.seed).then(async (found) => {
      await openLink(workspace, found.link, { entry: getEntryKey(), view: { isInspecting: false } })
      await workspace.lab.seek({ to: 'opening' })
      writeEntry({}, questionLink(found))
      setQuestion(found)
    })
  }, [workspace, path])
  return question ? <Asked question={question} /> : <Loading />
}

function Asked({ question }: { readonly question: Question }) {
  const { lab, player } = useWorkspace()
  const [choice, setChoice] = useState<Choice | null>(null)
  const next = useRef<HTMLButtonElement>(null)
  const isRevealed = useLabPart(({ run, frame }) => frame.row >= run.beats.at(-1)!.row) && choice !== null
  const caption = useLabPart(({ run }) => run.beats.at(isRevealed ? -1 : 0)!.say)
  const choose = async (chosen: Choice) => {
    setChoice(chosen)
    const { run } = await lab.predict(chosen)
    player.playTo({ ...run.beats.at(-1)!, playMs: 3000 })
  }
  return (
    <Shell
      mode="lesson"
      header={<PageBar section="Practice" />}
      keepsSide
      side={
        <div className="lesson-panel">
          <QuestionPanel script={question.script} choice={choice} isRevealed={isRevealed} onChoose={choose}>
            {null}
          </QuestionPanel>
        </div>
      }
      transport={
        <StepTransport
          onBack={() => {}}
          onNext={() => goTo(`#/review/${question.family}`)}
          nextRef={next}
          nextLabel="Next"
        >
          <Caption text={caption}>
            <p role="status">
              <LessonText text={caption} />
            </p>
          </Caption>
        </StepTransport>
      }
    >
      <StageView handlers={WATCH_ONLY} trim={(frame) => trimFrame(frame, question, choice === null)} />
    </Shell>
  )
}
