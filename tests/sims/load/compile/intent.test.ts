// What a text promises either takes effect or gets a notice.

import { expect, test } from 'vitest'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { serializeDesign } from '../../../design/printGrammar2.ts'
import { crashAt, modelOf, nodesOf, run } from './running.ts'

const noticesOf = (text: string) =>
  modelOf(text)
    .notices.map((notice) => notice.text)
    .join('\n')

test.each([
  [
    'api -> mongodb replica set',
    'api -> mongodb-replica-set:store (async)',
    'replicated database of 3 nodes',
  ],
  [
    'api -> pg; api -> mongo replicaset x5',
    'api -> pg; api -> mongo-replicaset:store (async, 4 replicas)',
    'of 5 nodes',
  ],
  ['api -> pg (async)', 'api -> pg (async replication)', 'is its replication'],
  ['api\n  -> a\n  -> b', 'api -> a -> b', 'continue one chain'],
  ['api -> aurora (multi-az)', 'api -> aurora (sync, multi-az)', 'is Multi-AZ, so it uses sync'],
  ['api -> circuit breaker -> pay', 'api -[circuit breaker]-> pay', 'call from api to pay'],
  ['api -> 3 retries -> timeout 200ms -> db', 'api -[3 retries, timeout 200ms]-> db', 'call from api to db'],
  ['api -> retry with backoff -> db', 'api -[retries, backoff]-> db', 'call from api to db'],
  [
    'api -[1 retry]-> bulkhead (5) -[optional]-> db',
    'api -[1 retry, pool size 5, optional]-> db',
    'bulkhead is read',
  ],
  ['api -> breaker (20%) -> (a + b)', 'api -[breaker at 20%]-> (a + b)', 'call from api to b'],
  ['api -> retry x1 -> a -> retry x4 -> b', 'api -[1 retry]-> a -[4 retries]-> b', 'call from a to b'],
])('%s', (text, plain, notice) => {
  const { design } = modelOf(`users -> ${text}`)
  expect(design).toEqual(modelOf(`users -> ${plain}`).design)
  expect(modelOf(serializeDesign(design)).design).toEqual(design)
  expect(noticesOf(`users -> ${text}`)).toContain(notice)
})

test.each([
  'redis cluster',
  'redis (cluster)',
  'HA postgres',
  'postgres cluster',
  'multi-master mysql',
  'sharded-db',
  'db replicas',
  'multi-region db',
  'highly available backend',
  'failover db',
  'raft-db',
  'autoscaled-backend',
  'rate-limited backend',
  'partitioned queue',
])('%s gets a warning whose advice removes it', (name) => {
  const [, advice] = /has no effect: .*?Write “(.+?)”/.exec(noticesOf(`users -> api -> ${name}`))!
  expect(noticesOf(`users -> api -> ${advice}`)).not.toContain('has no effect')
})

test('more servers do not replicate a cache', () => {
  expect(noticesOf('users -> api -> replicated redis x3 -> db')).toContain('a cache has no replicas')
})

test('ordinary names and explicit kinds are left alone', () => {
  const text = 'users -> ha proxy -> failover manager -> retry:service -> retry queue -> worker'
  expect(modelOf(text).components).toHaveLength(6)
  expect(noticesOf(text)).not.toContain('has no effect')
})

test.each([
  ['users -> api -> timeout -> db', 'needs a value', 'users -> api -> timeout (500ms) -> db'],
  ['users -> api -> circuit breaker', 'api -[circuit breaker]-> db', undefined],
  ['users -> queue -> retry -> worker', 'dead-letter', undefined],
  [
    'users -> ws server -> pubsub -> ws server 2',
    'a name or a count',
    'users -> ws server -> pubsub -> ws-server2',
  ],
])('%s is refused', (text, error, suggestion) => {
  const reading = parseDesign(text)
  expect(!reading.ok && [reading.error, reading.suggestion]).toEqual([
    expect.stringContaining(error),
    suggestion,
  ])
})

test('users with two paths learn that each request takes both, and how to split them', () => {
  expect(noticesOf('users -> api -> db; users -> cdn -> s3')).toContain(
    'Every request of users calls api and cdn',
  )
  expect(noticesOf('users -> api -> db; other-users -> cdn -> s3')).not.toContain('Every request')
  expect(noticesOf('users -[80%]-> api; users -[20%]-> cdn -> s3')).not.toContain('Every request')
})

test('the idempotency keys of users apply to the databases behind them', () => {
  expect(nodesOf('users (3 retries, idempotency keys, timeout 300ms) -> lb -> api x2 -> db')).toEqual(
    nodesOf('users (3 retries, timeout 300ms) -> lb -> api x2 -> db (idempotency keys)'),
  )
  expect(noticesOf('users (idempotency keys) -> api')).toContain('have no effect')
})

test.each([
  ['sync', 'single copy', true],
  ['semi-sync', 'Reads from the primary stop too', false],
])('%s with one replica behaves as its warning says', (mode, warning, isServing) => {
  const text = `users (50% writes) -> api -> db (1 replica, ${mode})`
  expect(noticesOf(text)).toContain(warning)
  for (const node of ['db-1', 'db-2']) {
    const before = run(text, 4, crashAt(1, node))
    const failed = before.advanceTo(6).outcome.failed - before.outcome.failed
    // About 200 requests arrive in between, half of them reads.
    if (isServing) expect(failed, node).toBe(0)
    else expect(failed, node).toBeGreaterThan(160)
  }
})
