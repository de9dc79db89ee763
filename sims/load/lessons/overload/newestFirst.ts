// Lesson: with FIFO, an overloaded server processes only requests that have already timed out. With LIFO, most requests
// succeed.

import { duration, percent } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  fewSucceed,
  isMostlySuccessful,
  plan,
  requestStatsOf,
  serverAt,
  serverStatsOf,
} from '../measure.ts'
import { successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=130/s, keys=none]
  api: service [workers=1, service-time=10ms, queue-size=10000]
  users -> api [timeout=500ms, deadline-propagation=off]`
const NEWEST = 12
const END = 20

const isAllWorkWasted = (story: Story) => fewSucceed(story, NEWEST - 3, NEWEST)
const isBetter = (story: Story) => isMostlySuccessful(story, NEWEST + 1, END, 0.5)

function oldestAgeUs(story: Story): number | null {
  const queue = serverAt(story, 'api', story.at(END * S))?.queue
  const oldest = queue?.items[queue.head]
  return oldest == null ? null : END * S - oldest.atUs
}

export const newestFirst: Scenario = withDesign(DESIGN, {
  id: 'load/newest-first',
  sim: 'load',
  title: 'FIFO or LIFO: which is better under overload?',
  blurb: 'First come, first served is fair, but under overload it makes every request time out.',
  question: 'api has capacity for three requests out of four. Which ones should it serve?',
  learnt:
    'Under overload, FIFO processes requests that have already timed out. LIFO serves the users who are still waiting, so most requests succeed.',
  minutes: 3,
  after: 'load/longer-queue',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [plan('newest', NEWEST, 'api to newest first', ['api'], { order: 'newest' })],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.at(S), 'users', []),
      say: 'api can handle 100 req/s and receives 130. It serves the oldest request first (FIFO).',
      about: 'api/queue',
    },
    {
      at: (story) => {
        const api = isAllWorkWasted(story) ? serverStatsOf(story, 'api', NEWEST - 3, NEWEST) : null
        return captionMoment(story.intervention('newest'), 'api', api === null ? null : [api.waiting])
      },
      say: 'With {0} requests queued, they time out before {node} reaches them. It now switches to newest first (LIFO).',
      show: 'chart',
      about: 'api/queue: {0} waiting',
      why: 'The oldest request is the most likely to have timed out. Once the wait exceeds the timeout, all work is wasted.',
    },
    {
      at: (story) => {
        const users = isBetter(story) ? requestStatsOf(story, NEWEST + 1, END) : null
        return captionMoment(story.at(END * S), 'api', users === null ? null : [percent(users.share)])
      },
      say: '{node} is no faster, but {0}% of requests now succeed.',
      show: 'chart',
      about: 'figure: succeeded',
      why: 'The newest request still has a client waiting for it. The excess requests fail either way, but no longer delay the others.',
    },
  ],
  predict: {
    at: (story) => story.intervention('newest'),
    question: 'Capacity and traffic are unchanged. How many requests succeed with LIFO?',
    options: [
      {
        text: 'None, until the backlog drains',
        feedback: 'LIFO leaves the backlog where it is and serves new requests first.',
      },
      {
        text: 'Most of them',
        feedback: 'api does the same amount of work, but now for users who are still waiting.',
      },
      {
        text: 'All of them',
        feedback: 'Queue order adds no capacity. api still handles only 100 of the 130 req/s.',
      },
    ],
    answer: (story) => (isBetter(story) && !isMostlySuccessful(story, NEWEST + 1, END, 0.95) ? 1 : null),
  },
  contrast: {
    say: 'This time, api stays with FIFO',
    change: { without: ['newest'] },
    claims: [
      {
        text: 'The backlog keeps growing, and requests time out before api reaches them',
        holds: (story) => fewSucceed(story, NEWEST + 1, END),
        about: 'api/queue',
      },
    ],
    tradeoff: {
      title: 'LIFO gives up fairness to keep serving under overload.',
      sides: [
        { name: 'LIFO', chooseWhen: 'The server is overloaded, and late responses are useless.' },
        { name: 'FIFO', chooseWhen: 'Order or fairness matters, and the queue stays short.' },
      ],
      rows: [
        successRate(NEWEST + 1, END),
        (story) => duration('Age of the oldest queued request', oldestAgeUs(story)),
      ],
    },
  },
})
