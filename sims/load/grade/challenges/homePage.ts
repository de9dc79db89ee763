// The "home page" challenge: an optional dependency can still take its caller down, by tying up the caller's threads.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const USERS = 'users: users [rate=20000/s, keys=none]'
const SAMPLE = 200
const PAGE = 'workers=8, service-time=4ms, threads=200'
const CORE = 'core: service [workers=1000, service-time=10ms]'
const RECS = 'recs: service [workers=2000, service-time=20ms]'
const BREAKER = 'breaker-threshold=50%, breaker-window=10, breaker-probes=1'

const design = (call: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${USERS}
    lb: balancer
    page: service * 30 [${PAGE}]
    ${CORE}
    ${RECS}
    users -> lb -> page -> (core + recs [${call}])`)

export const challenge: Challenge = {
  task: '100 million daily users load the home page 20,000 times per second, and 40,000 at peak. Render it from core content and personal recommendations. Show recommendations while their service is healthy, stay up and fast when it hangs, and bring them back within seconds after an outage.',
  workload: USERS,
  sample: SAMPLE,
  servers: { service: PAGE },
  givens: [
    { declaration: CORE, text: 'Another team’s service for the core content', isExternal: true },
    { declaration: RECS, text: 'Another team’s service for recommendations', isExternal: true },
  ],
  job: {
    text: 'A service calls core and recs for every page. The call to recs may be optional.',
    anyOf: [
      [{ through: ['service', { name: 'core' }] }, { through: ['service', { name: 'recs' }], mayFail: true }],
    ],
  },
  requirements: [
    {
      id: 'complete',
      title: 'Peak load',
      goal: 'Show recommendations at twice the usual traffic',
      drill: {
        text: 'Traffic doubles for 3 s.',
        warmupS: 0.5,
        seconds: 3,
        faults: [{ kind: 'traffic', factor: 2 }],
      },
      limits: [
        { metric: 'degraded', component: 'recs', max: 0.02 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'hang',
      title: 'Recommendations hang',
      goal: 'Stay up and fast while recs hangs',
      drill: {
        text: 'recs stops responding.',
        warmupS: 1,
        seconds: 6,
        faults: [{ kind: 'pause', target: { name: 'recs' } }],
      },
      limits: [
        { metric: 'errorRate', max: 0.01 },
        { metric: 'p50Ms', max: 220, afterS: 1 },
      ],
    },
    {
      id: 'recovery',
      title: 'Recovery',
      goal: 'Show recommendations again after a 2 s outage',
      drill: {
        text: 'recs fails every request for 2 s, then recovers.',
        warmupS: 1,
        seconds: 7,
        faults: [{ kind: 'errors', share: 1, target: { name: 'recs' }, forS: 2 }],
      },
      limits: [
        { metric: 'degraded', component: 'recs', max: 0.03, afterS: 5 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
  ],
  budget: 400,
  hints: [
    'At 2,000 req/s per server, the peak keeps 20 servers fully busy. Add half as many again.',
    'An optional call may fail without failing the page. The page still waits for it.',
    'Each of 30 servers gets 667 req/s. With a 1 s timeout, a hung dependency would hold 667 threads, and a server has 200.',
    'Shorten the wait with a timeout above the usual p99 of recs, or skip the call with a circuit breaker.',
    'An open breaker keeps rejecting calls until it becomes half-open. The default is 10 s.',
  ],
  notSimulated: ['Fallback content, such as bestsellers', 'Loss of core or of your own service'],
  answers: [
    {
      title: 'A short timeout',
      line: design('optional, timeout=150ms'),
      why: 'A hang holds about 100 of a server’s 200 threads, and recovery is immediate. During the hang every page waits 150 ms, and recs gets its full traffic.',
    },
    {
      title: 'A circuit breaker and a bulkhead',
      line: design(`optional, timeout=500ms, pool-size=100, ${BREAKER}, breaker-open=2s`),
      why: 'The pool protects the threads until the breaker opens. After that only probes wait, and recs is left alone. Recommendations return up to 2 s late.',
    },
  ],
  mistakes: [
    {
      title: 'Optional, with the default timeout',
      line: design('optional'),
      why: 'Each page waits a second for recs, by which time the user has given up.',
      fails: ['hang'],
      metric: 'errorRate',
    },
    {
      title: 'A timeout close to the mean',
      line: design('optional, timeout=30ms'),
      why: 'The page is always fast, but often lacks recommendations although recs is healthy.',
      fails: ['complete', 'recovery'],
      metric: 'degraded',
    },
    {
      title: 'A breaker that stays open too long',
      line: design(`optional, timeout=150ms, ${BREAKER}`),
      why: 'The breaker waits 10 s before it probes, so a short outage becomes a long one.',
      fails: ['recovery'],
      metric: 'degraded',
    },
  ],
}
