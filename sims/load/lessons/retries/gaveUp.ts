// Lesson: without deadline propagation, downstream services do not learn that a client has timed out. They keep
// processing the abandoned request, which delays other requests until those time out too.

import type { UsersPlan } from '../../../../src/design/plan.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import {
  captionMoment,
  fewSucceed,
  isMostlySuccessful,
  plan,
  planAt,
  requestStatsOf,
  serverStatsOf,
} from '../measure.ts'
import { finalQueue, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=60/s, keys=none, arrivals=evenly-spaced]
  api: service [workers=8, service-time=5ms]
  db: database [workers=1, capacity=50/s, queue-size=1000]
  users -> api [timeout=500ms, deadline-propagation=off] -> db [timeout=5s, deadline-propagation=off]`
const FROM = 10
const END = 20

/** The number of requests that the database served, and how many of the responses reached a user in time. */
function work(story: Story): { readonly served: number; readonly useful: number } | null {
  const db = serverStatsOf(story, 'db', FROM, END)
  const users = requestStatsOf(story, FROM, END)
  return db === null || users === null || db.served === 0 ? null : { served: db.served, useful: users.inTime }
}

const isAllWorkWasted = (story: Story) => fewSucceed(story, FROM, END) && (work(story)?.served ?? 0) > 0

/** The first client timeout, or null if the client propagated its deadline. */
function firstTimeout(story: Story): StoryNote<'gaveUp'> | null {
  const note = story.first('gaveUp', ({ fields }) => fields.why === 'timeout')
  const isTold = note !== null && planAt<UsersPlan>(story, 'users', note.row).calls.api!.deadline
  return isTold ? null : note
}

export const gaveUp: Scenario = withDesign(DESIGN, {
  id: 'load/gave-up',
  sim: 'load',
  title: 'Deadline propagation: what happens after a client times out?',
  blurb: 'Clients time out after 500 ms, but the database keeps processing their requests.',
  question: 'db is slightly overloaded, so clients time out. What happens to their requests?',
  learnt:
    'With deadline propagation, each call carries its remaining time. Without it, services waste capacity on requests that have already timed out.',
  minutes: 3,
  after: 'load/three-layers',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.at(S), 'users', []),
      say: 'Users send 60 req/s through api to db, which can handle 50. Its queue starts to grow.',
      about: 'db/queue',
    },
    {
      at: firstTimeout,
      say: 'Request {request} times out after {waitUs:ms}. Neither api nor db knows that the client gave up.',
      about: ['users', 'db/queue'],
      why: 'A timeout is local to the caller. Unless the deadline travels with the request, the services below keep working on it.',
    },
    {
      at: (story) => story.first('tooLate', ({ node }) => node === 'users'),
      say: 'api responds to request {request} after the client has timed out, so the work was wasted.',
      about: 'users>api',
    },
    {
      at: (story) => {
        const done = isAllWorkWasted(story) ? work(story) : null
        return captionMoment(story.at(END * S), 'db', done === null ? null : [done.served, done.useful])
      },
      say: '{node} processed {0} requests in the last 10 seconds, and {1} of them met the client’s deadline.',
      show: 'chart',
      about: ['db/queue', 'figure'],
      why: 'The wait in the queue is longer than the client’s timeout. The database is fully busy with replies that nobody will read.',
    },
    {
      at: (story) => story.first('expired', ({ node }) => node === 'db'),
      say: 'Request {request} is past its deadline, so {node} drops it without doing the work.',
      isForChangedRuns: true,
      about: '{node}/queue',
    },
  ],
  predict: {
    at: firstTimeout,
    question: 'db receives 60 req/s and can handle 50. How many requests per second will succeed?',
    options: [
      {
        text: '50, the capacity of db',
        feedback: 'db does process 50 req/s, but it takes the oldest ones, which have already timed out.',
      },
      {
        text: 'About 25: half of the work is wasted',
        feedback: 'The queue keeps growing, so soon every request waits longer than its timeout.',
      },
      {
        text: 'None',
        feedback: 'The queue grows until every request times out before db reaches it.',
      },
    ],
    answer: (story) => (isAllWorkWasted(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, each call carries the client’s deadline',
    change: {
      add: [
        plan('users tell', 0, 'users to tell their deadline', ['users'], {
          calls: { api: { deadline: true } },
        }),
        plan('api tells', 0, 'api to pass the deadline on', ['api'], { calls: { db: { deadline: true } } }),
      ],
    },
    claims: [
      {
        text: 'At least 40% of requests now succeed',
        holds: (story) => isMostlySuccessful(story, FROM, END, 0.4),
        about: 'figure',
        show: 'chart',
      },
      {
        text: 'Most of the database’s work is useful again',
        holds: (story) => {
          const done = work(story)
          return done !== null && done.useful > done.served / 2
        },
        about: 'db/workers',
      },
    ],
    tradeoff: {
      title: 'Deadline propagation turns wasted work into goodput.',
      sides: [{ name: 'No deadlines' }, { name: 'Deadline propagation' }],
      rows: [successRate(FROM, END), finalQueue('db', END)],
    },
  },
})
