// The orders and inventory challenge: sequencing two side effects correctly, and isolating a slow third-party service.

import type { Challenge } from '../grade/challenge.ts'

const USERS = 'users (60 req/s, 50% writes, 1000 keys)'
const SERVICE = '8 workers, 5ms, 20 threads'
const PROVIDER = '32 workers, 60ms'
const SHOP = `${USERS} -> shop (${SERVICE})`
const STOCK = 'stock:store (primary + 2 replicas, semi-sync)'
const PAYMENT = `payment:store (${PROVIDER}, idempotency keys)`

export const challenge: Challenge = {
  task: 'Show products (reads) and take orders (writes). An order reserves stock and charges the customer through an external provider. Never charge twice or without a reservation, never lose a reservation, and keep showing products when the provider hangs.',
  workload: USERS,
  servers: { service: SERVICE },
  givens: [
    {
      declaration: `payment:store (${PROVIDER})`,
      text: 'The external payment provider. It is free, and honors idempotency keys if you turn them on',
      isExternal: true,
    },
  ],
  job: {
    text: 'A service reads or reserves stock in a database before it answers. Every order reaches payment, at once or through a queue.',
    anyOf: [
      [
        { through: ['service', 'database'] },
        { only: 'writes', through: ['service', { name: 'payment' }], mayQueue: true },
      ],
    ],
  },
  requirements: [
    {
      id: 'stock',
      title: 'Out of stock',
      goal: 'Charge only for orders whose reservation succeeded',
      drill: {
        text: 'The database rejects 30% of its requests.',
        warmupS: 1,
        seconds: 3,
        faults: [{ kind: 'errors', share: 0.3, target: 'database', isWhole: true }],
      },
      limits: [{ metric: 'orphanedWrites', component: 'payment', max: 0 }],
    },
    {
      id: 'provider',
      title: 'Provider hang',
      goal: 'Keep showing products while the provider hangs for 4 s',
      drill: {
        text: 'The payment provider stops responding for 4 s, then works off what it was sent.',
        warmupS: 1,
        seconds: 5,
        faults: [{ kind: 'pause', target: { name: 'payment' }, forS: 4 }],
      },
      limits: [
        { metric: 'p99Ms', only: 'reads', max: 150 },
        { metric: 'errorRate', only: 'reads', max: 0.01 },
      ],
    },
    {
      id: 'charge',
      title: 'Lost responses',
      goal: 'Complete each order with one charge when the provider’s responses are lost',
      drill: {
        text: 'For 3 s, the provider charges customers but 10% of its responses are lost.',
        warmupS: 1,
        seconds: 6,
        faults: [{ kind: 'lostResponses', share: 0.1, target: { name: 'payment' }, forS: 3 }],
      },
      limits: [
        { metric: 'duplicateWrites', max: 0 },
        { metric: 'errorRate', only: 'writes', max: 0.02 },
        { metric: 'jobDelayS', max: 5 },
      ],
    },
    {
      id: 'primary',
      title: 'Primary crash',
      goal: 'Keep every reservation when a database server is lost',
      drill: {
        text: 'The database primary is destroyed, with its disk, just after an order is confirmed.',
        warmupS: 1,
        seconds: 4,
        faults: [{ kind: 'destroy', target: 'database' }],
      },
      limits: [
        { metric: 'lostWrites', max: 0 },
        { metric: 'errorRate', max: 0.02, afterS: 2 },
      ],
    },
  ],
  budget: 100,
  hints: [
    'Parallel calls both take effect, even if one of them fails. Which one must come first?',
    'A request holds its thread while it waits for the provider. How many threads do 30 orders per second hold?',
    'Limit the open calls to the provider with a pool (a bulkhead), or charge from a queue.',
    'After a timeout you cannot tell whether the customer was charged. Retry with an idempotency key.',
  ],
  notSimulated: [
    'Stock levels and overselling: a database error stands for a sold-out item',
    'Compensation: releasing a reservation after a failed payment, and refunds',
    'Loss of an application server: a crash between the reservation and the charge needs a transactional outbox',
  ],
  answers: [
    {
      title: 'Reserve, then charge behind a bulkhead',
      line: `${SHOP} -> ${STOCK}\nshop -[writes only, timeout 400ms, 2 retries, pool size 12]-> ${PAYMENT}`,
      why: 'The provider can hold at most 12 of the 20 threads. Customers learn the result at once, but cannot order while the provider is down.',
    },
    {
      title: 'Reserve, then charge from a queue',
      line: `${SHOP} -> ${STOCK}\nshop -[writes only]-> charges:queue (visibility timeout 1500ms) -> billing (${SERVICE}) -> ${PAYMENT}`,
      why: 'Orders are accepted even while the provider is down. A declined card is discovered only after the order is confirmed.',
    },
  ],
  mistakes: [
    {
      title: 'Reserving and charging in parallel',
      line: `${SHOP} -> ${STOCK}\nshop -[parallel, writes only, timeout 400ms, 2 retries, pool size 12]-> ${PAYMENT}`,
      why: 'It saves a few milliseconds, and charges customers whose reservation failed.',
      fails: ['stock'],
      metric: 'orphanedWrites',
    },
    {
      title: 'Retries without a bulkhead',
      line: `${SHOP} -> ${STOCK}\nshop -[writes only, timeout 400ms, 2 retries, retry budget 100%]-> ${PAYMENT}`,
      why: 'Orders that wait for the provider take every thread, so product pages wait too.',
      fails: ['provider'],
      metric: 'p99Ms',
    },
  ],
}
