// Lesson: the same poison message goes into a log and into a job queue. The log preserves order, so the poison message
// blocks all later records in its partition.

import { count } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, nodeAt, plan } from '../measure.ts'
import { queueDisk, waitingAt } from './queued.ts'

const DESIGN = `
  shop: users [rate=20/s, keys=none]
  api: service [service-time=5ms]
  log: log [partitions=4, starts-assigned=off]
  jobs: queue [visibility-timeout=3s, dead-letter-after=3]
  reader: service * 2 [workers=2, service-time=20ms]
  worker: service * 2 [workers=2, service-time=20ms]
  shop -> api -> (log + jobs)
  log -> reader
  jobs -> worker`
const SENT = 10
export const END = 50

/** The consumer lag of each partition at the end of the run, largest first. */
export function partitionLags(story: Story): readonly number[] {
  const { disk, memory } = nodeAt(story, 'log', story.at(END * S), 'log')
  const log = memory
  const next = disk.groups.reader?.next ?? []
  return (log?.parts ?? []).map((records, part) => records.length - (next[part] ?? 0)).sort((a, b) => b - a)
}

const isStuck = (story: Story, min = 100) => (partitionLags(story)[0] ?? 0) >= min
export const isDeadLettered = (story: Story) => queueDisk(story).dead.length === 1

/**
 * Returns the first redelivery of the poison message, provided that the queue has kept processing other jobs in the
 * meantime. Otherwise returns null.
 */
function firstRedelivery(story: Story): StoryNote<'givenAgain'> | null {
  const note = story.first('givenAgain', undefined, SENT * S)
  const others = story.count('deleted', ({ atUs }) => atUs > SENT * S && atUs < (note?.atUs ?? 0))
  return others < 10 ? null : note
}

export const poison: Scenario = withDesign(DESIGN, {
  id: 'load/poison',
  sim: 'load',
  title: 'Poison message: what does one bad message block?',
  blurb: 'One message fails every time. A log must preserve order, while a job queue can skip ahead.',
  question: 'The same poison message goes to a log and a job queue. What happens to the messages behind it?',
  learnt:
    'A poison message blocks its log partition. A job queue keeps going and eventually moves the message to a dead-letter queue.',
  minutes: 4,
  after: 'load/seen-again',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [
    {
      id: 'broken',
      atUs: SENT * S,
      do: { kind: 'tell', node: 'shop', order: { name: 'ask', isBroken: true } },
    },
  ],
  durationUs: END * S,
  opensAt: (story) => story.intervention('broken'),
  press: { label: 'Send a poison message', does: 'next' },
  beats: [
    {
      at: (story) => captionMoment(story.intervention('broken'), 'shop', []),
      say: '{node} sends a malformed message that no worker can process. It goes to both a log and a job queue.',
      about: 'shop',
    },
    {
      at: firstRedelivery,
      say: 'The visibility timeout expires, so the queue redelivers job {request} to {worker}. Other jobs keep flowing.',
      about: ['jobs', '{worker}'],
    },
    {
      at: (story) => story.first('setAside', undefined, SENT * S),
      say: 'After {attempts} failed attempts, job {request} moves to the dead-letter queue.',
      about: 'jobs',
      why: 'A job queue tracks each job separately. It can set one aside without affecting the others.',
    },
    {
      at: (story) =>
        isStuck(story) ? captionMoment(story.at(END * S), 'log', [partitionLags(story)[0]!]) : null,
      say: 'One partition of {node} is {0} records behind. To preserve order, its consumer keeps retrying the poison message.',
      about: ['log', 'figure'],
      why: 'A consumer keeps one position per partition. It cannot advance without either processing or skipping this record.',
      show: 'chart',
      chart: 'queue',
    },
  ],
  predict: {
    at: (story) => story.intervention('broken'),
    question:
      'The poison message goes to both the log and the job queue. Where does it block other messages?',
    options: [
      {
        text: 'In both',
        feedback: 'Queued jobs are independent, so workers process others while one is being retried.',
      },
      {
        text: 'In the job queue',
        feedback: 'The job is hidden between attempts, and workers move on to other jobs.',
      },
      {
        text: 'In the log, but only in its partition',
        feedback: 'A consumer processes each partition in order. Other partitions are unaffected.',
      },
    ],
    answer: (story) => (isStuck(story) && isDeadLettered(story) ? 2 : null),
  },
  contrast: {
    say: 'This time, the log has 16 partitions instead of 4',
    change: { add: [plan('partitions', 0, 'log to 16 partitions', ['log'], { partitions: 16 })] },
    claims: [
      {
        text: 'One partition is still blocked, but it holds a smaller share of the traffic',
        holds: (story) => isStuck(story, 20) && !isStuck(story),
        about: 'log',
      },
    ],
    tradeoff: {
      title: 'More partitions shrink the blast radius, but one partition stays blocked.',
      sides: [
        { name: '4 partitions', chooseWhen: 'Throughput is modest, and you want less overhead.' },
        {
          name: '16 partitions',
          chooseWhen:
            'You need more parallelism or better isolation between keys. Per-partition overhead is not measured here.',
        },
      ],
      rows: [
        (story) => count('Records blocked in the log', partitionLags(story)[0] ?? null),
        (story) => count('Jobs waiting in the job queue', waitingAt(story, END)),
      ],
    },
  },
})
