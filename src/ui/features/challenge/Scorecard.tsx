// The scorecard below the canvas. It shows the grading progress, a summary, and one card per requirement, with failures
// first.

import { ChevronDown, ChevronUp, History, Play, X } from 'lucide-react'
import { useState } from 'react'
import { isNotApplicable } from '../../../kit/challenge/score.ts'
import type { GradedRequirement } from '../../../lab/tools/grade/types.ts'
import { useStore } from '../../base/store.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { useEditor } from '../design/useEditor.ts'
import { ResultMark } from '../panels/Result.tsx'
import type { Attempt } from './attempt.ts'
import { Solved } from './exerciseExits.ts'
import { useIsStale } from './useChallenge.ts'
import { watchDrill } from './watch.ts'

const RESTORE = 'Restore the graded design'

/** The grading status. It stays mounted while empty, so that screen readers announce its changes. */
export function GradeStatus({ attempt }: { readonly attempt: Attempt }) {
  const { progress, result, error, isCollapsed } = useStore(attempt.store)
  const editor = useEditor()
  const isStale = useIsStale(result)
  // Each of these buttons disappears when it is pressed, so move the focus to the Grade button.
  const focusGrade = () => document.querySelector<HTMLElement>('.challenge-submit')?.focus()
  const toggleLabel = `${isCollapsed ? 'Expand' : 'Collapse'} the scorecard`
  const close = () => {
    attempt.setResult(null)
    focusGrade()
  }
  return (
    <div className="grade-status">
      <p role="status">
        <b>{progress ? 'Grading…' : error ? 'This design cannot be graded.' : result?.card.summary}</b>{' '}
        {error}
        {!progress && isStale && 'Out of date: the design has changed.'}
      </p>
      {result?.card.passed && !progress && <Solved />}
      {result && !progress && isStale && (
        <button
          type="button"
          className="btn ic"
          aria-label={RESTORE}
          title={RESTORE}
          onClick={() =>
            editor.replace({ design: result.design, canvas: result.canvas }, RESTORE).then(focusGrade)
          }
        >
          <History size={18} aria-hidden />
        </button>
      )}
      {result && !progress && (
        <button
          type="button"
          className="btn ic"
          aria-label={toggleLabel}
          title={toggleLabel}
          onClick={() => attempt.store.set({ isCollapsed: !isCollapsed })}
        >
          {isCollapsed ? <ChevronUp size={18} aria-hidden /> : <ChevronDown size={18} aria-hidden />}
        </button>
      )}
      {progress ? (
        <label>
          <progress value={progress.share} /> {progress.text}
        </label>
      ) : (
        (result || error) && (
          <button
            type="button"
            className="btn ic"
            aria-label="Close the scorecard"
            title="Close the scorecard"
            onClick={close}
          >
            <X size={18} aria-hidden />
          </button>
        )
      )}
    </div>
  )
}

export function Scorecard({ attempt }: { readonly attempt: Attempt }) {
  const { progress, result, isCollapsed } = useStore(attempt.store)
  const isStale = useIsStale(result) || progress !== null
  if (result === null || isCollapsed) return null
  const { requirements, overrides } = result.card
  const failed = requirements.filter(({ status }) => status === 'failed')
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it is scrolled by keyboard
    <section className="scorecard" aria-label="Scorecard" data-stale={isStale || undefined} tabIndex={0}>
      {overrides.length > 0 && <p>{`Fixed by the challenge: ${overrides.join(' ')}`}</p>}
      <ul>
        {[...new Set([...failed, ...requirements])].map((requirement) => (
          <Card key={requirement.id} requirement={requirement} />
        ))}
      </ul>
    </section>
  )
}

function Card({ requirement }: { readonly requirement: GradedRequirement }) {
  const workspace = useWorkspace()
  const [isOpening, setOpening] = useState(false)
  const { title, text, measured, required, explanation, watch } = requirement
  const [status, unmeasured] = isNotApplicable(requirement)
    ? ['skipped', 'Not applicable']
    : [requirement.status, 'Not measured']
  const open = () => {
    setOpening(true)
    void watchDrill(workspace, requirement).finally(() => setOpening(false))
  }
  return (
    <li data-status={status} title={text}>
      <h2>
        {status !== 'skipped' && <ResultMark isGood={status === 'passed'} label={`${status}:`} />} {title}
      </h2>
      <p className="scorecard-figure">{status === 'skipped' ? unmeasured : measured?.text}</p>
      <p className="scorecard-note">
        {status === 'passed' && required
          ? text
          : [explanation, required && `Target: ${required.text}.`].filter(Boolean).join(' ')}
      </p>
      {watch !== null && (
        <button
          type="button"
          className={status === 'failed' ? 'primary' : 'icon'}
          aria-label={`Watch it: ${title}`}
          title="Watch this drill"
          disabled={isOpening}
          onClick={open}
        >
          <Play size={16} aria-hidden /> {status === 'failed' && (isOpening ? 'Opening…' : 'Watch it')}
        </button>
      )}
    </li>
  )
}
