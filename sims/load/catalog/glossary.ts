// The glossary terms that this system introduces.

import type { Topic } from '../../../src/kit/catalog/index.ts'

export const glossary: readonly Topic[] = [
  {
    title: 'Load and resilience',
    order: 110,
    terms: [
      {
        names: 'utilisation, utilization',
        says: 'The fraction of time a server is busy. Queueing delay rises sharply as it approaches 100%.',
        also: 'queueing theory, saturation, Erlang C, M/M/1, Little’s law, server load',
        stories: 'load: busy, one-line, longer-queue, ten-seconds',
      },
      {
        names: 'load balancer, load balancing',
        says: 'Distributes requests across servers with a policy such as round robin, random or least connections.',
        also: 'round robin, least connections, least request, power of two choices, reverse proxy, IP hash, session affinity, stateless servers, horizontal scaling, scale out, nginx, HAProxy, Envoy',
        stories: 'load: slow-one, two-random, one-line, leader-vs-balancer',
      },
      {
        names: 'active-passive, active-standby',
        says: 'One elected server does all the work, and a standby takes over if it fails. Standbys add no capacity.',
        also: 'leader election vs load balancing, singleton, single writer',
        stories: 'load: leader-vs-balancer',
      },
      {
        names: 'monolith',
        says: 'An application that is deployed as one unit. Its parts call each other in process, and fail together.',
        also: 'monolithic, modular monolith, monolith vs microservices',
        stories: 'load: monolith-vs-services',
      },
      {
        names: 'microservices',
        says: 'Separately deployed services that call each other over the network. Each synchronous call adds latency and another way to fail.',
        also: 'service chain, call chain, serial availability, distributed monolith',
        stories: 'load: monolith-vs-services, three-layers, hanging-friend; transactions: 2pc-vs-saga',
      },
      {
        names: 'health check, outlier ejection',
        says: 'How a load balancer detects unresponsive or failing servers and takes them out of rotation.',
        also: 'outlier detection, panic threshold, readiness probe, liveness probe, grey failure, gray failure, flapping, partial outage',
        stories: 'load: checks-too-eager, slow-one',
      },
      {
        names: 'overload, load shedding',
        says: 'Requests arrive faster than they can be served. Load shedding rejects some early so the rest can succeed.',
        also: 'backpressure, bounded queue, queue length, goodput, LIFO, too many requests, queue depth, throughput, SLO',
        stories: 'load: longer-queue, newest-first, gave-up',
      },
      {
        names: 'postmortem, outage, famous outage, real outage, real-world outage',
        says: 'A report on an outage: what users saw, what caused it, and what the operators changed.',
        also: 'post-mortem, case study, root cause analysis',
        stories:
          'replication: outage-github-2018; raft: outage-cloudflare-2020; load: outage-dynamodb-2015, outage-slack-2022, outage-gitlab-2017; kafka: outage-jepsen-2013',
      },
      {
        names: 'metastable failure',
        says: 'A system stays down after the fault is gone, because retries or a backlog keep it overloaded.',
        also: 'recovery, backlog, spare capacity, sustained outage',
        stories: 'load: stays-down, backoff-not-enough, ten-seconds',
      },
      {
        names: 'retry storm, retry budget',
        says: 'Retries overload a service that is already slow. A retry budget caps them at a fraction of successful calls.',
        also: 'retry amplification, exponential backoff, jitter, cascading failure',
        stories: 'load: stays-down, three-layers, backoff-not-enough; transactions: unknown-payment',
      },
      {
        names: 'deadline propagation',
        says: 'Each request carries its deadline downstream, so services can drop work that the caller has abandoned.',
        also: 'deadline, request timeout, cancellation, expired request, timeouts, latency budget',
        stories: 'load: gave-up, ten-seconds, newest-first',
      },
      {
        names: 'hedged request',
        says: 'If a response is slow, the request is also sent to another server. The first response wins.',
        also: 'hedging, backup request, speculative retry, tail at scale',
        stories: 'load: slow-one, own',
      },
      {
        names: 'circuit breaker',
        says: 'After repeated failures, a client temporarily stops calling a service and fails fast instead.',
        also: 'fail fast, half open, Hystrix, resilience4j',
        stories: 'load: breaker-too-wide',
      },
      {
        names: 'bulkhead',
        says: 'A concurrency limit per dependency, so one slow dependency cannot tie up every thread.',
        also: 'thread pool, connection pool, hanging dependency, graceful degradation, optional dependency, fallback, threads',
        stories: 'load: hanging-friend',
      },
      {
        names: 'rate limiting, rate limiter',
        says: 'Rejects or delays requests that exceed an allowed rate. A limit across servers needs a shared counter.',
        also: 'throttle, throttling, quota, 429, distributed rate limiter, nginx limit_req, per-user limit, fair use',
        stories: 'load: edge-of-window, three-gates, polite-limiter; events: burst',
      },
      {
        names: 'token bucket, leaky bucket, fixed window',
        says: 'Rate limiting algorithms. They differ in the bursts they allow and whether excess requests are delayed or rejected.',
        also: 'sliding window, GCRA, burst, nodelay',
        stories: 'load: edge-of-window, polite-limiter',
      },
      {
        names: 'cache stampede',
        says: 'A popular cache entry expires, and many concurrent misses hit the database at once.',
        also: 'thundering herd, dogpile, cache expiry, request coalescing, single flight, early refresh',
        stories: 'load: stampede, cold-cache',
      },
      {
        names: 'cold cache',
        says: 'An empty cache, for example after a restart. Reads go to the database until it warms up.',
        also: 'cache warming, warm up, cache restart, empty cache, cold start, cache dies, cache outage',
        stories: 'load: cold-cache; hashing: cache-dies',
      },
      {
        names: 'CDN',
        says: 'A content delivery network caches content on servers near its users, which lowers latency and takes load off the origin.',
        also: 'content delivery network, edge cache',
        stories: 'load: video, photos',
      },
      {
        names: 'object storage',
        says: 'A store for large blobs, addressed by key. Images and videos go there, while a database holds their metadata.',
        also: 'blob store, blob storage, S3',
        stories: 'load: photos',
      },
      {
        names: 'cache eviction, LRU',
        says: 'A full cache drops entries to make room. LRU drops the least recently used one. In Design, limit a cache’s entries to see it.',
        also: 'eviction, eviction policy, LRU cache, LFU',
        stories: 'load: own',
      },
      {
        names: 'cache invalidation',
        says: 'A write must remove the cached value. Without a version check, a slow read can put the stale value back.',
        also: 'stale cache, TTL, lease, cache consistency',
        stories: 'load: late-fill',
      },
      {
        names: 'cache-aside',
        says: 'The application reads the database on a miss and fills the cache. It writes to the database, then invalidates the key.',
        also: 'caching, look-aside, lazy loading, caching strategies, cache write policy',
        stories: 'load: write-policies, late-fill',
      },
      {
        names: 'write-through',
        says: 'A write updates both the cache and the database before it is acknowledged.',
        also: 'write-through cache',
        stories: 'load: write-policies',
      },
      {
        names: 'write-back, write-behind',
        says: 'The cache acknowledges a write and flushes it to the database later. A crash in between loses the write.',
        also: 'write-back cache, dirty entry',
        stories: 'load: write-policies',
      },
      {
        names: 'job queue',
        says: 'Holds jobs for workers to process. If a worker crashes, its job is redelivered to another.',
        also: 'task queue, work queue, background jobs, Celery, Sidekiq, SQS, cron, visibility timeout, RabbitMQ, message queue',
        stories: 'load: seen-again, poison; leases: holder-dies',
      },
      {
        names: 'dead letter queue, poison message',
        says: 'A poison message fails on every attempt. Moving it to a dead-letter queue lets other messages proceed.',
        also: 'DLQ, poison pill, redrive',
        stories: 'load: poison; events: offset-after',
      },
      {
        names: 'consumer group',
        says: 'Consumers that divide a log’s partitions among themselves. If one fails, a rebalance reassigns its partitions.',
        also: 'Kafka consumer, pub/sub, publish-subscribe, rebalance, partition assignment, session timeout, message ordering, partitions, batching, delivery guarantees',
        stories: 'load: poison',
      },
      {
        names: 'fan-out on write',
        says: 'Each new post is copied to every follower’s timeline. Fan-out on read builds the timeline on request instead.',
        also: 'fan-out, timeline, push or pull, Twitter',
        stories: 'load: celebrity-post',
      },
      {
        names: 'autoscaling, autoscaler',
        says: 'Starts and stops servers as the load changes. New servers take time to start.',
        also: 'HPA, horizontal pod autoscaler, elasticity, scale up, vertical scaling',
        stories: 'load: scaled-too-late',
      },
      {
        names: 'recovery point objective, RPO',
        says: 'How much recent data you can afford to lose, measured in time. It determines how often you back up.',
        also: 'data loss window, disaster recovery',
        stories: 'load: backups',
      },
      {
        names: 'recovery time objective, RTO',
        says: 'How long you can afford to be down after a disaster, including the time to notice it and to restore.',
        also: 'restore time, disaster recovery',
        stories: 'load: backups',
      },
      {
        names: 'point-in-time recovery',
        says: 'Restoring a snapshot, then replaying the archived log up to a chosen moment, such as just before a bad delete.',
        also: 'PITR, WAL archiving, log archive, DROP TABLE',
        stories: 'load: backups',
      },
      {
        names: 'capacity planning',
        says: 'Estimating how much load a system can handle and which component is the bottleneck.',
        also: 'bottleneck, load test, back of the envelope, system design, scale 10x, 10 times the traffic, throughput limit',
        stories: 'load: own, busy',
      },
      {
        names: 'system design interview, capacity estimation',
        says: 'Designing a system from its requirements: estimate the load, start simple, and justify each component you add.',
        also: 'whiteboard, back of the envelope, requirements, bottleneck, scalability, 10× traffic',
        stories:
          'load: own, flash-sale, short-codes, messaging, timelines, dispatch, charges, url-shortener, rate-limiter, notifications, photos, api-gateway, job-queue, autocomplete, metrics, video, home-page, singleton-job',
      },
    ],
  },
]
