// Lesson: with semi-sync replication, one backup has each acknowledged write. The write survives a failover only if
// that backup is promoted.

import {
  between,
  clientRows,
  crash,
  guaranteesHold,
  MS,
  operation,
  read,
  tell,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  completionWithValue,
  hasLoggedWrite,
  nothingLost,
  onPrimary,
  requestOf,
  topology,
} from './cluster.ts'

const CRASH_US = 400 * MS

/** True if n3 is promoted while it lacks the write x=7 and n2 has it. */
function isLaggard(story: Story): boolean {
  const row = story.intervention('promote')
  return row !== null && hasLoggedWrite(story, 'n2', row, 'x', 7) && !hasLoggedWrite(story, 'n3', row, 'x', 7)
}

export const semiSync: Scenario = {
  id: 'replication/semi-sync',
  sim: 'replication',
  title: 'Semi-sync replication: is one replica enough?',
  blurb: 'The write is on two disks when the primary crashes. Then somebody promotes the third replica.',
  question: 'n2 has the write and n3 does not. Which one is safe to promote?',
  learnt:
    'Semi-synchronous replication preserves a write only if the failover promotes a replica that has it.',
  minutes: 4,
  after: 'replication/acked-and-lost',
  seed: '3',
  topology: topology(3, 2),
  settings: { acks: 'one', failover: 'byHand' },
  rules: [],
  interventions: [
    write('x5', 150, 'c1', 'x', 5),
    {
      id: 'far',
      atUs: 240 * MS,
      do: { kind: 'latency', links: between(['n1'], ['n3']), latency: { kind: 'constant', us: 400 * MS } },
    },
    write('x7', 300, 'c1', 'x', 7),
    crash('crash', CRASH_US / MS, 'n1'),
    tell('promote', 680, 'n3', { name: 'promote' }),
    read('read', 1_000, 'c2', 'x'),
  ],
  durationUs: 1_600 * MS,
  opensAt: (story) => story.intervention('x7'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => requestOf(story, 'x7'),
      say: '{node} asks {server} to write {key}={value}. Messages from n1 to n3 take 400 ms now.',
      about: ['{node}>{server}: x=7', 'n1~n3'],
    },
    {
      at: (story) =>
        story.first(
          'committed',
          ({ row, fields }) =>
            fields.acks === 1 &&
            hasLoggedWrite(story, 'n2', row, 'x', 7) &&
            !hasLoggedWrite(story, 'n3', row, 'x', 7),
          300 * MS,
        ),
      say: 'n2 has the write on disk. Semi-sync needs only one replica, so {node} commits it.',
      about: ['n2/log: x=7', 'n3/log'],
      why: 'Two copies survive the loss of any one server. Waiting for the first reply keeps a slow replica from delaying writes.',
      show: 'log',
    },
    {
      at: (story) =>
        (completionWithValue(story, 'c1', 7)?.atUs ?? CRASH_US) < CRASH_US ? onPrimary(story, 'crash') : null,
      say: 'c1 gets an OK. Then the primary n1 crashes.',
      about: ['n1: crashed', 'c1/status: OK'],
    },
    {
      at: (story) => story.first('promised', undefined, CRASH_US),
      say: 'The failover manager starts epoch {epoch}. {replica} reports {length:entries} and now rejects the old primary.',
      about: '{replica}: epoch {epoch}',
    },
    {
      at: (story) => (isLaggard(story) ? story.intervention('promote') : null),
      say: 'An operator promotes n3, which does not have x=7.',
      about: 'n3/log',
      show: 'log',
    },
    {
      at: (story) =>
        story.first(
          'dropped',
          ({ node, row }) => node === 'n2' && hasLoggedWrite(story, 'n2', row - 1, 'x', 7),
          CRASH_US,
        ),
      say: '{node} truncates {count:entries} to match the new primary’s log.',
      about: '{node}/log',
      show: 'log',
    },
    {
      at: (story) => (isLaggard(story) ? story.first('writeLost') : null),
      say: 'The acknowledged write {write} is lost, although n2 had it.',
      about: 'c1/status: lost',
      why: 'Semi-sync guarantees that some replica has the write, not that each does. The failover must promote the one with the longest log.',
    },
  ],
  predict: {
    at: (story) => (isLaggard(story) ? story.intervention('promote') : null),
    question: 'x=7 was acknowledged, and n2 has it. Now n3 is promoted. What happens to x=7?',
    options: [
      {
        text: 'n2 gives it to n3',
        feedback: 'A new primary does not fetch missing entries. The replicas adopt its log.',
      },
      {
        text: 'It is lost, and n2 deletes it',
        feedback: 'Only one replica had the write, so it survives only if that replica is promoted.',
      },
      {
        text: 'It arrives late from n1',
        feedback: 'n3 has moved to a newer epoch and rejects messages from the old primary.',
      },
    ],
    answer: (story) => (story.count('writeLost') > 0 ? 1 : null),
  },
  contrast: {
    say: 'The same crash, but the failover manager promotes the most up-to-date replica',
    change: { settings: { failover: 'caughtUp' }, without: ['promote'] },
    claims: [
      guaranteesHold,
      { ...nothingLost, about: 'n2/log: x=7' },
      {
        text: 'n2 has the longest log, so it is promoted',
        about: ['m/primary: n2', 'n2/log: x=7'],
        holds: (story) => story.last('promotes')?.fields.primary === 'n2',
      },
      {
        text: 'c2 reads x=7 from the new primary',
        about: 'c2/status: 7',
        holds: (story) => operation(story, 'c2', 0)?.result === 7,
      },
    ],
    tradeoff: {
      title: 'Semi-sync is only safe if you promote the most up-to-date replica.',
      sides: [{ name: 'Promote a lagging replica' }, { name: 'Promote the most up-to-date' }],
      rows: [clientRows.lostWrites],
    },
  },
}
