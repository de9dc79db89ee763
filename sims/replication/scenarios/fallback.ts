// Lesson: semi-sync replication with a timeout, as in MySQL. If no backup replies in time, the primary acknowledges the
// write anyway. The client cannot tell from the acknowledgement whether its write was replicated.

import {
  between,
  clientRows,
  crash,
  cut,
  guaranteesHold,
  MS,
  operation,
  requestLatencyRow,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { nothingLost, onPrimary, topology } from './cluster.ts'

const CUT_US = 250 * MS
export const CRASH_US = 460 * MS

export function writeCompletedUs(story: Story): number {
  return operation(story, 'c1', 1)?.completedUs ?? Number.POSITIVE_INFINITY
}

/** Whether x=7 is acknowledged to c1 before the crash. */
function isAckedBeforeCrash(story: Story): boolean {
  return writeCompletedUs(story) < CRASH_US && operation(story, 'c1', 1)?.outcome === 'ok'
}

/** Returns the note that n1 accepted x=7 while it needed an ack from an unreachable replica. */
function blockedWrite(story: Story): StoryNote<'taken'> | null {
  return story.first(
    'taken',
    ({ node, row, fields }) =>
      node === 'n1' &&
      fields.value === 7 &&
      story.node('n1', row, 'replica').memory?.configuration?.acks === 1 &&
      !story.node('n1', row, 'replica').memory?.isAsync,
    CUT_US,
  )
}

export const fallback: Scenario = {
  id: 'replication/fallback',
  sim: 'replication',
  title: 'What happens when semi-sync replication times out?',
  blurb:
    'Semi-synchronous replication falls back to asynchronous after a timeout. The client’s OK looks the same.',
  question:
    'After 100 ms without a response from a replica, the primary acknowledges the write anyway. Is it durable?',
  learnt:
    'A fallback to asynchronous replication keeps writes fast, but from then on an acknowledged write can be lost.',
  minutes: 3,
  after: 'replication/semi-sync',
  seed: '5',
  topology: topology(3, 1),
  settings: { acks: 'one', semiSyncTimeoutUs: 100 * MS },
  rules: [],
  interventions: [
    write('x5', 150, 'c1', 'x', 5),
    cut('cut', CUT_US / MS, { name: 'n1 cannot reach its backups', links: between(['n1'], ['n2', 'n3']) }),
    write('x7', 300, 'c1', 'x', 7),
    crash('crash', CRASH_US / MS, 'n1'),
  ],
  durationUs: 1_600 * MS,
  opensAt: (story) => story.intervention('cut'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => onPrimary(story, 'cut'),
      say: 'The primary n1 can no longer reach its replicas. It still reaches its clients and the failover manager.',
      about: ['n1~n2', 'n1~n3'],
    },
    {
      at: blockedWrite,
      say: '{node} appends {key}={value} to its log and waits until one replica has it.',
      about: ['{node}/log: x=7', '{node}/status: waits'],
      show: 'log',
    },
    {
      at: (story) =>
        isAckedBeforeCrash(story) && blockedWrite(story) !== null ? story.first('fallsBack') : null,
      say: 'After {waitedUs:ms} without a response, {node} falls back to async replication and acknowledges the write.',
      about: '{node}/status: async',
      why: 'The timeout keeps writes available when no replica responds. The client gets the same OK, but it now stands for one copy.',
    },
    { at: (story) => onPrimary(story, 'crash'), say: 'The primary n1 crashes.', about: 'n1: crashed' },
    {
      at: (story) => story.first('writeLost'),
      say: '{primary} has taken over. It does not have {write}, although c1 got an OK.',
      about: ['{primary}/log', 'c1/status: lost'],
      why: 'The fallback dropped the guarantee just when it was needed. The only copy is on the crashed server.',
    },
  ],
  predict: {
    at: blockedWrite,
    question: 'The write needs one replica, but n1 cannot reach any. What does c1 get?',
    options: [
      {
        text: 'Nothing, until a replica has it',
        feedback: 'Strict semi-sync would block, but the timeout overrides that.',
      },
      {
        text: 'OK, after a while',
        feedback:
          'After the timeout n1 answers without its replicas, and the client cannot tell the difference.',
      },
      {
        text: 'An error',
        feedback: 'The timeout exists to keep writes succeeding, at the cost of durability.',
      },
    ],
    answer: (story) => (isAckedBeforeCrash(story) ? 1 : null),
  },
  contrast: {
    say: 'The same failure with no timeout: the primary keeps waiting for a replica',
    change: { settings: { semiSyncTimeoutUs: 0 } },
    claims: [
      guaranteesHold,
      { ...nothingLost, about: 'n2/log: x=7' },
      {
        text: 'c1 never got an OK from n1, so it retries until the new primary accepts the write',
        about: 'n2>c1: OK',
        holds: (story) => writeCompletedUs(story) > CRASH_US && operation(story, 'c1', 1)?.outcome === 'ok',
      },
    ],
    tradeoff: {
      title: 'Falling back can lose writes. Waiting blocks them.',
      sides: [
        {
          name: 'Fall back to async',
          chooseWhen: 'Writes must continue when no replica is reachable.',
          systems: 'MySQL and MariaDB semisynchronous replication',
        },
        {
          name: 'Keep waiting',
          chooseWhen: 'Losing an acknowledged write is worse than an outage.',
          systems: 'PostgreSQL with a synchronous standby',
        },
      ],
      rows: [clientRows.lostWrites, requestLatencyRow('Write latency during the failure', 'c1', 1)],
    },
  },
}
