// The rate limiter: enforcing a per-client quota across servers, without the limiter becoming a point of failure.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge, Fault } from '../challenge.ts'

const USERS = 'users: users [rate=8000/s, keys=none, distinct-users=2000]'
const SCRAPER = 'scraper: users [rate=1000/s, keys=none, distinct-users=1]'
const SAMPLE = 100
const FLOOD: Fault = { kind: 'traffic', factor: 25, users: 'scraper' }

const BEHIND_BALANCER = `
  sample 1:${SAMPLE}
  ${USERS}
  lb: balancer
  ${SCRAPER}
  users -> lb
  scraper -> lb`

const withLocalLimit = (limit: string) =>
  designText(`
    ${BEHIND_BALANCER}
    api: service * 8 [rate-limit=${limit}, per-user]
    lb -> api`)

const withCounter = (call: string) =>
  designText(`
    ${BEHIND_BALANCER}
    limiter: limiter * 2 [rate-limit=2000/s, per-user]
    api: service * 8
    redis: database [service-time=80us]
    lb -> limiter -> redis [shared-limit, ${call}]
    limiter -> api`)

export const challenge: Challenge = {
  task: 'A public API gets 9,000 req/s from 2,000 clients. Hold every client to a quota of 2,000 req/s, however many servers it reaches. Clients within their quota must not notice an abuser or an outage of a shared counter, and must be served again within seconds when a limiter crashes.',
  workload: `${USERS}\n${SCRAPER}`,
  sharesEntry: true,
  sample: SAMPLE,
  job: { text: 'A service handles every admitted request.', anyOf: [[{ through: ['service'] }]] },
  requirements: [
    {
      id: 'abuse',
      title: 'Abusive client',
      goal: 'Enforce the quota without hurting others',
      drill: { text: 'One client sends 25,000 req/s for 5 s.', warmupS: 1, seconds: 5, faults: [FLOOD] },
      limits: [
        { metric: 'goodput', users: 'scraper', max: 2_500, afterS: 1 },
        { metric: 'goodput', users: 'scraper', min: 1_500, afterS: 1 },
        { metric: 'errorRate', users: 'users', max: 0.01 },
        { metric: 'p99Ms', users: 'users', max: 200 },
      ],
    },
    {
      id: 'limiter',
      title: 'Limiter crash',
      goal: 'Survive the loss of a server that enforces the limit',
      drill: {
        text: 'While one client floods the system, the busiest server with a rate limit crashes.',
        warmupS: 1,
        seconds: 7,
        faults: [{ kind: 'crash', target: 'limiter' }, FLOOD],
      },
      limits: [
        { metric: 'errorRate', users: 'users', max: 0.02, afterS: 4.5 },
        { metric: 'goodput', users: 'scraper', max: 2_500, afterS: 4.5 },
      ],
    },
    {
      id: 'counter',
      title: 'Counter outage',
      goal: 'Keep serving without the shared counter',
      drill: {
        text: 'The store that holds the shared counters stops responding.',
        warmupS: 1,
        seconds: 3,
        faults: [{ kind: 'pause', target: 'counter', isWhole: true }],
      },
      limits: [
        { metric: 'errorRate', users: 'users', max: 0.01 },
        { metric: 'p99Ms', users: 'users', max: 250 },
      ],
    },
  ],
  budget: 140,
  hints: [
    'With the abuser held to its quota, 10,000 req/s are admitted. That keeps five servers fully busy, and eight leave room for a crash.',
    'One limit for everybody lets the abuser use up the allowance of the others. Limit per user.',
    'A limit applies to each server separately. Divide the quota among them, or let rate limiters share a Redis.',
    'If the counter is down, should requests fail? Make that call optional, with a short timeout.',
  ],
  notSimulated: [
    'Abuse while a shared counter is down',
    'Loss of an application server that enforces no limit',
    'Identifying clients',
    'Different quotas per plan or endpoint',
    'Clients that honor Retry-After',
  ],
  answers: [
    {
      title: 'Shared counter that fails open',
      line: withCounter('optional, timeout=50ms'),
      why: 'The quota is exact for any number of limiters. It costs a round trip per request, and nothing is limited while Redis is down.',
    },
    {
      title: 'Local limits',
      line: withLocalLimit('250/s'),
      why: 'Each of eight servers enforces an eighth of the quota, with no shared state. The quota shrinks when a server is lost.',
    },
  ],
  mistakes: [
    {
      title: 'The full quota on every server',
      line: withLocalLimit('2000/s'),
      why: 'The balancer spreads the abuser over eight servers, so it takes most of their capacity.',
      fails: ['abuse', 'limiter'],
      metric: 'goodput',
    },
    {
      title: 'Failing closed',
      line: withCounter('timeout=50ms'),
      why: 'Every request needs the counter, so its outage takes the API down.',
      fails: ['counter'],
      metric: 'errorRate',
    },
  ],
}
