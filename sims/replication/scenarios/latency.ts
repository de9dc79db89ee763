// Lesson: even without faults there is a trade-off between write latency and the number of copies at commit. CAP does
// not cover this case (Abadi, "Consistency Tradeoffs …", PACELC, 2012).

import {
  count,
  isWaiting,
  MS,
  type NarratedMoment,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { latenciesUs, requestOf, topology } from './cluster.ts'

const ONE_WAY_US = 40 * MS

/** The moment of a note, with `tookUs` set to the time since the first write was sent. */
function withElapsedTime(story: Story, note: StoryNote | null): NarratedMoment | null {
  const sent = requestOf(story, 'x1')
  return note === null || sent === null
    ? null
    : withFields({ row: note.row, node: note.node }, { tookUs: note.atUs - sent.atUs })
}

export const latency: Scenario = {
  id: 'replication/latency',
  sim: 'replication',
  title: 'PACELC: nothing is broken. Why is it slow?',
  blurb: 'Replicas are 40 ms apart. Every write waits for a round trip, unless you give up durability.',
  question: 'Why does a write take 160 ms when nothing has failed?',
  learnt:
    'PACELC: even without a partition, you trade latency against consistency. Waiting for replicas adds a round trip to every write.',
  minutes: 2,
  seed: '1',
  topology: topology(3, 1),
  unusedNodes: ['m'],
  settings: { acks: 'all', latencyMinUs: ONE_WAY_US, latencyMaxUs: ONE_WAY_US, leaseUs: 400 * MS },
  rules: [],
  interventions: [1, 2, 3].map((value) => write(`x${value}`, 500 + value, 'c1', 'x', value)),
  durationUs: 1_300 * MS,
  opensAt: (story) => story.intervention('x1'),
  press: { label: 'Send three writes', does: 'next' },
  beats: [
    {
      at: (story) => {
        const row = story.intervention('x1')
        const { latencyMinUs, latencyMaxUs } = story.settings
        return row === null || latencyMinUs !== latencyMaxUs
          ? null
          : withFields({ row }, { tookUs: Number(latencyMinUs) })
      },
      say: 'Nothing is broken. Every message takes {tookUs:ms}.',
      about: 'c1>n1',
    },
    {
      at: (story) => withElapsedTime(story, story.first('taken')),
      say: '{node} receives the first write after {tookUs:ms} and could acknowledge it now.',
      about: '{node}/log: x=1',
    },
    {
      at: (story) => story.first('committed', ({ fields }) => fields.acks === 2),
      say: 'Instead, {node} waits a full round trip until both replicas have the write.',
      about: ['n2>n1: ack', 'n3>n1: ack'],
      why: 'The primary knows that a replica has the write only when it says so. That takes one message each way.',
      show: 'sequence',
    },
    {
      at: (story) =>
        story.first('committed', ({ fields }) => fields.acks === 2) === null
          ? null
          : withElapsedTime(story, story.first('completed')),
      say: '{node} gets an OK after {tookUs:ms}. This is PACELC: even without a partition, consistency costs latency.',
      about: 'n1>c1: OK',
      why: 'The write needed two round trips: to the primary, and from there to the replicas. Faster servers cannot shorten that distance.',
      show: 'sequence',
    },
  ],
  predict: {
    at: (story) =>
      story.first('committed', ({ fields }) => fields.acks === 2) === null
        ? null
        : story.first('taken', ({ row }) => isWaiting(story.history[0] ?? null, row)),
    question: 'There is no partition. What could {node} gain by saying OK now?',
    options: [
      {
        text: 'Half the latency, at the risk of losing the write',
        feedback: 'That is PACELC: without a partition, the choice is between latency and consistency.',
      },
      {
        text: 'Nothing: CAP only matters in a partition',
        feedback: 'True of CAP, but the distance between replicas adds latency to every write.',
      },
      {
        text: 'Nothing: the replicas answer in parallel',
        feedback: 'They do, but the primary still waits for one round trip.',
      },
    ],
    answer: () => 0,
  },
  contrast: {
    say: 'The same writes with async replication',
    change: { settings: { acks: 'none' } },
    claims: [
      {
        text: 'Every write finishes in under 85 ms, about half the sync latency',
        about: 'c1/status: OK',
        holds: (story) => latenciesUs(story, 'c1').every((us) => us < 85 * MS),
      },
      {
        text: 'n1 replies OK before any replica has the write, so a crash now could lose it',
        about: ['n1>c1: OK', 'n3/log'],
        holds: (story) =>
          (story.first('answered')?.row ?? Number.MAX_VALUE) < (story.first('appended')?.row ?? 0),
      },
    ],
    tradeoff: {
      title: 'Sync doubles the latency here. Async commits with a single copy.',
      sides: [
        {
          name: 'Sync',
          chooseWhen: 'An acknowledged write must already be on the replicas.',
          systems: 'PostgreSQL with a synchronous standby',
        },
        {
          name: 'Async',
          chooseWhen: 'Latency matters most, and you can afford to lose the last few writes.',
          systems: 'PostgreSQL and MySQL by default',
        },
      ],
      rows: [
        requestLatencyRow('Write latency', 'c1'),
        (story) =>
          count('Copies when the first write commits', 1 + (story.first('committed')?.fields.copies ?? 0)),
      ],
    },
  },
}
