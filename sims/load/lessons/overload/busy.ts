// Lesson: queueing delay grows much faster than utilization. At 85%, a request waits nearly six times its service time.

import type { BoxPlan, UsersPlan } from '../../../../src/design/plan.ts'
import { MS, percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { lengthOf } from '../../model/structures/fifo.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, plan, planAt, requestStatsOf, serverAt, serverStatsOf } from '../measure.ts'
import { findRow, queueMoment, resultMoment } from '../moments.ts'
import { meanLatency, p99Latency } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=85/s, keys=none]
  api: service [workers=1, service-time=10ms, queue-size=10000]
  users -> api [timeout=10s]`
export const END = 60

const BURST = 5

const firstIdle = (story: Story) => findRow(story, 'api', story.at(S), ({ workers }) => workers.busy === 0)
const opening = (story: Story) => firstIdle(story) ?? story.at(S)

/** The variant skips the close-up of single requests. */
function firstServed(story: Story) {
  if (planAt<BoxPlan>(story, 'api', story.at(S)).workUs !== 10 * MS) return null
  return findRow(story, 'api', firstIdle(story), ({ workers }) => workers.busy === 1)
}

const queueReaches = (story: Story, length: number) =>
  findRow(story, 'api', firstServed(story), ({ queue }) => lengthOf(queue) === length)
const drained = (story: Story) =>
  findRow(story, 'api', queueReaches(story, BURST), ({ workers }) => workers.busy === 0)

/** The queue at the moment when the slowest sampled request was sent. */
function worstQueue(story: Story) {
  const [slowest] = story.history
    .filter(({ outcome, invokedUs }) => outcome === 'ok' && invokedUs > 5 * S && invokedUs < (END - 4) * S)
    .sort((a, b) => Number(b.result) - Number(a.result))
  return slowest === undefined ? null : queueMoment(story, 'api', slowest.invokedUs / S)
}

/** A moment late in the run at which the oldest queued request has waited about as long as the average request. */
function typicalWait(story: Story) {
  const end = story.at(END * S)
  const meanWaitUs = (requestStatsOf(story, 1, END)?.meanUs ?? 0) - planAt<BoxPlan>(story, 'api', end).workUs
  const searchFrom = (atS: number) =>
    findRow(story, 'api', story.at(atS * S), ({ queue, came }, row) => {
      // When a request has just arrived, its timestamp is the current time.
      if (lengthOf(queue) < 2 || came === serverAt(story, 'api', row - 1)?.came) return false
      const waitUs = queue.items.at(-1)!.atUs - queue.items[queue.head]!.atUs
      return waitUs > 0.8 * meanWaitUs && waitUs <= meanWaitUs
    })
  return searchFrom(END - 2) ?? searchFrom(END - 4) ?? end
}

const QUEUE_CHART = { show: 'chart', chart: 'queue', chartMax: 30 } as const

export const busy: Scenario = withDesign(DESIGN, {
  id: 'load/busy',
  sim: 'load',
  title: 'Why is a server slow at 85% utilization?',
  blurb: 'The server has spare capacity, yet most requests wait in its queue.',
  question:
    'A request takes 10 ms to process, and the server is idle 15% of the time. What latency do users see?',
  learnt:
    'Latency grows much faster than utilization. At 85%, a request spends most of its time in the queue.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [],
  durationUs: END * S,
  opensAt: opening,
  press: { label: 'Follow the requests', does: 'next' },
  beats: [
    {
      at: (story) => {
        const row = opening(story)
        return captionMoment(row, 'users', [
          planAt<UsersPlan>(story, 'users', row).rate,
          planAt<BoxPlan>(story, 'api', row).workUs,
        ])
      },
      say: 'Users send {0} requests per second, at random times. One worker serves them, in {1:ms} on average. How long do users wait?',
      about: 'api/workers',
      why: 'A worker handles one request at a time. At 10 ms each, it can finish 100 per second: that is the capacity of the server.',
    },
    {
      at: firstServed,
      say: 'This request finds the worker idle and starts at once. The ring shows its progress.',
      about: 'api/workers',
      why: 'Latency is the time from sending a request to getting its reply. With nobody ahead, it is only the processing time plus the network round trip.',
      playMs: 2000,
    },
    {
      at: (story) => queueReaches(story, 1),
      say: 'This request arrives while the worker is busy, so it waits in the queue.',
      about: 'api/queue: 1 waiting',
      why: 'Users do not take turns, so two requests can arrive almost together. The second one’s latency includes the rest of the first one’s work.',
      playMs: 3000,
    },
    {
      at: (story) => queueReaches(story, BURST),
      say: 'By chance, requests arrive faster than they finish. Five are waiting, and the last must wait for all the others.',
      about: 'api/queue: 5 waiting',
      why: 'The arrival rate and the processing time are only averages. A cluster of arrivals or one slow request briefly overloads the server.',
      playMs: 4000,
    },
    {
      at: drained,
      say: 'The worker catches up and goes idle. The share of time that it spends busy is its utilization.',
      about: 'api/workers',
      why: 'Utilization is the arrival rate times the processing time. At 85 requests of 10 ms, the worker is busy for 850 ms of an average second.',
      playMs: 4000,
    },
    {
      at: worstQueue,
      say: 'Fast-forward: the queue keeps coming back. In one of the worst bursts, {waiting} requests are waiting.',
      about: ['api/queue: {waiting} waiting', 'figure'],
      why: 'New requests keep arriving while a queue drains, so only spare capacity shortens it. Idle time cannot be saved up for the next burst.',
      ...QUEUE_CHART,
      playMs: 4000,
    },
    {
      at: (story) => {
        const api = serverStatsOf(story, 'api', 1, END)
        const users = requestStatsOf(story, 1, END)
        if (api === null || users === null || users.share < 0.9) return null
        return captionMoment(typicalWait(story), 'api', [
          percent(api.busy),
          Math.round(users.meanUs),
          planAt<BoxPlan>(story, 'api', story.at(END * S)).workUs,
        ])
      },
      say: 'Over the whole minute, utilization averages {0}% and latency {1:ms}. Only {2:ms} is processing. Most of the rest is waiting, as here.',
      about: 'api/queue',
      why: 'With one worker and this kind of randomness, mean latency is the processing time divided by the idle share. Halving the idle share therefore doubles the latency.',
      source: 'The M/M/1 queue: Kleinrock, Queueing Systems, volume 1',
      ...QUEUE_CHART,
      playMs: 3000,
      showsAnswer: true,
    },
  ],
  predict: {
    at: (story) => drained(story) ?? story.at(2 * S),
    question: 'api runs at 85% utilization. What is the mean latency, including time in the queue?',
    options: [
      {
        text: 'About 12 ms: api is usually free',
        feedback: 'Only 15% of requests find api idle. The rest wait, often behind several others.',
      },
      {
        text: 'About 20 ms: one request is ahead in the queue',
        feedback: 'Random arrivals come in bursts, and the resulting queue drains slowly.',
      },
      {
        text: 'About 60 ms: mostly queueing',
        feedback: 'With only 15% spare capacity, queues drain slowly and most requests run into one.',
      },
    ],
    answer: (story) => {
      const users = requestStatsOf(story, 1, END)
      return users !== null && users.meanUs > 35_000 && users.meanUs < 120_000 ? 2 : null
    },
  },
  contrast: {
    say: 'This time, a faster server handles the same traffic at 60% utilization',
    change: { add: [plan('faster', 0, 'api to 7 ms of work', ['api'], { workUs: 7_060 })] },
    about: 'api/workers',
    why: 'Each request now takes about 7 ms instead of 10. That raises the idle share from 15% to 40%.',
    claims: [
      {
        text: 'With more headroom, queues drain quickly',
        holds: (story) => (requestStatsOf(story, 1, END)?.meanUs ?? Infinity) < 30_000,
        about: ['api/queue', 'figure'],
        ...QUEUE_CHART,
        why: 'Processing is only 3 ms faster, but spare capacity has grown from 15 to 57 req/s. Shorter queues also cut p99, the latency that the slowest 1% of requests exceed.',
      },
    ],
    tradeoff: {
      title: 'Spare capacity buys low latency.',
      sides: [
        { name: '85% utilization', chooseWhen: 'Cost matters more than latency, as in batch processing.' },
        { name: '60% utilization', chooseWhen: 'Users are waiting for the response.' },
      ],
      pictureAt: typicalWait,
      rows: [
        meanLatency(1, END),
        p99Latency,
        (story) => share('Capacity in use', serverStatsOf(story, 'api', 1, END)?.busy ?? null),
      ],
    },
  },
  ending: {
    control: {
      label: 'Arrival rate',
      prompt: 'Raise the traffic toward the capacity of 100 req/s, and watch the latency.',
      options: [30, 50, 70, 85, 92, 97].map((rate) => ({
        label: `${rate} req/s`,
        value: rate,
        change: { add: [plan('traffic', 0, `users to ${rate}/s`, ['users'], { rate })] },
      })),
      measure: meanLatency(1, END),
      result(story) {
        const { row, fields } = worstQueue(story)!
        const utilization = percent(serverStatsOf(story, 'api', 1, END)!.busy)
        return {
          row,
          say: `Over a minute, utilization averages ${utilization}%. One of the slowest requests finds ${fields.waiting} already in the queue.`,
          about: 'api/queue',
        }
      },
    },
    question: 'Why not run your servers at 95% utilization and save money?',
    answer: [
      'Requests arrive in bursts, and only spare capacity drains the queue that a burst leaves behind.',
      'For a single worker with random arrivals and work, long-run mean latency is about twice the processing time at 50% utilization, and twenty times at 95%.',
      'I would load test to find where p99 latency misses its target, and provision to stay below that even with one server down.',
    ],
    followUp: {
      question: 'Can you cut the latency without adding capacity?',
      change: {
        add: [
          plan('uniform', 20, 'api to constant work', ['api'], { spread: 'constant' }),
          plan('paced', 40, 'users to even arrivals', ['users'], { arrivals: 'even' }),
        ],
      },
      steps: [
        {
          at: (story) => resultMoment(story, 1, 20),
          say: 'In the first 20 seconds, latency swings around a mean of {meanUs:ms}. Now make every request take exactly 10 ms, not just on average.',
          about: 'figure',
          why: 'Queues have two causes below capacity: uneven work and uneven arrivals. Splitting large requests into equal pages reduces the first.',
          show: 'chart',
          chart: 'latency',
        },
        {
          at: (story) => resultMoment(story, 21, 40),
          say: 'Mean latency falls to {meanUs:ms}. Now also space the arrivals evenly, at the same rate.',
          about: 'figure',
          why: 'Nobody gets stuck behind an unusually slow request any more. In the long run, that halves the time in the queue.',
          show: 'chart',
          chart: 'latency',
          playMs: 3000,
        },
        {
          at: (story) => resultMoment(story, 42, END),
          say: 'The queue is gone, and latency is {meanUs:ms}. Utilization is still 85%.',
          about: ['api/queue', 'figure'],
          why: 'A request arrives every 11.8 ms and takes 10 ms. Each one finishes before the next arrives.',
          show: 'chart',
          chart: 'latency',
          playMs: 3000,
        },
      ],
      answer:
        'Yes, by reducing variability. Paced, uniform work can run near full utilization. User traffic is neither, so it needs headroom.',
    },
  },
})
