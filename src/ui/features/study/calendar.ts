// The plan as a calendar file: one all-day reminder per day. It names no lessons, because each day is planned afresh.

import ical from 'ical-generator'
import { toDate } from '../../state/study/days.ts'
import type { Plan } from '../../state/study/record.ts'
import { countDaysLeft } from './describe.ts'

const DAYS_WITHOUT_DATE = 42

export function writeCalendar(plan: Plan, today: number, url: string): string {
  const calendar = ical({ name: 'Netsplit study plan', prodId: { company: 'Netsplit', product: 'study' } })
  const days = Math.max(1, countDaysLeft(plan, today) ?? DAYS_WITHOUT_DATE)
  for (let day = today; day < today + days; day++)
    calendar.createEvent({
      // With a fixed UID, importing the file again updates the day instead of repeating it.
      id: `study-${toDate(day)}@netsplit`,
      start: toDate(day),
      end: toDate(day + 1),
      allDay: true,
      summary: `System design practice: ${plan.minutesPerDay} minutes`,
      description: url,
      url,
    })
  return calendar.toString()
}
