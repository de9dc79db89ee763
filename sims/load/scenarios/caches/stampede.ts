// Lesson: a hot key expires, and until the first query returns, every other request sends the same query.

import { nodesFromLine } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, nodeAt, plan, requestStatsOf, serverStatsOf } from '../measure.ts'

const LINE = `users(200/s, 1 key, 2s timeout) -> cache(6s, 2s timeout) -> db(10 workers, 500ms, always the same, 40 places)`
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
function queriesAfterExpiry(story: Story): number {
  const first = expiry(story)
  if (first === null) return 0
  return story.count('miss', ({ atUs }) => atUs >= first.atUs && atUs < first.atUs + 1 * S)
}

/** True if the database received about as many requests as there were misses after the expiry. */
const didAllReachDatabase = (story: Story) =>
  Math.abs((serverStatsOf(story, 'db', OPEN, END)?.came ?? 0) - queriesAfterExpiry(story)) <= 3

const refusal = (story: Story) => story.first('refused', ({ node }) => node === 'db', OPEN * S)
const gaveUp = (story: Story) => requestStatsOf(story, OPEN, END)?.failed ?? 0

export const stampede: Scenario = {
  id: 'load/stampede',
  sim: 'load',
  title: 'Cache stampede: why does one expired key overload the database?',
  blurb: 'A hot key expires, and every request for it goes to the database at once.',
  question: 'A value is read 200 times per second and takes 500 ms to compute. What happens when it expires?',
  learnt:
    'When a hot key expires, every miss queries the database: a cache stampede. Request coalescing lets all of them share one query.',
  minutes: 3,
  seed: '1',
  line: LINE,
  topology: nodesFromLine(LINE),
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
      say: '{node} served {0} requests in the last second. None reached the database.',
    },
    {
      at: expiry,
      say: 'The key expires. Request {request} misses, so {node} queries the database, which takes 500 ms.',
    },
    {
      at: refusal,
      say: '{node} is running ten copies of the same query, with 40 more queued. It rejects request {request}.',
    },
    {
      at: (story) =>
        queriesAfterExpiry(story) > 50 && gaveUp(story) > 0 && didAllReachDatabase(story)
          ? captionMoment(story.at(END * S), 'db', [queriesAfterExpiry(story), gaveUp(story)])
          : null,
      say: '{node} received {0} queries for one key, and {1} user requests failed.',
      show: 'chart',
    },
    {
      at: (story) => story.first('joins', undefined, OPEN * S),
      say: 'Request {request} misses too, but waits for the query that is already in flight.',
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
    claims: [
      {
        text: 'The database receives a single query',
        holds: (story) => serverStatsOf(story, 'db', OPEN, END)?.came === 1,
      },
      { text: 'Every request succeeds', holds: (story) => gaveUp(story) === 0 },
    ],
    tradeoff: {
      title: 'Request coalescing turns a stampede into one query.',
      sides: [{ name: 'One query per miss' }, { name: 'Request coalescing' }],
      rows: [
        {
          measure: (story) =>
            count('Database queries after expiry', serverStatsOf(story, 'db', OPEN, END)?.came ?? null),
        },
        { measure: (story) => count('Failed requests after expiry', gaveUp(story)) },
      ],
      pictureAt: (story) => {
        const miss = expiry(story)
        return miss && story.at(miss.atUs + PEAK_AFTER_US)
      },
    },
  },
  claims: [
    {
      text: 'About 100 requests query the same key',
      holds: (story) => queriesAfterExpiry(story) > 60 && queriesAfterExpiry(story) < 140,
    },
    { text: 'Some requests fail', holds: (story) => gaveUp(story) > 10 },
  ],
}
