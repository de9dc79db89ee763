// Lesson: the power of two choices. Comparing two random servers gives most of the benefit of comparing all of them.

import { share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, plan, requestStatsOf } from '../measure.ts'
import { meanLatency } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=400/s, keys=none]
  lb: balancer [routing=random, auto-health-checks=off, panic-mode]
  api: service * 10 [workers=1, service-time=20ms]
  users -> lb [timeout=5s] -> api`
const TWO = 10
const END = 18

/** The mean latency in µs with random routing, and after the policy changes. */
export function means(story: Story): readonly [random: number, then: number] | null {
  const random = requestStatsOf(story, 2, TWO)
  const then = requestStatsOf(story, TWO + 1, END)
  return random === null || then === null ? null : [Math.round(random.meanUs), Math.round(then.meanUs)]
}

function ratio(story: Story): number {
  const found = means(story)
  return found === null ? 1 : found[1] / found[0]
}

export const twoRandom: Scenario = withDesign(DESIGN, {
  id: 'load/two-random',
  sim: 'load',
  title: 'Power of two choices: is comparing two servers enough?',
  blurb:
    'A load balancer can pick at random, compare two servers, or compare all of them. Two gives most of the benefit.',
  question:
    'Ten servers run at 80% utilization. How much does it help to compare two of them for each request?',
  learnt:
    'The power of two choices: picking the less busy of two random servers gives most of the benefit of comparing them all.',
  minutes: 3,
  after: 'load/one-line',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [plan('two', TWO, 'lb to two choices', ['lb'], { calls: { api: { choose: 'two' } } })],
  durationUs: END * S,
  opensAt: (story) => story.at(2 * S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.at(2 * S), 'lb', []),
      say: '{node} sends each request to a random server, even if it is busy and others are idle.',
      about: 'api',
    },
    {
      at: (story) => {
        const random = requestStatsOf(story, 2, TWO)
        return captionMoment(
          story.intervention('two'),
          'lb',
          random === null || random.share < 0.9 ? null : [Math.round(random.meanUs)],
        )
      },
      say: 'Mean latency is {0:ms}. Now {node} samples two servers and picks the less busy one.',
      about: 'lb',
      why: 'A request joins a long queue only if both samples have one. That is much less likely than one bad pick.',
    },
    {
      at: (story) => (ratio(story) < 0.7 ? captionMoment(story.at(END * S), 'lb', means(story)) : null),
      say: '{node} now avoids long queues, and mean latency drops from {0:ms} to {1:ms}.',
      about: ['api', 'figure'],
      why: 'Most of the waiting came from a few long queues. Avoiding the worst server matters more than finding the best.',
      show: 'chart',
      chart: 'latency',
    },
  ],
  predict: {
    at: (story) => story.intervention('two'),
    question: 'lb now compares two random servers for each request. What happens to latency?',
    options: [
      {
        text: 'It barely changes, since both are random',
        feedback: 'Two random servers are unlikely to both have long queues.',
      },
      {
        text: 'It roughly halves',
        feedback: 'A long queue grows only if the other sampled server has one too.',
      },
      {
        text: 'It rises, because lb overlooks idle servers',
        feedback: 'It does overlook some, but random routing ignored load entirely.',
      },
    ],
    answer: (story) => (ratio(story) < 0.7 ? 1 : null),
  },
  contrast: {
    say: 'This time, lb switches to least connections and compares all ten servers',
    change: {
      without: ['two'],
      add: [plan('all', TWO, 'lb to the least busy server', ['lb'], { calls: { api: { choose: 'least' } } })],
    },
    claims: [
      {
        text: 'Requests spend less time queued than being processed',
        holds: (story) => (means(story)?.[1] ?? Infinity) < 40_000,
        about: 'api',
      },
    ],
    tradeoff: {
      title: 'Comparing all servers is fastest, but comparing two gives most of the gain.',
      sides: [
        {
          name: 'Power of two choices',
          chooseWhen: 'There are many servers, or load information may be stale.',
        },
        {
          name: 'Least connections',
          chooseWhen:
            'One load balancer sees all requests to a small pool. The cost of checking every server is not measured here.',
        },
      ],
      rows: [
        meanLatency(TWO + 1, END),
        (story) => share('Improvement over random routing', 1 - ratio(story)),
      ],
    },
  },
})
