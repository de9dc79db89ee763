// Ordering and partitions: two updates to one key take different partitions, and one of them is slow.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { LESSON, onlyIf, TIMING, topology } from './common.ts'

function slowLink(id: string, ms: number): kit.Intervention {
  return {
    id,
    atUs: 290 * MS,
    do: { kind: 'latency', links: [['b1', 'w1']], latency: { kind: 'constant', us: ms * MS } },
  }
}

const split = (story: Story) => findNote(story, 'appends', { node: 'b2', record: 'x=2', partition: 'P1' })
const overtaken = (story: Story) =>
  story.count('processes') === 2 ? split(story) && findNote(story, 'outOfOrder', { record: 'x=1' }) : null
const countOutOfOrder = ({ truth }: Story) => kit.harm('Records out of order', truth.outOfOrder.count)

const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Delay from b1',
    prompt:
      'Alice sends the updates 40 ms apart, by round robin. How slow must one partition be to swap them?',
    options: [10, 30, 60, 120].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { without: ['slow'], add: [slowLink('delay', ms)] },
    })),
    measure: countOutOfOrder,
    result: (story) => ({
      row: story.last('processes')!.row,
      say: overtaken(story)
        ? 'P0 lags by more than the gap between the updates, so x=2 overtakes x=1.'
        : 'x=1 still arrives first, but only because of timing. A test would not reveal the bug.',
      about: 'w1/processed',
    }),
  },
  question: 'Does Kafka keep messages in order?',
  answer: [
    'Only within a partition, so I key each record by the entity whose order matters, such as the account or conversation.',
    'I keep the producer idempotent, so that retries cannot reorder records within that partition.',
    'The price is that one key is limited to one partition and one consumer in the group, so a hot key cannot be spread.',
  ],
  followUp: {
    question: 'Records are keyed. Is it safe to add a partition?',
    change: {
      settings: { partitionByKey: true, partitions: 1 },
      without: ['slow', 'first', 'second'],
      add: [
        slowLink('backlog', 600),
        kit.write('old', 300, 'c1', 'y', 1),
        { id: 'grow', atUs: 350 * MS, do: { kind: 'set', key: 'partitions', value: 2 } },
        kit.write('new', 450, 'c1', 'y', 2),
      ],
    },
    steps: [
      {
        at: (story) => story.first('appends'),
        say: 'The topic has one partition, so y=1 goes to P0. The consumer is slow to get it.',
        about: 'b1/P0: y=1',
        why: 'A lagging consumer is the usual reason to add partitions. So there are usually unread records when it happens.',
      },
      {
        at: (story) => findNote(story, 'appends', { partition: 'P1' }),
        say: 'An operator adds P1. The same key now maps to it, so y=2 goes there.',
        about: ['b2/P1: y=2', 'b1/P0: y=1'],
        why: 'The partition is the key’s hash modulo the number of partitions. Kafka never moves existing records when that number changes.',
      },
      {
        at: (story) => story.first('outOfOrder'),
        say: 'The consumer processes y=2 before y=1.',
        about: 'w1/processed: y=1',
        why: 'The key’s history is now split across two logs. Nothing makes the new partition wait for the old one.',
      },
    ],
    answer:
      'No. Keys move, and new records can overtake unread ones. Start with enough partitions, or pause producers and drain the topic first.',
  },
}

export const ordering: Scenario = {
  ...LESSON,
  id: 'kafka/ordering',
  title: 'Does Kafka keep records in order?',
  blurb: 'Two updates to one key go to different partitions, and one partition is slow.',
  question: 'Which update does the consumer see last?',
  learnt:
    'Kafka orders records within a partition, not across partitions. Records that must stay in order must be partitioned by the same key.',
  topology: topology(2, 1),
  unusedNodes: ['k1'],
  unusedParts: ['leader', 'P0 high watermark', 'P1 high watermark'],
  settings: { ...TIMING, partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, partitionByKey: false },
  interventions: [
    slowLink('slow', 120),
    kit.write('first', 300, 'c1', 'x', 1),
    kit.write('second', 340, 'c1', 'x', 2),
  ],
  durationUs: 1_200 * MS,
  beats: [
    {
      at: (story) =>
        story.settings.partitions === 2 && story.settings.replicationFactor === 1
          ? LESSON.opensAt(story)
          : null,
      say: 'A topic is a named stream of records. This one is split into two partitions, P0 on b1 and P1 on b2.',
      about: ['b1/P0', 'b2/P1'],
      why: 'Partitions are Kafka’s shards: each is a separate log with its own leader, so they can be written and read in parallel. Their followers are left out here.',
    },
    {
      at: (story) => story.intervention('slow'),
      say: 'The link from b1 to the consumer, w1, becomes slow.',
      about: 'b1~w1',
      why: 'Partitions rarely advance at the same speed. A busy broker, a failover or a backlog has the same effect.',
    },
    {
      at: (story) => findNote(story, 'appends', { record: 'x=1', partition: 'P0' }),
      say: 'Alice sends the first update, x=1, to P0.',
      about: ['c1>b1: x=1', 'b1/P0: x=1'],
      why: 'The producer chooses the partition. The broker only appends what it is given.',
    },
    {
      at: split,
      say: 'Her producer uses round robin, so the second update, x=2, goes to P1.',
      about: ['c1>b2: x=2', 'b2/P1: x=2'],
      why: 'Without a key, Kafka’s default is sticky: it fills a batch before it switches partitions. Either way, each partition counts its own offsets, so they do not say which update came first.',
    },
    {
      at: (story) => onlyIf(story.first('processes'), ({ fields }) => fields.record === 'x=2'),
      say: 'w1 gets x=2 first, and processes it.',
      about: ['b2>w1: x=2', 'w1/processed: x=2'],
      why: 'A consumer fetches each partition independently. It cannot know that an older record is on its way from another one.',
    },
    {
      at: overtaken,
      showsAnswer: true,
      say: 'Then x=1 arrives. The consumer ends on the older value.',
      about: ['b1>w1: x=1', 'w1/processed: x=1'],
      why: 'Nothing was lost, and each partition was read in order. But if these were “order placed” and “order canceled”, the order would now be active.',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => findNote(story, 'appends', { record: 'x=2', partition: 'P0', offset: 1 }),
        say: 'x=2 goes to the same partition, behind x=1.',
        about: ['c1>b1: x=2', 'b1/P0: x=2'],
        why: 'The same key always has the same hash. Other keys still spread across both partitions.',
      },
    ]),
  ],
  predict: {
    at: split,
    question: 'Alice sent x=1 first. Which update does w1 process last?',
    options: [
      { text: 'x=2, as sent', feedback: 'That is guaranteed only if both records are in one partition.' },
      { text: 'x=1', feedback: 'Partitions are read independently, so the slower one delivers last.' },
    ],
    answer: (story) => (overtaken(story) ? 1 : null),
  },
  contrast: {
    say: 'Now a hash of the key, x, picks the partition',
    about: 'c1',
    why: 'This is what Kafka’s producer does when a record has a key. The link is just as slow as before.',
    change: { settings: { partitionByKey: true } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'w1 processes x=1 and then x=2',
        about: ['w1/processed: x=2', 'b1/P0: x=2'],
        why: 'A consumer reads a partition by increasing offset. The slow link delays both records, but cannot swap them.',
        holds: (story) => story.count('processes') === 2 && story.truth.outOfOrder.count === 0,
      },
    ],
    tradeoff: {
      title: 'Round robin spreads the load. A key keeps the order.',
      sides: [
        { name: 'Round robin', chooseWhen: 'Records are independent of each other.' },
        { name: 'By key', chooseWhen: 'Updates to one entity must be applied in order.' },
      ],
      rows: [
        countOutOfOrder,
        ({ truth }) =>
          kit.count(
            'Partitions that share the load of x',
            Object.values(truth.logs).filter(({ ids }) => ids.length > 0).length,
          ),
      ],
    },
  },
  ending,
}
