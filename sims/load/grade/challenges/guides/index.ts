// Creates a challenge's grader with its interviewer's guide. A follow-up runs as the challenge's only requirement.

import type { Grader } from '../../../../../src/design/index.ts'
import type { EstimateBrief, InterviewGuide } from '../../../../../src/kit/challenge/brief.ts'
import { joinWithAnd, type Scenario } from '../../../../../src/kit/index.ts'
import { describeBudget, describeLimit } from '../../brief.ts'
import type { Challenge, Requirement } from '../../challenge.ts'
import { DEFAULT_DEADLINE_S } from '../../drill.ts'
import { createGrader } from '../../grader.ts'
import { charges } from './charges.ts'
import { dispatch } from './dispatch.ts'
import { listEstimates } from './estimate.ts'
import { flashSale } from './flashSale.ts'
import type { FollowUp, Guide } from './guide.ts'
import { messaging } from './messaging.ts'
import { shortCodes } from './shortCodes.ts'
import { timelines } from './timelines.ts'
import { EXTRA_WORDS, LOAD_WORDS } from './topics.ts'

const GUIDES: Readonly<Record<string, Guide>> = {
  'load/flash-sale': flashSale,
  'load/short-codes': shortCodes,
  'load/messaging': messaging,
  'load/timelines': timelines,
  'load/dispatch': dispatch,
  'load/charges': charges,
}

export function createGuidedGrader(challenge: Challenge, scenario: Scenario): Grader {
  const grader = createGrader(challenge, scenario)
  const guide = GUIDES[scenario.id]
  if (guide === undefined) return grader
  const tests = guide.followUps.map(({ test }) => resolveTest(challenge, test))
  return {
    ...grader,
    brief: { ...grader.brief, guide: describeGuide(challenge, guide) },
    forFollowUp(id) {
      const test = tests.find((each) => each.id === id)
      return test && createGrader({ ...challenge, requirements: [test] }, scenario)
    },
  }
}

function resolveTest({ requirements }: Challenge, test: FollowUp['test']): Requirement {
  if (typeof test !== 'string') return { ...test, goal: test.title }
  const requirement = requirements.find(({ id }) => id === test)
  if (requirement === undefined) throw new Error(`assertion failed: ${test} is a requirement`)
  return requirement
}

function describeGuide(challenge: Challenge, guide: Guide): InterviewGuide {
  const estimates = listEstimates(challenge, guide.audience)
  return {
    ...guide,
    clarifications: Object.entries(guide.clarifications).map(([id, { answer, quotesDrill, ...rest }]) => ({
      ...rest,
      id,
      answer: quotesDrill ? `${answer} ${resolveTest(challenge, id).drill.text}` : answer,
    })),
    background: describeBackground(challenge, estimates),
    estimates,
    followUps: guide.followUps.map(({ test, lesson, ...followUp }) => {
      const { id, title, drill, limits } = resolveTest(challenge, test)
      return {
        ...followUp,
        id,
        title,
        text: drill.text,
        target: joinWithAnd(limits.map((limit) => describeLimit(limit).text)),
        isGraded: typeof test === 'string',
        lesson: lesson ?? guide.clarifications[id]!.lesson,
      }
    }),
  }
}

function describeBackground(
  challenge: Challenge,
  estimates: readonly EstimateBrief[],
): InterviewGuide['background'] {
  const limits = challenge.requirements.flatMap(({ limits }) => limits)
  const targets = limits.filter(({ metric }) => metric === 'p99Ms').map((limit) => describeLimit(limit).text)
  const deadline = `A request that takes over ${challenge.deadlineS ?? DEFAULT_DEADLINE_S} s counts as an error.`
  return [
    { id: 'extra', keywords: [EXTRA_WORDS], answer: 'Leave that out.' },
    { id: 'load', keywords: [LOAD_WORDS], answer: estimates[0]!.facts },
    {
      id: 'latency',
      keywords: ['latency|p99|fast|quick*|response_time|deadline|performance'],
      answer:
        targets.length > 0 ? `The target is ${joinWithAnd([...new Set(targets)])}. ${deadline}` : deadline,
    },
    { id: 'budget', keywords: ['budget|cost*|expensive|afford'], answer: describeBudget(challenge).text },
    { id: 'job', keywords: ['feature*|functional*|scope|use_case*|support*'], answer: challenge.job.text },
    {
      id: 'regions',
      keywords: ['region*|global*|geograph*|datacenter*|data_center*'],
      answer: 'One region is enough.',
    },
  ]
}
