// A generated question: its options, and once the run has played, the answer and how to work it out.

import { type ReactNode, useEffect, useRef } from 'react'
import { joinUnits } from '../../base/format.ts'
import { isTyping } from '../../base/keys.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { LessonText } from '../glossary/LessonText.tsx'
import { ResultMark } from '../panels/Result.tsx'
import type { Attempt } from './useAttempt.ts'

interface Props {
  readonly script: readonly string[]
  readonly attempt: Attempt
  /** Shown with the answer. */
  readonly children: ReactNode
}

export function QuestionPanel({ script, attempt, children }: Props) {
  const { choice, isRevealed, choose: onChoose } = attempt
  const { question, options } = useLabPart(({ run }) => run.predict)!
  const answer = useLabPart(({ prediction }) => (isRevealed ? prediction?.answer : null))
  const given = useLabPart(({ run }) => run.beats[0]!.say)
  const reason = useRef<HTMLDivElement>(null)
  // On a phone, the stage and the reason do not fit together.
  useEffect(() => {
    const shown = isRevealed ? reason.current : choice !== null && document.querySelector('.area-stage')
    if (shown) shown.scrollIntoView({ block: 'nearest' })
  }, [choice, isRevealed])
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  useNumberKeys(choice === null ? options.length : 0, onChoose)
  return (
    <section className="lesson-question review-question" aria-labelledby="ask-title">
      <p id="ask-given">
        <LessonText text={joinUnits(given)} />
      </p>
      {script.length > 0 && (
        <ol id="ask-script" className="review-script">
          {[...script.entries()].map(([index, line]) => (
            <li key={index}>{joinUnits(line)}</li>
          ))}
        </ol>
      )}
      <h2 id="ask-title" ref={heading} tabIndex={-1} aria-describedby="ask-given ask-script">
        <LessonText text={joinUnits(question)} />
      </h2>
      {options.map(
        (text, index) =>
          (!isRevealed || index === choice || index === answer) && (
            <button
              key={text}
              type="button"
              className="btn framed"
              aria-pressed={choice === null ? undefined : index === choice}
              disabled={choice !== null}
              onClick={() => onChoose(index)}
            >
              {isRevealed ? (
                <ResultMark isGood={index === answer} label={index === answer ? 'The answer:' : 'Wrong:'} />
              ) : (
                <kbd aria-hidden>{index + 1}</kbd>
              )}
              {text}
            </button>
          ),
      )}
      <div ref={reason} className="review-reason" aria-live="polite">
        {isRevealed && (
          <>
            <Reason verdict={choice === answer ? 'Correct.' : choice === 'skip' ? '' : 'Not quite.'} />
            {children}
          </>
        )}
      </div>
    </section>
  )
}

function Reason({ verdict }: { readonly verdict: string }) {
  const reason = useLabPart(({ run }) => run.learnt) ?? ''
  return (
    <p>
      <b className="strong">{verdict}</b> <LessonText text={joinUnits(reason)} />
    </p>
  )
}

function useNumberKeys(count: number, onChoose: (index: number) => void): void {
  const { prefs } = useWorkspace()
  useEffect(() => {
    const onKey = ({ key, target, ctrlKey, metaKey, altKey, repeat }: KeyboardEvent): void => {
      if (ctrlKey || metaKey || altKey || repeat || isTyping(target) || !prefs.get().keysOn) return
      if (Number(key) >= 1 && Number(key) <= count) onChoose(Number(key) - 1)
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [prefs, count, onChoose])
}
