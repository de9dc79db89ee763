// The database crashes with one transaction committed and one open. Neither transaction's changes have reached the data
// file.

import { clientRows, crash, duration, guaranteesHold, restart, tell } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { crashRecoveryEnding } from './crashRecoveryEnding.ts'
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
      say: 'Commits must survive a power failure. Yet the database changes rows in memory, and updates its data file only occasionally, at a checkpoint.',
      about: 'db/data file: savings=500',
      why: 'Rows are scattered across the data file, so writing each change in place would be slow. A crash in the middle could also leave half of a transfer there.',
    },
    {
      at: bobWrites,
      say: 'Bob withdraws 50 but does not commit. The change is appended to the write-ahead log (WAL).',
      about: ['bob/UPDATE: 50', 'db/WAL in memory: travel=450'],
      why: 'The log describes every change, so that it can be redone later. It is called write-ahead because a record must reach the disk before the changed row does.',
    },
    {
      at: aliceWrites,
      say: 'Alice moves 100 from checking to savings. None of the log records is on disk yet.',
      about: ['db/WAL in memory: savings=600', 'db/WAL on disk: empty'],
      why: 'Nothing has been promised to either client yet. Losing these records would be the same as a rollback, so there is no reason to wait for the disk.',
    },
    {
      at: logsCommit,
      say: 'She sends COMMIT. The database appends a commit record and starts an fsync, which will force the log onto the disk.',
      about: ['alice/COMMIT', 'db/WAL in memory: COMMIT'],
      why: 'An ordinary write only reaches the operating system’s cache. Because the log is sequential, one fsync covers every record so far.',
    },
    {
      at: only(waitsForFlush, acknowledged),
      say: 'Only when the log is on disk does Alice get her OK. The data file is unchanged.',
      about: ['alice/COMMIT: OK', 'db/WAL on disk: COMMIT', 'db/data file: savings=500'],
      why: 'The old data file plus the log is enough to rebuild the new balances. Bob’s record reached the disk too, because all transactions share one log.',
    },
    {
      at: only(waitsForFlush, crashes),
      say: 'The power fails. Everything in memory is lost, but the log is on disk.',
      about: ['db: crashed', 'db/WAL on disk: COMMIT'],
      why: 'No checkpoint has run, so the data file still has the old balances. The log is the only trace of what happened since.',
    },
    {
      at: recovers(1, 1),
      showsAnswer: true,
      say: 'Recovery replays Alice’s transaction from the log. Bob’s has no commit record, so it is discarded.',
      about: ['db/WAL on disk: COMMIT', 'db/savings: 600', 'db/travel: 500'],
      why: 'A transaction’s commit record follows all of its changes. If that record is on disk, so is the whole transaction, which makes recovery all or nothing.',
    },
    {
      at: survived,
      say: 'Alice reads 600 from savings. Her transfer is durable.',
      about: ['alice/SELECT: 600', 'db/savings: 600'],
      why: 'Durable means that an acknowledged commit survives a crash. Surviving the loss of the disk itself takes a copy elsewhere, such as a replica.',
    },
    ...inVariant(
      {
        at: only((story) => !waitsForFlush(story), acknowledged),
        say: 'Alice gets her OK without waiting for an fsync. Her commit record is still only in memory.',
        about: ['alice/COMMIT: OK', 'db/WAL in memory: COMMIT', 'db/WAL on disk: empty'],
        why: 'Waiting for the disk was most of the commit’s latency. A background process is due to flush the log a little later.',
      },
      {
        at: only((story) => recovers(0, 0)(story) !== null, crashes),
        say: 'The power fails before the background flush, and the log records are lost.',
        about: ['db/WAL on disk: empty', 'alice/COMMIT: lost'],
        why: 'The OK was sent while the only copy was in memory. Every commit since the last flush is lost the same way.',
      },
      {
        at: recovers(0, 0),
        say: 'Recovery finds an empty log. The data is consistent, but older than Alice was promised.',
        about: ['db/checking: 500', 'db/savings: 500', 'db/WAL on disk: empty'],
        why: 'Recovery still applies whole transactions or nothing. Both halves of the transfer are gone, so the total is right.',
      },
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
    about: 'db/WAL in memory',
    why: 'An fsync is slow compared with a change in memory. Not waiting for it makes every commit faster.',
    source: 'PostgreSQL manual, “Asynchronous Commit”',
    change: { settings: { synchronousCommit: false } },
    claims: [
      guaranteesHold,
      {
        ...claim('Alice reads 500 from savings. Her acknowledged transfer is gone', vanished),
        about: ['alice/SELECT: 500', 'db/savings: 500'],
        why: 'The database has no record of the transfer, so it cannot even report the loss. Anything that Alice did because of the OK now rests on nothing.',
      },
    ],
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
        (story) => {
          const commit = findCommit(story)
          const tookUs = commit?.outcome === 'ok' ? commit.completedUs! - commit.invokedUs : null
          return { ...duration('Commit latency', tookUs), none: 'not completed' }
        },
      ],
    },
  },
  ending: crashRecoveryEnding,
}
