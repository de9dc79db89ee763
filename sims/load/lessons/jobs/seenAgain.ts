// Lesson: a queue cannot tell a slow worker from a dead one. When the visibility timeout expires, the queue redelivers
// the job to another worker.

import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign, withJobDeduplication } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment, nodeAt, plan } from '../measure.ts'
import { countDeliveries } from './queued.ts'

const DESIGN = `
  app: users [rate=0/s, keys=none]
  jobs: queue [visibility-timeout=30s]
  worker: service * 3 [workers=1, service-time=70s, distribution=constant]
  db: database
  app -> jobs -> worker -> db`
const END = 140

export function effects(story: Story): number {
  const db = nodeAt(story, 'db', story.at(END * S), 'store').memory
  return db?.effects ?? 0
}

const redelivery = (story: Story, nth: number) =>
  story.first('givenAgain', ({ fields }) => fields.attempt === nth)

export const seenAgain: Scenario = withDesign(DESIGN, {
  adjustNodes: withJobDeduplication,
  id: 'load/seen-again',
  sim: 'load',
  title: 'Visibility timeout: why does one job run three times?',
  blurb: 'The job is submitted once and nothing crashes, yet three workers run it.',
  question: 'A job takes 70 seconds, and the visibility timeout is 30 seconds. How many times does it run?',
  learnt:
    'A job that outlasts its visibility timeout is redelivered to another worker, so jobs must be idempotent.',
  minutes: 3,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [{ id: 'ask', atUs: S, do: { kind: 'tell', node: 'app', order: { name: 'ask' } } }],
  durationUs: END * S,
  opensAt: (story) => story.intervention('ask'),
  press: { label: 'Enqueue one job', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.intervention('ask'), 'app', []),
      say: '{node} enqueues one job, and one of three idle workers picks it up.',
      about: 'jobs',
    },
    {
      at: (story) => redelivery(story, 2),
      say: 'The visibility timeout expires. The queue cannot tell that the first worker is still busy, and redelivers the job to {worker}.',
      about: '{worker}',
      why: 'The queue hides a delivered job for 30 seconds, and this one takes 70. A slow worker looks the same as a crashed one.',
    },
    {
      at: (story) => redelivery(story, 3),
      say: 'The visibility timeout expires again, and {worker} starts the same job.',
      about: '{worker}',
    },
    {
      at: (story) => (countDeliveries(story) === 3 ? story.first('deleted') : null),
      say: '{worker} finishes job {request}, and the queue deletes it. Two other workers are still running it.',
      about: 'worker',
    },
    {
      at: (story) => story.first('knownJob'),
      say: 'Another worker finishes. {node} recognizes the idempotency key of job {request} and ignores the duplicate.',
      about: 'db',
      why: 'The database remembers the jobs that it has applied. The work is repeated, but its effect is not.',
    },
  ],
  predict: {
    at: (story) => redelivery(story, 2),
    question: 'The queue redelivers an unfinished job after 30 seconds. How many times will this one run?',
    options: [
      {
        text: 'Once, because the first worker still has it',
        feedback: 'The queue has not heard from the first worker, so it has to assume a crash.',
      },
      {
        text: 'Twice',
        feedback: 'No worker has finished after 60 seconds, when the timeout expires again.',
      },
      {
        text: 'Three times',
        feedback: 'The job is redelivered after 30 and 60 seconds, and the first run takes 70.',
      },
    ],
    answer: (story) =>
      countDeliveries(story) >= 1 && countDeliveries(story) <= 3 ? countDeliveries(story) - 1 : null,
  },
  contrast: {
    say: 'This time, the worker extends the visibility timeout with a heartbeat every 10 seconds',
    change: {
      add: [
        plan('heartbeats', 0, 'workers to extend their jobs every 10 s', ['worker1', 'worker2', 'worker3'], {
          takes: { jobs: { extendUs: 10 * S } },
        }),
      ],
    },
    claims: [
      {
        text: 'The heartbeats keep the job hidden from other workers, so it runs only once',
        holds: (story) => countDeliveries(story) === 1 && effects(story) === 1,
        about: 'worker',
      },
    ],
    tradeoff: {
      title: 'Heartbeats prevent duplicate work. Idempotency keys prevent duplicate effects.',
      sides: [
        { name: 'Fixed visibility timeout', chooseWhen: 'Jobs reliably finish well within the timeout.' },
        {
          name: 'Extended by heartbeats',
          chooseWhen: 'Jobs are long or unpredictable. Heartbeat traffic is not measured here.',
        },
      ],
      rows: [
        (story) => count('Times the job ran', countDeliveries(story)),
        (story) => count('Times it took effect', effects(story)),
      ],
    },
  },
})
