// System design interview prompts about serving requests. Each prompt starts from the initial design of the
// corresponding challenge.

import type { Prompt } from './prompt.ts'

export const REQUESTS: readonly Prompt[] = [
  {
    id: 'url-shortener',
    title: 'Scale short-link redirects',
    blurb: 'A read-heavy workload: links are created once and followed many times.',
    design: `
      users: users [rate=150/s, writes=5%, keys=200]
      api: service
      db: database [workers=2]
      users -> api -> db`,
    lineInGrammar1: 'users(120/s, 2000 keys, 1% writes) -> api(4 workers, 5ms) -> db(4 workers, 200/s)',
    asks: [
      {
        question: 'The database is down. Which links still work?',
        answer: 'Cached links work until their TTL expires. New links cannot be created.',
      },
      {
        question: 'How do you stop two servers from issuing the same short code?',
        answer: 'Give each server its own range of IDs, or let a unique constraint reject the second write.',
      },
    ],
  },
  {
    id: 'rate-limiter',
    title: 'Design a rate limiter',
    blurb: 'Stop a few clients from using all the capacity, on one server and across many.',
    design: `
      sample 1:100
      users: users [rate=8000/s, keys=none, distinct-users=2000]
      lb: balancer
      api: service * 8
      scraper: users [rate=1000/s, keys=none, distinct-users=1]
      users -> lb -> api
      scraper -> lb`,
    formerDesign: `
      users: users [rate=80/s, keys=none, distinct-users=20]
      api: service
      scraper: users [rate=10/s, keys=none, distinct-users=1]
      users -> api
      scraper -> api`,
    lineInGrammar1: 'users(100/s, from 20 users) -> api(4 workers, 20ms, at most 130/s, bursts of 20)',
    asks: [
      {
        question: 'Three gateways each allow 12 req/s per user. What is the effective limit?',
        answer:
          'Up to 36 req/s. Either share a counter, which adds a round trip, or give each gateway a third of the limit.',
      },
      {
        question: 'The shared counter is down. Do you fail open or fail closed?',
        answer:
          'Usually fail open: the limiter exists to protect the service and should not cause an outage itself.',
      },
    ],
  },
  {
    id: 'notifications',
    title: 'Design a notification service',
    blurb: 'Providers are slow and unreliable, and callers should not have to wait for them.',
    design: `
      sample 1:100
      users: users [rate=3000/s, writes=100%, new-keys]
      lb: balancer
      sender: service * 3
      email: database [workers=800, service-time=100ms]
      users -> lb -> sender -> email`,
    formerDesign: `
      users: users [rate=30/s, writes=100%, keys=1000]
      sender: service
      email: database [workers=8, service-time=100ms]
      users -> sender -> email`,
    lineInGrammar1: 'app(40/s) -> sender:service(4 workers, 5ms) -> mail:service(4 workers, 60ms)',
    asks: [
      {
        question:
          'A worker sends a message, then crashes before acknowledging the job. What does the user see?',
        answer:
          'A duplicate message, because the job is redelivered. An idempotency key at the provider prevents this.',
      },
      {
        question: 'The provider is down for an hour. What happens to the queue?',
        answer:
          'The backlog grows. Jobs that exhaust their attempts move to a dead-letter queue for inspection and replay.',
      },
    ],
  },
  {
    id: 'chat',
    title: 'Scale message delivery',
    successor: 'messaging',
    blurb: 'Every message is stored and delivered promptly, even at peak load or after a crash.',
    design: `
      users: users [rate=50/s, writes=100%, keys=2000]
      gateway: service [service-time=5ms]
      db: database
      kafka: log [partitions=2, starts-assigned=off]
      deliver: service [service-time=5ms]
      push: service [workers=32, service-time=20ms]
      users -> gateway -> db
      gateway -> kafka -> deliver -> push`,
    lineInGrammar1:
      'users(60/s, 200 keys, 100% writes) -> gateway:service(4 workers, 2ms) -> talks:store(4 workers, 10ms)',
  },
  {
    id: 'photos',
    title: 'Design photo sharing',
    blurb: 'Images and metadata are stored separately, thumbnails are slow, and one photo goes viral.',
    design: `
      sample 1:160
      uploaders: users [rate=2000/s, writes=100%, new-keys]
      lb: balancer
      api: service * 3
      blobs: database [workers=2500, service-time=50ms]
      db: database
      queue: queue
      thumbnailer: service * 60 [workers=8, service-time=400ms, distribution=constant]
      viewers: users [rate=20000/s, writes=0%, keys=1000000]
      uploaders -> lb -> api -> blobs
      api -> db
      api -> queue -> thumbnailer
      viewers -> blobs`,
    formerDesign: `
      uploaders: users [rate=15/s, writes=100%, keys=1000]
      api: service
      blobs: database [workers=12, service-time=50ms]
      db: database
      queue: queue
      thumbnailer: service [workers=2, service-time=300ms]
      viewers: users [rate=100/s, writes=0%, keys=100]
      uploaders -> api -> blobs
      api -> db
      api -> queue -> thumbnailer
      viewers -> blobs`,
    lineInGrammar1: 'users(30/s) -> api(8 workers, 10ms) -> meta:store(4 workers, 10ms)',
    asks: [
      {
        question: 'The image was stored, but the metadata write failed. What is left?',
        answer:
          'An orphaned blob. Write the blob first and the metadata second, then garbage-collect orphans.',
      },
      {
        question: 'Does the upload have to wait for thumbnails?',
        answer:
          'No. The job is durable once it is queued, and the page can show the original until it completes.',
      },
    ],
  },
  {
    id: 'news-feed',
    title: 'Scale feed reads',
    successor: 'timelines',
    blurb: 'Should you fan out on read or fan out on write?',
    design: `
      posters: users [rate=5/s, writes=100%, keys=5000, fan-out=20]
      api: service [service-time=10ms]
      posts: database
      readers: users [rate=100/s, writes=0%, keys=5000]
      lb: balancer
      merger: service * 2 [service-time=50ms]
      posters -> api -> posts
      readers -> lb -> merger -> posts`,
    lineInGrammar1: 'users(80/s, 500 keys, 5% writes) -> api(8 workers, 5ms) -> posts:store(8 workers, 40ms)',
  },
  {
    id: 'api-gateway',
    title: 'Design an API gateway',
    blurb: 'A page depends on three services and is as slow as the slowest one.',
    design: `
      sample 1:250
      users: users [rate=30000/s, keys=none]
      lb: balancer
      gateway: service * 24
      stock: service [workers=1500, service-time=30ms]
      prices: service [workers=1500, service-time=30ms]
      reviews: service [workers=1500, service-time=30ms]
      users -> lb -> gateway -> stock
      gateway -> prices
      gateway -> reviews`,
    formerDesign: `
      users: users [rate=80/s, keys=none]
      gateway: service [service-time=5ms]
      stock: service [workers=8, service-time=30ms]
      prices: service [workers=8, service-time=30ms]
      reviews: service [workers=8, service-time=30ms]
      users -> gateway -> stock
      gateway -> prices
      gateway -> reviews`,
    lineInGrammar1:
      'users(50/s) -> gate:service(8 workers, 2ms) -> (stock(4 workers, 20ms) + prices(4 workers, 20ms) + reviews(4 workers, 20ms))',
    asks: [
      {
        question: 'Each service is fast for 99% of requests. What share of pages is fast?',
        answer: 'About 97%, because a page waits for the slowest of three calls.',
      },
      {
        question: 'What belongs in the gateway, and what does not?',
        answer:
          'Authentication, rate limiting and routing belong there. Business logic stays in the services.',
      },
    ],
  },
]
