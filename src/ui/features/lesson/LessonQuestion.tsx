// The lesson's prediction question. Choosing an option submits it and continues playback. An interview candidate must
// confirm first.

import { useEffect, useRef, useState } from 'react'
import { builtInStoryId, orderOptions } from '../../state/prediction.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'
import { LessonText } from '../glossary/LessonText.tsx'
import { moveInLesson } from './navigation.ts'

export function LessonQuestion() {
  const workspace = useWorkspace()
  const state = useLab()
  const { run, isHanded } = state
  const [picked, setPicked] = useState<number | null>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  // Moving focus off the Next button announces the question to screen readers and stops a repeated Enter from skipping
  // the question.
  useEffect(() => {
    if (document.hasFocus()) heading.current?.focus({ preventScroll: true })
  }, [])
  if (run.predict === null) return null
  const hasOptions = run.predict.options.length > 0
  const choose = (choice: number | 'skip') => {
    workspace.view.set({ notice: '' })
    void workspace.lab.predict(choice)
    moveInLesson(workspace, 'NEXT')
  }
  return (
    <section className="lesson-question" aria-labelledby="ask-title">
      <h2 id="ask-title" ref={heading} tabIndex={-1}>
        <LessonText text={run.predict.question} />
      </h2>
      {orderOptions(run.predict.options, builtInStoryId(state)).map(({ index, text }) => (
        <button
          key={index}
          type="button"
          className="btn framed"
          aria-pressed={isHanded ? index === picked : undefined}
          onClick={() => (isHanded ? setPicked(index) : choose(index))}
        >
          {text}
        </button>
      ))}
      {isHanded && (
        <p className="lesson-confirm">
          {hasOptions && (
            <button
              type="button"
              className="primary"
              disabled={picked === null}
              onClick={() => choose(picked!)}
            >
              Lock in and continue
            </button>
          )}
          <button type="button" className={hasOptions ? 'btn' : 'primary'} onClick={() => choose('skip')}>
            {hasOptions ? 'Skip' : 'Show what happens'}
          </button>
        </p>
      )}
    </section>
  )
}
