// Lesson: an optional dependency hangs and takes its caller down, because all of the caller's threads wait for the
// dependency.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import type { BoxPlan } from '../../../../src/design/plan.ts'
import { guaranteesHold, percent } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { activeJobCount } from '../../parts/jobs.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  fewSucceed,
  mostSucceed,
  nodeAt,
  plan,
  planAt,
  requestStatsOf,
  serverAt,
} from '../measure.ts'
import { meanLatency, successRate } from '../tradeoffRows.ts'

const LINE =
  'users(100/s) -> shop(4 workers, 10ms, 20 threads) -> (stock(4 workers, 10ms) + recs(4 workers, 20ms, 10000 places, 30% of requests, optional))'
const HANGS = 4
const END = 14

const isDown = (story: Story) => fewSucceed(story, HANGS + 4, END, 0.6)

/**
 * Finds the first second after the fault at which the thread pool is exhausted, with most threads blocked on calls to
 * `recs`.
 */
function threadsExhausted(story: Story) {
  for (let second = HANGS + 1; second < END; second++) {
    const row = story.at(second * S)
    const memory = nodeAt(story, 'shop', row, 'service').memory
    const waiting = memory?.calls.find(({ box }) => box === 'recs')?.active ?? 0
    if (memory !== null && activeJobCount(memory.jobs) >= 20 && waiting >= 15)
      return captionMoment(row, 'shop', [waiting])
  }
  return null
}

function bulkheadFull(story: Story): number | null {
  const row = story.at((HANGS + 2.9) * S)
  const { pool } = planAt<BoxPlan>(story, 'shop', row).calls.recs!
  const active = serverAt(story, 'shop', row)?.calls.find(({ box }) => box === 'recs')?.active
  return pool > 0 && active === pool ? row : null
}

export const hangingFriend: Scenario = {
  id: 'load/hanging-friend',
  sim: 'load',
  title: 'Bulkheads: how can an optional dependency cause an outage?',
  blurb: 'A shop does not need recommendations, yet it goes down when they hang.',
  question: 'Recommendations are optional for the shop. What happens when recs hangs?',
  learnt:
    'A hung dependency can exhaust its caller’s threads. A bulkhead caps the calls to it and keeps the other threads free.',
  minutes: 4,
  after: 'load/breaker-too-wide',
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
  settings: {},
  rules: [],
  interventions: [degrade('hangs', HANGS, 'unresponsive', 'recs', { hangs: true })],
  durationUs: END * S,
  opensAt: (story) => story.at(3 * S),
  press: { label: 'Hang the recommendation service', does: 'next' },
  beats: [
    {
      at: (story) => (mostSucceed(story, 1, 3) ? captionMoment(story.at(3 * S), 'shop', []) : null),
      say: '{node} has 20 threads. It calls stock for every request and recs for 30% of them. Nearly all requests succeed.',
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'recs', []),
      say: '{node} hangs. shop waits up to one second for it, then responds without recommendations.',
    },
    {
      at: threadsExhausted,
      say: '{0} threads in {node} are blocked on recs. The thread pool is exhausted, so all other requests queue.',
    },
    {
      at: (story) => {
        const users = isDown(story) ? requestStatsOf(story, HANGS + 4, END) : null
        return captionMoment(story.at(END * S), 'shop', users === null ? null : [percent(users.share)])
      },
      say: 'Only {0}% of requests now succeed. {node} can work without recs, but not without threads.',
      show: 'chart',
    },
    {
      at: (story) => bulkheadFull(story),
      say: 'The bulkhead is full, so further requests skip recs instead of blocking a thread.',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => story.intervention('hangs'),
    question:
      'recs is optional, and only 30% of requests call it. Which requests are affected when it hangs?',
    options: [
      {
        text: 'None, because recommendations are optional',
        feedback: 'Each call to recs still blocks a thread until its one-second timeout.',
      },
      {
        text: 'Those 30%, which take one second longer',
        feedback: '30 req/s that each block for one second need 30 threads, and shop has 20.',
      },
      {
        text: 'Most requests, even those that do not call recs',
        feedback: 'Calls to recs occupy every thread, leaving none for other requests.',
      },
    ],
    answer: (story) => (isDown(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, a bulkhead limits shop to 5 concurrent calls to recs',
    change: {
      add: [plan('pool', 0, 'shop to a pool of 5 for recs', ['shop'], { calls: { recs: { pool: 5 } } })],
    },
    claims: [
      {
        text: 'The other threads stay free, so over 90% of requests succeed',
        holds: (story) => mostSucceed(story, HANGS + 4, END),
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A bulkhead keeps one hung dependency from blocking every thread.',
      sides: [{ name: 'Shared thread pool' }, { name: 'Bulkhead' }],
      rows: [successRate(HANGS + 4, END), meanLatency(HANGS + 4, END)],
    },
  },
  claims: [
    { text: 'Nearly all requests succeed before the fault', holds: (story) => mostSucceed(story, 1, HANGS) },
    { text: 'Fewer than 60% succeed afterwards', holds: isDown },
  ],
}
