// Lesson: traffic has grown so much that the system depends on its cache. After a restart the cache is empty, and the
// overloaded database replies too late to fill it, so the cache stays empty.

import { percent, share } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign, withoutCacheFallback } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import {
  captionMoment,
  enforceRule,
  fewSucceed,
  isMostlySuccessful,
  nodeAt,
  plan,
  serverStatsOf,
} from '../measure.ts'
import { loadOn, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=30/s, writes=0%, keys=300]
  cache: cache [ttl=10s]
  db: database [workers=1, capacity=40/s, distribution=constant, queue-size=10000]
  users -> cache -> db [deadline-propagation=off]`
const GROWN = 15
const CRASH = 25
export const END = 50

/** The cache hit rate between `fromS` and `toS`, or null if there were no reads or the cache crashed. */
function hitShare(story: Story, fromS: number, toS: number): number | null {
  const at = (second: number) => nodeAt(story, 'cache', story.at(second * S), 'cache').memory
  const [from, to] = [at(fromS), at(toS)]
  if (from === null || to === null || to.hits < from.hits) return null
  const reads = to.hits + to.misses - from.hits - from.misses
  return reads === 0 ? null : (to.hits - from.hits) / reads
}

const dbPerS = (story: Story, fromS: number, toS: number) =>
  Math.round((serverStatsOf(story, 'db', fromS, toS)?.came ?? 0) / (toS - fromS))

/** True if, at the end of the run, nearly all requests reach the database and almost none succeeds. */
function isDown(story: Story): boolean {
  return fewSucceed(story, END - 8, END, 0.1) && dbPerS(story, END - 8, END) > 100
}

export const coldCache: Scenario = withDesign(DESIGN, {
  adjustNodes: withoutCacheFallback,
  id: 'load/cold-cache',
  sim: 'load',
  title: 'Cold cache: why does a half-second restart cause an outage?',
  blurb: 'A cache absorbs most of a database’s load, until it restarts empty.',
  question: 'A cache serves most requests, then restarts empty. How long does it take to warm up?',
  learnt:
    'A cold cache can stay cold: the overloaded database responds too late to fill it. Cache late responses, or shed load.',
  minutes: 4,
  after: 'load/stampede',
  seed: '1',
  settings: { recoveryUs: 20 * S },
  rules: ['coldStart'],
  interventions: [
    plan('grown', GROWN, 'users to 150/s', ['users'], { rate: 150 }),
    { id: 'crash', atUs: CRASH * S, do: { kind: 'crash', node: 'cache' } },
    { id: 'restart', atUs: (CRASH + 0.5) * S, do: { kind: 'restart', node: 'cache' } },
  ],
  durationUs: END * S,
  opensAt: (story) => story.at((CRASH - 1) * S),
  press: { label: 'Restart the cache', does: 'next' },
  beats: [
    {
      at: (story) => {
        const share = hitShare(story, CRASH - 4, CRASH - 1)
        return share === null || share < 0.6 || !isMostlySuccessful(story, CRASH - 4, CRASH - 1)
          ? null
          : captionMoment(story.at((CRASH - 1) * S), 'cache', [
              percent(share),
              dbPerS(story, CRASH - 4, CRASH - 1),
            ])
      },
      say: '{node} serves {0}% of 150 req/s. The database receives {1} req/s and can handle 40.',
      about: 'cache',
    },
    {
      at: (story) => captionMoment(story.intervention('restart'), 'cache', []),
      say: '{node} restarts empty, so every request now goes to the database.',
      about: 'cache',
      why: 'The database was sized for the misses of a warm cache. The full traffic is almost four times its capacity.',
    },
    {
      at: (story) =>
        story.first('fillsLate') === null
          ? story.first('tooLate', ({ node }) => node === 'cache', CRASH * S)
          : null,
      say: 'The database takes over a second to answer request {request}. {node} has already timed out and discards the value.',
      about: 'db/queue',
    },
    {
      at: (story) =>
        isDown(story) ? captionMoment(story.at(END * S), 'db', [dbPerS(story, END - 8, END)]) : null,
      say: '{node} receives {0} req/s and responds too late, so the cache never warms up.',
      about: ['db/queue', 'figure'],
      why: 'The cache needs timely replies to fill up. The database needs a full cache to reply in time.',
      show: 'chart',
      chart: 'hits',
    },
    {
      at: (story) => story.first('fillsLate', undefined, CRASH * S),
      say: 'The response to request {request} is too late for its user, but {node} stores it for the next one.',
      isForChangedRuns: true,
      about: 'cache/entries',
    },
  ],
  predict: {
    at: (story) => story.intervention('restart'),
    question: 'The cache is back up, but empty. When does the service recover?',
    options: [
      {
        text: 'Immediately, with higher latency',
        feedback: 'The database can handle 40 req/s and now receives far more.',
      },
      {
        text: 'In a few seconds, once the cache is warm',
        feedback:
          'Only responses that beat the timeout fill the cache, and the database queue soon makes all of them late.',
      },
      {
        text: 'Not until someone intervenes',
        feedback:
          'The empty cache overloads the database, and the overloaded database cannot fill the cache.',
      },
    ],
    answer: (story) => (isDown(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, the cache also stores responses that arrive after its timeout',
    change: { add: [enforceRule('coldStart')] },
    claims: [
      {
        text: 'The cache has warmed up, and nearly all requests succeed again',
        holds: (story) => isMostlySuccessful(story, END - 8, END, 0.95),
        about: ['cache', 'figure'],
        show: 'chart',
        chart: 'hits',
      },
    ],
    tradeoff: {
      title: 'Caching late responses lets a cold cache warm up.',
      sides: [{ name: 'Discard late responses' }, { name: 'Cache late responses' }],
      rows: [
        successRate(END - 8, END),
        (story) => share('Cache hit rate', hitShare(story, END - 8, END)),
        loadOn('db', END - 8, END),
      ],
    },
  },
})
