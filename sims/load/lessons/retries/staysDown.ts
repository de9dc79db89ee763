// Lesson: a metastable failure, in which the system stays down after the fault has ended. This is the example from
// Bronson et al. 2021 at half scale: a capacity of 150 req/s, a load of 140 req/s, one retry after a second, and a
// ten-second database outage.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import { formatThousands } from '../../../../src/kit/index.ts'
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
  plan,
  planAt,
  serverStatsOf,
} from '../measure.ts'
import { queueMoment, resultMoment } from '../moments.ts'
import { finalQueue, loadOn, retryCount, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=140/s, keys=none]
  db: database [workers=1, capacity=150/s, queue-size=10000]
  users -> db [retries=1, retry-budget=10%]`
export const HANGS = 5
const RECOVERS = 15
const END = 35

/** True if no request succeeds in the last ten seconds, long after the fault, although db is serving requests. */
const isDown = (story: Story) =>
  fewSucceed(story, END - 10, END, 0) && (serverStatsOf(story, 'db', END - 10, END)?.served ?? 0) > 0

const isShedding = (story: Story) => planAt<BoxPlan>(story, 'db', story.at(HANGS * S)).places === 50

const CAPACITY = { value: 150, label: 'capacity of db' }

export const staysDown: Scenario = withDesign(DESIGN, {
  id: 'load/stays-down',
  sim: 'load',
  title: 'Retry storm: why does the outage outlast the fault?',
  blurb: 'A database hangs for ten seconds and recovers, but requests keep timing out.',
  question: 'The database hangs for ten seconds, then recovers. When do requests succeed again?',
  learnt:
    'In a metastable failure, retries keep a system overloaded after the original fault ends. To recover, it must shed load.',
  minutes: 5,
  after: 'load/busy',
  seed: '1',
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
      at: (story) => (isMostlySuccessful(story, 1, 4) ? captionMoment(story.at(4 * S), 'db', []) : null),
      say: 'The database can handle 150 req/s, and traffic averages 140. Nearly all requests succeed. Can it survive a short fault?',
      about: 'db',
      why: 'Clients wait one second for a reply, then retry once. While replies are fast, that policy costs nothing.',
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'db', []),
      say: '{node} hangs: it accepts requests but does not process them.',
      about: 'db/workers: hung',
      why: 'A stalled disk or a long-held lock can do this. Clients get no error, so they keep sending.',
    },
    {
      at: (story) =>
        story.first('refused') === null
          ? story.first('again', ({ node, atUs }) => node === 'users' && atUs > HANGS * S)
          : null,
      say: 'A request times out after one second, and the client retries. The original stays in the queue, as a red ring.',
      about: ['db/queue', 'users'],
      why: 'A timeout happens only at the client. The database does not know about it, so it will process both copies.',
      playMs: 4000,
    },
    {
      at: (story) =>
        isDown(story) && story.count('again', ({ atUs }) => atUs > 9 * S && atUs <= 10 * S) > 100
          ? story.at(10 * S)
          : null,
      say: 'Now requests keep timing out, and each is retried once. The load doubles: this is retry amplification.',
      about: 'figure: retries',
      why: 'Users still make 140 new requests per second, and each is sent twice. Retries add the most load when the server can least handle it.',
      source: 'Google, Site Reliability Engineering, chapter 22',
      show: 'chart',
      chartLimit: CAPACITY,
      playMs: 3000,
    },
    {
      at: (story) => {
        const db = serverStatsOf(story, 'db', RECOVERS - 1, RECOVERS)
        return captionMoment(story.intervention('well'), 'db', db === null ? null : [db.waiting])
      },
      say: '{node} has recovered, with {0:number} requests in its queue.',
      about: 'db/queue: {0:number} waiting',
      why: 'The fault is over, and the worker runs at full speed. It takes the oldest request first.',
      playMs: 2500,
    },
    {
      at: (story) => (isDown(story) ? queueMoment(story, 'db', RECOVERS + 2, 1000) : null),
      say: 'db is working on requests whose clients gave up long ago. New ones join a queue of {waiting:number} and time out too.',
      about: ['db/workers', 'db/queue: {waiting:number} waiting'],
      why: 'The queue holds many seconds of work, and clients wait only one. Late replies cause retries, and retries make the replies later.',
      playMs: 3500,
    },
    {
      at: (story) => {
        const db = isDown(story) ? serverStatsOf(story, 'db', END - 10, END) : null
        return captionMoment(story.at(END * S), 'db', db === null ? null : [db.served, db.came])
      },
      say: 'The outage sustains itself. In 10 seconds, {node} answered {0:number} requests, all too late, while {1:number} more arrived.',
      about: 'figure: succeeded 0/s',
      why: 'With retries, 280 req/s arrive and only 150 leave, so the queue never drains. An outage that sustains itself after its trigger is gone is called a metastable failure.',
      source: 'Bronson et al., Metastable Failures in Distributed Systems (2021)',
      show: 'chart',
      chartLimit: CAPACITY,
      playMs: 3000,
    },
    {
      at: (story) => story.first('noBudget', undefined, (HANGS + 3) * S),
      say: 'The retry budget is exhausted. Only successful calls refill it, so clients stop retrying.',
      isForChangedRuns: true,
      about: 'users',
      why: 'A retry budget allows retries only in proportion to recent successes. It covers occasional errors, but cannot double the load.',
    },
    {
      at: (story) => story.first('expired', ({ node }) => node === 'db', RECOVERS * S),
      say: '{node} drops the expired requests without processing them.',
      isForChangedRuns: true,
      about: 'db/queue',
      why: 'Each request carries a deadline, the time at which its client gives up. Checking it is far cheaper than doing the work.',
    },
    {
      at: (story) => (isShedding(story) ? story.first('refused', undefined, 10 * S) : null),
      say: 'While db hangs, clients retry as before. But the full queue rejects them, so the backlog stays at 50.',
      about: 'db/queue: 50 waiting',
      why: 'Requests fail during the fault either way. A rejected request leaves no work behind for later.',
      show: 'chart',
      chartLimit: CAPACITY,
      playMs: 3000,
      isForChangedRuns: true,
    },
    {
      at: (story) => (isShedding(story) ? resultMoment(story, END - 10, END) : null),
      say: 'Now {success}% of requests succeed.',
      about: 'db/queue',
      why: 'A backlog of 50 takes a third of a second. New requests no longer time out behind it.',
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
    say: 'This time, db sheds load: its queue holds at most 50 requests',
    change: { add: [plan('shed', 0, 'db to a queue size of 50', ['db'], { places: 50 })] },
    about: 'db/queue',
    why: 'The fault and the retry policy stay the same. A full queue now holds a third of a second of work, well within the timeout.',
    claims: [
      {
        text: 'A short queue keeps replies within the timeout, so the retry storm ends with the fault',
        holds: (story) => isMostlySuccessful(story, RECOVERS + 5, END, 0.75),
        about: 'figure: succeeded',
        why: 'Once db works again, the requests that it accepts are answered in time. Those need no retry, so the load falls back below capacity.',
        show: 'chart',
        chartLimit: CAPACITY,
        playMs: 3000,
      },
    ],
    tradeoff: {
      title: 'Retries amplify the load in both runs, but only the long queue keeps them going.',
      sides: [{ name: 'Queue size 10,000' }, { name: 'Queue size 50' }],
      rows: [successRate(END - 10, END), loadOn('db', END - 10, END), retryCount, finalQueue('db', END)],
    },
  },
  ending: {
    control: {
      label: 'Length of the hang',
      prompt: 'Lengthen the hang, and find the point after which db never recovers.',
      options: [0.25, 0.5, 1.5, 4, 10].map((lengthS) => ({
        label: `${lengthS} s`,
        value: lengthS,
        change: { without: ['well'], add: [heal('resumes', HANGS + lengthS, 'hangs')] },
      })),
      measure: successRate(END - 10, END),
      result(story) {
        const { row, fields } = queueMoment(story, 'db', END)!
        const verdict = isDown(story)
          ? 'The wait exceeds the timeout, so retries keep it growing'
          : 'Replies arrive before the timeout'
        return {
          row,
          say: `At the end, the queue holds ${formatThousands(fields.waiting)}. ${verdict}.`,
          about: 'db/queue',
        }
      },
    },
    question: 'The database has recovered, but the service is still down. Why, and what do you do?',
    answer: [
      'I would suspect a retry storm: the backlog causes timeouts, and the resulting retries keep the load above capacity.',
      'To recover, I would shed load or drop the backlog until replies beat the timeout again.',
      'To prevent it, I would keep queues short, cap retries at a fraction of the traffic, and drop requests whose callers have given up.',
    ],
    followUp: {
      question: 'Would limiting the retries have been enough?',
      change: { add: [enforceRule('retriesFreely'), enforceRule('servesExpired', 25)] },
      steps: [
        {
          at: (story) => story.first('noBudget', undefined, 8 * S),
          say: 'The long queue is back, but clients have a retry budget: one retry per ten successes. While db hangs, they exhaust it.',
          about: 'figure',
          why: 'Only successful calls refill the budget. During an outage, the load therefore stays at 140 req/s instead of doubling.',
          show: 'chart',
          chartLimit: CAPACITY,
        },
        {
          at: (story) => queueMoment(story, 'db', 24),
          say: 'Nine seconds after the hang ends, {waiting:number} requests are still queued, and requests still time out.',
          about: 'db/queue: {waiting:number} waiting',
          why: 'The queue has stopped growing, but only 10 req/s of spare capacity drains it. That takes about two minutes.',
          show: 'chart',
          chart: 'queue',
          playMs: 3000,
        },
        {
          at: (story) => queueMoment(story, 'db', 25.3),
          say: 'Now db checks deadlines: it drops requests whose clients have given up. The queue falls to {waiting}.',
          about: 'db/queue: {waiting} waiting',
          why: 'Each request carries the time at which its client stops waiting. Skipping an expired request takes almost no work.',
          show: 'chart',
          chart: 'queue',
          playMs: 2500,
        },
        {
          at: (story) => resultMoment(story, 30, END),
          say: 'db does useful work again, and {success}% of requests succeed.',
          about: 'figure: succeeded',
          why: 'Deadlines removed the old backlog. The budget keeps retries from building a new one.',
          show: 'chart',
          chartLimit: CAPACITY,
          playMs: 2500,
        },
      ],
      answer:
        'Not for a quick recovery. A retry budget stops the backlog from growing, and deadlines clear it. Use both.',
    },
  },
})
