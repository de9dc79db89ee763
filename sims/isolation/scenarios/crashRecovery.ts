// The database crashes with one transaction committed and one open. Neither transaction's changes have reached the data
// file.

import { clientRows, crash, duration, guaranteesHold, restart, tell } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  after,
  BEGIN,
  COMMIT,
  claim,
  type Finder,
  inVariant,
  LESSON,
  only,
  start,
  takeTurns,
  topologyWith,
} from './script.ts'

const findCommit = ({ history }: Story) =>
  history.find(({ client, f }) => client === 'alice' && f === 'commit')

const bobWrites = after(start, 'bob', 1, 'UPDATE travel -= 50: OK')
const aliceWrites = after(
  after(bobWrites, 'alice', 1, 'UPDATE checking -= 100: OK'),
  'alice',
  2,
  'UPDATE savings += 100: OK',
)
const acknowledged = after(aliceWrites, 'alice', 3, 'COMMIT: OK')
const waitsForFlush = (story: Story) => story.first('commitLogged') !== null
const logsCommit: Finder = (story) =>
  acknowledged(story) === null ? null : (story.first('commitLogged')?.row ?? null)

const crashes: Finder = (story) => {
  const [since, row] = [acknowledged(story), story.intervention('crash')]
  return since !== null && row !== null && row > since ? row : null
}

function recovers(redone: number, discarded: number): Finder {
  return (story) => {
    const note = story.first('recovered')
    const isExpected = note?.fields.redone === redone && note.fields.discarded === discarded
    return isExpected && crashes(story) !== null && story.follows('replaysUncommitted') ? note.row : null
  }
}

const survived = after(after(recovers(1, 1), 'alice', 4, 'SELECT savings: 600'), 'alice', 5, 'COMMIT: OK')
const vanished = after(after(recovers(0, 0), 'alice', 4, 'SELECT savings: 500'), 'alice', 5, 'COMMIT: OK')

export const crashRecovery: Scenario = {
  ...LESSON,
  id: 'isolation/crash-recovery',
  title: 'How does a commit survive a crash?',
  blurb:
    'The database crashes before it has updated its data file. The write-ahead log decides what comes back.',
  question: 'What has to be on disk before COMMIT returns?',
  learnt:
    'A transaction is durable once its commit record is in the write-ahead log on disk. Recovery replays those transactions and discards the rest.',
  topology: topologyWith(
    [
      ['checking', 500],
      ['savings', 500],
      ['travel', 500],
    ],
    { columns: ['account', 'balance'], spareKeys: ['vet', 'wedding'], showsLog: true },
  ),
  settings: {},
  interventions: [
    ...takeTurns(
      ['bob', BEGIN, { name: 'update', key: 'travel', add: -50 }],
      [
        'alice',
        BEGIN,
        { name: 'update', key: 'checking', add: -100 },
        { name: 'update', key: 'savings', add: 100 },
      ],
      ['alice', COMMIT],
    ),
    crash('crash', 100, 'db'),
    restart('restart', 125, 'db'),
    tell('check', 150, 'alice', { name: 'select', key: 'savings' }),
  ],
  beats: [
    {
      at: start,
      say: 'The database changes rows in memory. It updates its data file only occasionally, at a checkpoint.',
    },
    {
      at: bobWrites,
      say: 'Bob withdraws 50 but does not commit. The change is appended to the write-ahead log (WAL).',
    },
    {
      at: aliceWrites,
      say: 'Alice moves 100 from checking to savings. None of the log records is on disk yet.',
    },
    { at: logsCommit, say: 'She sends COMMIT. The database appends a commit record and calls fsync.' },
    {
      at: only(waitsForFlush, acknowledged),
      say: 'Only when the log is on disk does Alice get her OK. The data file is unchanged.',
    },
    {
      at: only(waitsForFlush, crashes),
      say: 'The power fails. Everything in memory is lost, but the log is on disk.',
    },
    {
      at: recovers(1, 1),
      showsAnswer: true,
      say: 'Recovery replays Alice’s transaction from the log. Bob’s has no commit record, so it is discarded.',
    },
    { at: survived, say: 'Alice reads 600 from savings. Her transfer is durable.' },
    ...inVariant(
      {
        at: only((story) => !waitsForFlush(story), acknowledged),
        say: 'Alice gets her OK without waiting for an fsync. Her commit record is still only in memory.',
      },
      {
        at: only((story) => recovers(0, 0)(story) !== null, crashes),
        say: 'The power fails before the background flush, and the log records are lost.',
      },
      {
        at: recovers(0, 0),
        say: 'Recovery finds an empty log. The data is consistent, but older than Alice was promised.',
      },
      { at: vanished, say: 'Alice reads 500 from savings.' },
    ),
  ],
  predict: {
    at: crashes,
    question: 'The log has changes from both Alice and Bob. Which ones are there after the restart?',
    options: [
      {
        text: 'Both',
        feedback: 'Bob’s change is in the log, but without a commit record it does not count.',
      },
      { text: 'Only Alice’s', feedback: 'Only her transaction has a commit record.' },
      { text: 'Neither', feedback: 'The data file has neither, but recovery replays the log on top of it.' },
    ],
    answer: (story) => (recovers(1, 1)(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now with asynchronous commit: the database replies first and flushes the log later',
    change: { settings: { synchronousCommit: false } },
    claims: [guaranteesHold, claim('Her acknowledged transfer is gone', vanished)],
    tradeoff: {
      title: 'Durability costs one fsync. Without it, a crash loses recent commits.',
      sides: [
        {
          name: 'Synchronous commit',
          chooseWhen: 'Someone acts on the OK: payments, orders, bookings.',
          systems: 'The default in PostgreSQL and MySQL',
        },
        {
          name: 'Async commit',
          chooseWhen: 'You can afford to lose the last moments of data: metrics, click logs.',
          systems: 'PostgreSQL with synchronous_commit = off',
        },
      ],
      rows: [
        clientRows.lostWrites,
        {
          measure(story) {
            const commit = findCommit(story)
            const tookUs = commit?.outcome === 'ok' ? commit.completedUs! - commit.invokedUs : null
            return { ...duration('Commit latency', tookUs), none: 'not completed' }
          },
        },
      ],
    },
  },
  claims: [guaranteesHold, claim('Alice’s transfer survives, and Bob’s withdrawal does not', survived)],
}
