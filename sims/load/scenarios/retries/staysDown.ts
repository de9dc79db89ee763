// Lesson: a metastable failure, in which the system stays down after the fault has ended. This is the example from
// Bronson et al. 2021 at half scale: a capacity of 150 req/s, a load of 140 req/s, one retry after a second, and a
// ten-second database outage.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { breaks, guaranteesHold } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  enforceRule,
  fewSucceed,
  heal,
  mostSucceed,
  serverStatsOf,
} from '../measure.ts'
import { finalQueue, loadOn, retryCount, successRate } from '../tradeoffRows.ts'

const LINE = 'users(140/s, 2 tries) -> db(1 worker, 150/s, 10000 places)'
const HANGS = 5
const RECOVERS = 15
const END = 35

/** True if no request succeeds in the last ten seconds, long after the fault, although db is serving requests. */
const isDown = (story: Story) =>
  fewSucceed(story, END - 10, END, 0) && (serverStatsOf(story, 'db', END - 10, END)?.served ?? 0) > 0

export const staysDown: Scenario = {
  id: 'load/stays-down',
  sim: 'load',
  title: 'Retry storm: why does the outage outlast the fault?',
  blurb: 'A database hangs for ten seconds and recovers, but requests keep timing out.',
  question: 'The database hangs for ten seconds, then recovers. When do requests succeed again?',
  learnt:
    'In a metastable failure, retries keep a system overloaded after the original fault ends. Retry budgets and deadlines prevent this.',
  minutes: 5,
  after: 'load/busy',
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: { recoveryUs: 10 * S },
  rules: ['retriesFreely', 'servesExpired'],
  interventions: [
    degrade('hangs', HANGS, 'unresponsive', 'db', { hangs: true }),
    heal('well', RECOVERS, 'hangs'),
  ],
  durationUs: END * S,
  opensAt: (story) => story.at(4 * S),
  press: { label: 'Hang the database for 10 seconds', does: 'next' },
  beats: [
    {
      at: (story) => (mostSucceed(story, 1, 4) ? captionMoment(story.at(4 * S), 'db', []) : null),
      say: '{node} can handle 150 req/s. Traffic varies from second to second and averages 140. Nearly all requests succeed.',
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'db', []),
      say: '{node} hangs: it accepts requests but does not process them.',
    },
    {
      at: (story) => story.first('again', ({ node, atUs }) => node === 'users' && atUs > HANGS * S),
      say: 'Request {request} times out after one second, and the client retries.',
    },
    {
      at: (story) => {
        const db = serverStatsOf(story, 'db', RECOVERS - 1, RECOVERS)
        return captionMoment(story.intervention('well'), 'db', db === null ? null : [db.waiting])
      },
      say: '{node} has recovered, with {0:number} requests in its queue.',
    },
    {
      at: (story) => {
        const db = isDown(story) ? serverStatsOf(story, 'db', END - 10, END) : null
        return captionMoment(story.at(END * S), 'db', db === null ? null : [db.served, db.came])
      },
      say: 'In 10 seconds, {node} answered {0:number} requests, all too late. Including retries, {1:number} more arrived.',
      show: 'chart',
    },
    {
      at: (story) => story.first('noBudget', undefined, (HANGS + 3) * S),
      say: 'The retry budget is exhausted. Only successful calls refill it, so clients stop retrying.',
      isForChangedRuns: true,
    },
    {
      at: (story) => story.first('expired', ({ node }) => node === 'db', RECOVERS * S),
      say: '{node} drops the expired requests without processing them.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => story.intervention('well'),
    question: 'db has recovered and runs at full speed. When do requests succeed again?',
    options: [
      {
        text: 'Immediately',
        feedback: 'New requests queue behind the backlog and time out before db reaches them.',
      },
      {
        text: 'Once db has drained its queue',
        feedback: 'The queue never drains, because retries double the load.',
      },
      {
        text: 'Not until someone intervenes',
        feedback: 'Every request times out and is retried, which keeps the load above the capacity of db.',
      },
    ],
    answer: (story) => (isDown(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, clients have a retry budget and db drops expired requests',
    change: { add: [enforceRule('retriesFreely'), enforceRule('servesExpired')] },
    claims: [
      {
        text: 'With few retries and no expired work, db has caught up and most requests succeed',
        holds: (story) => mostSucceed(story, RECOVERS + 5, END, 0.75),
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'Unchecked retries sustain the outage. A retry budget and deadlines end it.',
      sides: [{ name: 'Unchecked retries' }, { name: 'Retry budget and deadlines' }],
      rows: [successRate(END - 10, END), loadOn('db', END - 10, END), retryCount, finalQueue('db', END)],
    },
  },
  claims: [
    { text: 'Nearly all requests succeed before the fault', holds: (story) => mostSucceed(story, 1, HANGS) },
    { text: 'No request succeeds ten seconds after the fault', holds: isDown },
    breaks('comesBack', 'the service does not recover after the fault is healed'),
  ],
}
