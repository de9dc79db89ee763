// Derives the debrief from what the user did and from the grader's measurements.

import type { EstimateBrief, InterviewGuide } from '../../../kit/challenge/brief.ts'
import { isNotApplicable } from '../../../kit/challenge/score.ts'
import type { Result } from '../../../kit/util/result.ts'
import type { GradedRequirement, Scorecard } from '../../../lab/tools/grade/types.ts'
import type { Interview } from '../../state/interview/schema.ts'
import { findDiscovery } from './questions.ts'

export type Verdict =
  | { readonly kind: 'measured'; readonly holds: boolean; readonly requirement: GradedRequirement }
  | { readonly kind: 'notApplicable' | 'notRun'; readonly reason: string }

/** An estimate within this factor of the real figure is good enough to size a design. */
export const TOLERANCE = 2
const FIRST_RESIZED_VERSION = 5
const ESTIMATION_LESSON = 'load/busy'
const MULTIPLIERS: Readonly<Record<string, number>> = { '': 1, k: 1e3, m: 1e6 }
const GIGABYTES: Readonly<Record<string, number>> = { mb: 1e-3, gb: 1, tb: 1e3, pb: 1e6 }

/** Reads "1,200", "1.2k", "1.2k req/s" or "1.2 TB" as a number in `unit`. Returns null unless it is positive. */
export function parseEstimate(typed: string, unit: string): number | null {
  const text = typed.toLowerCase().replace(/\s|,(?=\d{3})/g, '')
  const [, digits, suffix = ''] = /^~?(\d*\.?\d+)(.*)$/.exec(text) ?? []
  const factor =
    unit === 'GB'
      ? (GIGABYTES[suffix] ?? MULTIPLIERS[suffix])
      : MULTIPLIERS[suffix.replace(/(req|ops)?\/s$|[rq]ps$|servers?$/, '')]
  const value = Number(digits) * factor!
  return value > 0 && Number.isFinite(value) ? value : null
}

/** A stored interview is compared with the figures that its candidate was asked for. */
export function listAskedEstimates(
  { estimates, formerEstimates }: InterviewGuide,
  { board }: Interview,
): readonly EstimateBrief[] {
  const isOld = board !== null && Number(board.design.version) < FIRST_RESIZED_VERSION
  if (!isOld || formerEstimates === undefined) return estimates
  const facts = 'The challenge was smaller when you took this interview.'
  return estimates.flatMap((each) =>
    each.id in formerEstimates ? { ...each, facts, real: formerEstimates[each.id]! } : [],
  )
}

export function compareEstimate({ id, real, unit }: EstimateBrief, { estimates }: Interview) {
  const value = parseEstimate(estimates[id] ?? '', unit)
  return { value, isClose: value !== null && Math.max(value / real, real / value) <= TOLERANCE }
}

/** The grader passes a drill that had nothing to strike. Here only a run decides a prediction. */
export function judgeFollowUp(id: string, graded: Result<Scorecard>): Verdict {
  if (!graded.ok) return { kind: 'notRun', reason: graded.error }
  const { requirements } = graded.value
  const requirement = requirements.find((each) => each.id === id)!
  if (isNotApplicable(requirement)) return { kind: 'notApplicable', reason: requirement.explanation! }
  if (requirement.status !== 'skipped')
    return { kind: 'measured', holds: requirement.status === 'passed', requirement }
  const blocker = requirements.find(({ status }) => status === 'failed')
  return { kind: 'notRun', reason: `The design does not do the job. ${blocker?.explanation}` }
}

/**
 * The lessons that cover the misses, the most often missed first. `verdicts` has an entry per answer, which is null if
 * nothing has been measured.
 */
export function listLessons(
  guide: InterviewGuide,
  interview: Interview,
  verdicts: readonly (Verdict | null)[],
  card: Scorecard | null,
): string[] {
  const hasFailed = (id: string) =>
    card?.requirements.some((each) => each.id === id && each.status === 'failed')
  const followUps = interview.answers.filter(({ prediction }, index) => {
    const verdict = verdicts[index]
    return prediction === null || (verdict?.kind === 'measured' && !(verdict.holds && prediction.holds))
  })
  const misses = [
    ...guide.clarifications.filter(({ id }) => hasFailed(id)),
    ...guide.followUps.filter(({ id }) => followUps.some((each) => each.id === id)),
    ...guide.clarifications.filter(({ id }) => findDiscovery(interview.exchanges, id) !== 'asked'),
  ].map(({ lesson }) => lesson)
  if (listAskedEstimates(guide, interview).some((each) => !compareEstimate(each, interview).isClose))
    misses.push(ESTIMATION_LESSON)
  const count = (lesson: string) => misses.filter((each) => each === lesson).length
  return [...new Set(misses)].toSorted((a, b) => count(b) - count(a))
}
