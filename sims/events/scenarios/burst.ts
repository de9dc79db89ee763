// Events arrive faster than a projector can apply them. The log buffers them, so writes are unaffected and reads become
// stale.

import { count, duration, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  guaranteesHold,
  inDollars,
  logOf,
  MS,
  offsetAt,
  STEADY_LATENCY,
  tookUs,
  topology,
} from './cluster.ts'
import { staleReads } from './tradeoffs.ts'

export const BURST_END_MS = 800

/** The latency limit for a fast write, which is one round trip plus one or two disk syncs. */
export const QUICK_US = 45 * MS

/** The largest number of events that r1 still had to fetch after receiving a batch. */
export function maxBacklog(story: Story): number {
  return story.notes
    .filter((note) => note.code === 'takes')
    .filter(({ node }) => node === 'r1')
    .reduce((max, { fields }) => Math.max(max, fields.end - fields.upTo), 0)
}

function writesOf(story: Story) {
  return story.history.filter(({ f }) => f !== 'read')
}

export const isCaughtUp = (story: Story) => offsetAt(story, 'r1') === logOf(story).length
export const last = (story: Story) => story.last('takes', ({ node }) => node === 'r1')

export const burst: Scenario = {
  id: 'events/burst',
  sim: 'events',
  title: 'Consumer lag: what happens during a burst of writes?',
  blurb: 'Four clients write faster than the read model can keep up.',
  question: 'Events arrive faster than r1 applies them. Do the writes slow down?',
  learnt: 'The log acts as a buffer: during a burst, consumer lag grows while writes stay fast.',
  minutes: 3,
  seed: '1',
  topology: topology(1, 4),
  settings: { ...STEADY_LATENCY, batch: 1, applyUs: 2 * MS, workloadEveryUs: 15 * MS, workloadReads: 0.2 },
  unusedParts: ['keys seen'],
  rules: [],
  interventions: [
    { id: 'over', atUs: BURST_END_MS * MS, do: { kind: 'set', key: 'workloadEveryUs', value: 0 } },
  ],
  durationUs: 4_000 * MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Start the burst', does: 'next', when: (story) => writesOf(story).length > 0 },
  beats: [
    {
      at: (story) => (writesOf(story).length > 0 ? story.at(0) : null),
      say: 'Four clients append to the writer’s log. The read model r1 consumes it.',
      about: 'w/log',
    },
    {
      at: (story) => story.first('takes'),
      say: '{node} fetches {count:events}. It must apply and save each batch before fetching the next.',
      about: 'w>r1',
      why: 'Every batch costs a round trip and a disk sync. Small batches pay that cost more often.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (story.settings.reads === 'writer' ? null : inDollars(story.first('staleRead'))),
      say: 'r1 is lagging: {client} reads {shown}, which is missing {count:events}.',
      about: ['r1>{client}: {shown}', 'r1/applied', 'w/events'],
    },
    {
      at: (story) => {
        const row = story.intervention('over')
        const slowestUs = Math.max(0, ...writesOf(story).map(tookUs))
        return row === null || !writesOf(story).every(({ completedUs }) => completedUs !== null)
          ? null
          : withFields({ row }, { slowestUs })
      },
      show: 'chart',
      chart: 'latency',
      say: 'The burst ends. The slowest write took {slowestUs:ms}.',
      about: ['w/events', 'r1/applied'],
    },
    {
      at: (story) => {
        const isLast = ({ node, fields }: StoryNote<'applies'>) =>
          node === 'r1' && fields.upTo === logOf(story).length
        const applied = story.first('applies', isLast)
        const lateUs = (applied?.atUs ?? 0) - BURST_END_MS * MS
        return applied === null || lateUs <= 0
          ? null
          : withFields({ row: applied.row, node: 'r1' }, { lateUs })
      },
      show: 'chart',
      chart: 'lag',
      say: '{node} catches up {lateUs:ms} after the burst ends.',
      about: ['r1/applied', 'w/events'],
      why: 'The log buffers what the consumer cannot handle yet. The backlog shrinks only when events arrive more slowly than they are applied.',
    },
  ],
  predict: {
    at: (story) => (story.settings.reads === 'writer' ? null : story.first('staleRead')),
    question: 'r1 cannot keep up. What happens to the writes?',
    options: [
      { text: 'They get slower', feedback: 'The writer waits only for its own disk, never for a consumer.' },
      {
        text: 'Nothing',
        feedback: 'Events that r1 has not applied yet wait in the log. Only reads are affected.',
      },
      { text: 'Some are rejected', feedback: 'The writer does not track r1’s progress.' },
    ],
    answer: (story) =>
      writesOf(story).every((one) => one.completedUs !== null && tookUs(one) < QUICK_US) ? 1 : null,
  },
  contrast: {
    say: 'Now r1 fetches up to 20 events per batch',
    change: { settings: { batch: 20 } },
    claims: [
      guaranteesHold,
      {
        text: 'Every fetch picked up the entire backlog',
        about: ['r1/applied', 'w/events'],
        holds: (story) => maxBacklog(story) === 0,
      },
      {
        text: 'With batching, almost no backlog was left',
        about: ['r1/applied', 'w/events'],
        holds: (story) => (last(story)?.atUs ?? 0) < (BURST_END_MS + 200) * MS && isCaughtUp(story),
      },
    ],
    tradeoff: {
      title: 'Batching lets the consumer keep up. Writes are fast either way.',
      sides: [
        {
          name: 'One event at a time',
          chooseWhen: 'Traffic is low, and you want to retry events individually.',
        },
        {
          name: 'Batches of 20',
          chooseWhen:
            'Round trips and disk syncs limit the consumer’s throughput. The cost of redoing a failed batch is not measured here.',
        },
      ],
      rows: [
        (story) => count('Most events left behind by a fetch', maxBacklog(story)),
        staleReads,
        (story) => duration('Slowest write', Math.max(0, ...writesOf(story).map(tookUs))),
      ],
      pictureAt: (story) => story.intervention('over'),
    },
  },
}
