// Lesson: one circuit breaker covers all ten shards. A failed shard causes a 10% error rate. A breaker with a high
// threshold ignores the failed shard, and a breaker with a low threshold also cuts off the nine healthy shards.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import { percent } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import {
  captionMoment,
  degrade,
  fewSucceed,
  isMostlySuccessful,
  plan,
  planAt,
  requestStatsOf,
} from '../measure.ts'
import { failedRequests, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=200/s, keys=none]
  api: service [workers=8, service-time=5ms]
  shard: database * 10 shards [workers=2, service-time=10ms, routing=hash-by-key]
  users -> api [timeout=2s] -> shard [breaker-threshold=10%, breaker-open=5s]`
export const HANGS = 3
const END = 14

const isMostlyRejected = (story: Story) => fewSucceed(story, END - 6, END, 0.5)

/**
 * Finds the first time that the shared breaker opens after the fault. Returns null if each shard has its own breaker.
 */
function sharedBreakerOpening(story: Story): StoryNote<'breaker'> | null {
  const note = story.first('breaker', ({ fields }) => fields.state === 'open', HANGS * S)
  const isEach = note !== null && planAt<BoxPlan>(story, 'api', note.row).calls.shard!.breakEach
  return isEach ? null : note
}

export const breakerTooWide: Scenario = withDesign(DESIGN, {
  id: 'load/breaker-too-wide',
  sim: 'load',
  title: 'Circuit breaker: how can one failed shard take down all ten?',
  blurb: 'A circuit breaker should isolate a failed shard. This one also cuts off the nine healthy ones.',
  question: 'api has one circuit breaker for ten shards, and one shard hangs. Which requests succeed?',
  learnt:
    'A circuit breaker should cover one failure domain. Sharing it across shards turns a partial failure into a full outage.',
  minutes: 4,
  after: 'load/stays-down',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [degrade('hangs', HANGS, 'unresponsive', 'shard4', { hangs: true })],
  durationUs: END * S,
  opensAt: (story) => story.at(2 * S),
  press: { label: 'Hang one shard', does: 'next' },
  beats: [
    {
      at: (story) => (isMostlySuccessful(story, 0, 2) ? captionMoment(story.at(2 * S), 'api', []) : null),
      say: '{node} routes each request by key to one of ten shards. Nearly all requests succeed.',
      about: 'shard',
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'shard4', []),
      say: '{node} hangs. It serves 10% of the requests.',
      about: '{node}',
    },
    {
      at: sharedBreakerOpening,
      say: 'The failure rate reaches 10%, so {node} opens its circuit breaker and rejects calls to every shard.',
      about: 'api>shard',
      why: 'One breaker counts the failures of all ten shards together. It cannot tell one dead shard from a general problem.',
    },
    {
      at: (story) => story.first('breaker', ({ node, fields }) => node === 'api' && fields.state === 'half'),
      say: 'The circuit breaker becomes half-open: {node} allows 10 probe requests to test for recovery.',
      about: 'api>shard',
    },
    {
      at: (story) => {
        const users = isMostlyRejected(story) ? requestStatsOf(story, END - 6, END) : null
        return captionMoment(story.at(END * S), 'api', users === null ? null : [percent(users.share)])
      },
      say: 'Only {0}% of requests succeeded in the last 6 seconds, although nine of ten shards are healthy.',
      show: 'chart',
      about: ['shard', 'figure: failed'],
      why: 'An open breaker rejects every call that it covers. It should cover only things that fail together.',
    },
    {
      at: (story) =>
        sharedBreakerOpening(story) === null
          ? story.first('breaker', ({ fields }) => fields.state === 'open', HANGS * S)
          : null,
      say: '{node} opens the circuit breaker for the failing shard only. Calls to that shard now fail fast.',
      isForChangedRuns: true,
      about: 'api>shard',
    },
  ],
  predict: {
    at: sharedBreakerOpening,
    question: 'shard4 hangs, and the circuit breaker is open. Which requests succeed now?',
    options: [
      {
        text: 'The 90% that do not need shard4',
        feedback: 'The circuit breaker counts errors across all shards and cannot tell which one failed.',
      },
      {
        text: 'Almost none',
        feedback:
          'An open breaker rejects everything, and one of its ten probes is likely to hit shard4 and reopen it.',
      },
      {
        text: 'All of them, but shard4 requests are slower',
        feedback: 'shard4 never responds, and an open circuit breaker rejects every call.',
      },
    ],
    answer: (story) => (isMostlyRejected(story) ? 1 : null),
  },
  contrast: {
    say: 'This time, api has one circuit breaker per shard',
    change: {
      add: [
        plan('each', 0, 'api to a circuit breaker for each shard', ['api'], {
          calls: { shard: { breakEach: true, breakOf: 20, breakAt: 0.5 } },
        }),
      ],
    },
    claims: [
      {
        text: 'The nine healthy shards keep serving, so about 90% of requests succeed',
        holds: (story) => isMostlySuccessful(story, END - 6, END, 0.85),
        about: ['shard', 'figure'],
        show: 'chart',
      },
    ],
    tradeoff: {
      title: 'A breaker per shard contains the failure. A shared breaker spreads it.',
      sides: [
        {
          name: 'One shared breaker',
          chooseWhen: 'The servers are interchangeable and tend to fail together.',
        },
        {
          name: 'One breaker per shard',
          chooseWhen:
            'Shards fail independently. The cost of tracking and tuning each breaker is not measured here.',
        },
      ],
      rows: [successRate(END - 6, END), failedRequests],
    },
  },
})
