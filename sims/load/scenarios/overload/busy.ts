// Lesson: queueing delay grows much faster than utilization. At 85%, a request waits nearly six times its service time.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { BoxPlan, UsersPlan } from '../../../../src/design/plan.ts'
import { percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario } from '../../system.ts'
import { captionMoment, plan, planAt, requestStatsOf, serverStatsOf } from '../measure.ts'
import { meanLatency, p99Latency } from '../tradeoffRows.ts'

const LINE = 'users(85/s, 10s timeout) -> api(1 worker, 10ms, 10000 places)'
const END = 60

export const busy: Scenario = {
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
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: [],
  interventions: [],
  durationUs: END * S,
  opensAt: (story) => story.at(S),
  press: { label: 'Run for one minute', does: 'next' },
  beats: [
    {
      at: (story) => {
        const row = story.at(S)
        return captionMoment(row, 'users', [
          planAt<UsersPlan>(story, 'users', row).rate,
          planAt<BoxPlan>(story, 'api', row).workUs,
        ])
      },
      say: 'Requests reach api at random times, averaging {0} req/s. The mean service time is {1:ms}.',
    },
    {
      at: (story) => {
        const api = serverStatsOf(story, 'api', 1, END)
        const users = requestStatsOf(story, 1, END)
        if (api === null || users === null || users.share < 0.9) return null
        return captionMoment(story.at(END * S), 'api', [
          percent(api.busy),
          Math.round(users.meanUs),
          planAt<BoxPlan>(story, 'api', story.at(END * S)).workUs,
        ])
      },
      say: '{node} ran at {0}% utilization. Mean latency was {1:ms}, of which {2:ms} was processing.',
      show: 'chart',
    },
  ],
  predict: {
    at: (story) => story.at(2 * S),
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
    claims: [
      {
        text: 'With more headroom, queues drain quickly',
        holds: (story) => (requestStatsOf(story, 1, END)?.meanUs ?? Infinity) < 30_000,
      },
    ],
    tradeoff: {
      title: 'Spare capacity buys low latency.',
      sides: [
        { name: '85% utilization', chooseWhen: 'Cost matters more than latency, as in batch processing.' },
        { name: '60% utilization', chooseWhen: 'Users are waiting for the response.' },
      ],
      rows: [
        meanLatency(1, END),
        p99Latency,
        {
          measure: (story) => share('Capacity in use', serverStatsOf(story, 'api', 1, END)?.busy ?? null),
          better: 'higher',
        },
      ],
    },
  },
  claims: [
    { text: 'Every request succeeds', holds: (story) => requestStatsOf(story, 1, END)?.failed === 0 },
    {
      text: 'api has spare capacity',
      holds: (story) => (serverStatsOf(story, 'api', 1, END)?.busy ?? 1) < 0.93,
    },
    {
      text: 'Queueing takes at least 2.5 times as long as processing',
      holds: (story) => (requestStatsOf(story, 1, END)?.meanUs ?? 0) > 35_000,
    },
  ],
}
