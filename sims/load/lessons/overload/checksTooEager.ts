// Lesson: health checks mistake a busy server for a dead one. The load of each removed server shifts to the remaining
// servers, until those are removed as well.

import { count, guaranteesHold, percent } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import {
  captionMoment,
  degrade,
  enforceRule,
  heal,
  isMostlySuccessful,
  requestStatsOf,
  serverAt,
} from '../measure.ts'
import { successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=190/s, keys=none]
  lb: balancer [health-check=200ms, unhealthy-threshold=2, healthy-threshold=10, panic-mode]
  api: service * 5 [workers=1, service-time=20ms]
  users -> lb -> api`
const BURST = 5
const OVER = 8
const END = 20

/** The error rate long after the spike. */
const failed = (story: Story) => 1 - (requestStatsOf(story, OVER + 5, END)?.share ?? 1)

/** True if, long after the spike, servers are still being marked unhealthy and over a fifth of requests fail. */
function isFlapping(story: Story): boolean {
  return failed(story) > 0.2 && story.first('takenOut', undefined, (OVER + 5) * S) !== null
}

/**
 * Returns a predicate for `takenOut` notes. The predicate matches if the server still had health checks in its queue
 * when it was marked unhealthy.
 */
const hasQueuedChecks =
  (story: Story) =>
  ({ fields, row }: StoryNote<'takenOut'>) =>
    serverAt(story, fields.server, row)?.checks !== 0

export const checksTooEager: Scenario = withDesign(DESIGN, {
  id: 'load/checks-too-eager',
  sim: 'load',
  title: 'Can health checks cause an outage?',
  blurb: 'A three-second traffic spike makes every server fail its health checks.',
  question: 'A short spike saturates all five servers. How do the health checks react?',
  learnt:
    'Health checks that time out remove busy servers and overload the rest. A panic threshold stops this cascading failure.',
  minutes: 4,
  after: 'load/slow-one',
  seed: '1',
  settings: {},
  rules: ['trustsChecks'],
  interventions: [degrade('burst', BURST, 'many more', 'users', { rate: 330 }), heal('over', OVER, 'burst')],
  durationUs: END * S,
  opensAt: (story) => story.at(4 * S),
  press: { label: 'Start a 3-second traffic spike', does: 'next' },
  beats: [
    {
      at: (story) => (isMostlySuccessful(story, 1, 4) ? captionMoment(story.at(4 * S), 'lb', []) : null),
      say: '{node} health-checks its five servers every 200 ms. Nearly all requests succeed.',
      about: 'lb',
    },
    {
      at: (story) => captionMoment(story.intervention('burst'), 'users', []),
      say: 'Traffic spikes from 190 to 330 req/s. The five servers can handle 250.',
      about: 'users',
    },
    {
      at: (story) => story.first('takenOut', hasQueuedChecks(story), BURST * S),
      say: '{server} misses {checks} health checks, which are stuck in its queue. {node} marks it unhealthy.',
      about: '{server}',
      why: 'Health checks wait in the same queue as requests. A busy server therefore looks like a dead one.',
    },
    {
      at: (story) => captionMoment(story.intervention('over'), 'users', []),
      say: 'Traffic returns to 190 req/s, well below the capacity of 250.',
      about: 'users',
    },
    {
      at: (story) => story.first('usable', ({ fields }) => fields.usable <= 2, OVER * S),
      say: '{node} is down to {usable} of {servers} servers for all of the traffic.',
      about: 'api',
      why: 'Removing a server moves its traffic to the others. They fall behind and fail their checks too.',
    },
    {
      at: (story) =>
        isFlapping(story) ? captionMoment(story.at(END * S), 'lb', [percent(failed(story))]) : null,
      say: 'Long after the spike, servers still flap between healthy and unhealthy, and {0}% of requests fail.',
      show: 'chart',
      about: ['api', 'figure: failed'],
    },
    {
      at: (story) =>
        story.first(
          'usable',
          ({ row, fields }) =>
            fields.usable === fields.servers && story.first('takenOut', (out) => out.row === row) !== null,
        ),
      say: 'Most servers now look unhealthy, so {node} enters panic mode and routes to all {servers} again.',
      isForChangedRuns: true,
      about: 'api',
    },
  ],
  predict: {
    at: (story) => story.intervention('over'),
    question: 'The spike is over, and five servers can handle the load. What happens next?',
    options: [
      {
        text: 'The service recovers in a second or two',
        feedback:
          'It would if all five got traffic, but some are out of rotation and the rest are overloaded.',
      },
      {
        text: 'Servers keep failing health checks in turn',
        feedback:
          'The remaining servers are overloaded. Each one that returns takes over the load and fails in turn.',
      },
      {
        text: 'lb stops routing traffic permanently',
        feedback: 'A server without traffic soon passes its health checks and returns to rotation.',
      },
    ],
    answer: (story) => (isFlapping(story) ? 1 : null),
  },
  contrast: {
    say: 'This time, lb has a panic threshold: it ignores health checks when most servers fail them',
    change: { add: [enforceRule('trustsChecks')] },
    claims: [
      {
        text: 'The load stays spread out, so the service recovers after the spike',
        holds: (story) => isMostlySuccessful(story, OVER + 5, END, 0.96),
        about: ['api', 'figure'],
        show: 'chart',
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A panic threshold keeps a short spike from becoming a cascading failure.',
      sides: [
        { name: 'No panic threshold' },
        {
          name: 'Panic threshold',
          chooseWhen: 'Overload can make working servers fail their health checks.',
          systems: 'Envoy',
        },
      ],
      rows: [
        successRate(OVER + 5, END),
        (story) => count('Times a server was marked unhealthy', story.count('takenOut')),
      ],
    },
  },
})
