// The API gateway: parallel calls, retries, and an optional dependency that must not take the page down.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'
import { SERVER_CRASH } from './drills.ts'

const USERS = 'users: users [rate=30000/s, keys=none]'
const SAMPLE = 250
const BACKEND = 'service [workers=1500, service-time=30ms]'

const components = (gateways: number) => `
  sample 1:${SAMPLE}
  ${USERS}
  lb: balancer
  gateway: service * ${gateways}
  stock: ${BACKEND}
  prices: ${BACKEND}
  reviews: ${BACKEND}`

const retryingPrices = (reviews: string, gateways = 24) =>
  designText(`
    ${components(gateways)}
    users -> lb -> gateway
    gateway -> (stock + prices [retries=1, retry-budget=10%] + reviews [${reviews}])`)

export const challenge: Challenge = {
  task: 'A shop has 50 million daily users, who view 30,000 product pages per second at peak. Build the page from three services that other teams run. The page needs stock and prices. It should include reviews, but must work without them.',
  workload: USERS,
  sample: SAMPLE,
  givens: [
    { declaration: `stock: ${BACKEND}`, text: 'required', isExternal: true },
    { declaration: `prices: ${BACKEND}`, text: 'required', isExternal: true },
    { declaration: `reviews: ${BACKEND}`, text: 'may be left out of a page', isExternal: true },
  ],
  job: {
    text: 'For every page, a service of yours calls stock, prices and reviews. Only the call to reviews may be optional.',
    anyOf: [
      [
        { through: ['service', { name: 'stock' }] },
        { through: ['service', { name: 'prices' }] },
        { through: ['service', { name: 'reviews' }], mayFail: true },
      ],
    ],
  },
  requirements: [
    {
      id: 'normal',
      title: 'Normal load',
      goal: 'Serve complete pages quickly',
      drill: { text: 'Normal traffic runs for 6 s.', warmupS: 1, seconds: 6, faults: [] },
      limits: [
        { metric: 'p50Ms', max: 75 },
        { metric: 'degraded', component: 'reviews', max: 0.05 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'hang',
      title: 'Reviews hang',
      goal: 'Serve pages without reviews',
      drill: {
        text: 'reviews stops responding.',
        warmupS: 1,
        seconds: 5,
        faults: [{ kind: 'pause', target: { name: 'reviews' } }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01, afterS: 2 },
        { metric: 'p99Ms', max: 300, afterS: 2 },
      ],
    },
    {
      id: 'flaky',
      title: 'Flaky prices',
      goal: 'Hide occasional errors',
      drill: {
        text: 'prices fails 5% of its requests.',
        warmupS: 1,
        seconds: 5,
        faults: [{ kind: 'errors', share: 0.05, target: { name: 'prices' } }],
      },
      limits: [{ metric: 'errorRate', max: 0.02 }],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Survive a crash among the gateway servers',
      drill: SERVER_CRASH,
      limits: [{ metric: 'errorRate', max: 0.01, afterS: 4.5 }],
    },
  ],
  budget: 300,
  hints: [
    'A gateway server handles 2,000 req/s, so 15 would be fully busy. About 24 leave room for a crash and for random bursts.',
    'Calls in sequence add up. In parallel, the page takes as long as the slowest.',
    'An optional call still waits for its timeout, which is 1 s by default. Shorten it, or add a circuit breaker.',
    'A timeout that is too short drops reviews from healthy pages too.',
    'One retry turns 5% errors into 0.25%.',
  ],
  notSimulated: [
    'Authentication and routing by path',
    'Response sizes',
    'Caching, since every page is different',
  ],
  answers: [
    {
      title: 'Short timeout, and retries in the gateway',
      line: retryingPrices('optional, timeout=150ms'),
      why: 'It reacts at once and repeats only the failed call. While reviews hangs, every page waits 150 ms for it.',
    },
    {
      title: 'Circuit breaker, and retries in the client',
      line: designText(`
        ${components(24)}
        users -> lb [retries=2, retry-budget=10%] -> gateway
        gateway -> (stock + prices + reviews [optional, timeout=500ms, breaker-threshold=50%, breaker-window=10])`),
      why: 'Once the breaker opens, pages do not wait at all and reviews gets no traffic. A client’s retry repeats all three calls.',
    },
  ],
  mistakes: [
    {
      title: 'Optional, with the default timeout',
      line: retryingPrices('optional'),
      why: 'The gateway waits 1 s for reviews, and by then its own caller has given up.',
      fails: ['hang'],
      metric: 'errorRate',
    },
    {
      title: 'A timeout at the mean latency',
      line: retryingPrices('optional, timeout=30ms'),
      why: 'Over a third of healthy calls take longer than the mean, so those pages lose their reviews.',
      fails: ['normal'],
      metric: 'degraded',
    },
    {
      title: 'Gateways sized for the daily average',
      line: retryingPrices('optional, timeout=150ms', 10),
      why: 'Ten servers handle 20,000 req/s, so their queues are full at peak, and a third of the pages fail.',
      fails: ['normal', 'hang', 'flaky', 'server'],
      metric: 'p50Ms',
    },
  ],
}
