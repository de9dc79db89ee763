// The job queue: absorbing a burst, redelivery after a crash, and making at-least-once delivery safe.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const USERS = 'users: users [rate=20/s, writes=100%, keys=1000]'
const WORKER = 'workers=4, service-time=200ms'
const QUEUE = 'visibility-timeout=2s, dead-letter-after=3'
const IDEMPOTENT = 'database [idempotency-keys]'

const design = (queue: string, servers: number, db: string) =>
  designText(`
    ${USERS}
    jobs: queue [${queue}]
    worker: service * ${servers} [${WORKER}]
    db: ${db}
    users -> jobs -> worker -> db`)

export const challenge: Challenge = {
  task: 'Accept jobs quickly and run them in the background. Every valid job must finish soon after a burst or a worker crash, and store its result exactly once when the database’s responses are lost. Give up on a job that always fails.',
  workload: USERS,
  givens: [
    { declaration: `worker: service [${WORKER}]`, text: 'Runs the jobs, 20 per second on each server' },
  ],
  job: {
    text: 'Every job runs on worker, and its result is stored in a database.',
    anyOf: [[{ through: [{ name: 'worker' }, 'database'], mayQueue: true }]],
  },
  requirements: [
    {
      id: 'accept',
      title: 'Burst',
      goal: 'Accept a burst of five times the usual traffic',
      drill: {
        text: 'Traffic rises fivefold for 3 s.',
        warmupS: 1,
        seconds: 3,
        faults: [{ kind: 'traffic', factor: 5 }],
      },
      limits: [
        { metric: 'p99Ms', max: 150 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'drain',
      title: 'Backlog',
      goal: 'Drain the backlog of a 3 s burst',
      drill: {
        text: 'Traffic rises fivefold for 3 s, then returns to normal.',
        warmupS: 1,
        seconds: 9,
        faults: [{ kind: 'traffic', factor: 5, forS: 3 }],
      },
      limits: [{ metric: 'jobDelayS', max: 2.5, afterS: 8 }],
    },
    {
      id: 'crash',
      title: 'Worker crash',
      goal: 'Finish the jobs of a crashed server',
      drill: {
        text: 'The busiest server of a consumer crashes and stays down.',
        seconds: 9,
        faults: [{ kind: 'crash', target: 'consumer' }],
      },
      limits: [
        { metric: 'jobDelayS', max: 7 },
        { metric: 'lostWrites', max: 0 },
      ],
    },
    {
      id: 'once',
      title: 'Lost responses',
      goal: 'Store each result once when responses are lost',
      drill: {
        text: 'For 2 s, the database applies writes but 20% of its responses are lost.',
        warmupS: 1,
        seconds: 8,
        faults: [{ kind: 'lostResponses', share: 0.2, target: 'database', isWhole: true, forS: 2 }],
      },
      limits: [
        { metric: 'duplicateWrites', max: 0 },
        { metric: 'jobDelayS', max: 7 },
      ],
    },
    {
      id: 'poison',
      title: 'Poison message',
      goal: 'Give up on a job that always fails, within 15 s',
      drill: {
        text: 'One job fails on every attempt.',
        warmupS: 0.5,
        seconds: 15,
        faults: [{ kind: 'poison' }],
      },
      limits: [{ metric: 'deadLetters', min: 1 }],
    },
  ],
  budget: 90,
  hints: [
    'A backlog drains at the capacity of the workers minus the arrival rate. How large is it after the burst?',
    'The jobs of a crashed worker stay invisible until their visibility timeout ends. The default is 30 s.',
    'A worker that gets no response cannot tell whether its write was applied, so the job runs again. Make that harmless.',
    'A dead-letter queue takes a job out after a number of attempts. Leave valid jobs enough of them.',
  ],
  notSimulated: [
    'Priorities and scheduled jobs',
    'Side effects outside the database',
    'Loss of the database, or of a service in front of the queue',
  ],
  answers: [
    {
      title: 'One queue and idempotent writes',
      line: design(QUEUE, 3, IDEMPOTENT),
      why: 'A short visibility timeout redelivers unfinished jobs soon, and idempotency keys make a second run harmless. The second run still repeats the work.',
    },
    {
      title: 'Separate stages with heartbeats',
      line: designText(`
        ${USERS}
        jobs: queue [visibility-timeout=1s, dead-letter-after=3]
        worker: service * 3 [${WORKER}]
        results: queue [visibility-timeout=1s]
        writer: service * 2
        db: ${IDEMPOTENT}
        users -> jobs -> worker [extend-interval=300ms] -> results -> writer -> db`),
      why: 'Heartbeats allow a visibility timeout shorter than a slow job. A failed write repeats only the cheap second stage, at the cost of another queue and two servers.',
    },
  ],
  mistakes: [
    {
      title: 'Redelivery without idempotency keys',
      line: design(QUEUE, 3, 'database'),
      why: 'Queues deliver at least once. A job whose write was applied but not confirmed is stored again.',
      fails: ['once'],
      metric: 'duplicateWrites',
    },
    {
      title: 'Workers sized for the average load',
      line: design(QUEUE, 2, IDEMPOTENT),
      why: 'The queue accepts the burst, but only 20 jobs per second are left to drain it.',
      fails: ['drain'],
      metric: 'jobDelayS',
    },
    {
      title: 'The default visibility timeout',
      line: design('dead-letter-after=3', 3, IDEMPOTENT),
      why: 'Every unfinished job waits 30 s for its next attempt.',
      fails: ['crash', 'once', 'poison'],
      metric: 'jobDelayS',
    },
  ],
}
