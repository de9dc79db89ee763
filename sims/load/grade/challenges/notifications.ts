// The notification service: a queue in front of a slow provider, redelivery, and idempotent sends.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const USERS = 'users: users [rate=3000/s, writes=100%, new-keys]'
const SAMPLE = 100
const EMAIL = 'workers=800, service-time=100ms'
const IDEMPOTENT_EMAIL = `${EMAIL}, idempotency-keys`

const queued = (queue: string, email: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${USERS}
    queue: ${queue}
    sender: service * 4
    email: database [${email}]
    users -> queue -> sender -> email`)

export const challenge: Challenge = {
  task: 'A product with 100 million daily users sends 3,000 emails per second, and 12,000 during a campaign. Accept them quickly and send each one exactly once through an email provider that is slow and sometimes down.',
  workload: USERS,
  sample: SAMPLE,
  givens: [
    {
      declaration: `email: database [${EMAIL}]`,
      text: 'the provider. It sends 8,000 emails per second and honors idempotency keys',
      isExternal: true,
    },
  ],
  job: {
    text: 'A service hands every notification to the provider.',
    anyOf: [[{ through: ['service', { name: 'email' }], mayQueue: true }]],
  },
  requirements: [
    {
      id: 'burst',
      title: 'Campaign',
      goal: 'Absorb a burst above the provider’s capacity',
      drill: {
        text: 'Traffic rises fourfold for 2 s.',
        warmupS: 1,
        seconds: 13,
        faults: [{ kind: 'traffic', factor: 4, forS: 2 }],
      },
      limits: [
        { metric: 'p99Ms', max: 200 },
        { metric: 'errorRate', max: 0.01 },
        { metric: 'jobDelayS', max: 10 },
      ],
    },
    {
      id: 'outage',
      title: 'Provider outage',
      goal: 'Keep accepting during an outage, and catch up after it',
      drill: {
        text: 'The provider fails every request for 3 s.',
        warmupS: 1,
        seconds: 13,
        faults: [{ kind: 'errors', share: 1, target: { name: 'email' }, forS: 3 }],
      },
      limits: [
        { metric: 'jobDelayS', max: 10 },
        { metric: 'errorRate', max: 0.01 },
        { metric: 'lostWrites', max: 0 },
      ],
    },
    {
      id: 'server',
      title: 'Server crash',
      goal: 'Send each email once when an application server is lost',
      drill: {
        text: 'The busiest server of a service crashes, while a fifth of the provider’s responses are lost for 1 s.',
        seconds: 13,
        faults: [
          { kind: 'crash', target: 'service' },
          { kind: 'lostResponses', share: 0.2, target: { name: 'email' }, forS: 1 },
        ],
      },
      limits: [
        { metric: 'duplicateWrites', max: 0 },
        { metric: 'lostWrites', max: 0 },
        { metric: 'jobDelayS', max: 10 },
        { metric: 'errorRate', max: 0.01, afterS: 4.5 },
      ],
    },
  ],
  budget: 220,
  hints: [
    'Callers should not wait for the provider. Put a queue in between.',
    'The provider takes 8,000 emails per second, which four sender servers supply. An API in front of the queue must take all 12,000.',
    'A job that fails comes back after the visibility timeout. How long is that by default?',
    'A sender that gets no response cannot tell whether the email went out. Idempotency keys make it safe to send again.',
  ],
  notSimulated: [
    'Templates, user preferences and opt-outs',
    'SMS and push channels',
    'Priorities, and the order of emails',
  ],
  answers: [
    {
      title: 'Job queue',
      line: queued('queue [visibility-timeout=3s]', IDEMPOTENT_EMAIL),
      why: 'Failed and abandoned jobs return after 3 s, and idempotency keys make redelivery harmless. Emails can go out in any order.',
    },
    {
      title: 'Partitioned log behind an API',
      line: designText(`
        sample 1:${SAMPLE}
    ${USERS}
        lb: balancer
        api: service * 10
        kafka: log [partitions=800, session-timeout=2s]
        sender: service * 4
        email: database [${IDEMPOTENT_EMAIL}]
        users -> lb -> api -> kafka -> sender -> email`),
      why: 'Each recipient’s emails stay in order. A failing email holds up its partition, and a crash stalls partitions until the session times out.',
    },
  ],
  mistakes: [
    {
      title: 'No idempotency keys',
      line: queued('queue [visibility-timeout=3s]', EMAIL),
      why: 'A queue delivers at least once, so an email whose response was lost is sent again.',
      fails: ['server'],
      metric: 'duplicateWrites',
    },
    {
      title: 'The default visibility timeout',
      line: queued('queue', IDEMPOTENT_EMAIL),
      why: 'A failed job stays hidden for 30 s before anybody tries it again.',
      fails: ['outage', 'server'],
      metric: 'jobDelayS',
    },
  ],
}
