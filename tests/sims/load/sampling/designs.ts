// Designs that can still be simulated in full, and that together use every mechanism that sampling changes. Each is
// healthy at its rate, and overloaded at 1.6 times that.

export const RATE = 5_000

const api = (count = 6, options = '') => `api: service * ${count} [workers=8, service-time=4ms${options}]`
const front = (users = '', rest = api()) =>
  `users: users [rate=${RATE}/s, keys=20000${users}]; lb: balancer; ${rest}; users -> lb -> api`
const slow = (node, slower) => ({ kind: 'degrade', name: 'slow', node, plan: { slower } })
const hang = (node) => ({ kind: 'degrade', name: 'hung', node, plan: { hangs: true } })
const crash = (node) => ({ kind: 'crash', node })
const change = (nodes, plan) => ({ kind: 'plan', name: 'change', nodes, plan })

export const DESIGNS = {
  'one database': {
    text: `${front()}; db: database [workers=8, service-time=1.2ms]; api -> db`,
    fault: slow('db', 3),
  },
  'forty servers': {
    text: front('', 'api: service * 40 [workers=4, service-time=24ms]'),
    // The fault hits a tenth of the servers, which one node stands for in a sample.
    fault: (isSampled) => (isSampled ? ['api1'] : ['api1', 'api2', 'api3', 'api4']).map(crash),
  },
  'four shards': {
    text: `${front()}; db: database [shards=4, workers=8, service-time=4ms]; api -> db`,
    fault: crash('db2'),
  },
  'forty shards with a hot key': {
    text: `${front()}; db: database [shards=40, workers=4, service-time=5ms]; api -> db`,
    fault: (isSampled) => [slow(isSampled ? 'db1' : 'db8', 3)],
  },
  'cache before a database': {
    text: `${front(', writes=5%')}; cache: cache * 2 [entries=1000]; db: database [workers=8, service-time=3ms]
      api -> cache; api -> db`,
    fault: crash('cache1'),
  },
  'short TTL': {
    text: `${front(', writes=0%')}; cache: cache [ttl=2s]; db: database [workers=8, service-time=3ms]
      api -> cache; api -> db`,
    fault: slow('db', 3),
  },
  'flows with replica reads': {
    text: `users: users; lb: balancer; ${api()}
      db: database [replication=async, replicas=2, read-from=replicas, workers=8, service-time=2.6ms]
      flow Read from users [rate=4500/s, keys=20000] { users -> lb -> api -> db.read }
      flow Write from users [rate=500/s, keys=20000] { users -> lb -> api -> db.write }`,
    fault: crash('db-1'),
  },
  'Raft shards': {
    text: `${front()}; db: database [replication=raft, shards=2, workers=8, service-time=2.1ms]; api -> db`,
    fault: crash('db-s1-1'),
  },
  quorum: {
    text: `${front()}; db: database [replication=quorum, nodes=3, workers=12, service-time=1.8ms]; api -> db`,
    fault: crash('db-2'),
  },
  'queue and consumers': {
    text: `${front()}; jobs: queue; worker: service * 8 [workers=16, service-time=17ms]; api -> jobs -> worker`,
    fault: crash('worker1'),
  },
  Kafka: {
    text: `${front()}; events: log [brokers=3, partitions=12, starts-assigned]
      worker: service * 4 [workers=8, service-time=0.9ms]; api -> events -> worker`,
    fault: crash('events-1'),
  },
  'rate limiter': {
    text: `users: users [rate=${RATE}/s]; gate: limiter * 2 [rate-limit=3200/s, burst=200]; ${api()}
      users -> gate -> api`,
    fault: change(['gate1', 'gate2'], { limit: 1_500 }),
  },
  'limit per user': {
    text: `users: users [rate=${RATE}/s, distinct-users=1000]
      gate: limiter [rate-limit=7/s, burst=10, per-user]; ${api()}; users -> gate -> api`,
    fault: slow('api1', 10),
  },
  'connection pool': {
    text: `${front('', api(4))}; db: database [workers=200, service-time=20ms]; api -> db [pool-size=46]`,
    fault: slow('db', 2),
  },
  threads: {
    text: `${front('', api(4, ', threads=44'))}; db: database [workers=400, service-time=20ms]; api -> db`,
    fault: slow('db', 2),
  },
  'circuit breaker': {
    text: `${front()}; db: database [workers=8, service-time=1.2ms]
      api -> db [timeout=200ms, breaker-threshold=50%, breaker-open=2s]`,
    fault: hang('db'),
  },
  'retries with a long queue': {
    text: `${front()}; db: database [workers=8, service-time=1.2ms, queue-size=5000]
      api -> db [timeout=300ms, retries=2]`,
    fault: slow('db', 3),
  },
  serverless: {
    text: `users: users [rate=${RATE}/s]; api: lambda [concurrency-limit=200, service-time=28ms]; users -> api`,
    fault: slow('api', 2),
  },
  autoscaling: {
    text: front(
      '',
      `api: service * 20 [workers=8, service-time=24ms, autoscaling, min-servers=10, target-utilization=80%,
        scale-interval=1s, startup-time=1s]`,
    ),
    fault: change(['users'], { load: 1.5 }),
  },
  'LIFO with constant service times': {
    text: `${front()}; db: database [workers=8, service-time=1.2ms, queue-order=lifo, distribution=constant]
      api -> db`,
    fault: change(['db'], { workers: 4 }),
  },
}
