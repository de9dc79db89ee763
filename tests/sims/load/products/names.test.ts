// Designs whose product names once ran as something else.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../../sims/load/compile/import/importDesign.ts'
import { faultProblem } from '../../../../sims/load/faultProblem.ts'
import { measureWindow } from '../../../../sims/load/measure/capacity/measurement.ts'
import { usageOf } from '../../../../sims/load/measure/capacity/resources.ts'
import { measureCard } from '../../../../src/ui/figures/board/items.ts'
import { need } from '../../../design/designs.ts'
import { open, play } from '../../../lab/explain/account/runs.ts'
import { crashAt, type Fault } from '../compile/running.ts'
import { designOf, run, stopAt, warningsOf } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'
import { failedShare } from './measure.ts'

const read = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8')
const imported = (text: string) => need(importDesign(text)).board.design
const lastOf = (text: string) => imported(text).components.at(-1)!
const downFor = (node: string, from: number, until: number): Fault[] => [
  ...crashAt(from, node),
  [until, { kind: 'restart', node }],
]

test.each(['Spanner', 'Bigtable', 'Firestore', 'Cosmos DB', 'CockroachDB', 'ScyllaDB', 'Elasticsearch'])(
  'a lone %s loses no write with a disk',
  (name) => {
    const design = imported(read('lone-server.mmd').replace('Spanner', name))
    const node = need(compileDesign(design).nodes).find(
      ({ plan }) => plan!.box === design.components[2]!.name,
    )!
    const wipe = { kind: 'crash', node: node.id, loseDisk: true } as const
    const fault = { ...wipe, loseDisk: faultProblem(node, wipe) === null }
    const { outcome } = run(design, 4, [
      [2, fault],
      [2.5, { kind: 'restart', node: node.id }],
    ])
    expect([outcome.lostWrites, outcome.succeeded > 200]).toEqual([0, true])
  },
)

test('Spanner serves 1,500 req/s', () => {
  expect(run(imported('users (1500 rps) -> spanner'), 1).outcome.failed).toBe(0)
})

test.each(['etcd', 'ZooKeeper'])('%s x3 in a diagram is one Raft group', (name) => {
  const nodes = need(compileDesign(imported(read('etcd-x3.mmd').replace('etcd', name))).nodes)
  const members = nodes.filter(({ process }) => process === 'raftNode')
  expect(members.map(({ plan }) => plan!.shard)).toMatchObject(
    new Array(3).fill({ members: members.map(({ id }) => id) }),
  )
})

test.each([
  ['cassandra', 'quorum', 3],
  ['mongodb', 'raft', 3],
  ['aurora', 'sync', 2],
])('%s in free text has %s replication, and gets writes', (name, replication, count) => {
  const design = imported(`users -> api -> ${name}`)
  expect(design.components[2]).toMatchObject({ count, options: { replication } })
  expect(design.components[0]!.options).toEqual({})
})

test.each(['redis', 'memcached'])('%s in free text has no version check', (name) => {
  const nodes = need(compileDesign(imported(`users -> api -> ${name}; api -> db`)).nodes)
  expect(nodes.find(({ id }) => id === name)!.plan!.versionCheck).toBe(false)
})

test.each([
  'users -> api -> MySQL 10TB sharded by namespace_id',
  'flowchart LR\nusers --> api --> D[(MySQL 10TB sharded by namespace_id)]',
])('%j is sharded, and the count is announced', (text) => {
  expect(lastOf(text)).toMatchObject({ product: 'mysql', options: { shards: 4 } })
  expect(need(importDesign(text)).notices.filter((notice) => notice.text.includes('4 shards'))).toHaveLength(
    1,
  )
})

test('“no retry budget” applies only to its own call', () => {
  const { connections } = imported('users -> a -[3 retries, no retry budget]-> b -[3 retries]-> c')
  expect(connections.map(({ options }) => options.retryBudget)).toEqual([undefined, undefined, 0.1])
})

test.each([
  ['FaunaDB', true],
  ['Memgraph', true],
  ['db', false],
  ['order service', false],
  ['postgres', false],
])('the card of %s says generic: %s', (name, isGeneric) => {
  expect(measureCard(lastOf(`users -> ${name}`), []).isGeneric).toBe(isGeneric)
})

test('an ALB is one managed node, which cannot lose a disk', () => {
  const alb = need(compileDesign(imported('users -> alb -> api x3')).nodes)[1]!
  expect(faultProblem(alb, { kind: 'crash', node: 'alb' })).toBeNull()
  expect(faultProblem(alb, { kind: 'crash', node: 'alb', loseDisk: true })).not.toBeNull()
})

describe('serverless', () => {
  test.each([
    'lambda',
    'cloud run',
    'Azure Functions',
    'Cloud Functions',
    'Cloud Run functions',
    'Cloudflare Workers',
    'Vercel Functions',
    'Netlify Functions',
  ])('%s scales out', (name) => {
    const design = imported(read('serverless.txt').replace('lambda', name))
    expect(run(design, 1).outcome.failed).toBe(0)
    expect(compileDesign(design).notices.filter(({ severity }) => severity === 'warning')).toEqual([])
  })

  // 200 req/s that each wait 100 ms for the provider need 20 instances.
  const limited = (
    limit: number,
  ) => `it: lambda [concurrency-limit=${limit}, service-time=1ms]; p: provider [distribution=constant]
    flow f from users [rate=200/s] { users -> it -> p }`

  test('requests beyond the limit are throttled, and a request that waits for a call counts', () => {
    expect(failedShare(run(limited(10), 3))).toBeGreaterThan(0.4)
    expect(failedShare(run(limited(50), 3))).toBe(0)
  })

  test('the advice is to raise the limit', () => {
    expect(warningsOf(limited(10))).toEqual([expect.stringContaining('concurrency limit')])
    expect(warningsOf(limited(50))).toEqual([])
  })

  test('an instance that waits for a call is busy, and the limit is the bottleneck', () => {
    const { world } = run(limited(50), 1)
    const usage = usageOf(measureWindow(world, 2 * S)).filter(({ box }) => box === 'it')
    expect(usage).toMatchObject([{ resource: 'concurrency limit', utilization: expect.closeTo(0.4, 1) }])
  })

  test.each([
    ['Cloud Run (concurrency 80, max instances 10, 200ms)', 800, []],
    ['Cloud Run (max instances 10)', 800, []],
    ['Cloud Run (concurrency 20)', 2_000, []],
    ['Lambda (concurrency 20)', 20, []],
    ['Lambda (max instances 10)', 10, []],
    ['Lambda (provisioned concurrency 50)', 1_000, ['provisioned concurrency 50']],
    ['Lambda (reserved concurrency 200, provisioned concurrency 50)', 200, ['provisioned concurrency 50']],
    ['Lambda (cold start 500ms)', 1_000, ['500']],
    ['Azure Functions (max instances 10)', 1_000, ['max instances 10']],
  ])('%s has a limit of %i, and names what is not applied', (label, limit, unapplied) => {
    for (const text of [`users -> ${label}`, `flowchart LR\nusers --> it["${label}"]`]) {
      const { board, notices } = need(importDesign(text))
      expect.soft(board.design.components[1]!.options.concurrencyLimit, text).toBe(limit)
      expect
        .soft(
          notices.map((notice) => notice.text),
          text,
        )
        .toEqual(unapplied.map((words) => expect.stringContaining(words)))
    }
  })

  test.each([
    [10, true],
    [50, false],
  ])('with a limit of %i, the card is overloaded: %s', (limit, isOverloaded) => {
    const session = open('load')
    session.setDesign(designOf(limited(limit)))
    const { boxes } = play(session, '1500').state.frame.flow!
    expect(boxes.find(({ box }) => box === 'it')!.isOverloaded === true).toBe(isOverloaded)
  })

  test('design text refuses a capacity, and free text makes it a rate limit', () => {
    expect(compileDesign(designOf('a: lambda [capacity=10/s]; users -> a')).nodes).toMatchObject({
      ok: false,
      component: 'a',
    })
    expect(lastOf('users -> lambda (capacity 10/s)').options).toEqual({
      ...lastOf('users -> lambda').options,
      rateLimit: 10,
    })
  })

  test('autoscaling is left to the provider, with a notice', () => {
    const { board, notices } = need(importDesign('users -> lambda (autoscale 2-10)'))
    expect(board.design).toEqual(imported('users -> lambda'))
    expect(notices).toMatchObject([{ severity: 'warning', component: 'lambda' }])
  })

  test('free text sets the limit, and a slice divides it', () => {
    const design = imported('users -> lambda (concurrency limit 500); slice 1:10')
    expect(need(compileDesign(design).nodes)[1]!.plan).toMatchObject({ threads: 50, workers: 50 })
  })
})

describe('pub/sub', () => {
  const topic = (type: string, subscribers = 'a: service') => `it: ${type}; ${subscribers}
    flow f from users [rate=20/s, writes=100%] { users -> it -> a }`
  const lost = (design: string, seconds: number, faults: readonly Fault[]) =>
    run(design, seconds, [...faults, stopAt(4)]).outcome.lostWrites

  test('a Redis subscriber misses what is published while it is down, and gets nothing twice', () => {
    const design = imported(read('pubsub.mmd'))
    const { outcome, requests } = run(design, 6, downFor('Ticker-Worker', 1, 3))
    expect(outcome.lostWrites! / outcome.succeeded).toBeCloseTo(2 / 6, 1)
    expect(requests('Ticker-Worker')).toBeLessThan(0.75 * outcome.succeeded)
    expect(run(design, 3).outcome.lostWrites).toBe(0)
  })

  test.each(['"Redis (Pub/Sub)"', '"Pub/Sub (Redis)"'])('%s is Redis Pub/Sub too', (label) => {
    expect(imported(read('pubsub.mmd').replace('Redis Pub/Sub', label)).components[2]!.product).toBe(
      'redis-pubsub',
    )
  })

  test('a log keeps those messages', () => {
    expect(lost(topic('kinesis'), 10, downFor('a', 1, 3))).toBe(0)
  })

  test('SNS retries through a short outage, and gives up after a minute', () => {
    const short = run(topic('sns'), 30, [...downFor('a', 1, 3), stopAt(4)])
    expect([short.outcome.lostWrites, short.world.violations]).toEqual([0, []])
    expect(short.requests('a')).toBeGreaterThanOrEqual(short.outcome.succeeded)
    expect(lost(topic('sns'), 90, downFor('a', 1, 70))).toBeGreaterThan(40)
  })

  test('SNS keeps retrying Lambda', () => {
    const { outcome, requests } = run(topic('sns', 'a: lambda'), 90, [...downFor('a', 1, 70), stopAt(4)])
    expect([outcome.lostWrites, requests('a') >= outcome.succeeded]).toEqual([0, true])
  })

  test.each([
    'users (400 rps) -> SNS -> SQS -> worker x8; SNS -> queue -> mailer x8',
    'flowchart LR\nu["users (400 rps)"] --> SNS --> SQS --> w["worker x8"]\nSNS --> queue --> m["mailer x8"]',
  ])('in %j each queue has a subscription that keeps up', (text) => {
    const design = imported(text)
    const added = design.components.filter(({ name }) => /^subscription/i.test(name))
    expect(added.map(({ options }) => options.managed)).toEqual([true, true])
    const { outcome, requests } = run(design, 1.2, [stopAt(1)])
    expect(outcome.succeeded).toBeGreaterThan(300)
    expect([requests('SQS'), requests('queue')]).toEqual([outcome.succeeded, outcome.succeeded])
  })

  test('Google Pub/Sub gives a crashed server’s messages to another after the ack deadline', () => {
    const design = topic('google-pubsub', 'a: service * 2')
    const { outcome, requests } = run(design, 15, [...crashAt(1, 'a1'), stopAt(4)])
    expect([outcome.lostWrites, requests('a') >= outcome.succeeded]).toEqual([0, true])
  })

  test.each([
    ['Pub/Sub', 'pubsub'],
    ['Google Cloud Pub/Sub', 'google-pubsub'],
  ])('%s is not a partitioned log', (name, product) => {
    for (const text of [
      `users -> api -> ${name} -> worker`,
      `flowchart LR\nusers --> api --> p["${name}"] --> worker`,
    ])
      expect(imported(text).components[2]).toMatchObject({ product, options: { pubSub: true } })
  })

  test('SNS keeps undelivered messages through its own outage', () => {
    const { outcome, requests } = run(topic('sns'), 8, [
      ...downFor('a', 1, 3),
      ...downFor('it', 2, 4),
      stopAt(4),
    ])
    expect([outcome.lostWrites, requests('a') >= outcome.succeeded]).toEqual([0, true])
  })

  test('what a paused subscriber is counted to have missed, it never processes', () => {
    const faults: Fault[] = [
      [1, { kind: 'pause', node: 'a' }],
      [3.5, { kind: 'resume', node: 'a' }],
      stopAt(4),
    ]
    const { outcome, requests } = run(topic('redis-pubsub'), 6, faults)
    expect(outcome.lostWrites).toBeGreaterThan(20)
    expect(Math.abs(outcome.succeeded - outcome.lostWrites! - requests('a'))).toBeLessThan(3)
  })

  test('every subscribing component gets each message, and its other servers take over from a crashed one', () => {
    const design = `it: redis-pubsub; a: service * 2; b: service
      flow f from users [rate=20/s, writes=100%] { users -> it -> a; it -> b }`
    const { outcome, requests } = run(design, 12, [...crashAt(1, 'a1'), stopAt(10)])
    expect(requests('b')).toBe(outcome.succeeded)
    expect(outcome.lostWrites).toBeLessThan(35)
  })
})
