// Variations on the model answers: shortcuts fail for their own reason, and other sound designs pass.

import { expect, test } from 'vitest'
import { IS_NIGHTLY } from '../../../effort.ts'
import { briefOf, failuresOf, grade } from './grading.ts'

const QUEUE = 'q: queue; w: service * 6; push: service'
const KEYS = { ', idempotency-keys': '' }
const FEEDS = 'feeds: database [shards=3]'
const DECREMENT = 'api -> db.increment [by=-1, min=0]'

/** The challenge, replacements in its first answer, extra declarations, and each failure's metric or wording. */
const CASES = [
  ['timelines', { [FEEDS]: 'feeds: cache * 2 [entries=300]' }, '', { job: 'room for 600' }],
  ['timelines', { 'timeout=2s': 'timeout=600s' }, '', { job: 'visibility timeout of jobs' }],
  [
    'timelines',
    { 'api -> posts.append\n  api': 'api', 'feeds.append': 'feeds.append; api -> posts.append' },
    '',
    { job: 'Store it first' },
  ],
  [
    'dispatch',
    { 'db.insert': 'locks.insert; api -> db.read; api -> db.write' },
    'locks: redis',
    { job: 'between a read and a write' },
  ],
  ['short-codes', { 'api.id -> db': 'api -> cache.increment; api -> db' }, '', { job: 'repeats every code' }],
  ['charges', { 'db.write': 'results.write' }, 'results: database', { job: 'db stays pending' }],
  ['timelines', {}, 'api -> feeds [optional]', { job: 'silently lack posts' }],
  [
    'dispatch',
    { 'db.insert': 'db.insert [ttl=4s]; api -> db.write [key=request]' },
    '',
    { job: 'only a temporary row' },
  ],
  [
    'short-codes',
    { 'db.insert [attempts=5]': 'locks.insert [attempts=5, ttl=60s]; api -> db.write' },
    'locks: database',
    { job: 'gets the same code' },
  ],
  [
    'charges',
    { 'api -> db.insert': 'api.id -> db.insert [key=id]' },
    '',
    { job: 'records the payment again' },
  ],
  [
    'charges',
    { 'db.write': 'db.write [again]', 'db.insert': 'db.write' },
    '',
    { job: 'overwrites “charged”' },
  ],
  ['timelines', { 'posts.append': 'posts.write' }, '', { job: 'Use Append' }],
  ['timelines', { [FEEDS]: 'feeds: cache [ttl=12s]' }, '', { job: 'nothing rebuilds' }],
  ['messaging', {}, 'api -> outbox [optional]', { job: 'from api to outbox is optional' }],
  ['charges', {}, 'api -> provider [optional, retries=10]', { job: 'never charged' }],
  ['timelines', {}, 'fanout -> feeds [optional]', { job: 'from fanout to feeds is optional' }],
  ['timelines', { 'api -> posts.append\n  api': 'api' }, '', { job: 'only in the followers’ feeds' }],
  [
    'timelines',
    { 'jobs.publish [each=followers] -> fanout -> feeds.append': 'feeds.append [each=followers]' },
    '',
    { job: 'during the author’s request' },
  ],
  [
    'flash-sale',
    {
      ...KEYS,
      [DECREMENT]: 'api -> q -> w -> db.increment [min=0]; w -> push',
      'timeout=600ms, retries=2': 'timeout=1s',
    },
    QUEUE,
    { repeat: 'falseSellOuts' },
  ],
  [
    'flash-sale',
    { ...KEYS, [DECREMENT]: `api -> db.read [key=request]; ${DECREMENT}; api -> db.write [key=request]` },
    '',
    { repeat: 'falseSellOuts' },
  ],
  [
    'dispatch',
    { 'db.insert': 'db.insert [ttl=4s]; api -> trips.insert' },
    'trips: database [replication=async]',
    { failover: 'lostRecords' },
  ],
  [
    'dispatch',
    { 'db.insert': 'locks.insert [ttl=4s]; api -> db.write' },
    'locks: redis',
    { job: 'only a temporary row' },
  ],
  ['dispatch', { 'db.insert': 'locks.insert [ttl=4s]; api -> db.insert' }, 'locks: redis', {}],
  [
    'dispatch',
    { 'db.insert': 'k.publish -> w -> db.insert; w -> push' },
    'k: kafka [acks=1, partitions=300]; w: service * 3; push: service',
    { broker: 'missingResults' },
  ],
  [
    'short-codes',
    { '[attempts=5]': '[attempts=5]; api -> cache.write', '\n  api -> db.read': '' },
    '',
    { cache: 'brokenCodes' },
  ],
  ['charges', { '\n  api -> db.write': '' }, '', { once: 'stuckPayments' }],
  ['charges', { 'provider.insert': 'provider.read; api -> provider.write' }, '', { late: 'doubleCharges' }],
  ['charges', { 'db.insert': 'db.read; api -> db.insert', 'db.write': 'db.update' }, '', {}],
  ['timelines', { 'semi-sync': 'semi-sync, failover=manual' }, '', { failover: 'errorRate' }],
  [
    'timelines',
    { 'posts.append\n}': 'stars.append\n}', 'posts.read': 'stars.read' },
    'stars: database',
    { reads: 'stars was', failover: 'lostRecords' },
  ],
  ['timelines', { 'semi-sync': 'async' }, '', { failover: 'lostRecords' }],
  ['timelines', { [FEEDS]: 'feeds: redis' }, '', {}],
  [
    'timelines',
    { 'posts.read [each=celebrities]': 'hot.read [each=celebrities] -> posts.read' },
    'hot: cache [ttl=1s]',
    {},
  ],
]

test.each(CASES.slice(0, IS_NIGHTLY ? undefined : 20))(
  '%s with %j %s',
  { timeout: 120_000 },
  async (name, edits, more, expected) => {
    let text = (await briefOf(`load/${name}`)).answers[0].line
    for (const [from, to] of Object.entries(edits)) {
      expect(text).toContain(from)
      text = text.replace(from, to)
    }
    const failures = failuresOf(await grade(`load/${name}`, `${text}\n${more}`))
    expect(failures.map(({ id, metric, explanation }) => [id, `${metric} ${explanation}`])).toEqual(
      Object.entries(expected).map(([id, reason]) => [id, expect.stringContaining(reason)]),
    )
  },
)
