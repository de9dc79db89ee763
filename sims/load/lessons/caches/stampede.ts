// Lesson: a hot key expires, and until the first query returns, every other request sends the same query.

import { count, MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign, withoutCacheFallback } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, nodeAt, plan, requestStatsOf, serverStatsOf } from '../measure.ts'
import { findRow } from '../moments.ts'

const DESIGN = `
  users: users [rate=200/s, writes=0%, keys=1]
  cache: cache [ttl=6s]
  db: database [workers=10, service-time=500ms, distribution=constant, queue-size=40]
  users -> cache [timeout=2s] -> db`
const OPEN = 5.5
const END = 9
/** The time from the first cache miss to the peak of the stampede, which is shortly before the first query returns. */
const PEAK_AFTER_US = 450_000

/**
 * The number of cache hits in the second before the lesson starts. Returns null if there were only a few hits or the
 * database was not idle.
 */
function hits(story: Story): number | null {
  const at = (second: number) => nodeAt(story, 'cache', story.at(second * S), 'cache').memory
  const count = (at(OPEN)?.hits ?? 0) - (at(OPEN - 1)?.hits ?? 0)
  return count > 100 && serverStatsOf(story, 'db', OPEN - 1, OPEN)?.came === 0 ? count : null
}

const expiry = (story: Story): StoryNote<'miss'> | null =>
  story.first('miss', ({ fields }) => fields.cause === 'stale', OPEN * S)

/** The number of database queries caused by the expiry, counted as the cache misses in the following second. */
export function queriesAfterExpiry(story: Story): number {
  const first = expiry(story)
  if (first === null) return 0
  return story.count('miss', ({ atUs }) => atUs >= first.atUs && atUs < first.atUs + 1 * S)
}

/** True if the database received about as many requests as there were misses after the expiry. */
const didAllReachDatabase = (story: Story) =>
  Math.abs((serverStatsOf(story, 'db', OPEN, END)?.came ?? 0) - queriesAfterExpiry(story)) <= 3

const refusal = (story: Story) => story.first('refused', ({ node }) => node === 'db', OPEN * S)
export const gaveUp = (story: Story) => requestStatsOf(story, OPEN, END)?.failed ?? 0

/** The row at which this many database workers are busy after the expiry. */
const workersBusy = (story: Story, busy: number) =>
  queriesAfterExpiry(story) < busy
    ? null
    : findRow(story, 'db', expiry(story)!.row, ({ workers }) => workers.busy === busy)

function firstHitAfterExpiry(story: Story) {
  const miss = expiry(story)
  return miss && story.first('hit', ({ row }) => row > miss.row)
}

const earlyRefresh = (story: Story) => story.first('refreshes', undefined, 5 * S)!

/** Fills `{0}` with the number of requests that share the one query shortly before it returns. */
function coalescedMoment(story: Story) {
  const miss = expiry(story)
  if (miss === null) return null
  const row = story.at(miss.atUs + PEAK_AFTER_US)
  const joined = story.count('joins', (note) => note.row > miss.row && note.row <= row)
  return joined < 2 ? null : captionMoment(row, 'cache', [joined + 1])
}

export const stampede: Scenario = withDesign(DESIGN, {
  adjustNodes: withoutCacheFallback,
  id: 'load/stampede',
  sim: 'load',
  title: 'Cache stampede: why does one expired key overload the database?',
  blurb: 'A hot key expires, and every request for it goes to the database at once.',
  question: 'A value is read 200 times per second and takes 500 ms to compute. What happens when it expires?',
  learnt:
    'When a hot key expires, every miss queries the database: a cache stampede. Request coalescing lets all of them share one query.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [],
  durationUs: END * S,
  opensAt: (story) => story.at(OPEN * S),
  press: { label: 'Wait for the key to expire', does: 'next' },
  beats: [
    {
      at: (story) => {
        const count = hits(story)
        return count === null ? null : captionMoment(story.at(OPEN * S), 'cache', [count])
      },
      say: 'A cache keeps the result of a slow query under key k1. It served {0} requests in the last second, and the database none.',
      about: 'cache/entries: k1',
      why: 'A read that finds its key in the cache is a hit. The database can run only 20 of these queries per second, so it depends on those hits.',
    },
    {
      at: expiry,
      say: 'The key’s time to live (TTL) expires. The next request misses, so {node} queries the database, which takes 500 ms.',
      about: 'cache/entries: expired',
      why: 'A TTL limits how out of date a cached value can be. A read that finds no valid value is a miss, and has to wait for the database.',
      playMs: 2500,
    },
    {
      at: (story) => workersBusy(story, 2),
      say: 'Another request misses before that query returns. The database starts the same query again.',
      about: 'db/workers',
      why: 'The key stays expired until a result comes back. This cache does not remember that it has already asked.',
      playMs: 2500,
    },
    {
      at: refusal,
      say: '{node} is running ten copies of the same query, with 40 more queued. It starts rejecting requests.',
      about: ['db/queue', 'db/workers'],
      why: 'At 200 req/s, it takes only a quarter of a second to fill every worker and the whole queue. Unrelated queries would now be rejected too.',
      playMs: 4500,
    },
    {
      at: firstHitAfterExpiry,
      say: 'The first result refills the cache, and requests hit again.',
      about: 'cache/entries: k1 v0',
      why: 'One result is all that the cache needed. Any copies of the query that are still in the database are redundant.',
      playMs: 3000,
    },
    {
      at: (story) =>
        queriesAfterExpiry(story) > 50 && gaveUp(story) > 0 && didAllReachDatabase(story)
          ? captionMoment(story.at(END * S), 'db', [queriesAfterExpiry(story), gaveUp(story)])
          : null,
      say: '{node} received {0} queries for one key, and {1} user requests failed: they were rejected or waited too long.',
      about: 'figure: db queue',
      why: 'The size of a stampede is the request rate times the time to recompute the value. Popular, expensive keys are the most useful to cache and the most dangerous to lose.',
      show: 'chart',
      chart: 'queue',
      playMs: 2500,
    },
    {
      at: (story) => story.first('joins', undefined, OPEN * S),
      say: 'Another request misses too, but waits for the query that is already in flight.',
      isForChangedRuns: true,
      about: 'cache/queue',
      why: 'The cache remembers that a query for this key is running. When it returns, every waiting request gets the same result.',
      playMs: 2500,
    },
    {
      at: coalescedMoment,
      say: '{0} requests now wait at the cache, while the database runs just one query.',
      about: ['cache/queue', 'db/workers'],
      why: 'A waiting request costs the cache only a little memory. Nine database workers stay free for other queries.',
      playMs: 3500,
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: expiry,
    question: 'Recomputing the value takes 500 ms. How many queries does the database receive for it?',
    options: [
      {
        text: 'One',
        feedback: 'That requires request coalescing. This cache sends a query for every miss.',
      },
      {
        text: 'About 10, one per worker',
        feedback: 'The other queries arrive too, and wait in the queue until it is full.',
      },
      { text: 'About 100', feedback: 'Every request in those 500 ms misses the cache.' },
    ],
    answer: (story) => (queriesAfterExpiry(story) > 60 && queriesAfterExpiry(story) < 140 ? 2 : null),
  },
  contrast: {
    say: 'This time, the cache uses request coalescing: concurrent misses share one query',
    change: { add: [plan('one fill', 0, 'cache: one fill for all', ['cache'], { oneFill: true })] },
    about: 'cache',
    why: 'All of the misses want the same value, so one query can answer them all. This technique is also called single flight.',
    claims: [
      {
        text: 'The database receives a single query',
        holds: (story) => serverStatsOf(story, 'db', OPEN, END)?.came === 1,
        about: 'db/workers',
        why: 'The load now depends on how many keys expire. It no longer depends on how popular they are.',
      },
      {
        text: 'Every request succeeds',
        holds: (story) => gaveUp(story) === 0,
        about: 'figure: succeeded',
        why: 'Requests wait at the cache, so the database’s queue never overflows. The chart dips while they wait for the one query, and spikes when all are answered together.',
        show: 'chart',
      },
    ],
    tradeoff: {
      title: 'Request coalescing turns a stampede into one query.',
      sides: [{ name: 'One query per miss' }, { name: 'Request coalescing' }],
      rows: [
        (story) =>
          count('Database queries after expiry', serverStatsOf(story, 'db', OPEN, END)?.came ?? null),
        (story) => count('Failed requests after expiry', gaveUp(story)),
      ],
      pictureAt: (story) => {
        const miss = expiry(story)
        return miss && story.at(miss.atUs + PEAK_AFTER_US)
      },
    },
  },
  ending: {
    control: {
      label: 'Query time',
      prompt: 'Make the query slower, and watch how many copies reach the database.',
      options: [20, 100, 200, 350, 500].map((ms) => ({
        label: `${ms} ms`,
        value: ms,
        change: { add: [plan('query time', 5, `db to ${ms} ms of work`, ['db'], { workUs: ms * MS })] },
      })),
      initial: 1,
      measure: (story) => count('Queries for one key', queriesAfterExpiry(story)),
      result: (story) => ({
        row: story.last('miss')!.row,
        say: `${queriesAfterExpiry(story)} requests miss before the first result returns. ${refusal(story) ? 'They overflow the database’s queue' : 'The database has room for them all'}.`,
        about: ['db/queue', 'db/workers'],
      }),
      replayFrom: (story) => expiry(story)!.row,
    },
    question: 'What happens when a very popular cache key expires?',
    answer: [
      'Every request misses until the value is recomputed, so the database gets a stampede of identical queries.',
      'I would coalesce the misses, so that one request per key runs the query and the others share its result.',
      'I would also randomize the TTLs a little, so that many keys do not expire together.',
    ],
    followUp: {
      question: 'With coalescing, users still wait for the query. Can you avoid that too?',
      change: { add: [plan('early', 0, 'cache: early refresh', ['cache'], { beta: 1 })] },
      steps: [
        {
          at: earlyRefresh,
          say: 'With early refresh, each read has a small chance of recomputing the value before it expires. This read does.',
          about: 'cache/entries',
          why: 'The chance rises as the expiry approaches. A popular key is almost certain to be refreshed in time, without any coordination.',
          source: 'Vattani et al., Optimal Probabilistic Cache Stampede Prevention (2015)',
        },
        {
          at: (story) => story.at(earlyRefresh(story).atUs + 250 * MS),
          say: 'The database runs one query. Meanwhile, everyone else still gets the cached value.',
          about: ['db/workers', 'cache/entries: k1 v0'],
          why: 'The old value has not expired yet. Only the request that triggered the refresh waits.',
          playMs: 3000,
        },
        {
          at: (story) => story.at(END * S),
          say: 'The key never expires, and the hit rate stays near 100%.',
          about: 'figure: Cache hit rate',
          why: 'Each refresh starts a new TTL. The price is a few more queries than strictly necessary.',
          show: 'chart',
          chart: 'hits',
          playMs: 3000,
        },
      ],
      answer:
        'Yes: refresh popular keys before they expire. Keep coalescing for keys that are not cached at all, as after a restart.',
    },
  },
})
