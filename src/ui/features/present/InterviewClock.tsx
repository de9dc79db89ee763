// The interview timer: elapsed time and the current interview phase.

import { useEffect, useReducer } from 'react'
import { presentationStore, type Talk } from '../../state/presentation/talk.ts'
import {
  elapsedText,
  LENGTHS,
  PHASES,
  phaseOf,
  type Timer,
  toggleTimer,
} from '../../state/presentation/timer.ts'

export function InterviewClock({ talk }: { talk: Talk }) {
  const [, tick] = useReducer((ticks: number) => ticks + 1, 0)
  useEffect(() => {
    const every = setInterval(tick, 500)
    return () => clearInterval(every)
  }, [])
  const { timer } = talk
  const set = (change: Partial<Timer>) =>
    presentationStore.set({ talk: { ...talk, timer: { ...timer, ...change } } })
  const isPaused = timer.sinceMs === null
  const phase = phaseOf(timer, Date.now())
  return (
    <section className="interview" aria-label="Clock">
      <p>
        <span className="data" role="timer">
          {elapsedText(timer, Date.now())}
        </span>{' '}
        {phase.says}
      </p>
      <ol aria-label="Phases">
        {PHASES.map(({ title, minutes }, at) => {
          const says = `${title}, ${minutes[timer.minutes]} min`
          return (
            <li
              key={title}
              title={says}
              style={{ flex: minutes[timer.minutes] }}
              data-past={at < phase.at || undefined}
              aria-current={at === phase.at ? 'step' : undefined}
            >
              <span className="vh">{says}</span>
            </li>
          )
        })}
      </ol>
      <div className="interview-tools">
        <span className="choices">
          {LENGTHS.map((minutes) => (
            <button
              key={minutes}
              type="button"
              aria-pressed={minutes === timer.minutes}
              data-selected={minutes === timer.minutes || undefined}
              onClick={() => set({ minutes })}
            >
              {minutes} min
            </button>
          ))}
        </span>
        <button type="button" className="btn" onClick={() => set(toggleTimer(timer, Date.now()))}>
          {isPaused ? 'Start the clock' : 'Stop the clock'}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => set({ beforeMs: 0, sinceMs: isPaused ? null : Date.now() })}
        >
          Reset
        </button>
      </div>
    </section>
  )
}
