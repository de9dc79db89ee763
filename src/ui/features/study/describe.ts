// The words and links of a day's plan.

import { FAMILIES } from '../../../catalog/index.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { roundLink } from '../../state/study/address.ts'
import { formatDay, toDay } from '../../state/study/days.ts'
import { listEntries, type Plan, type Study } from '../../state/study/record.ts'
import type { Item, Reason } from './item.ts'
import { findPlacement } from './placement.ts'
import { listReviewAnswers } from './planDay.ts'

const KINDS = { lesson: 'Lesson', puzzle: 'Puzzle', challenge: 'Challenge', mock: 'Mock interview' }
const MAX_NAMED_TOPICS = 2

export interface Line {
  readonly title: string
  readonly note: string
  readonly link: string
}

export function describeItem(item: Item, study: Study, today: number): Line {
  if (item.kind === 'placement')
    return { title: 'Placement: 7 to 14 questions', note: describePlacement(study), link: roundLink(item) }
  if (item.kind === 'review') {
    const title = `Review: ${pluralize(item.families.length, 'question')}`
    return { title, note: describeReview(item.families, study, today), link: roundLink({ kind: 'today' }) }
  }
  const note = item.reason
    ? describeReason(item.reason, today)
    : item.kind === 'mock'
      ? `Choose ${item.minutes} minutes`
      : 'New'
  return { title: `${KINDS[item.kind]}: ${item.title}`, note, link: item.link }
}

function describePlacement(study: Study): string {
  const { next, passed } = findPlacement(study)
  if (next !== null) return 'Skips the chapters that you know'
  const answers = listEntries(study, 'question').filter(({ isPlacement }) => isPlacement)
  const score = `${answers.filter(({ isCorrect }) => isCorrect).length} of ${answers.length} right`
  const skipped = nameSome([...passed.keys()].map(({ title }) => title))
  return `${score}. The plan ${passed.size === 0 ? 'covers every chapter' : `skips ${skipped}`}`
}

function describeReview(families: readonly string[], study: Study, today: number): string {
  const answers = listReviewAnswers(families, study, today)
  const list = (isCorrect: boolean | undefined) =>
    answers
      .filter((each) => each.isCorrect === isCorrect)
      .map(({ family }) => FAMILIES.find(({ id }) => id === family)!.title)
  const [open, wrong] = [list(undefined), list(false)]
  if (open.length === families.length) return nameSome(open)
  if (open.length > 0) return `${open.length} to go`
  const hasTomorrow = (countDaysLeft(study.plan!, today) ?? 1) > 0
  const again = wrong.length > 0 && hasTomorrow ? `. Back tomorrow: ${nameSome(wrong)}` : ''
  return `${families.length - wrong.length} right${again}`
}

/** Many titles contain "and" themselves. */
function nameSome(titles: readonly string[]): string {
  const more = titles.length - MAX_NAMED_TOPICS
  return (more > 1 ? [...titles.slice(0, MAX_NAMED_TOPICS), `${more} more`] : titles).join(' · ')
}

function describeReason(reason: Reason, today: number): string {
  if (reason.kind === 'applies') return `Uses “${reason.title}”`
  const { source, day } = reason.miss
  if (source === 'undated') return `You missed “${reason.topic}” earlier`
  const date =
    today - day < 7 ? { weekday: 'long' as const } : { month: 'long' as const, day: 'numeric' as const }
  const when = today - day === 1 ? 'yesterday' : formatDay(day, date)
  if (source === 'mock') return `You missed “${reason.topic}” in ${when}’s mock interview`
  return `You missed “${reason.topic}” ${when === 'yesterday' ? when : `on ${when}`}`
}

/** Negative after the interview, and null without a date. */
export function countDaysLeft({ interviewDate }: Plan, today: number): number | null {
  return interviewDate === null ? null : toDay(interviewDate) - today
}

export function describeCountdown(plan: Plan, today: number): string {
  const days = countDaysLeft(plan, today)
  if (days === null) return 'No interview date'
  if (days < 0) return `Your interview was on ${formatDay(today + days, { month: 'long', day: 'numeric' })}`
  return days > 1
    ? `${days} days until your interview`
    : `Your interview is ${days === 0 ? 'today' : 'tomorrow'}`
}
