// The phases of a mock interview that have no canvas: the questions, the estimate and the debrief.

import { type FormEvent, useEffect } from 'react'
import { Boundary } from '../../base/Boundary.tsx'
import { useViewPart, useWorkspace } from '../../state/workspace.ts'
import { useChallenge } from '../challenge/useChallenge.ts'
import { DocumentTitle } from '../header/DocumentTitle.tsx'
import { PageBar } from '../header/PageBar.tsx'
import { Debrief } from './Debrief.tsx'
import { InterviewBar } from './InterviewBar.tsx'
import { NextPhase, StepHeading, type StepProps } from './parts.tsx'
import { advance } from './progress.ts'
import { Questions } from './Questions.tsx'
import { parseEstimate } from './review.ts'
import { updateInterview } from './session.ts'

const MAX_ESTIMATE_LENGTH = 20

export function InterviewDesk() {
  const { player } = useWorkspace()
  const interview = useViewPart((view) => view.interview)
  const guide = useChallenge()?.guide
  useEffect(() => void player.pause(), [player, guide])
  const Step = interview?.phase === 'ask' ? Ask : interview?.phase === 'estimate' ? Estimate : Debrief
  return (
    <div className="lab">
      <PageBar section="Practice" title={<DocumentTitle fallback="Mock interview" />} />
      <InterviewBar />
      <main className="interview-desk">
        <Boundary what="the interview">{guide && interview && <Step {...{ guide, interview }} />}</Boundary>
      </main>
    </div>
  )
}

function Ask({ guide, interview }: StepProps) {
  return (
    <div className="interview-task">
      <StepHeading>Ask for the requirements</StepHeading>
      <b>{guide.prompt}</b>
      <p className="soft">They are hidden until you ask. Your design is graded on all of them.</p>
      <Questions {...{ guide, interview }} />
      <NextPhase>Next: estimate the load</NextPhase>
    </div>
  )
}

function Estimate({ guide, interview }: StepProps) {
  const workspace = useWorkspace()
  const type = (id: string, input: HTMLInputElement) =>
    updateInterview(workspace, (old) => ({ ...old, estimates: { ...old.estimates, [id]: input.value } }))
  const isInvalid = (id: string, unit: string) =>
    Boolean(interview.estimates[id]?.trim()) && parseEstimate(interview.estimates[id]!, unit) === null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const invalid = event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]')
    if (invalid) return invalid.focus()
    updateInterview(workspace, advance)
    workspace.player.play()
  }
  return (
    <form className="interview-task" onSubmit={submit}>
      <StepHeading>Estimate the load</StepHeading>
      <p className="soft">Round freely, and use no calculator. The debrief has the exact figures.</p>
      {guide.estimates.map(({ id, title, facts, unit }) => (
        <label key={id} className="interview-estimate">
          <span>
            <b>{`${title} (${unit})`}</b> {facts}
          </span>
          <input
            className="text-input"
            autoComplete="off"
            maxLength={MAX_ESTIMATE_LENGTH}
            aria-invalid={isInvalid(id, unit)}
            value={interview.estimates[id] ?? ''}
            onChange={({ target }) => type(id, target)}
            // Enter would otherwise end the phase after the first figure.
            onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          />
          {isInvalid(id, unit) && <small data-over>Enter a positive number, such as 250 or 1.5k.</small>}
        </label>
      ))}
      <button type="submit" className="primary">
        Next: draw the design
      </button>
    </form>
  )
}
