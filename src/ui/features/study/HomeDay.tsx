// A returning learner's day, on the home page.

import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { countDaysLeft, describeCountdown } from './describe.ts'
import { Today } from './Today.tsx'
import { useLearner, useToday } from './useLearner.ts'

export function HomeDay() {
  const [{ plan }, today] = [useLearner().study, useToday()]
  if (plan === null || (countDaysLeft(plan, today) ?? 0) < 0) return null
  return (
    <section className="home-day" aria-labelledby="home-day">
      <header>
        <h2 id="home-day">
          <a href={PRACTICE_LINK}>Today</a>
        </h2>
        <p className="soft">{describeCountdown(plan, today)}</p>
      </header>
      <Today />
    </section>
  )
}
