// Lesson: with async replication, the primary crashes right after acknowledging a write that it has not sent yet. The
// new primary does not have the write, and the client is never notified.

import {
  clientRows,
  crash,
  guaranteesHold,
  MS,
  operation,
  read,
  requestLatencyRow,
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

const CRASH_US = 440 * MS

export function lateRead(story: Story) {
  return operation(story, 'c2', 0)
}

/** Whether x=7 is acknowledged to c1 before the crash and before any other replica has it. */
function isAckedUnreplicated(story: Story): boolean {
  const done = completionWithValue(story, 'c1', 7)
  return (
    done !== null &&
    done.atUs < CRASH_US &&
    !['n2', 'n3'].some((id) => hasLoggedWrite(story, id, done.row, 'x', 7))
  )
}

export const ackedAndLost: Scenario = {
  id: 'replication/acked-and-lost',
  sim: 'replication',
  title: 'If the database says OK, is the write safe?',
  blurb:
    'With async replication, the primary acknowledges a write before any replica has it. What if it crashes right then?',
  question: 'If the primary says OK and then crashes, where is the write?',
  learnt:
    'With asynchronous replication, OK means that one node has the write. If that node crashes, the write can be lost.',
  minutes: 4,
  seed: '4',
  topology: topology(3, 2),
  settings: { acks: 'none', shipDelayUs: 60 * MS },
  rules: [],
  interventions: [
    write('x5', 200, 'c1', 'x', 5),
    write('x7', 400, 'c1', 'x', 7),
    crash('crash', CRASH_US / MS, 'n1'),
    read('read', 1_000, 'c2', 'x'),
  ],
  durationUs: 1_500 * MS,
  opensAt: (story) => story.intervention('x7'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => requestOf(story, 'x7'),
      say: '{node} asks {server} to write {key}={value}.',
      about: '{node}>{server}: x=7',
    },
    {
      at: (story) =>
        story.settings.acks === 'none' &&
        story.settings.protocol === 'primaryBackup' &&
        Number(story.settings.shipDelayUs) > 0
          ? story.first('taken', ({ fields }) => fields.value === 7)
          : null,
      say: 'The primary {node} appends the write to its log and will replicate it asynchronously.',
      about: '{node}/log: x=7',
      show: 'log',
    },
    {
      at: (story) => (isAckedUnreplicated(story) ? completionWithValue(story, 'c1', 7) : null),
      say: '{node} gets an OK from {server}, although no other replica has {key}={value} yet.',
      about: ['{server}>{node}: OK', 'n2/log'],
      why: 'An async primary waits only for its own disk. Until it replicates the write, there is a single copy.',
    },
    { at: (story) => onPrimary(story, 'crash'), say: 'The primary n1 crashes.', about: 'n1: crashed' },
    {
      at: (story) =>
        story.first(
          'promotes',
          ({ row, fields }) => !hasLoggedWrite(story, fields.primary, row, 'x', 7),
          CRASH_US,
        ),
      say: 'The failover manager promotes {primary}, which does not have x=7.',
      about: ['m/primary: {primary}', '{primary}/log'],
    },
    {
      at: (story) => story.first('writeLost'),
      say: 'The acknowledged write {write} is lost because {primary} never received it. c1 is not notified.',
      about: ['c1/status: lost', 'n1/log: x=7'],
      why: 'The new primary’s log now defines the database. No running server knows that the write existed, so none can report it.',
      show: 'log',
    },
    {
      at: (story) => (story.count('writeLost') > 0 ? completionWithValue(story, 'c2', 5) : null),
      say: '{node} reads {key} from {server} and gets the old value, {value}.',
      about: '{server}>{node}: {value}',
    },
  ],
  predict: {
    at: (story) => (isAckedUnreplicated(story) ? onPrimary(story, 'crash') : null),
    question: 'c1 got an OK for x=7. What will c2 read after the failover?',
    options: [
      {
        text: '7: it was acknowledged',
        feedback: 'Only n1 had the write. Its OK meant “I have it”, not “it is safe”.',
      },
      {
        text: '5: the write is lost with n1',
        feedback: 'No replica had the write, so the new primary knows nothing about it.',
      },
      {
        text: '7, a little later',
        feedback: 'n1 crashed before sending the write, so it will never arrive.',
      },
    ],
    answer: (story) => (lateRead(story)?.result === 5 ? 1 : null),
  },
  contrast: {
    say: 'The same crash with semi-sync replication: the primary waits for one replica',
    change: { settings: { acks: 'one' } },
    claims: [
      guaranteesHold,
      { ...nothingLost, about: 'n2/log: x=7' },
      {
        text: 'c1 never got an OK from n1, so it retries, and the new primary accepts x=7',
        about: ['n2>c1: OK', 'n2/log: x=7'],
        holds: (story) => completionWithValue(story, 'c1', 7, CRASH_US) !== null,
      },
    ],
    tradeoff: {
      title: 'Async loses the write. Semi-sync makes the client wait.',
      sides: [
        {
          name: 'Async',
          chooseWhen: 'Latency matters most, and you can afford to lose the last few writes.',
          systems: 'PostgreSQL and MySQL by default',
        },
        {
          name: 'Semi-sync',
          chooseWhen: 'An acknowledged write must survive the loss of the primary.',
          systems: 'PostgreSQL with quorum commit (ANY 1)',
        },
      ],
      rows: [
        clientRows.lostWrites,
        requestLatencyRow('Normal write latency', 'c1'),
        requestLatencyRow('Write latency during the crash', 'c1', 1),
      ],
    },
  },
}
