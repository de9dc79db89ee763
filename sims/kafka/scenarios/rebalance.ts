// A rebalance: a consumer crashes after processing a record, but before committing its offset.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { LESSON, onlyIf, TIMING, topology } from './common.ts'

const evicted = (story: Story) =>
  onlyIf(
    story.first('evicts'),
    ({ row, fields }) => fields.consumer === 'w2' && row > (story.intervention('crash') ?? Infinity),
  )
const resumed = (story: Story) =>
  evicted(story) && findNote(story, 'resumes', { node: 'w1', partition: 'P1', offset: 1 })
const repeated = (story: Story) =>
  resumed(story) &&
  findNote(story, 'processes', { node: 'w2', record: 'y=2' }) &&
  findNote(story, 'processes', { node: 'w1', record: 'y=2' })
const caughtUp = (story: Story) => findNote(story, 'processes', { record: 'y=3' })

function measureWait(story: Story): kit.Metric {
  const [from, to] = [findNote(story, 'appends', { record: 'y=3' }), caughtUp(story)]
  return kit.duration('Time that y=3 waits', from && to && to.atUs - from.atUs)
}

const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Session timeout',
    prompt:
      'Nobody reads P1 until the dead consumer’s session expires. Change the timeout, which is 45 s by default in Kafka.',
    options: [0.5, 1, 2, 3].map((seconds) => ({
      label: `${seconds} s`,
      value: seconds,
      change: { settings: { consumerSessionUs: seconds * 1_000 * MS } },
    })),
    initial: 2,
    measure: measureWait,
    result: (story) => ({
      row: caughtUp(story)!.row,
      say: `y=3 waits ${kit.formatSeconds(measureWait(story).amount!)}. A shorter timeout recovers sooner, but also evicts consumers that have only paused.`,
      about: 'w1/processed: y=3',
    }),
  },
  question: 'What happens when a Kafka consumer dies?',
  answer: [
    'Its partitions go unread until its session times out, and then a rebalance gives them to the other members of the group.',
    'They resume at the last committed offset, so some records are processed twice and handlers must be idempotent.',
    'I would use cooperative rebalancing, so that partitions that do not move are never paused, and keep processing within max.poll.interval.ms.',
  ],
  followUp: {
    question: 'What if w2 had only paused, and wakes up after the rebalance?',
    change: {
      without: ['crash'],
      add: [
        { id: 'pause', atUs: 750 * MS, do: { kind: 'pause', node: 'w2' } },
        kit.heal('wake', 3_300, 'pause'),
      ],
    },
    steps: [
      {
        at: (story) => story.intervention('pause'),
        say: 'w2 pauses, as in a long garbage collection.',
        about: 'w2: paused',
        why: 'A paused process sends no heartbeats. From the outside it looks exactly like a dead one.',
      },
      {
        at: (story) => findNote(story, 'storesOffset', { consumer: 'w1', offset: 3 }),
        say: 'w1 takes over P1 and commits offset 3. w2 still believes that it owns P1, at offset 2.',
        about: ['k1/group: w1, offset 3', 'w2/reads: offset 2'],
        why: 'Each rebalance starts a new numbered generation of the group. w2 slept through this one.',
      },
      {
        at: (story) => story.first('rejectsCommit'),
        say: 'w2 wakes up and tries to commit. Its generation has ended, so the commit is rejected.',
        about: ['w2>k1: commit', 'k1>w2: rejected', 'k1/group: offset 3'],
        why: 'The generation is a fencing token for offsets. Without it, w2 would move the group’s offset backward.',
      },
    ],
    answer:
      'It cannot commit, and must rejoin. It can still process records until it notices, so its side effects need their own protection.',
  },
}

export const rebalance: Scenario = {
  ...LESSON,
  id: 'kafka/rebalance',
  title: 'What happens when a Kafka consumer dies?',
  blurb: 'Two consumers share two partitions. One crashes before it commits its offset.',
  question: 'Who reads its partition, and from where?',
  learnt:
    'A dead consumer’s partitions wait for its session timeout. The next owner resumes at the committed offset, so records can be processed twice.',
  topology: topology(1, 2),
  unusedParts: ['leader', 'P0 high watermark', 'P1 high watermark', 'in sync'],
  settings: { ...TIMING, partitions: 2, replicationFactor: 1, minInsyncReplicas: 1 },
  interventions: [
    kit.write('x', 290, 'c1', 'x', 1),
    kit.write('first', 300, 'c1', 'y', 1),
    kit.write('second', 700, 'c1', 'y', 2),
    kit.crash('crash', 750, 'w2'),
    kit.write('third', 850, 'c1', 'y', 3),
  ],
  durationUs: 4_200 * MS,
  beats: [
    {
      at: (story) =>
        onlyIf(
          LESSON.opensAt(story),
          (row) =>
            story.last('assigns', (note) => note.row <= row)?.fields.assignment === 'P0 to w1, P1 to w2',
        ),
      say: 'w1 and w2 form a consumer group, in which each partition has one owner: w1 gets P0, and w2 gets P1.',
      about: ['w1/reads: P0', 'w2/reads: P1'],
      why: 'A single owner keeps each partition in order, so a third consumer would be idle. Here the controller coordinates the group; in Kafka one of the brokers does.',
    },
    {
      at: (story) =>
        onlyIf(findNote(story, 'storesOffset', { consumer: 'w2', partition: 'P1', offset: 1 }), () =>
          findNote(story, 'processes', { node: 'w2', record: 'y=1', offset: 0 }),
        ),
      say: 'w2 processes y=1 and commits offset 1, the next position to read.',
      about: ['w2>k1: commit', 'b1/P1', 'k1/group: w2, offset 1'],
      why: 'Reading does not remove a record from the log. The committed offset is the group’s only record of its progress.',
    },
    {
      at: (story) => findNote(story, 'processes', { node: 'w2', record: 'y=2' }),
      say: 'w2 processes y=2, but has not committed that yet.',
      about: ['w2/processed: y=2', 'b1/P1', 'k1/group: w2, offset 1'],
      why: 'A commit after every record would be expensive. By default, a Kafka consumer commits every five seconds.',
    },
    {
      at: (story) =>
        onlyIf(
          findNote(story, 'appends', { record: 'y=3', partition: 'P1' }),
          ({ row }) =>
            story.settings.partitions === 2 && !story.node('w2', row).up && row < (evicted(story)?.row ?? -1),
        ),
      say: 'w2 crashes. y=3 arrives in P1 and waits, because w2 still owns that partition.',
      about: ['w2: crashed', 'b1/P1: y=3'],
      why: 'Producers are unaffected, so the only symptom is growing consumer lag. w1 is healthy, but reads only what it was assigned.',
    },
    {
      at: evicted,
      say: 'After {limitUs:ms} without a heartbeat, w2’s session expires and a rebalance begins.',
      about: ['k1/status: rebalancing', 'k1/group: nobody'],
      why: 'A rebalance divides the partitions among the remaining members. They learn of it from the reply to their next heartbeat. A consumer that is alive but stops polling leaves after max.poll.interval.ms.',
    },
    {
      at: (story) =>
        story.settings.cooperative
          ? null
          : evicted(story) && findNote(story, 'revokes', { node: 'w1', partition: 'P0' }),
      say: 'The rebalance is eager: w1 gives up P0 as well, and rejoins with nothing.',
      about: ['w1/reads: none', 'w1>k1: join'],
      why: 'If every member releases its partitions first, no partition can end up with two owners. But the whole group stops until its slowest member has rejoined.',
    },
    {
      at: resumed,
      say: 'w1 is assigned P1, and starts at its committed offset, 1.',
      about: ['k1>w1: P1', 'w1/reads: P1', 'b1/P1'],
      why: 'w2’s real position was in its memory. The committed offset is all that is left.',
    },
    {
      at: repeated,
      showsAnswer: true,
      say: 'w1 catches up, and processes y=2 although w2 already did.',
      about: ['b1>w1: y=2', 'b1/P1', 'w1/processed: y=2', 'w2/processed: y=2'],
      why: 'This is at-least-once delivery. Everything between the last commit and the crash is repeated, so the handler must be idempotent.',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => findNote(story, 'joins', { node: 'w1', partitions: 'P0' }),
        say: 'w1 rejoins, but keeps reading P0 in the meantime.',
        about: ['w1/reads: P0', 'w1>k1: join'],
        why: 'Members report what they own, and give up only what has to move. Moving a partition between two live members takes a second round.',
      },
    ]),
  ],
  predict: {
    at: evicted,
    question: 'Where will the next owner of P1 start?',
    options: [
      { text: 'At y=3, where w2 stopped', feedback: 'Only w2 knew how far it had read.' },
      { text: 'At y=2', feedback: 'A new owner starts at the committed offset.' },
    ],
    answer: (story) => (repeated(story) ? 1 : null),
  },
  contrast: {
    say: 'Now with cooperative rebalancing',
    about: 'w1/reads',
    why: 'The crash and the timeout are the same. Watch what the healthy consumer does with P0.',
    change: { settings: { cooperative: true } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'P0 never paused',
        about: 'w1/processed: y=2',
        why: 'Cooperative rebalancing protects the partitions that stay. It does not detect a crash any sooner, or recover an uncommitted position.',
        holds: (story) => repeated(story) !== null && story.count('revokes') === 0,
      },
    ],
    tradeoff: {
      title: 'Eager pauses every partition. Cooperative pauses those that move.',
      sides: [
        { name: 'Eager', chooseWhen: 'The group is small, and a short pause is harmless.' },
        { name: 'Cooperative', chooseWhen: 'The group is large, or its members restart often.' },
      ],
      pictureAt: (story) => story.last('joins')?.row ?? null,
      rows: [
        (story) => kit.count('Healthy partitions paused', story.count('revokes')),
        measureWait,
        ({ truth }) => kit.harm('Records processed twice', truth.reprocessed.count),
      ],
    },
  },
  ending,
}
