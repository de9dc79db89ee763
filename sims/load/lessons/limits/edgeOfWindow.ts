// Lesson: a fixed window limiter resets every second, so it admits twice the limit when a burst straddles the window
// boundary.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import type { Row } from '../../../../src/kit/index.ts'
import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, nodeAt, plan, planAt } from '../measure.ts'
import { findRow } from '../moments.ts'

const DESIGN = `
  users: users [rate=0/s, keys=none, arrivals=evenly-spaced]
  gate: service [workers=8, service-time=1ms, rate-limit=10/s, algorithm=fixed-window]
  users -> gate`
/**
 * The burst's start time, offset by half a request interval so that ten requests fall on each side of the window
 * boundary.
 */
const FROM = 0.895
const EDGE = 1
const UNTIL = 1.1
const END = 2

/** The numbers of requests that the gateway has admitted and received up to the given second. */
export function gatewayCounts(story: Story, second: number): readonly [passed: number, came: number] {
  const memory = nodeAt(story, 'gate', story.at(second * S), 'service').memory
  return [memory?.limits.passed ?? 0, memory?.came ?? 0]
}

function isFixed(story: Story, row: Row): boolean {
  return planAt<BoxPlan>(story, 'gate', row).limiter === 'fixed'
}

const isDoubled = (story: Story) =>
  gatewayCounts(story, EDGE)[0] >= 9 && gatewayCounts(story, UNTIL + 0.05)[0] >= 19

/** The row at which a fixed window admits its nth request since the start of the run. */
function admitted(story: Story, nth: number): Row | null {
  if (!isFixed(story, story.at(EDGE * S))) return null
  return findRow(story, 'gate', story.intervention('burst'), ({ limits }) => limits.passed === nth)
}

const TOKEN_BUCKET = plan('bucket', 0, 'gate: token bucket', ['gate'], { limiter: 'bucket' })

const ALGORITHMS = [
  { limiter: 'fixed', label: 'Fixed window', how: 'The count resets at the boundary' },
  { limiter: 'log', label: 'Sliding log', how: 'The log remembers every admission for a full second' },
  { limiter: 'bucket', label: 'Token bucket', how: 'The bucket regains one token every 100 ms' },
]

const LIMIT = { value: 10, label: 'rate limit' }

export const edgeOfWindow: Scenario = withDesign(DESIGN, {
  id: 'load/edge-of-window',
  sim: 'load',
  title: 'Fixed window: can a client exceed the rate limit?',
  blurb: 'A rate limiter resets its count every second. A burst arrives right at the boundary.',
  question: 'A gateway allows 10 requests per one-second window. How many can get through in 200 ms?',
  learnt:
    'A fixed window admits up to twice its limit around a boundary. A token bucket caps an instantaneous burst at the bucket size.',
  minutes: 3,
  seed: '1',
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
      say: 'A rate limiter protects a service: {node} allows {0} requests per fixed one-second window. A burst starts late in this window.',
      about: 'gate/limiter: 0/10',
      why: 'A rate limiter rejects requests above an agreed rate, before they can overload anything. The simplest kind keeps one counter for each second on the clock.',
    },
    {
      at: (story) => admitted(story, 1),
      say: 'The first request is admitted, and the counter goes to 1.',
      about: 'gate/limiter: 1/10',
      why: 'A request passes if the counter is below the limit. The limiter stores only this number, which makes it cheap.',
      playMs: 2000,
    },
    {
      at: (story) => {
        const [passed, came] = gatewayCounts(story, EDGE)
        return passed >= 9 && passed === came && isFixed(story, story.at(EDGE * S))
          ? captionMoment(story.at(EDGE * S), 'gate', [passed])
          : null
      },
      say: '{node} has admitted {0} requests in 100 ms, which uses up its allowance.',
      about: 'gate/limiter: 10/10',
      why: 'The limit says nothing about spacing within a window. A client may spend its whole allowance at the very end.',
      playMs: 3500,
    },
    {
      at: (story) => (isDoubled(story) ? admitted(story, 11) : null),
      say: 'A new window starts, and the counter resets. The eleventh request counts as the first.',
      about: 'gate/limiter: 1/10',
      why: 'The counter does not record when requests arrived. At the boundary it forgets all ten, even the one from 10 ms ago.',
      playMs: 2000,
    },
    {
      at: (story) => (isDoubled(story) ? admitted(story, 20) : null),
      say: 'Nine more pass. Neither window has exceeded its limit of 10.',
      about: 'gate/limiter: 10/10',
      why: 'The burst is split across two windows. Each sees only its own half, so neither rejects anything.',
      playMs: 3500,
    },
    {
      at: (story) =>
        isDoubled(story)
          ? captionMoment(story.at((UNTIL + 0.05) * S), 'gate', [gatewayCounts(story, UNTIL + 0.05)[0]])
          : null,
      say: 'Yet {node} has admitted {0} requests in 200 ms, with a limit of 10 per second.',
      about: 'figure: succeeded {0}/s',
      why: 'The chart counts the most recent second, wherever the boundaries fall. That is the load that the service really has to handle.',
      show: 'chart',
      chartLimit: LIMIT,
    },
    {
      at: (story) =>
        story.follows('fixedWindow') && !isFixed(story, story.at(EDGE * S)) ? story.first('refused') : null,
      say: 'The bucket is empty and does not reset at the boundary, so {node} rejects the next request.',
      isForChangedRuns: true,
      about: 'gate/limiter: 0/10',
      why: 'The first ten requests spent the saved tokens. From then on, a request passes only when a new token has been added.',
      playMs: 4000,
    },
    {
      at: (story) =>
        isFixed(story, story.at(EDGE * S))
          ? null
          : captionMoment(story.at((UNTIL + 0.05) * S), 'gate', gatewayCounts(story, UNTIL + 0.05)),
      say: 'The burst is over, and {0} of its {1} requests were admitted.',
      isForChangedRuns: true,
      about: 'gate/limiter',
      why: 'This limiter has no boundary at which it forgets the first half of the burst. The allowance comes back gradually.',
      playMs: 3000,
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
    change: { add: [TOKEN_BUCKET] },
    about: 'gate/limiter: tokens',
    why: 'Each request takes one token, and is rejected if there is none. The bucket size limits bursts, and the refill rate limits the average.',
    claims: [
      {
        text: 'Tokens refill gradually, so only about half of the 20 requests get through',
        holds: (story) => gatewayCounts(story, END)[0] <= 12 && gatewayCounts(story, END)[1] >= 20,
        about: 'gate/limiter',
        why: 'The bucket starts with ten tokens and gains one every 100 ms. There is no moment at which the whole allowance comes back.',
        playMs: 3000,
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
        (story) => count('Requests admitted in 200 ms', gatewayCounts(story, END)[0]),
        (story) => count('Requests rejected', story.count('refused')),
      ],
    },
  },
  ending: {
    control: {
      label: 'Algorithm',
      prompt: 'Send the same burst through each algorithm, and compare how many requests pass.',
      options: ALGORITHMS.map(({ label, limiter }) => ({
        label,
        change: { add: [plan('algorithm', 0, `gate: ${label.toLowerCase()}`, ['gate'], { limiter })] },
      })),
      measure: (story) => count('Requests admitted', gatewayCounts(story, END)[0]),
      result(story) {
        const row = story.at(UNTIL * S)
        const { how } = ALGORITHMS.find(
          ({ limiter }) => limiter === planAt<BoxPlan>(story, 'gate', row).limiter,
        )!
        const [passed, came] = gatewayCounts(story, END)
        return { row, say: `${how}, so ${passed} of ${came} requests pass.`, about: 'gate/limiter' }
      },
    },
    question: 'Which algorithm would you use for an API rate limiter?',
    answer: [
      'I would use a token bucket per client, because it stores only two numbers and sets the burst size separately from the average rate.',
      'A fixed window is simpler, but admits twice the limit around a boundary.',
      'If the limit must hold over every interval, I would use a sliding log and pay for one timestamp per admitted request.',
    ],
    followUp: {
      question: 'Does this token bucket guarantee at most 10 requests in any second?',
      change: { without: ['quiet'], add: [TOKEN_BUCKET] },
      steps: [
        {
          at: (story) => story.intervention('burst'),
          say: 'The bucket is full. This time, the client sends 100 req/s and does not stop.',
          about: 'gate/limiter: 10/10',
          why: 'Tokens accumulate while a client is quiet. The bucket size caps how many it can save.',
        },
        {
          at: (story) => story.first('refused'),
          say: 'The saved tokens are gone after about 100 ms, and rejections begin.',
          about: 'gate/limiter: 0/10',
          why: 'The client spends tokens ten times faster than they return. From here on, about one request in ten finds a token.',
          playMs: 3000,
        },
        {
          at: (story) => captionMoment(story.at(1.904 * S), 'gate', [gatewayCounts(story, 1.904)[0]]),
          say: 'New tokens keep arriving. Within its first second, the client gets {0} requests through.',
          about: ['gate/limiter', 'figure'],
          why: 'The client spent a full bucket plus almost a second of refills. Each later second admits only the refill of ten.',
          show: 'chart',
          chartLimit: LIMIT,
          playMs: 4000,
        },
      ],
      answer:
        'No. In any interval it admits up to the bucket size plus the refill. Use a smaller bucket or a sliding log for a stricter limit.',
    },
  },
})
