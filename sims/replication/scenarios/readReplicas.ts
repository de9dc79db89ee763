// Lesson: read replicas scale reads but not writes, because every replica must apply every write.

import { clientRows, count, MS, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { topology } from './cluster.ts'

const BEGIN_US = 200 * MS
const SHIFT_US = 800 * MS
const END_US = 1_400 * MS

function countSucceeded(story: Story, fromUs: number, untilUs: number): number {
  return story.history.filter(
    ({ outcome, completedUs }) =>
      outcome === 'ok' && completedUs !== null && completedUs >= fromUs && completedUs < untilUs,
  ).length
}

export const readPhaseCount = (story: Story) => countSucceeded(story, BEGIN_US, SHIFT_US)
export const isWriteThroughputInRange = (story: Story) => {
  const writing = countSucceeded(story, SHIFT_US, END_US)
  return writing >= 35 && writing <= 48
}

/**
 * Whether replica reads are enabled, and reads make up over 70% of the operations before the workload turns write-heavy
 * at `SHIFT_US`.
 */
function isMostlyReads(story: Story): boolean {
  const early = story.history.filter(({ invokedUs }) => invokedUs < SHIFT_US)
  const reads = early.filter(({ f }) => f === 'read').length
  return story.settings.reads === 'anywhere' && reads > early.length * 0.7 && early.length > 0
}

export const readReplicas: Scenario = {
  id: 'replication/read-replicas',
  sim: 'replication',
  title: 'Do read replicas make a database faster?',
  blurb: 'The workload shifts from 90% reads to 90% writes. Replicas only help with the reads.',
  question: 'Any replica can serve reads. How does that affect read and write throughput?',
  learnt: 'Read replicas scale reads but not writes, because every replica must apply every write.',
  minutes: 4,
  seed: '7',
  topology: topology(3, 4),
  unusedNodes: ['m'],
  settings: {
    reads: 'anywhere',
    latencyMinUs: 1 * MS,
    latencyMaxUs: 2 * MS,
    queryUs: 8 * MS,
    updateUs: 16 * MS,
    copyUs: 8 * MS,
    workloadEveryUs: 10 * MS,
    workloadReads: 0.9,
    workloadKeys: 2,
    clientTimeoutUs: 1_000 * MS,
    leaseUs: 400 * MS,
  },
  rules: [],
  interventions: [{ id: 'shift', atUs: SHIFT_US, do: { kind: 'set', key: 'workloadReads', value: 0.1 } }],
  durationUs: END_US,
  opensAt: (story) => story.at(BEGIN_US),
  press: { label: 'Run the workload', does: 'next' },
  beats: [
    {
      at: (story) => (isMostlyReads(story) ? story.at(BEGIN_US) : null),
      say: 'Four clients run a read-heavy workload. Any replica serves reads, and writes go to the primary.',
      about: ['n1', 'n2', 'n3'],
    },
    {
      at: (story) => story.first('staleRead', ({ fields }) => !fields.reply.includes('null'), BEGIN_US),
      say: '{client} reads the stale {reply} from a replica that lags behind the primary.',
      about: '{client}/status',
      why: 'A replica answers without asking the primary. That saves the primary work, but misses writes that are still on the way.',
    },
    {
      at: (story) => {
        const row = story.intervention('shift')
        return row === null ? null : withFields({ row }, { count: readPhaseCount(story) })
      },
      say: '{count} requests completed in 600 ms. Now the workload shifts to 90% writes.',
      about: 'n1/log',
    },
    {
      at: (story) => {
        const count = countSucceeded(story, SHIFT_US, END_US)
        return count * 2 < readPhaseCount(story) ? withFields({ row: story.at(END_US) }, { count }) : null
      },
      say: 'Only {count} requests completed in the next 600 ms, because every write goes through the primary.',
      about: 'n1/log',
      why: 'A read takes one server, but every server must apply every write. More replicas therefore add no write capacity.',
    },
  ],
  predict: {
    at: (story) =>
      countSucceeded(story, SHIFT_US, END_US) * 2 < readPhaseCount(story)
        ? story.intervention('shift')
        : null,
    question: 'With three replicas instead of one, how many writes can the store handle?',
    options: [
      {
        text: 'Three times as many',
        feedback: 'Replicas do not split the write load. Each must apply every write.',
      },
      {
        text: 'No more than with one',
        feedback: 'All writes pass through the primary, however many replicas there are.',
      },
      {
        text: 'A few more, since reads are elsewhere',
        feedback: 'With 90% writes, there are hardly any reads to offload.',
      },
    ],
    answer: () => 1,
  },
  contrast: {
    say: 'The same clients, with all reads at the primary',
    change: { settings: { reads: 'primary' } },
    claims: [
      {
        text: 'Only the read-heavy phase was slower: write throughput is about the same as with read replicas',
        about: 'n1/log',
        holds: (story) => readPhaseCount(story) < 80 && isWriteThroughputInRange(story),
      },
      { text: 'No read was stale', about: 'n1/applied', holds: (story) => story.count('staleRead') === 0 },
    ],
    tradeoff: {
      title: 'Read replicas add read throughput but serve stale data.',
      sides: [
        { name: 'Replica reads', chooseWhen: 'The workload is read-heavy and tolerates replication lag.' },
        { name: 'Primary reads', chooseWhen: 'Reads must be current, and one server can handle the load.' },
      ],
      rows: [
        (story) => count('Requests completed at 90% reads', readPhaseCount(story)),
        (story) => count('Requests completed at 90% writes', countSucceeded(story, SHIFT_US, END_US)),
        clientRows.staleReads,
      ],
    },
  },
}
