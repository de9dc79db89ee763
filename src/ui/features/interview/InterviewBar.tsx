// The bar of a mock interview, under the header or at the top of the side panel: the phases with their budgets, and the clock.

import { Pause, Play } from 'lucide-react'
import { PHASES } from '../../state/interview/schema.ts'
import { useViewPart, useWorkspace } from '../../state/workspace.ts'
import { useEditor } from '../design/useEditor.ts'
import { BUDGET_MINUTES, computeRemainingMs, formatClock, PHASE_TITLES, spend } from './progress.ts'
import { updateInterview, useClock } from './session.ts'
import './interview.css'

/** `onShowTask` opens the side panel, where a selected component or a phone may hide the interviewer. */
export function InterviewBar({ onShowTask }: { readonly onShowTask?: () => void }) {
  const workspace = useWorkspace()
  const editor = useEditor()
  const saved = useViewPart((view) => view.interview)
  const phase = saved && saved.phase !== 'debrief' ? saved.phase : null
  const unsavedMs = useClock(saved?.isPaused ? null : phase)
  if (!saved || phase === null) return null
  const interview = spend(saved, phase, unsavedMs)
  const { minutes, isPaused } = interview
  const remainingMs = computeRemainingMs(interview)
  const isOver = computeRemainingMs(interview, [phase]) < 0
  const showTask = () => {
    editor.select(null)
    onShowTask?.()
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.interview-task h2')?.focus())
  }
  return (
    <section className="interview-bar" aria-label="Mock interview">
      <ol>
        {PHASES.map((each) => (
          <li key={each} aria-current={each === phase ? 'step' : undefined}>
            {PHASE_TITLES[each]}{' '}
            <small data-over={computeRemainingMs(interview, [each]) < 0 || undefined}>
              {`${BUDGET_MINUTES[minutes][each]} min`}
            </small>
          </li>
        ))}
      </ol>
      <p role="status" data-over>
        {remainingMs < 0 ? 'Time is up' : isOver && 'Time to move on'}
      </p>
      {onShowTask && (
        <button type="button" className="btn framed" onClick={showTask}>
          Interviewer
        </button>
      )}
      <b
        role="timer"
        aria-label={remainingMs < 0 ? 'Overtime' : 'Time left'}
        translate="no"
        data-over={remainingMs < 0 || undefined}
      >
        {`${remainingMs < 0 ? '+' : ''}${formatClock(remainingMs)}`}
      </b>
      <button
        type="button"
        className={isPaused ? 'primary' : 'btn'}
        aria-label={`${isPaused ? 'Resume' : 'Pause'} the clock`}
        onClick={() => updateInterview(workspace, (old) => ({ ...old, isPaused: !isPaused }))}
      >
        {isPaused ? <Play size={16} aria-hidden /> : <Pause size={16} aria-hidden />}
        <span>{isPaused ? 'Resume' : 'Pause'}</span>
      </button>
    </section>
  )
}
