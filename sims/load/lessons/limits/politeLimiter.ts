// Lesson: by default, nginx releases the requests of an allowed burst one at a time. This adds latency that is easy to
// blame on something else.

import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, nodeAt, plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { meanLatency } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=0/s, keys=none, arrivals=evenly-spaced]
  gate: service [workers=8, service-time=1ms, rate-limit=10/s, burst=20, algorithm=leaky-bucket]
  users -> gate [timeout=5s]`
const FROM = 1
/** The end of the burst, chosen so that it contains twenty requests one millisecond apart. */
const UNTIL = 1.0205
const END = 4

const lastDelayed = (story: Story) => story.last('delayed', ({ node }) => node === 'gate')

/** True if at most one of the gateway's workers is busy and its queue is empty. */
function isIdle(story: Story, { row }: StoryNote): boolean {
  const memory = nodeAt(story, 'gate', row, 'service').memory
  return memory !== null && memory.workers.busy <= 1 && memory.queue.items.length === 0
}

export const meanMs = (story: Story) => Math.round((requestStatsOf(story, 0, END)?.meanUs ?? 0) / 1000)

export const politeLimiter: Scenario = withDesign(DESIGN, {
  id: 'load/polite-limiter',
  sim: 'load',
  title: 'Leaky bucket: why is an allowed burst so slow?',
  blurb: 'The gateway is idle and rejects nothing, yet some requests take two seconds.',
  question: 'A gateway allows 10 req/s with bursts of 20. How long does a burst of 20 requests take?',
  learnt:
    'A leaky bucket delays a burst to match the rate limit, as nginx does by default. With nodelay, the burst passes immediately.',
  minutes: 3,
  after: 'load/edge-of-window',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [
    plan('burst', FROM, 'users to 1,000/s', ['users'], { rate: 1_000 }),
    plan('quiet', UNTIL, 'users to 0/s', ['users'], { rate: 0 }),
  ],
  durationUs: END * S,
  opensAt: (story) => story.intervention('burst'),
  press: { label: 'Send 20 requests at once', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.intervention('burst'), 'users', []),
      say: 'Users send 20 requests within 20 ms. Each takes the gateway 1 ms to process.',
      about: 'users',
    },
    {
      at: (story) => story.first('delayed'),
      say: '{node} admits request {request} but delays it by {waitUs:ms}. The leaky bucket releases one request every 100 ms.',
      about: 'gate/limiter',
      why: 'A leaky bucket turns a burst into an even stream. It does so by making requests wait for their turn.',
    },
    {
      at: (story) => {
        const last = lastDelayed(story)
        const isLong = last !== null && last.fields.waitUs > 1 * S && isIdle(story, last)
        return isLong && last.row !== story.first('delayed')?.row ? last : null
      },
      say: 'Request {request} is delayed by {waitUs:ms}, although {node} is idle.',
      about: ['gate/limiter', 'gate/workers'],
    },
    {
      at: (story) => {
        const all = requestStatsOf(story, 0, END)
        return all?.inTime !== 20 || all.failed > 0 || meanMs(story) < 500
          ? null
          : captionMoment(story.at(END * S), 'users', [all.inTime, meanMs(story)])
      },
      say: 'All {0} requests succeed, but the mean latency is {1} ms.',
      about: 'figure',
      why: 'Each request waits about 100 ms longer than the one before it. The limiter causes no errors, so its cost shows only in latency.',
      show: 'chart',
      chart: 'latency',
    },
  ],
  predict: {
    at: (story) => story.first('delayed'),
    question: 'Twenty requests arrive together, and the burst size is 20. What happens to the last one?',
    options: [
      {
        text: 'It succeeds immediately',
        feedback:
          'That requires nodelay. By default, a burst is accepted but released at the configured rate.',
      },
      {
        text: 'It succeeds after about two seconds',
        feedback: 'It waits for all earlier requests, which are released 100 ms apart.',
      },
      { text: 'It is rejected', feedback: 'Only requests beyond the burst size are rejected.' },
    ],
    answer: (story) => (Number(lastDelayed(story)?.fields.waitUs ?? 0) > 1.5 * S ? 1 : null),
  },
  contrast: {
    say: 'This time, the leaky bucket uses nodelay',
    change: { add: [plan('nodelay', 0, 'gate: no delay', ['gate'], { undelayed: 1_000_000_000 })] },
    claims: [
      {
        text: 'The whole burst passes straight through, and requests complete within milliseconds',
        holds: (story) => requestStatsOf(story, 0, END)?.failed === 0 && meanMs(story) < 20,
        about: 'gate',
      },
    ],
    tradeoff: {
      title: 'Delaying smooths a burst. With nodelay, it is fast but arrives all at once.',
      sides: [
        {
          name: 'Delay the burst',
          chooseWhen: 'The backend needs evenly paced traffic.',
          systems: 'nginx limit_req (default)',
        },
        {
          name: 'nodelay',
          chooseWhen: 'Latency matters, and the backend can absorb the burst.',
          systems: 'nginx limit_req with nodelay',
        },
      ],
      rows: [
        meanLatency(0, END),
        (story) =>
          count(
            'Requests passed in the first 100 ms',
            serverStatsOf(story, 'gate', FROM, FROM + 0.1)?.served ?? null,
          ),
      ],
    },
  },
})
