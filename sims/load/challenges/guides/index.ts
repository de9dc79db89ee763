// Creates a challenge's grader with its interviewer's guide. A follow-up runs as the challenge's only requirement.

import type { Grader } from '../../../../src/design/index.ts'
import type { InterviewGuide } from '../../../../src/kit/challenge/brief.ts'
import type { Scenario } from '../../../../src/kit/index.ts'
import type { Challenge, Requirement } from '../../grade/challenge.ts'
import { createGrader } from '../../grade/grader.ts'
import { charges } from './charges.ts'
import { dispatch } from './dispatch.ts'
import { flashSale } from './flashSale.ts'
import type { FollowUp, Guide } from './guide.ts'
import { messaging } from './messaging.ts'
import { shortCodes } from './shortCodes.ts'
import { timelines } from './timelines.ts'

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
  return {
    ...guide,
    clarifications: Object.entries(guide.clarifications).map(([id, { question, answer, quotesDrill }]) => ({
      id,
      question,
      answer: quotesDrill ? `${answer} ${resolveTest(challenge, id).drill.text}` : answer,
    })),
    followUps: guide.followUps.map(({ test, ...followUp }) => {
      const { id, title, drill } = resolveTest(challenge, test)
      return { id, title, text: drill.text, isGraded: typeof test === 'string', ...followUp }
    }),
  }
}
