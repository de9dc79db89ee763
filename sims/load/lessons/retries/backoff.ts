// Lesson: backoff and jitter spread retries over time but do not reduce their number, so the metastable failure
// persists.

import { guaranteesHold } from '../../../../src/kit/index.ts'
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
  serverStatsOf,
} from '../measure.ts'
import { loadOn, retryCount, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=140/s, keys=none]
  db: database [workers=1, capacity=150/s, queue-size=10000]
  users -> db [retries=1, backoff=1s, retry-budget=10%]`
export const HANGS = 5
const RECOVERS = 15
const END = 35

const isDown = (story: Story) => fewSucceed(story, END - 10, END, 0)

export const backoffNotEnough: Scenario = withDesign(DESIGN, {
  id: 'load/backoff-not-enough',
  sim: 'load',
  title: 'Do backoff and jitter make retries safe?',
  blurb:
    'Clients wait a random delay before retrying, but the service still does not recover from an outage.',
  question: 'Retries are now spread over time. Does the service recover after the outage?',
  learnt:
    'With a fixed attempt limit, backoff and jitter delay retries but do not reduce their number. A retry budget does.',
  minutes: 4,
  after: 'load/stays-down',
  seed: '1',
  settings: {},
  rules: ['retriesFreely', 'servesExpired'],
  interventions: [
    degrade('hangs', HANGS, 'unresponsive', 'db', { hangs: true }),
    heal('well', RECOVERS, 'hangs'),
  ],
  durationUs: END * S,
  opensAt: (story) => story.intervention('hangs'),
  press: { label: 'Hang the database for 10 seconds', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'db', []),
      say: '{node} hangs for ten seconds. Requests time out after one second.',
      about: 'db/workers: hung',
    },
    {
      at: (story) => story.first('again', ({ node, atUs }) => node === 'users' && atUs > HANGS * S),
      say: 'Request {request} is retried after a random backoff of up to one second. This jitter spreads retries out.',
      about: 'users',
      why: 'Jitter keeps clients from retrying at the same instant. It does not change how many retries they send.',
    },
    {
      at: (story) => captionMoment(story.intervention('well'), 'db', []),
      say: '{node} has recovered. It can handle 150 req/s, and new traffic averages 140.',
      about: 'db/queue',
    },
    {
      at: (story) => {
        const db = isDown(story) ? serverStatsOf(story, 'db', END - 10, END) : null
        return captionMoment(story.at(END * S), 'db', db === null ? null : [Math.round(db.came / 10)])
      },
      say: '{node} receives {0} req/s and answers all of them too late. Backoff only postponed the retries.',
      show: 'chart',
      about: ['db/queue', 'figure: retries'],
      why: 'New users keep arriving, however long the earlier ones back off. Every request is still sent twice.',
    },
    {
      at: (story) => story.first('noBudget', undefined, (HANGS + 3) * S),
      say: 'The retry budget is exhausted. Only successful calls refill it, so clients stop retrying.',
      isForChangedRuns: true,
      about: 'users',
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
    question: 'db has recovered, and retries use backoff and jitter. When do requests succeed again?',
    options: [
      {
        text: 'Within seconds: backoff lets db catch up',
        feedback: 'Backoff buys db one second at most. After that, the retry rate is the same as without it.',
      },
      {
        text: 'Not without intervention: the retries still arrive',
        feedback: 'Every request that times out is still sent twice, which exceeds the capacity of db.',
      },
      {
        text: 'Once jitter has spread the retries evenly',
        feedback: 'The retries are already spread out, but they still double the load.',
      },
    ],
    answer: (story) => (isDown(story) ? 1 : null),
  },
  contrast: {
    say: 'This time, clients have a retry budget and db drops expired requests',
    change: { add: [enforceRule('retriesFreely'), enforceRule('servesExpired')] },
    claims: [
      {
        text: 'With few retries and no expired work, db has caught up and most requests succeed',
        holds: (story) => isMostlySuccessful(story, RECOVERS + 5, END, 0.75),
        about: ['db/queue', 'figure'],
        show: 'chart',
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'Backoff alone does not end this outage. A retry budget with deadlines does.',
      sides: [{ name: 'Backoff and jitter only' }, { name: 'With a retry budget and deadlines' }],
      rows: [successRate(END - 10, END), loadOn('db', END - 10, END), retryCount],
    },
  },
})
