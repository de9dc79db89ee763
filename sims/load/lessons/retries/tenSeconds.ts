// Lesson: an outage leaves a backlog that only spare capacity can drain, and a busy system has little spare capacity.

import { count, duration } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  enforceRule,
  fewSucceed,
  heal,
  isMostlySuccessful,
  requestStatsOf,
  serverStatsOf,
} from '../measure.ts'
import { failedRequests } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=28/s, keys=none, arrivals=evenly-spaced]
  db: database [workers=1, capacity=30/s, distribution=constant, queue-size=10000]
  users -> db`
const HANGS = 5
const RECOVERS = 15
const END = 150

/** The start of the first five-second window in which most requests succeed again, or null if there is none. */
function recoveredAtS(story: Story): number | null {
  for (let second = RECOVERS; second + 5 <= END; second += 5)
    if ((requestStatsOf(story, second, second + 5)?.share ?? 0) > 0.5) return second
  return null
}

const isLong = (story: Story) => fewSucceed(story, RECOVERS, 120) && (recoveredAtS(story) ?? 0) > 120

export const tenSeconds: Scenario = withDesign(DESIGN, {
  id: 'load/ten-seconds',
  sim: 'load',
  title: 'How long does it take to recover from a ten-second outage?',
  blurb: 'The database is back and no client retries, yet requests time out for two more minutes.',
  question:
    'The database hangs for ten seconds, and clients do not retry. How long do requests keep failing?',
  learnt:
    'Only spare capacity drains a backlog. At 93% utilization, recovering from a ten-second outage takes two minutes.',
  minutes: 3,
  after: 'load/stays-down',
  seed: '1',
  settings: {},
  rules: ['servesExpired'],
  interventions: [
    degrade('hangs', HANGS, 'unresponsive', 'db', { hangs: true }),
    heal('well', RECOVERS, 'hangs'),
  ],
  durationUs: END * S,
  opensAt: (story) => story.at(4 * S),
  press: { label: 'Hang the database for 10 seconds', does: 'next' },
  beats: [
    {
      at: (story) => (isMostlySuccessful(story, 1, 4, 1) ? captionMoment(story.at(4 * S), 'db', []) : null),
      say: '{node} can handle 30 req/s and receives 28. Every request succeeds.',
      about: 'db',
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'db', []),
      say: '{node} hangs for ten seconds. Clients time out after one second, but their requests stay queued.',
      about: 'db/workers: hung',
    },
    {
      at: (story) => {
        const db = serverStatsOf(story, 'db', RECOVERS - 1, RECOVERS)
        return captionMoment(story.intervention('well'), 'db', db === null ? null : [db.waiting])
      },
      say: '{node} has recovered with a backlog of {0} requests, and 28 more arrive every second.',
      about: 'db/queue: {0} waiting',
    },
    {
      at: (story) => {
        const db = isLong(story) ? serverStatsOf(story, 'db', 74, 75) : null
        return captionMoment(story.at(75 * S), 'db', db === null ? null : [db.waiting])
      },
      say: 'A minute later, {0} requests are still queued. {node} has only 2 req/s of spare capacity.',
      about: ['db/queue: {0} waiting', 'figure'],
      why: 'New requests use 28 of the 30 req/s. Each second of outage therefore takes 14 seconds to work off.',
      show: 'chart',
      chart: 'queue',
    },
    {
      at: (story) => {
        const back = isLong(story) ? recoveredAtS(story) : null
        return back === null ? null : captionMoment(story.at((back + 5) * S), 'users', [back - RECOVERS])
      },
      say: 'Requests finally succeed again, {0} seconds after db recovered.',
      show: 'chart',
      about: 'figure: succeeded',
      why: 'The queue finally holds less than one second of work. Until now, every reply came after the timeout.',
    },
    {
      at: (story) => story.first('expired', ({ node }) => node === 'db', RECOVERS * S),
      say: '{node} drops the expired requests without processing them.',
      isForChangedRuns: true,
      about: 'db/queue',
    },
  ],
  predict: {
    at: (story) => story.intervention('well'),
    question: 'db has recovered. How long until requests succeed again?',
    options: [
      { text: 'About one second', feedback: 'New requests queue behind the backlog from the outage.' },
      {
        text: 'About ten seconds, as long as the outage',
        feedback: 'That would be true at 50% utilization, but new traffic takes 28 of the 30 req/s.',
      },
      {
        text: 'About two minutes',
        feedback: 'A backlog of about 280 requests drains at only 2 req/s.',
      },
    ],
    answer: (story) => (isLong(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, db drops requests whose deadline has passed',
    change: { add: [enforceRule('servesExpired')] },
    claims: [
      {
        text: 'Dropping the expired backlog restored service within five seconds of the outage ending',
        holds: (story) => isMostlySuccessful(story, RECOVERS + 5, END),
        about: 'db/queue',
      },
    ],
    tradeoff: {
      title: 'Dropping expired requests cuts recovery from minutes to seconds.',
      sides: [
        {
          name: 'Process the whole backlog',
          chooseWhen: 'The work is still useful after the caller has timed out.',
        },
        { name: 'Drop expired requests', chooseWhen: 'A result matters only while the caller is waiting.' },
      ],
      rows: [
        (_, { outageMs: ms }) => duration('Longest outage', ms && ms * 1000),
        failedRequests,
        (story) => count('Requests never processed', story.count('expired')),
      ],
    },
  },
})
