// Interview prompts about jobs, streams, payments and locations. Each has a graded challenge, and its `line` is that
// challenge's starting design.

import type { Prompt } from './prompt.ts'

export const FLOWS: readonly Prompt[] = [
  {
    id: 'job-queue',
    title: 'Design a job queue',
    blurb: 'Every job must complete, even if a worker crashes partway through.',
    design: `
      sample 1:50
      users: users [rate=2000/s, writes=100%, new-keys]
      jobs: queue
      worker: service * 80 [workers=8, service-time=200ms]
      db: database
      users -> jobs -> worker -> db`,
    formerDesign: `
      users: users [rate=20/s, writes=100%, keys=1000]
      jobs: queue
      worker: service * 2 [workers=4, service-time=200ms]
      db: database
      users -> jobs -> worker -> db`,
    lineInGrammar1: 'app(10/s) -> jobs:queue(5s) -> worker(4 workers, 200ms)',
    asks: [
      {
        question: 'What happens if a job outlasts its visibility timeout?',
        answer:
          'It is redelivered while the first worker is still running it. Workers should extend the timeout with heartbeats.',
      },
      {
        question: 'Can you guarantee exactly-once processing?',
        answer:
          'A job may run more than once, but an idempotency key in the database makes it take effect only once.',
      },
    ],
  },
  {
    id: 'autocomplete',
    title: 'Design search autocomplete',
    blurb: 'Every keystroke is a request that four shards must answer quickly.',
    design: `
      sample 1:150
      users: users [rate=10000/s, writes=0%, keys=100000]
      lb: balancer
      api: service * 8
      trie-a: service * 3 [workers=64, service-time=10ms]
      trie-b: service * 3 [workers=64, service-time=10ms]
      trie-c: service * 3 [workers=64, service-time=10ms]
      trie-d: service * 3 [workers=64, service-time=10ms]
      users -> lb -> api -> (trie-a + trie-b + trie-c + trie-d)`,
    formerDesign: `
      users: users [rate=60/s, writes=0%, keys=100]
      api: service [workers=8, service-time=1ms]
      trie-a: service [workers=4, service-time=10ms]
      trie-b: service [workers=4, service-time=10ms]
      trie-c: service [workers=4, service-time=10ms]
      trie-d: service [workers=4, service-time=10ms]
      users -> api -> (trie-a + trie-b + trie-c + trie-d)`,
    lineInGrammar1: 'users(100/s, 300 keys) -> api(8 workers, 1ms) -> words:store(8 workers, 5ms)',
    asks: [
      {
        question: 'One of four shards hangs. How many requests are affected?',
        answer:
          'All that are not cached, because each queries every shard. They fail, unless you accept partial results.',
      },
      {
        question: 'Most users type the same prefixes. How can you exploit that?',
        answer:
          'Cache short prefixes close to the users. There are few of them, and their results change slowly.',
      },
    ],
  },
  {
    id: 'metrics',
    title: 'Design a metrics platform',
    blurb: 'Thousands of hosts report continuously, and traffic peaks during incidents.',
    design: `
      sample 1:800
      hosts: users [rate=50000/s, writes=100%, new-keys]
      lb: balancer
      ingest: service * 50
      series: database [shards=5]
      alerts: service * 50
      hosts -> lb -> ingest -> series
      ingest -> alerts`,
    formerDesign: `
      hosts: users [rate=60/s, writes=100%, keys=10000]
      ingest: service [workers=4, service-time=2ms]
      series: database [workers=4, service-time=20ms]
      alerts: service [workers=4, service-time=2ms]
      hosts -> ingest -> series
      ingest -> alerts`,
    lineInGrammar1: 'hosts(150/s) -> ingest(4 workers, 5ms) -> series:store(8 workers, 20ms)',
    asks: [
      {
        question: 'Traffic grows fivefold for a while. What do users see?',
        answer:
          'Without a buffer, samples are rejected. With a log, none is lost, and dashboards lag until the consumers catch up.',
      },
      {
        question: 'What can you drop if the backlog keeps growing?',
        answer:
          'Resolution. Sample or aggregate on the hosts, before the data uses any network or ingest capacity.',
      },
    ],
  },
  {
    id: 'orders',
    title: 'Isolate a checkout’s dependencies',
    successor: 'flash-sale',
    blurb:
      'Never charge for an out-of-stock item, and keep showing products when the payment provider hangs.',
    design: `
      users: users [rate=60/s, writes=50%, keys=1000]
      shop: service [workers=8, service-time=5ms, threads=20]
      stock: database
      payment: database [workers=32, service-time=60ms]
      users -> shop -> (stock + payment [operations=writes])`,
    lineInGrammar1: 'users(30/s) -> shop(8 workers, 10ms) -> stock:store(4 workers, 10ms)',
  },
  {
    id: 'ride-matching',
    title: 'Scale driver location updates',
    successor: 'dispatch',
    blurb: 'Drivers report their locations, riders search nearby, and one area is a hot spot.',
    design: `
      drivers: users [rate=50/s, writes=100%, keys=50]
      dispatch: service [workers=8, service-time=2ms]
      riders: users [rate=30/s, writes=0%, keys=50]
      cells: database [workers=2, service-time=10ms]
      drivers -> dispatch -> cells
      riders -> dispatch`,
    lineInGrammar1:
      'drivers(80/s, 100 keys, 100% writes) -> cells:store(8 workers, 10ms); riders(20/s, 100 keys) -> dispatch(4 workers, 5ms) -> cells',
  },
  {
    id: 'video',
    title: 'Design video streaming',
    blurb: 'Millions of viewers watch the same videos, served from nearby caches.',
    design: `
      sample 1:400
      eu-viewers: users in eu [rate=25000/s, writes=0%, keys=60]
      us-edge: cdn in us
      storage: database in us [workers=1600, service-time=50ms, queue-size=40000]
      us-viewers: users in us [rate=25000/s, writes=0%, keys=60]
      distance eu us 40ms
      eu-viewers -> us-edge -> storage
      us-viewers -> us-edge`,
    formerDesign: `
      eu-viewers: users in eu [rate=60/s, writes=0%, keys=60]
      us-edge: cdn in us
      storage: database in us [workers=4, service-time=50ms]
      us-viewers: users in us [rate=60/s, writes=0%, keys=60]
      distance eu us 40ms
      eu-viewers -> us-edge -> storage
      us-viewers -> us-edge`,
    lineInGrammar1: 'viewers(120/s, 400 keys) -> origin(8 workers, 5ms) -> chunks:store(8 workers, 40ms)',
    asks: [
      {
        question: 'A CDN region fails. What happens to the origin?',
        answer:
          'It receives all of that region’s traffic, unless a shield or another region takes it. At a 95% hit rate, that is 20 times the region’s usual share.',
      },
      {
        question: 'A new release goes live at 8 p.m. How do you prepare?',
        answer: 'Pre-warm the CDN, so that the first wave of viewers does not reach the origin.',
      },
    ],
  },
  {
    id: 'payments',
    title: 'Keep a durable ledger',
    successor: 'charges',
    blurb: 'A response is lost. Was the customer charged once, twice or not at all?',
    design: `
      users: users [rate=50/s, writes=100%, keys=1000]
      api: service
      ledger: database
      users -> api -> ledger`,
    lineInGrammar1: 'users(20/s, 1s timeout) -> api(8 workers, 5ms) -> ledger:store(4 workers, 20ms)',
  },
  {
    id: 'home-page',
    title: 'Design a home page that stays up',
    blurb: 'Recommendations are optional, so their failure must not take the page down.',
    design: `
      sample 1:200
      users: users [rate=20000/s, keys=none]
      lb: balancer
      page: service * 20 [threads=200]
      core: service [workers=1000, service-time=10ms]
      recs: service [workers=2000, service-time=20ms]
      users -> lb -> page -> (core + recs)`,
    formerDesign: `
      users: users [rate=80/s, keys=none]
      page: service [workers=8, service-time=5ms, threads=40]
      core: service [workers=8, service-time=10ms]
      recs: service [workers=8, service-time=20ms]
      users -> page -> (core + recs)`,
    lineInGrammar1:
      'users(60/s) -> page:service(8 workers, 5ms, 40 threads) -> (core(8 workers, 10ms) + recs(8 workers, 20ms))',
    asks: [
      {
        question: 'Recommendations are optional. Why does the page go down when they hang?',
        answer:
          'Each call blocks a thread until it times out. With the default timeout that exhausts the thread pool, and users give up first.',
      },
      {
        question: 'What else on the page can degrade gracefully?',
        answer:
          'Anything with a fallback, such as cached prices, or bestsellers instead of personalized results.',
      },
    ],
  },
  {
    id: 'singleton-job',
    title: 'Design a job that runs on one server',
    blurb: 'One server runs the job, and one that only seemed dead must not overwrite newer results.',
    design: `
      sample 1:1
      clock: users [rate=2.5/s, writes=100%, keys=1, arrivals=evenly-spaced]
      runner: service [workers=1, service-time=200ms, distribution=constant]
      db: database
      clock -> runner [timeout=30s] -> db`,
    formerDesign: `
      clock: users [rate=2.5/s, writes=100%, keys=1, arrivals=evenly-spaced]
      runner: service [workers=1, service-time=200ms, distribution=constant]
      db: database
      clock -> runner [timeout=30s] -> db`,
    lineInGrammar1: 'clock:users(2/s, evenly) -> runner:service(1 worker, 100ms) -> db(4 workers, 10ms)',
    asks: [
      {
        question:
          'The runner pauses for ten seconds in the middle of a run, then resumes. What can go wrong?',
        answer:
          'It finishes that run and overwrites its replacement’s results. The database needs fencing tokens to reject the write.',
      },
      {
        question: 'How does a server know that it is the active runner?',
        answer:
          'It holds a lease, and starts no run once that is about to expire. Other servers take over only after expiry.',
      },
    ],
  },
]
