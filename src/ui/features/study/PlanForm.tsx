// Sets up or changes the plan: the interview's date, the minutes per day, and whether to take the placement.

import { type FormEvent, useState } from 'react'
import { toDate } from '../../state/study/days.ts'
import { MAX_MINUTES, MIN_MINUTES, type Plan } from '../../state/study/record.ts'
import { updateStudy } from '../../state/study/storage.ts'
import { countDaysLeft } from './describe.ts'
import { findPlacement } from './placement.ts'
import { useLearner, useToday } from './useLearner.ts'
import './study.css'

const PRESETS = [
  { title: 'The night before', days: 1, minutes: 90 },
  { title: 'Two weeks', days: 14, minutes: 45 },
  { title: 'Six weeks', days: 42, minutes: 30 },
  { title: 'No date', days: null, minutes: 20 },
] as const
const MAX_DAYS = 365

interface Fields {
  readonly date: string
  readonly minutes: string
}

export function PlanForm({ onClose }: { readonly onClose: () => void }) {
  const [{ study }, today] = [useLearner(), useToday()]
  const plan = study.plan && (countDaysLeft(study.plan, today) ?? 0) >= 0 ? study.plan : null
  const toFields = ({ days, minutes }: (typeof PRESETS)[number]): Fields => ({
    date: days === null ? '' : toDate(today + days),
    minutes: String(minutes),
  })
  const [fields, setFields] = useState<Fields>(
    plan ? { date: plan.interviewDate ?? '', minutes: String(plan.minutesPerDay) } : toFields(PRESETS[1]),
  )
  const [hasPlacement, setPlacement] = useState(plan?.hasPlacement ?? true)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    updateStudy((stored) => ({ ...stored, plan: createPlan(plan, fields, hasPlacement, today) }))
    onClose()
  }
  return (
    <form className="today plan-form" aria-label="Your plan" onSubmit={submit}>
      <fieldset className="plan-presets">
        <legend>How much time do you have?</legend>
        {PRESETS.map((preset) => (
          <button
            key={preset.title}
            type="button"
            className="btn framed"
            aria-pressed={toFields(preset).date === fields.date}
            onClick={() => setFields(toFields(preset))}
          >
            {preset.title}
          </button>
        ))}
      </fieldset>
      <PlanFields fields={fields} today={today} onChange={(change) => setFields({ ...fields, ...change })} />
      {findPlacement(study).next !== null && (
        <label className="plan-placement">
          <input
            type="checkbox"
            checked={hasPlacement}
            onChange={({ target }) => setPlacement(target.checked)}
          />
          Start with 7 to 14 questions, and skip what I know
        </label>
      )}
      <p className="plan-buttons">
        <button type="submit" className="primary">
          {plan ? 'Save the plan' : 'Make my plan'}
        </button>
        {plan && (
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
        )}
      </p>
    </form>
  )
}

interface FieldsProps {
  readonly fields: Fields
  readonly today: number
  readonly onChange: (change: Partial<Fields>) => void
}

function PlanFields({ fields, today, onChange }: FieldsProps) {
  return (
    <div className="plan-fields">
      <label>
        Interview date
        <input
          type="date"
          className="text-input"
          min={toDate(today)}
          max={toDate(today + MAX_DAYS)}
          value={fields.date}
          onChange={({ target }) => onChange({ date: target.value })}
        />
      </label>
      <label>
        Minutes per day
        <input
          type="number"
          className="text-input"
          required
          min={MIN_MINUTES}
          max={MAX_MINUTES}
          value={fields.minutes}
          onChange={({ target }) => onChange({ minutes: target.value })}
        />
      </label>
    </div>
  )
}

/** A new date spreads the remaining lessons over the time from today. */
function createPlan(old: Plan | null, { date, minutes }: Fields, hasPlacement: boolean, today: number): Plan {
  const interviewDate = date || null
  const startDate = old?.interviewDate === interviewDate ? old.startDate : toDate(today)
  return { startDate, interviewDate, minutesPerDay: Number(minutes), hasPlacement, changedAtMs: Date.now() }
}
