// Notations that people bring from whiteboards, PlantUML, YAML and prose, each beside the standard text that it means.

import { expect, test } from 'vitest'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { serializeDesign } from '../../../design/printGrammar2.ts'
import { modelOf, run } from './running.ts'

test.each([
  [
    'users -> lb : 300 rps\nlb -> api x2 : least connections',
    'users (300/s) -> lb (least connections) -> api x2',
  ],
  ['api -> cache : 90% hit\napi -> db : on miss', 'api -> cache (90% hit rate); api -> db'],
  ['Fans -> api: 150 rps\napi -> db: reserve seat', 'Fans (150/s) -> api -> db'],
  ['users -> limiter: 50/s\nlimiter -> db: 2 replicas', 'users -> limiter (50/s) -> db (2 replicas)'],
  [
    'US users -> us api -> db (in eu)\nus -10ms- EU',
    'US-users (in US) -> us-api (in US) -> db (in eu); US -10ms- eu',
  ],
  [
    'lb -> read-api (95%)\nlb -> write-api (5%)',
    'lb -[95%]-> read-api:service; lb -[5%]-> write-api:service',
  ],
  ['users -> api (p50 20ms) -> redis, on miss -> db', 'users -> api (29ms) -> redis -> db'],
  ['users -> api\napi calls auth and then db', 'users -> api -> auth; api -> db'],
  [
    'users 200 rps, 30% writes -> api 5ms, queue size 9 -> db',
    'users (200/s, 30% writes) -> api (5ms, queue size 9) -> db',
  ],
  ['users go to a lb, then 3 apis, then a db', 'users -> lb -> apis x3 -> db'],
  [
    'users -> api x3\n  -> redis\n  -> db\n  -> Stripe (retry twice)',
    'users -> api x3 -> redis; api -> db; api -[2 retries]-> Stripe',
  ],
  ['users -> api\n  -> redis\n  -> db', 'users -> api -> redis -> db'],
  [
    '-- feeds\n3000 trackers, 1 msg every 10s -> gw [n=4] -> Oracle 19c',
    'trackers (300/s, 3000 distinct users) -> gw x4 -> Oracle-19c',
  ],
  ['ADT feeds -> HL7 to FHIR Converter (3+1)', 'ADT-feeds -> HL7-to-FHIR-Converter x4'],
  [
    'users -> api\napi calls Epic with a 10 second timeout and 3 retries.',
    'users -> api -[timeout 10s, 3 retries]-> Epic',
  ],
  ['users -> cache -> archive (database) on miss', 'users -> cache -> archive:store'],
  ['users -> store x2 -> mysql', 'users -> store:service x2 -> mysql'],
  [
    'users -> api{replicas: 4} -> cockroachdb (5 nodes, RF=3)',
    'users -> api x4 -> cockroachdb:store (raft, 3 nodes, 2 shards)',
  ],
  [
    'users -> token bucket -> api x2 timeout=5ms -> db',
    'users -> token-bucket:limiter -> api x2 -[timeout 5ms]-> db',
  ],
  ['Components:\n- api: 6 instances\nFlow:\nusers -> api', 'api x6; users -> api'],
  ['users -> a -> b (retries 2 w/ jitter)', 'users -> a -[2 retries, jitter]-> b'],
  [
    'users -> api:3 pods, 5ms\napi -> groupcache, 90% hit',
    'users -> api x3 (5ms) -> groupcache:cache (90% hit rate)',
  ],
  ['users -> api -> 2 workers, 3 servers', 'users -> api -> (workers x2 + servers x3)'],
  ['users -> api -> redis for sessions, db for users', 'users -> api -> (sessions-redis + users-db)'],
  ['users -> EU api x4 (eu-west-1) -> EU db', 'users -> EU-api x4 (in eu-west-1) -> EU-db (in eu-west-1)'],
  [
    'Users send 50 requests per second to an api. The api uses a cache and a db.',
    'Users (50/s) -> api -> (cache + db)',
  ],
  ['users (150 req/sec during exams) -> mongo (3 node replica set)', 'users (150/s) -> mongo (2 replicas)'],
  [
    '500 couriers, ping every 5s -> backend, 2 servers -> pg w/ read replica',
    'couriers (100/s, 500 distinct users) -> backend x2 -> pg (1 replica, reads from replicas)',
  ],
  [
    'api -> oracle (2 nodes); api -> cassandra (3 nodes)',
    'api -> oracle (async, 1 replica); api -> cassandra (quorum, 3 nodes)',
  ],
  ['api -> mainframe: 80 ms, circuit breaker', 'api -[circuit breaker]-> mainframe (80ms)'],
  [
    'lb (consistent hashing on doc_id) -> 60% a x2\nlb -> 40% b',
    'lb (hash by key) -[60%]-> a x2; lb -[40%]-> b',
  ],
  ['user - nginx - app (2 of them) - db', 'user -> nginx -> app x2 -> db'],
  ['users go to 3 apis which use redis and pg', 'users -> apis x3 -> (redis + pg)'],
  ['api -> redis\nOn cache miss -> op log (DynamoDB)', 'api -> redis -> op-log:store'],
  ['audio: listeners -> cdn -> s3\nwrite path: api -> s3', 'listeners -> cdn -> s3; api -> s3'],
  ['orders: service -> db', 'orders:service -> db'],
  [
    'lb -> web[1-4] -> api (hpa 3-20 pods, latency_ms=40)',
    'lb -> web x4 -> api x20 (autoscale from 3, 40ms)',
  ],
  [
    'users go to a lb, then to api\napi publishes to kafka\nmailer x3 consumes from kafka',
    'users -> lb -> api -> kafka -> mailer x3',
  ],
  [
    'api -> session store (cache) -> cassandra x6',
    'api -> session-store:cache -> cassandra (quorum, 6 nodes)',
  ],
  ['api -> cassandra:store x6, etcd:store x3', 'api -> (cassandra:store x6 + etcd:store x3)'],
  ['us[api -> rds (multi-az)]', 'api (in us) -> rds (multi-az)'],
  ['lb -> Server 1, Server 2', 'lb -> (Server-1 + Server-2)'],
  [
    'Customer App -> api: 30 rps\napi -> redis: lookup\napi -> db (3-way replication, 20.ms)',
    'Customer-App (30/s) -> api -> redis; api -> db (rf 3, 20ms)',
  ],
  [
    'Outbound: customers -> api\n  -> db (2 replicas)\n  -> queue -> mailer',
    'customers -> api -> db (2 replicas); api -> queue -> mailer',
  ],
  ['users -> lb (150 TPS) -> api', 'users (150/s) -> lb -> api'],
  ['users (50/s) -> lb (150 TPS) -> api', 'users (50/s) -> lb (rate limit 150/s) -> api'],
  [
    'api, count: 5, latency: 5ms\ncars (2M cars, 40/s) -> 2 haproxy -> api',
    'api x5 (5ms); cars (40/s) -> haproxy x2 -> api',
  ],
  ['users -> VIP [F5, round-robin] -> api x2', 'users -> VIP:balancer (round robin) -> api x2'],
  ['traffic hits an ALB, then 8 apis, then redis in front of db', 'traffic -> ALB -> apis x8 -> redis -> db'],
  [
    'Write path: users -> gw -> posts -> db\nRead path: users -> gw -> feed -> db',
    'users -> gw -[writes only]-> posts -> db; gw -[reads only]-> feed -> db',
  ],
  [
    'lb -> 80% -> a (8 dynos) /* old */\nlb -> 20% -> b (2s per document)',
    'lb -[80%]-> a x8; lb -[20%]-> b (2s)',
  ],
  ['api -> pg-east -> pg-west (async replication)', 'api -> pg-east (async, 1 replica)'],
  ['Stores: 6000 requests/min\nStores -> order router', 'Stores:users (100/s) -> order-router:service'],
  ['api calls pay with a 2 second timeout and retries once', 'api -[timeout 2s, 1 retry]-> pay'],
  [
    'gw -80%-> cache -> db eu-west-1\nCache hit rate is 95%.',
    'gw -[80%]-> cache (95% hit rate) -> db-eu-west-1 (in eu-west-1)',
  ],
  [
    'api -> db (primary) for writes\napi -> db replica x2 for reads',
    'api -> db (2 replicas, reads from replicas)',
  ],
  ['api [p50=7ms p99=120ms] -> stripe (external)', 'api (10ms) -> stripe (1000 workers)'],
  ['users -> video call service -> call router x2', 'users -> video-call-service -> call-router x2'],
  ['users -> read:service\nread:service -> write:store', 'users -> read:service -> write:store'],
  ['api -> orders : database', 'api -> orders:store'],
  ['users -> cdn -->|5% miss| api', 'users -> cdn (95% hit rate) -> api'],
  ['users -> api\n  |-> db\n  └─ queue -> mailer', 'users -> api -> db; api -> queue -> mailer'],
  [
    'users -> api -> db\napi:\n  latency: 30ms\n  instances: 3\ndb:\n  replicas: 2',
    'users -> api x3 (30ms) -> db (2 replicas)',
  ],
  ['lb = nginx, least_conn\nusers - > lb - > api', 'lb (least connections); users -> lb -> api'],
  ['Design: Instagram\nRead path:\n- users -> api\nSLO: p99 < 300ms', 'users -> api'],
  ['traffic: 2k rps\nclients -> api', 'clients (2000/s) -> api'],
  [
    'users -> api\nThe api has 4 instances. Traffic is about 500 requests per second.',
    'users (500/s) -> api x4',
  ],
  ['users -> API Gateway -> db\nAPI Gateway timeout: 29s', 'users -> API-Gateway -[timeout 29s]-> db'],
  [
    'Users go through a lb to 3 apis, which read from redis and fall back to db.',
    'Users -> lb -> apis x3 -> redis; apis -> db',
  ],
  ['users -> api\napi -> auth, then db', 'users -> api -> auth; api -> db'],
  ['users -> api -> a & b (in parallel)', 'users -> api -> (a + b)'],
  [
    'us: lb -> api\neu: lb -> api\nusers -> dns -> us, eu',
    'lb (in us and eu) -> api (in us and eu); users -> dns -> lb',
  ],
  [
    'api -> pg primary (writes)\napi -> pg replicas x3 (reads)',
    'api -> pg-primary (3 replicas, reads from replicas)',
  ],
  ['api x3 instances -> mysql w/ 2 readers', 'api x3 -> mysql (2 replicas, reads from replicas)'],
  ['api -> RDS Multi-AZ; api -> db (sharded x8)', 'api -> RDS (multi-az); api -> db (8 shards)'],
  ['users (864k requests/day, peak 3x) -> api (×2, 10-30ms)', 'users (30/s) -> api x2 (20ms)'],
  ['1000 users per second -> api (500ms each, single threaded)', 'users (1000/s) -> api (500ms, 1 worker)'],
  [
    'users -> api -> redis (hit 70-80%, 1ms) -> db',
    'users -> api -> redis (75% hit rate, latency 1ms) -> db',
  ],
  ['users -> api -> redis (60s) -> db', 'users -> api -> redis (ttl 1min) -> db'],
  ['users -> api -> redis -> sidekiq', 'users -> api -> redis:queue -> sidekiq'],
  ['users -> chache -> databse', 'users -> chache:cache -> databse:store'],
  ['users -> a -> b (2 retries) -> db', 'users -> a -[2 retries]-> b -> db'],
  ['users -> a -> b\nb (2 retries) -> db', 'users -> a -> b -[2 retries]-> db'],
])('%j', (text, standard) => {
  const { design } = modelOf(text)
  expect(design).toEqual(modelOf(standard).design)
  expect(modelOf(serializeDesign(design)).design).toEqual(design)
})

test.each([
  ['Riders connect to a gateway, which stores trips in Postgres.', 'reads like a sentence'],
  ['The app servers check Redis and then MongoDB.', 'reads like a sentence'],
  ['users -> a -> b -> db\nb: 2 retries', 'could apply to the calls'],
  ['users -> db (80ms away)', 'Unknown option'],
  ['users -> api (timout 1s)', 'Did you mean'],
  ['users call api', 'reads like a sentence'],
  ['users -> api (jiter)', 'Did you mean'],
  ['users -> api (timeout)', 'Unknown option'],
  ['users -> api (write-through, raft)', 'is an option of'],
])('%j is refused', (text, reason) => {
  expect(parseDesign(text)).toMatchObject({ ok: false, error: expect.stringContaining(reason) })
})

test('a cache in front of a worker stays a cache when it is written as text', () => {
  const { design } = modelOf('users -> redis:cache -> worker')
  expect(modelOf(serializeDesign(design)).design).toEqual(design)
})

test.each(['lb', 'rate-limiter', 'cache', 'cdn'])('the latency of a %s delays every request', (name) => {
  const line = `users (20/s, 100% writes) -> ${name} (latency 500ms) -> db`
  const [early, late] = [run(line, 0.5), run(line, 3)]
  expect(early.requests(name)).toBeGreaterThan(3)
  expect(early.requests('db')).toBe(0)
  expect(late.requests('db')).toBeGreaterThan(35)
  expect(late.violations).toEqual([])
})

test('an error rate fails that share of requests', () => {
  const { failed, served } = run('users -> api (20% errors)', 20).memoryOf('api')
  expect(failed / (failed + served)).toBeCloseTo(0.2, 1)
})

test('unnamed zones are in the design’s only region', () => {
  const farthestUs = (text: string) => Math.max(...modelOf(text).distances.map(({ us }) => us))
  expect(farthestUs('api (in us) -> rds (multi-az)')).toBe(2_000)
  expect(farthestUs('api (in us and eu) -> rds (multi-az)')).toBe(40_000)
})
