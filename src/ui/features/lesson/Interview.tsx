// The last page of a core lesson: an interview question with its model answer on request, and a follow-up question
// that opens as an experiment.

import { FlaskConical } from 'lucide-react'
import { useId, useState } from 'react'
import type { EndingCard } from '../../../lab/session/state.ts'
import { findLessonPosition } from '../../state/lesson.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { LessonText } from '../glossary/LessonText.tsx'
import { moveInLesson } from './navigation.ts'
import './ending.css'

export function Interview({ question, answer, followUp }: EndingCard) {
  const workspace = useWorkspace()
  return (
    <section className="lesson-interview" aria-label="In the interview">
      <div>
        <small>The interviewer asks</small>
        <h2>{question}</h2>
        <ModelAnswer key={question} answer={answer} />
        <small>The follow-up question</small>
        <h2>{followUp.question}</h2>
        <button type="button" className="btn framed" onClick={() => moveInLesson(workspace, 'FOLLOW_UP')}>
          <FlaskConical size={18} aria-hidden /> Run the experiment
        </button>
      </div>
    </section>
  )
}

/** Hidden at first, so that the learner answers before reading. The button stays, and so keeps the focus. */
function ModelAnswer({ answer }: Pick<EndingCard, 'answer'>) {
  const [isShown, setShown] = useState(false)
  const id = useId()
  return (
    <div className="model-answer">
      <button
        type="button"
        className="btn framed"
        aria-expanded={isShown}
        aria-controls={id}
        onClick={() => setShown(!isShown)}
      >
        {isShown ? 'Hide the model answer' : 'Show a model answer'}
      </button>
      {!isShown && <small>Answer aloud first.</small>}
      <div id={id} aria-live="polite">
        {isShown && (
          <blockquote>
            {answer.map((sentence) => (
              <p key={sentence}>
                <LessonText text={sentence} />
              </p>
            ))}
          </blockquote>
        )}
      </div>
    </div>
  )
}

export function FollowUp({ question, answer }: EndingCard['followUp']) {
  const isAnswered = useLabPart((state) => !findLessonPosition(state, null).hasNextStep)
  return (
    <section className="lesson-follow-up" aria-label="Follow-up question" aria-live="polite">
      <h2>{question}</h2>
      {isAnswered && (
        <p>
          <LessonText text={answer} />
        </p>
      )}
    </section>
  )
}
