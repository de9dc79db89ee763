// Products' simulated results under default settings, against what their vendors document. The sources are in
// docs/products.md, and `npm run test:products` compares three of the products with the real programs.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { stockDocument } from '../../../../src/document/document.ts'
import { findKnee } from '../../../../src/lab/explain/knee.ts'
import { crashAt, type Fault, OWN } from '../compile/running.ts'
import { designOf, run } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'
import { balanced, cut, failedShare, outageS, p50Ms, stored } from './measure.ts'

type Row = readonly [type: string, claim: string, measure: (type: string) => number, min: number, max: number]

const ASYNC = '[replication=async, replicas=1]'
const STRICT = 'postgres [replication=sync, replicas=1]'
const REDIS = 'redis [as=database]'
const SLOWLY = 'rate=20/s, writes=100%'
const FLAKY = '[errors=1%]'
const restartAt = (second: number, ...nodes: string[]): Fault[] =>
  nodes.map((node) => [second, { kind: 'restart', node }])
const wipeAt = (second: number, node: string): Fault => [second, { kind: 'crash', node, loseDisk: true }]
const STALE_READER = [...crashAt(5, 'it-2'), ...crashAt(10, 'it-1'), ...restartAt(15, 'it-2')]
const servers = (count: number) => Array.from({ length: count }, (_, i) => `api${i + 1}`)

const failoverS = (type: string) => outageS(stored(type, SLOWLY), 75, crashAt(1, 'it-1'))
const failuresWithoutManager = (type: string) =>
  run(stored(type, 'rate=20/s'), 75, crashAt(1, 'it-manager')).outcome.failed
const failuresWithoutManagerAndReplica = (type: string) =>
  run(stored(type, 'rate=20/s, writes=50%'), 75, [...crashAt(1, 'it-manager'), ...crashAt(4, 'it-3')]).outcome
    .failed
/** For how many seconds the clients' writes were acknowledged by a primary that is cut off for 75 s. */
const splitBrainS = (type: string) =>
  run(stored(type, SLOWLY), 76, [cut(1, ['it-1'], ['it-2', 'it-3', 'it-manager'])]).outcome.lostWrites! / 20
const lostInFailover = (type: string) =>
  run(stored(type, 'rate=100/s, writes=100%'), 35, crashAt(1, 'it-1')).outcome.lostWrites!
const latencyMs = (type: string) => p50Ms(run(stored(type, 'rate=200/s'), 3))
const failedAt = (workload: string) => (type: string) => failedShare(run(stored(type, workload), 3))
const failedWithFlakyServers = (type: string) => failedShare(run(balanced(type, 'rate=500/s', FLAKY), 10))
const detectionS = (type: string) => outageS(balanced(type, 'rate=200/s'), 15, crashAt(1, 'api1'))
const failedWithThreeDown = (type: string) =>
  outageS(balanced(type, 'rate=50/s'), 20, crashAt(0.1, ...servers(3)))

/** The only consumer crashes with the only job, and by default is back a second later. */
function redeliveryS(type: string, faults = [...crashAt(1, 'worker'), ...restartAt(2, 'worker')]): number {
  const design = `it: ${type}; worker: service [service-time=5s, distribution=constant]
    flow f from users [rate=0/s] { users -> it -> worker }`
  const ask: Fault = [0.5, { kind: 'tell', node: 'users', order: { name: 'ask' } }]
  const { world, requests } = run(design, 2, [ask, ...faults])
  while (requests('worker') < 2 && world.nowUs < 90 * S) world.advanceTo(world.nowUs + S / 2)
  return world.nowUs / S - 1
}

/** One of two consumers fails for good with the only job. */
function handoverS(type: string, kind: 'crash' | 'pause'): number {
  const design = `it: ${type}; worker: service * 2 [service-time=5s, distribution=constant]
    flow f from users [rate=0/s] { users -> it -> worker }`
  const ask: Fault = [0.5, { kind: 'tell', node: 'users', order: { name: 'ask' } }]
  const { world, requests } = run(design, 1, [ask, [1, { kind, node: 'worker2' }]])
  while (requests('worker') < 2 && world.nowUs < 90 * S) world.advanceTo(world.nowUs + S / 2)
  return world.nowUs / S - 1
}

/** For how many seconds before a crash of these servers at 70.5 s the acknowledged writes are lost. */
function unsavedS(type: string, nodes = ['it']): number {
  const faults = [...crashAt(70.5, ...nodes), ...restartAt(71, ...nodes)]
  return run(stored(type, SLOWLY), 75, faults).outcome.lostWrites! / 20
}

const ROWS: readonly Row[] = [
  ['nginx', 'passes on 1% errors, and ejects nobody', failedWithFlakyServers, 0.005, 0.015],
  [
    'nginx',
    'fails no read when a server crashes',
    (type) => run(balanced(type, 'rate=500/s, writes=0%'), 25, crashAt(1, 'api1')).outcome.failed,
    0,
    0,
  ],
  [
    'nginx',
    'fails only the writes that the crashed server had',
    (type) => run(balanced(type, 'rate=500/s, writes=100%'), 25, crashAt(1, 'api1')).outcome.failed,
    1,
    8,
  ],
  ['nginx', 'reaches the one server that is up', failedWithThreeDown, 0, 0],
  [
    'nginx',
    'returns 502 for fail_timeout once every server has failed',
    (type) =>
      outageS(balanced(type, 'rate=200/s'), 20, [
        ...crashAt(1, ...servers(4)),
        ...restartAt(2, ...servers(4)),
      ]),
    10,
    11.1,
  ],
  [
    'nginx',
    'keeps using a hung server while clients give up first',
    (type) => outageS(balanced(type, 'rate=200/s'), 10, [[1, { kind: 'pause', node: 'api1' }]]),
    7.5,
    10,
  ],
  ['nginx', 'fails every request without backends', failedAt('rate=100/s'), 1, 1],
  ['balancer', 'fails every request without backends', failedAt('rate=100/s'), 1, 1],
  [
    'balancer',
    'fails the requests that no target takes',
    (type) => failedShare(run(`it: ${type}; api: service; users -> it; it -> api [operations=reads]`, 5)),
    0.05,
    0.15,
  ],
  ['haproxy', 'passes on 1% errors', failedWithFlakyServers, 0.005, 0.015],
  ['haproxy', 'removes a server after three checks, 2 s apart', detectionS, 4, 8],
  [
    'haproxy',
    'avoids a hung server unless it draws it twice',
    (type) => failedShare(run(balanced(type, 'rate=500/s'), 5, [[0.1, { kind: 'pause', node: 'api1' }]])),
    0.03,
    0.08,
  ],
  ['haproxy', 'never panics', failedWithThreeDown, 4, 9],
  ['envoy', 'removes a server after three checks, 1 s apart', detectionS, 2, 4.1],
  ['envoy', 'panics below 50% healthy servers', failedWithThreeDown, 18, 20],

  [`postgres ${ASYNC}`, 'fails over when the 30 s leader lock expires', failoverS, 28, 31],
  [`postgres ${ASYNC}`, 'keeps serving without its manager', failuresWithoutManager, 0, 0],
  [`postgres ${ASYNC}`, 'loses unreplicated writes', lostInFailover, 1, 15],
  [
    STRICT,
    'serves reads however many writes wait for a standby',
    (type) => failedShare(run(stored(type, 'rate=200/s, writes=50%'), 20, crashAt(1, 'it-2'))),
    0.4,
    0.5,
  ],
  [
    STRICT,
    'promotes its only standby, which serves reads',
    (type) => outageS(stored(type, 'rate=20/s, writes=0%'), 45, crashAt(1, 'it-1')),
    28,
    31,
  ],
  [
    STRICT,
    'blocks writes after a failover until a standby is back',
    (type) => outageS(stored(type, SLOWLY), 50, [...crashAt(1, 'it-1'), ...restartAt(45, 'it-1')]),
    42,
    45,
  ],
  [
    'postgres [replication=sync, replicas=1, idempotency-keys]',
    'acknowledges no retry of a write that only its restarted primary has',
    (type) =>
      run(`it: ${type}; flow f from users [${SLOWLY}] { users -> it }; users -> it [retries=3]`, 8, [
        ...crashAt(1, 'it-2'),
        ...crashAt(3, 'it-1'),
        ...restartAt(3.1, 'it-1'),
        wipeAt(6, 'it-1'),
      ]).outcome.lostWrites!,
    0,
    0,
  ],
  [
    STRICT,
    'loses no write with the disk of a primary that had no standby',
    (type) =>
      run(stored(type, SLOWLY), 40, [
        ...crashAt(1, 'it-1'),
        wipeAt(35, 'it-2'),
        ...restartAt(36, 'it-2'),
        ...restartAt(37, 'it-1'),
      ]).outcome.lostWrites!,
    0,
    0,
  ],
  [
    'postgres [replication=sync]',
    'serves reads after its primary restarts without standbys',
    (type) =>
      outageS(stored(type, 'rate=20/s, writes=0%'), 10, [
        ...crashAt(1, 'it-1', 'it-2', 'it-3'),
        ...restartAt(4, 'it-1'),
      ]),
    1,
    4,
  ],
  [`mysql ${ASYNC}`, 'fails over in 60 to 120 s', failoverS, 58, 120],
  [`mysql ${ASYNC}`, 'keeps serving without its manager', failuresWithoutManager, 0, 0],
  [
    'mysql [replication=semi-sync, replicas=1]',
    'falls back to async after 10 s',
    (type) => outageS(stored(type, SLOWLY), 20, crashAt(1, 'it-2')),
    8.5,
    10.5,
  ],
  [
    'mysql [replication=async]',
    'keeps serving without its manager and a replica',
    failuresWithoutManagerAndReplica,
    0,
    0,
  ],
  [
    'mysql [replication=semi-sync]',
    'keeps serving without its manager and a replica',
    failuresWithoutManagerAndReplica,
    0,
    0,
  ],
  ['mysql [replication=semi-sync]', 'accepts doomed writes once it has fallen back', splitBrainS, 45, 70],
  [
    'mysql [replication=sync]',
    'fences a primary that is cut off',
    (type) =>
      outageS(stored(type, 'rate=20/s, writes=0%'), 75, [cut(1, ['it-1'], ['it-2', 'it-3', 'it-manager'])]),
    5,
    15,
  ],
  ['mongodb', 'elects a primary in 10 to 12 s', failoverS, 8.5, 12],
  ['mongodb', 'loses no majority write', lostInFailover, 0, 0],
  ['aurora', 'fails over in under 60 s', failoverS, 15, 60],
  ['aurora', 'loses no write in a failover', lostInFailover, 0, 0],
  [
    'aurora',
    'serves without its reader',
    (type) => outageS(stored(type, SLOWLY), 5, crashAt(1, 'it-2')),
    0,
    0,
  ],
  [
    'aurora',
    'loses no write with both instances',
    (type) =>
      run(stored(type, SLOWLY), 10, [
        ...crashAt(1, 'it-2'),
        wipeAt(5, 'it-1'),
        ...restartAt(6, 'it-1', 'it-2'),
      ]).outcome.lostWrites!,
    0,
    0,
  ],
  [
    'aurora',
    'promotes a reader that missed writes',
    (type) => outageS(stored(type, SLOWLY), 50, STALE_READER),
    28,
    31,
  ],
  [
    'aurora',
    'loses none of the writes that its reader missed',
    (type) => run(stored(type, SLOWLY), 50, STALE_READER).outcome.lostWrites!,
    0,
    0,
  ],
  [REDIS, 'serves 2,000 req/s', failedAt('rate=2000/s'), 0, 0],
  [REDIS, 'serves 10,000 writes/s', failedAt('rate=10000/s, writes=100%'), 0, 0],
  [REDIS, 'fails over after Sentinel’s 30 s', failoverS, 28, 31],
  [REDIS, 'keeps serving without Sentinel', failuresWithoutManager, 0, 0],
  [REDIS, 'loses unreplicated writes', lostInFailover, 1, 15],
  [REDIS, 'keeps serving without Sentinel and a replica', failuresWithoutManagerAndReplica, 0, 0],
  [REDIS, 'accepts doomed writes for a whole partition', splitBrainS, 70, 80],
  [
    REDIS,
    'loses what came after the last snapshot if every server crashes',
    (type) => unsavedS(type, ['it-1', 'it-2', 'it-3']),
    9,
    12,
  ],
  [
    REDIS,
    'rolls its replicas back if it restarts before Sentinel reacts',
    (type) => unsavedS(type, ['it-1']),
    9,
    12,
  ],
  [REDIS, 'loses nothing with a replica', (type) => unsavedS(type, ['it-2']), 0, 0],
  ['redis [as=database, replication=none]', 'loses what came after its last snapshot', unsavedS, 9, 12],
  ['redis [as=database, replication=none, persist-interval=1s]', 'loses up to a second', unsavedS, 0.1, 1],
  ['redis [as=database, replication=none, persist-interval=none]', 'loses nothing', unsavedS, 0, 0],
  [
    REDIS,
    'does not wait for its disk',
    (type) =>
      p50Ms(run(stored(type, SLOWLY), 3, [[0.5, { kind: 'slowDisk', node: 'it-1', syncUs: S / 10 }]])),
    1,
    3,
  ],
  ['cassandra', 'needs no failover', failoverS, 0, 0.5],
  ['cassandra', 'loses no quorum write', lostInFailover, 0, 0],

  ['s3', 'takes 100 to 200 ms', latencyMs, 100, 200],
  ['s3', 'serves 5,500 reads/s', failedAt('rate=5500/s, writes=0%'), 0, 0],
  ['object-store', 'takes as long as S3', latencyMs, 100, 200],
  ['dynamodb', 'takes single-digit milliseconds', latencyMs, 1, 9],
  [
    'dynamodb',
    'takes half of 2,000 writes/s on one key',
    failedAt('rate=2000/s, writes=100%, keys=1'),
    0.45,
    0.53,
  ],
  ['dynamodb', 'takes 900 writes/s on one key', failedAt('rate=900/s, writes=100%, keys=1'), 0, 0],
  ['dynamodb', 'takes 2,000 writes/s on many keys', failedAt('rate=2000/s, writes=100%'), 0, 0],
  [
    'dynamodb',
    'takes half of 6,000 reads/s on one key',
    failedAt('rate=6000/s, writes=0%, keys=1'),
    0.45,
    0.53,
  ],

  ['kafka', 'fences a broker after 9 s', failoverS, 7, 10],
  ['kafka', 'loses no acks=all record', lostInFailover, 0, 0],
  ['sqs', 'redelivers after 30 s', redeliveryS, 29, 31],
  ['rabbitmq', 'redelivers as soon as a crashed consumer is back', redeliveryS, 1, 1.5],
  [
    'rabbitmq',
    'redelivers to a new connection if it missed the end of the old one',
    (type) =>
      redeliveryS(type, [cut(0.9, ['it'], ['worker']), ...crashAt(1, 'worker'), [2, { kind: 'heal' }]]),
    1,
    1.5,
  ],
  [
    'rabbitmq',
    'gives a crashed consumer’s job to another at once',
    (type) => handoverS(type, 'crash'),
    0,
    0.5,
  ],
  [
    'rabbitmq',
    'waits for the 60 s heartbeat timeout of a hung consumer',
    (type) => handoverS(type, 'pause'),
    59,
    61,
  ],

  ['gateway', 'adds about 1 ms', latencyMs, 1, 5],
  ['provider', 'takes tens of milliseconds', latencyMs, 50, 100],
  ['client-devices', 'are never the bottleneck', failedAt('rate=5000/s'), 0, 0],
]

test.each(ROWS)('%s %s', (type, _, measure, min, max) => {
  const value = measure(type)
  expect(value).toBeGreaterThanOrEqual(min)
  expect(value).toBeLessThanOrEqual(max)
})

test('the capacity limit of a hot key is its rate limit', () => {
  const design = designOf(stored('dynamodb [key-write-limit=100/s]', 'rate=50/s, writes=100%, keys=1'))
  const { most, bottleneck } = findKnee([sim], { ...stockDocument(OWN), design })!
  expect([Math.round(most!.offered / 100), bottleneck!.resource]).toEqual([1, 'rate limit'])
})
