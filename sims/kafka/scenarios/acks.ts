// What `acks` promises: the leader crashes between acknowledging a record and its followers' next fetch.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { formatLog, LESSON, onlyIf, TIMING, topology } from './common.ts'

const SOURCE = 'Kafka design, §4.7'

const isOnlyOnLeader = (story: Story, row: kit.Row) =>
  formatLog(story, 'b1', row).endsWith('x=3') &&
  ['b2', 'b3'].every((id) => formatLog(story, id, row) === 'x=1 x=2')
const acknowledgedEarly = (story: Story) =>
  onlyIf(findNote(story, 'acknowledged', { record: 'x=3' }), ({ row }) => isOnlyOnLeader(story, row))
const crashed = (story: Story) => onlyIf(story.intervention('crash'), (row) => isOnlyOnLeader(story, row))
const lost = (story: Story) =>
  acknowledgedEarly(story) && findNote(story, 'lost', { record: 'x=3', broker: 'b2' })

const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'acks',
    prompt: 'Without any crash, what does each level cost? Watch who has x=1 when Alice moves on.',
    options: [
      ['0', 'none'],
      ['1', 'leader'],
      ['all', 'all'],
    ].map(([label, acks]) => ({
      label: label!,
      change: { settings: { acks: acks! }, without: ['second', 'third', 'crash'] },
    })),
    measure: kit.requestLatencyRow('Produce latency', 'c1'),
    result(story) {
      const { completedRow, completedUs, invokedUs } = kit.operation(story, 'c1')!
      const reason = {
        none: 'She waits for nothing, and no broker has x=1 yet',
        leader: 'b1 answered without knowing whether any follower had x=1',
        all: 'b1 answered only after both followers had confirmed x=1',
      }[story.settings.acks]
      return {
        row: completedRow!,
        say: `Alice moves on after ${Math.round((completedUs! - invokedUs) / kit.MS)} ms. ${reason}.`,
        about: ['c1', 'b1/P0'],
      }
    },
  },
  question: 'How do you make sure that Kafka does not lose a message?',
  answer: [
    'I use three replicas and acks=all, so a record is acknowledged only when every in-sync replica has it.',
    'I set min.insync.replicas to 2 and leave unclean election off, so that “all” never means one broker and a stale replica never leads.',
    'The producer retries with idempotence, so a failover costs a pause but causes neither loss nor duplicates.',
  ],
  followUp: {
    question: 'With acks=all, what happens if both followers are down?',
    change: {
      settings: { acks: 'all' },
      without: ['second', 'third', 'crash'],
      add: [kit.crash('b2', 380, 'b2'), kit.crash('b3', 381, 'b3'), kit.write('late', 1_300, 'c1', 'x', 2)],
    },
    steps: [
      {
        at: (story) => story.intervention('b3'),
        say: 'b2 and b3 crash. For now, they still count as in sync.',
        about: ['b2: crashed', 'b3: crashed', 'k1/in sync: b1 b2 b3'],
        why: 'Nobody is told about a crash. A record with acks=all would now wait for both of them.',
      },
      {
        at: (story) => story.last('leavesIsr'),
        say: 'Their sessions expire, and the ISR shrinks to b1 alone.',
        about: ['k1/in sync: b1', 'k1/status: b2, b3'],
        why: 'Removing dead followers is how a partition keeps committing. But “all in-sync replicas” now means a single copy. b2 and b3 have every committed record, so they stay eligible to lead (ELR).',
        source: SOURCE,
      },
      {
        at: (story) => story.first('backsOff'),
        say: 'min.insync.replicas is 2, so b1 refuses x=2 and appends nothing.',
        about: ['b1>c1: too few replicas', 'b1/status: needs 2'],
        why: 'The error is NOT_ENOUGH_REPLICAS, and Alice retries until her delivery timeout. With a minimum of 1, b1 would acknowledge a record that one disk failure could erase.',
        source: SOURCE,
      },
    ],
    answer:
      'Writes are refused until a follower catches up. min.insync.replicas gives up availability so that an acknowledged record always has two copies.',
  },
}

export const acks: Scenario = {
  ...LESSON,
  id: 'kafka/acks',
  title: 'Can Kafka lose an acknowledged record?',
  blurb: 'A partition has three replicas. Its leader crashes just after it says OK.',
  question: 'What does an acknowledgment promise?',
  learnt:
    'With acks=1, only the leader is known to have a record. With acks=all, every replica that can be elected has it.',
  topology: topology(3, 0),
  settings: { ...TIMING, acks: 'leader' },
  interventions: [
    kit.write('first', 300, 'c1', 'x', 1),
    kit.write('second', 500, 'c1', 'x', 2),
    kit.write('third', 503, 'c1', 'x', 3),
    kit.crash('crash', 526, 'b1'),
  ],
  durationUs: 1_800 * kit.MS,
  beats: [
    {
      at: (story) =>
        onlyIf(
          LESSON.opensAt(story),
          (row) => story.node('k1', row, 'controller').disk.states.P0?.isr.length === 3,
        ),
      say: 'Three Kafka servers, or brokers, each hold a copy of one log: partition P0. The controller lists all three as in-sync replicas (ISR).',
      about: 'k1/in sync: b1 b2 b3',
      why: 'One broker leads the partition, and the others fetch from it. A follower stays in the ISR as long as it is alive and keeps up.',
      source: SOURCE,
    },
    {
      at: (story) => findNote(story, 'appends', { node: 'b1', record: 'x=1', offset: 0 }),
      say: 'Alice, a producer, sends the record x=1. The leader, b1, appends it at offset 0.',
      about: ['c1>b1: x=1', 'b1/P0: x=1'],
      why: 'All writes to a partition go through its leader, which decides their order. An offset is a position in that log.',
    },
    {
      at: (story) =>
        onlyIf(findNote(story, 'commits', { record: 'x=1', offset: 1 }), ({ row }) =>
          ['b2', 'b3'].every((id) => formatLog(story, id, row) === 'x=1'),
        ),
      say: 'Both followers fetch x=1, so it is committed: b1 moves its high watermark past it.',
      about: ['b1/P0 high watermark: 1', 'b2/P0: x=1', 'b3/P0: x=1'],
      why: 'A follower’s next fetch tells the leader how much it has. The high watermark is the lowest of those positions in the ISR, and consumers read only below it. Followers learn it one fetch later.',
      source: SOURCE,
    },
    {
      at: acknowledgedEarly,
      say: 'Alice sends x=2 and x=3. With acks=1, b1 says OK at once, although its followers have fetched only up to x=2.',
      about: ['b1>c1: OK x=3', 'b1/P0: x=3'],
      why: 'The producer’s acks setting says whom to wait for, and 1 means the leader alone. x=3 arrived between two fetches, so it has one copy.',
    },
    {
      at: crashed,
      say: 'b1 crashes with the only copy of x=3.',
      about: ['b1: crashed', 'b1/P0: x=3'],
      why: 'The followers’ next fetches were still on the way. The partition takes no writes until the controller notices the missing heartbeats.',
    },
    {
      at: (story) => findNote(story, 'elects', { broker: 'b2' }),
      say: 'b1’s session expires. The controller picks b2 from the ISR as the new leader.',
      about: ['k1/in sync: b2 b3', 'b2'],
      why: 'Unlike Raft, Kafka holds no vote and compares no logs. Every ISR member has every committed record, so any of them will do.',
      source: SOURCE,
    },
    {
      at: lost,
      showsAnswer: true,
      say: 'b2 leads without x=3. Alice already has her OK and will not retry, so the record is lost.',
      about: ['b2/P0: x=2', 'c1: lost'],
      why: 'x=3 was acknowledged but never committed, so no consumer could have seen it. When b1 returns, it truncates its log to match b2.',
      source: 'KIP-101',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) =>
          onlyIf(findNote(story, 'appends', { node: 'b2', record: 'x=3' }), () =>
            story.first('deduplicates'),
          ),
        say: 'Alice never got an OK, so she retries at b2. It recognizes x=2 as a duplicate, and appends x=3.',
        about: ['c1>b2: x=3', 'b2/P0: x=3'],
        why: 'An idempotent producer numbers its records. The numbers are stored in the log, so even a new leader can tell a retry from a new record.',
        source: 'KIP-98',
      },
    ]),
  ],
  predict: {
    at: (story) => acknowledgedEarly(story) && crashed(story),
    question: 'Alice has an OK for x=3. What happens to it?',
    options: [
      {
        text: 'Kafka waits for b1 to return',
        feedback: 'The controller does not know what b1 had. It elects another in-sync replica.',
      },
      {
        text: 'It is lost',
        feedback: 'In sync means having every committed record, and x=3 was not committed.',
      },
    ],
    answer: (story) => (lost(story) ? 1 : null),
  },
  contrast: {
    say: 'Now with acks=all: the leader answers only when a record is committed',
    about: 'b1',
    why: 'Replication works exactly as before. Only the moment of the OK changes.',
    change: { settings: { acks: 'all' } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'Alice gets her OK once b2 and b3 both have x=3',
        about: ['b2>c1: OK x=3', 'b3/P0: x=3'],
        why: 'The crash destroyed the same uncommitted copy. This time Alice had not been told otherwise, so she still had the record.',
        holds: (story) => kit.isOk(story, 'c1', 2) && story.truth.wrong.length === 0,
      },
    ],
    tradeoff: {
      title: 'acks=1 saves a round trip. acks=all survives a failover.',
      sides: [
        { name: 'acks=1', chooseWhen: 'Losing the last few records is acceptable, as with metrics.' },
        { name: 'acks=all', chooseWhen: 'Every record matters, as with orders. This is Kafka’s default.' },
      ],
      rows: [
        ({ truth }) => kit.harm('Acknowledged records lost', truth.wrong.length),
        kit.requestLatencyRow('Normal produce latency', 'c1'),
      ],
    },
  },
  ending,
}
