// Lesson: a fixed window limiter resets every second, so it admits twice the limit when a burst straddles the window
// boundary.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { BoxPlan } from '../../../../src/design/plan.ts'
import type { Row } from '../../../../src/kit/index.ts'
import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, nodeAt, plan, planAt } from '../measure.ts'

const LINE = 'users(0/s, evenly) -> gate(at most 10/s, fixed window, 8 workers, 1ms)'
/**
 * The burst's start time, offset by half a request interval so that ten requests fall on each side of the window
 * boundary.
 */
const FROM = 0.895
const EDGE = 1
const UNTIL = 1.1
const END = 2

/** The numbers of requests that the gateway has admitted and received up to the given second. */
function gatewayCounts(story: Story, second: number): readonly [passed: number, came: number] {
  const memory = nodeAt(story, 'gate', story.at(second * S), 'service').memory
  return [memory?.limits.passed ?? 0, memory?.came ?? 0]
}

function isFixed(story: Story, row: Row): boolean {
  return planAt<BoxPlan>(story, 'gate', row).limiter === 'fixed'
}

const isDoubled = (story: Story) =>
  gatewayCounts(story, EDGE)[0] >= 9 && gatewayCounts(story, UNTIL + 0.05)[0] >= 19

export const edgeOfWindow: Scenario = {
  id: 'load/edge-of-window',
  sim: 'load',
  title: 'Fixed window: can a client exceed the rate limit?',
  blurb: 'A rate limiter resets its count every second. A burst arrives right at the boundary.',
  question: 'A gateway allows 10 requests per one-second window. How many can get through in 200 ms?',
  learnt:
    'A fixed window admits up to twice its limit around a boundary. A token bucket caps an instantaneous burst at the bucket size.',
  minutes: 3,
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: [],
  interventions: [
    plan('burst', FROM, 'users to 100/s', ['users'], { rate: 100 }),
    plan('quiet', UNTIL, 'users to 0/s', ['users'], { rate: 0 }),
  ],
  durationUs: END * S,
  opensAt: (story) => story.intervention('burst'),
  press: { label: 'Send 20 requests within 200 ms', does: 'next' },
  beats: [
    {
      at: (story) => {
        const row = story.intervention('burst')
        return row !== null && isFixed(story, row) ? captionMoment(row, 'gate', [10]) : null
      },
      say: '{node} allows {0} requests per fixed one-second window. Requests start arriving every 10 ms.',
    },
    {
      at: (story) => {
        const [passed, came] = gatewayCounts(story, EDGE)
        return passed >= 9 && passed === came ? captionMoment(story.at(EDGE * S), 'gate', [passed]) : null
      },
      say: '{node} has admitted {0} requests in 100 ms, which uses up its allowance.',
    },
    {
      at: (story) =>
        isDoubled(story)
          ? captionMoment(story.at((UNTIL + 0.05) * S), 'gate', [gatewayCounts(story, UNTIL + 0.05)[0]])
          : null,
      say: 'A new window starts and the count resets. {node} has now admitted {0} requests in 200 ms.',
    },
    {
      at: (story) =>
        story.follows('fixedWindow') && !isFixed(story, story.at(EDGE * S)) ? story.first('refused') : null,
      say: 'The bucket is empty and does not reset at the boundary, so {node} rejects request {request}.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => (gatewayCounts(story, EDGE)[0] >= 9 ? story.at(EDGE * S) : null),
    question:
      'The limit is reached. Ten more requests arrive just after the window ends. How many are admitted?',
    options: [
      {
        text: 'None, because ten arrived in the last 100 ms',
        feedback:
          'A sliding window would reject them. A fixed window only counts requests since the last boundary.',
      },
      {
        text: 'One, because 100 ms have passed',
        feedback: 'That is how a token bucket behaves: it gains one token every 100 ms.',
      },
      {
        text: 'All ten',
        feedback: 'Each window has its own quota, regardless of the previous one.',
      },
    ],
    answer: (story) => (isDoubled(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, the gateway uses a token bucket that holds 10 tokens and refills at 10 per second',
    change: { add: [plan('bucket', 0, 'gate: token bucket', ['gate'], { limiter: 'bucket' })] },
    claims: [
      {
        text: 'Tokens refill gradually, so at most 12 of the 20 requests get through',
        holds: (story) => gatewayCounts(story, END)[0] <= 12 && gatewayCounts(story, END)[1] >= 19,
      },
    ],
    tradeoff: {
      title: 'A fixed window admits a double burst. A token bucket caps the instantaneous burst.',
      sides: [
        { name: 'Fixed window', chooseWhen: 'You need a simple quota and can tolerate bursts.' },
        {
          name: 'Token bucket',
          chooseWhen:
            'Sudden bursts must be capped. Over a full second, it can still admit a full bucket plus the refill.',
        },
      ],
      rows: [
        { measure: (story) => count('Requests admitted in 200 ms', gatewayCounts(story, END)[0]) },
        { measure: (story) => count('Requests rejected', story.count('refused')), better: 'neither' },
      ],
    },
  },
  claims: [
    {
      text: 'Twenty requests are admitted within 200 ms',
      holds: (story) => gatewayCounts(story, 1.15)[0] === 20,
    },
  ],
}
