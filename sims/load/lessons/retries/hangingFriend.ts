// Lesson: an optional dependency hangs and takes its caller down, because all of the caller's threads wait for the
// dependency.

import type { BoxPlan } from '../../../../src/design/plan.ts'
import { guaranteesHold, MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  degrade,
  fewSucceed,
  isMostlySuccessful,
  nodeAt,
  plan,
  planAt,
  serverAt,
} from '../measure.ts'
import { findRow, resultMoment, typicalSecond } from '../moments.ts'
import { meanLatency, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=100/s, keys=none]
  shop: service [workers=4, service-time=10ms, threads=20]
  stock: service [workers=4, service-time=10ms]
  recs: service [workers=4, service-time=20ms, queue-size=10000]
  users -> shop -> (stock + recs [share=30%, optional])`
export const HANGS = 4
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

const blockedAt = (story: Story, row: number) =>
  serverAt(story, 'shop', row)?.calls.find(({ box }) => box === 'recs')?.active ?? 0

/** Fills `{0}` with the number of threads that wait for `recs`. Null if there are fewer than `minBlocked`. */
function blockedMoment(story: Story, atS: number, minBlocked: number) {
  const row = story.at(atS * S)
  return blockedAt(story, row) < minBlocked ? null : captionMoment(row, 'shop', [blockedAt(story, row)])
}

export const hangingFriend: Scenario = withDesign(DESIGN, {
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
  settings: {},
  rules: [],
  interventions: [degrade('hangs', HANGS, 'unresponsive', 'recs', { hangs: true })],
  durationUs: END * S,
  opensAt: (story) => story.at(3 * S),
  press: { label: 'Follow the requests', does: 'next' },
  beats: [
    {
      at: (story) => (isMostlySuccessful(story, 1, 3) ? captionMoment(story.at(3 * S), 'shop', []) : null),
      say: 'A shop checks stock for every request. For 30% of them, it also asks recs for recommendations, which are optional.',
      about: ['stock', 'recs'],
      why: 'A service that another one calls is its dependency. The shop cannot sell without checking stock, but a page without recommendations is still useful.',
    },
    {
      at: (story) => story.at(3.1 * S),
      say: 'A request needs a worker only to compute. But it holds one of shop’s 20 threads throughout, even while waiting for another service.',
      about: 'shop/workers',
      why: 'The number of threads in use is the request rate times the time that each request takes. At 100 req/s and about 25 ms, two or three are in use on average.',
      source: 'Little’s law',
      playMs: 3500,
    },
    {
      at: (story) => captionMoment(story.intervention('hangs'), 'recs', []),
      say: '{node} hangs. shop waits one second before it gives up on a call. Users also give up after one second.',
      about: 'recs',
      why: 'A hung service accepts calls and never answers. The caller cannot tell it from a slow one until the timeout.',
    },
    {
      at: (story) => blockedMoment(story, HANGS + 0.4, 6),
      say: 'Each call to recs now holds on to its thread. After 400 ms, {0} threads are blocked.',
      about: 'shop/workers: {0} blocked on recs',
      why: 'Other requests return their thread within milliseconds. Sooner or later, each free thread picks up a request that calls recs.',
      playMs: 4000,
    },
    {
      at: threadsExhausted,
      say: '{0} threads in {node} are blocked on recs. The thread pool is exhausted, so all other requests queue.',
      about: ['shop/workers: {0} blocked on recs', 'shop/queue'],
      why: 'Thirty calls per second that each wait one second need 30 threads. There are 20, and requests that never call recs need them too.',
      playMs: 3500,
    },
    {
      at: (story) => (isDown(story) ? captionMoment(typicalSecond(story, HANGS + 4, END), 'shop', []) : null),
      say: 'Only 30% of requests call recs, but far more are failing now. Even requests that never call it time out, waiting for a thread.',
      about: ['shop/queue', 'shop/workers: blocked on recs', 'figure: failed'],
      why: 'Requests use up their timeout waiting for a thread, while the workers are mostly idle. A fault that spreads to its callers like this is a cascading failure.',
      source: 'Google, Site Reliability Engineering, chapter 22',
      show: 'chart',
      playMs: 3000,
    },
    {
      at: (story) => bulkheadFull(story),
      say: 'Five requests fill the bulkhead and will time out. The rest skip recs, and succeed without recommendations.',
      isForChangedRuns: true,
      about: 'shop/workers: 5 blocked on recs',
      why: 'A sixth call fails at once instead of waiting. Recommendations are optional, so shop responds without them.',
      playMs: 3000,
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
    about: 'shop/workers',
    why: 'A bulkhead caps the resources that one dependency can hold. It is named after the barriers that keep one leak from flooding a whole ship.',
    source: 'Nygard, Release It!',
    claims: [
      {
        text: 'The other threads stay free, so over 90% of requests succeed',
        holds: (story) => isMostlySuccessful(story, HANGS + 4, END),
        about: ['shop/workers', 'figure'],
        why: 'Fifteen threads remain for everything else, which needs about three. Only the few requests that get into the bulkhead still wait too long.',
        show: 'chart',
        playMs: 3000,
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'A bulkhead keeps one hung dependency from blocking every thread.',
      sides: [{ name: 'Shared thread pool' }, { name: 'Bulkhead' }],
      rows: [successRate(HANGS + 4, END), meanLatency(HANGS + 4, END)],
      pictureAt: (story) => typicalSecond(story, HANGS + 4, END),
    },
  },
  ending: {
    control: {
      label: 'Timeout for recs',
      prompt: 'There is no bulkhead. Change how long shop waits for recs, and watch its threads.',
      options: [100, 300, 500, 700, 1000].map((ms) => ({
        label: `${ms} ms`,
        value: ms,
        change: {
          add: [
            plan('timeout', 0, `shop to a ${ms} ms timeout for recs`, ['shop'], {
              calls: { recs: { timeoutUs: ms * MS } },
            }),
          ],
        },
      })),
      measure: successRate(HANGS + 4, END),
      result(story) {
        const typical = typicalSecond(story, HANGS + 4, END - 1)
        // The card names only the dependency that blocks the most threads.
        const row =
          findRow(
            story,
            'shop',
            typical,
            ({ calls: [stock, recs] }) => recs!.active > 0 && stock!.active === 0,
          ) ?? typical
        const verdict = isMostlySuccessful(story, HANGS + 4, END)
          ? 'Enough are left for the other requests'
          : 'Other requests have to wait for one'
        return {
          row,
          say: `Calls to recs now block ${blockedAt(story, row)} of the 20 threads. ${verdict}.`,
          about: 'shop/workers',
        }
      },
    },
    question: 'How do you keep a slow dependency from taking your service down?',
    answer: [
      'Every waiting call holds a thread or a connection, so even an optional dependency can exhaust a shared pool.',
      'I would give each dependency its own concurrency limit, a bulkhead, and a timeout a little above its normal p99 latency, well below my caller’s timeout.',
      'When either is hit, I would serve a fallback, such as the page without recommendations.',
    ],
    followUp: {
      question: 'Why keep calling a service that is clearly down?',
      change: {
        add: [
          plan('breaker', 0, 'shop to a circuit breaker for recs', ['shop'], {
            calls: { recs: { breakAt: 0.5 } },
          }),
        ],
      },
      steps: [
        {
          at: (story) => blockedMoment(story, HANGS + 1, 1),
          say: 'Instead of a bulkhead, shop has a circuit breaker, which counts failed calls. recs hangs, and still blocks {0} threads.',
          about: 'shop/workers: {0} blocked on recs',
          why: 'A breaker reacts to calls that have already failed. A hung call does not count until it times out.',
        },
        {
          at(story) {
            const opened = story.first('breaker')
            // The wire's rate covers the last second, so wait until it excludes the earlier calls.
            return opened && { ...opened, row: story.at(opened.atUs + 1.5 * S) }
          },
          say: 'Half of the recent calls failed, so shop’s breaker for recs has opened. shop sends recs nothing until a later test, or probe.',
          about: 'shop>recs',
          why: 'An open breaker fails calls at once, without sending them. After ten seconds, it lets a few through to test for recovery.',
          playMs: 3000,
        },
        {
          at: (story) => resultMoment(story, 9, END),
          say: 'The threads are free again, and {success}% of requests succeed, without recommendations.',
          about: ['shop/workers', 'figure'],
          why: 'No request waits for recs any more, and recs gets no new load. The dip in the chart is the time that the breaker needed to react.',
          show: 'chart',
          playMs: 3000,
        },
      ],
      answer:
        'A circuit breaker stops the calls, but only after enough have failed. Keep the bulkhead to protect the threads until then.',
    },
  },
})
