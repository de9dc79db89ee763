// The job queue: absorbing a burst, redelivery after a crash, and making at-least-once delivery safe.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'
import { LARGE_TIER } from './drills.ts'

const USERS = 'users: users [rate=2000/s, writes=100%, new-keys]'
const SAMPLE = 50
const WORKER = 'workers=8, service-time=200ms'
const QUEUE = 'visibility-timeout=2s, dead-letter-after=3'
const IDEMPOTENT = 'database [idempotency-keys]'

const design = (queue: string, servers: number, db: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${USERS}
    jobs: queue [${queue}]
    worker: service * ${servers} [${WORKER}]
    db: ${db}
    users -> jobs -> worker -> db`)

export const challenge: Challenge = {
  task: 'A product runs 170 million background jobs a day, or 2,000 per second. Accept jobs quickly. Every valid job must finish soon after a burst or a worker crash, and store its result exactly once when the database’s responses are lost. Give up on a job that always fails.',
  workload: USERS,
  sample: SAMPLE,
  givens: [
    { declaration: `worker: service [${WORKER}]`, text: 'Runs the jobs, 40 per second on each server' },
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
        text: `The busiest server of a consumer crashes and stays down. ${LARGE_TIER}`,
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
  budget: 2000,
  hints: [
    'A backlog drains at the capacity of the workers minus the arrival rate. With 100 servers, the burst leaves 18,000 jobs, which take 9 s. How many servers are enough?',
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
      line: design(QUEUE, 150, IDEMPOTENT),
      why: 'A short visibility timeout redelivers unfinished jobs soon, and idempotency keys make a second run harmless. The second run still repeats the work.',
    },
    {
      title: 'Separate stages with heartbeats',
      line: designText(`
        sample 1:${SAMPLE}
    ${USERS}
        jobs: queue [visibility-timeout=1s, dead-letter-after=3]
        worker: service * 150 [${WORKER}]
        results: queue [visibility-timeout=1s]
        writer: service * 5
        db: ${IDEMPOTENT}
        users -> jobs -> worker [extend-interval=300ms] -> results -> writer -> db`),
      why: 'Heartbeats allow a visibility timeout shorter than a slow job. A failed write repeats only the cheap second stage, at the cost of another queue and five servers.',
    },
  ],
  mistakes: [
    {
      title: 'Redelivery without idempotency keys',
      line: design(QUEUE, 150, 'database'),
      why: 'Queues deliver at least once. A job whose write was applied but not confirmed is stored again.',
      fails: ['once'],
      metric: 'duplicateWrites',
    },
    {
      title: 'Workers sized for the average load',
      line: design(QUEUE, 80, IDEMPOTENT),
      why: 'The queue accepts the burst, but only 1,200 jobs per second are left to drain it.',
      fails: ['drain'],
      metric: 'jobDelayS',
    },
    {
      title: 'The default visibility timeout',
      line: design('dead-letter-after=3', 150, IDEMPOTENT),
      why: 'Every unfinished job waits 30 s for its next attempt.',
      fails: ['crash', 'once', 'poison'],
      metric: 'jobDelayS',
    },
  ],
}
