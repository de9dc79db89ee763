// Two read-modify-write cycles on one row. The row lock serializes the two writes, but not the reads that precede the
// writes.

import { count, guaranteesHold } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { lostUpdateEnding } from './lostUpdateEnding.ts'
import {
  abortsRow,
  after,
  BEGIN,
  both,
  COMMIT,
  claim,
  type Finder,
  inVariant,
  LESSON,
  only,
  runsAt,
  start,
  statementsRow,
  takeTurns,
  topologyWith,
} from './script.ts'

const READ = { name: 'select', key: 'likes' }
const INCREMENT = { name: 'update', key: 'likes', addToRead: 1 }

const aliceReads = after(start, 'alice', 1, 'SELECT likes: 10')
const bobReads = after(aliceReads, 'bob', 1, 'SELECT likes: 10')
const aliceWrites = after(bobReads, 'alice', 2, 'UPDATE likes = 11: OK')
const bobWaits: Finder = (story) => {
  const [since, row] = [aliceWrites(story), story.first('blocked')?.row]
  return since !== null && row !== undefined && row > since ? row : null
}
const aliceCommits = after(bobWaits, 'alice', 3, 'COMMIT: OK')
const bobOverwrites = only(
  (story) => runsAt(story, 'read-committed'),
  both(aliceCommits, after(bobWaits, 'bob', 2, 'UPDATE likes = 11: OK')),
)
const bobCommits = after(bobOverwrites, 'bob', 3, 'COMMIT: OK')

const bobFails = after(bobWaits, 'bob', 2, 'UPDATE likes = 11: serialization failure, retrying')
const bobRereads = after(both(aliceCommits, bobFails), 'bob', 3, 'SELECT likes: 11')
const retryCommits = after(after(bobRereads, 'bob', 4, 'UPDATE likes = 12: OK'), 'bob', 5, 'COMMIT: OK')

const SCRIPT = takeTurns(
  ['alice', BEGIN, READ],
  ['bob', BEGIN, READ],
  ['alice', INCREMENT],
  ['bob', INCREMENT],
  ['alice', COMMIT],
  ['bob', COMMIT],
)

export const lostUpdate: Scenario = {
  ...LESSON,
  id: 'isolation/lost-update',
  title: 'Can a transaction lose an update?',
  blurb: 'Two transactions increment the same counter. Both commit, but only one increment counts.',
  question: 'Does BEGIN … COMMIT make a read-modify-write cycle safe?',
  learnt:
    'Read committed allows lost updates: two transactions read the same value, and the second write overwrites the first.',
  topology: topologyWith([['likes', 10]], {
    columns: ['counter', 'value'],
    spareKeys: ['shares', 'views'],
    showsLog: false,
  }),
  settings: { isolation: 'read-committed' },
  interventions: SCRIPT,
  beats: [
    {
      at: start,
      say: 'A post has 10 likes. Alice and Bob each add one, in separate transactions, so it should end at 12.',
      about: 'db/likes: 10',
      why: 'Each request reads the count, adds one in application code and writes it back. This read-modify-write cycle is what a typical ORM does when you load an object and save it.',
    },
    {
      at: aliceReads,
      say: 'Alice begins a transaction and reads 10. The isolation level is read committed: each statement sees whatever was committed before it started.',
      about: ['alice/SELECT: 10', 'db'],
      why: 'The isolation level decides what concurrent transactions see of each other. Read committed, PostgreSQL’s default, does not promise that a value stays the same after you have read it.',
    },
    {
      at: bobReads,
      say: 'Bob does the same. Reads block no one, so he also gets 10.',
      about: ['alice/SELECT: 10', 'bob/SELECT: 10'],
      why: 'BEGIN does not give a transaction exclusive access. A plain SELECT takes no row lock, so both now work from the same number.',
    },
    {
      at: aliceWrites,
      say: 'Alice writes 11 as a new row version. The xmin column names the transaction that created a version, and xmax the one that replaced it.',
      about: ['alice/UPDATE: 11', 'db/likes: 11 uncommitted T101'],
      why: 'Keeping both versions lets Bob still read 10 while Alice’s 11 is uncommitted. This is multi-version concurrency control (MVCC): the database uses xmin and xmax to decide who sees which version.',
    },
    {
      at: bobWaits,
      say: 'Her write also locked the row. Bob computed 11 too, and his UPDATE has to wait for that lock.',
      about: ['bob/UPDATE: waiting', 'db/likes/lock: T101'],
      why: 'Only one open transaction may change a row at a time. Alice could still roll back, so the lock lasts until her transaction ends.',
    },
    {
      at: bobOverwrites,
      showsAnswer: true,
      say: 'Alice commits and releases the lock. At read committed, Bob’s UPDATE simply continues and overwrites her 11 with his 11.',
      about: ['bob/UPDATE: OK', 'db/likes: 11 uncommitted T102'],
      why: 'The lock puts the two writes in order, but Bob’s read came before both. The database sees only the constant 11, not the stale 10 behind it.',
    },
    {
      at: bobCommits,
      say: 'Bob commits too. Two likes were added, but the counter says 11: a lost update.',
      about: ['bob/COMMIT: lost update', 'db/likes: 11'],
      why: 'Run one after the other, the transactions would give 12. Read committed only rules out reading or overwriting uncommitted data, so neither client gets an error.',
    },
    ...inVariant(
      {
        at: both(aliceCommits, bobFails),
        say: 'Alice commits. The row has changed since Bob’s snapshot, so his UPDATE fails: the first updater wins.',
        about: ['bob/UPDATE: serialization failure', 'db/likes: 11'],
        why: 'Bob would be replacing a version that he never saw. The database reports a serialization failure, which tells the application to start over.',
      },
      {
        at: bobRereads,
        say: 'Bob retries the whole transaction with a new snapshot, and now reads 11.',
        about: 'bob/SELECT: 11',
        why: 'Resending only the UPDATE would write the stale 11 again. The read and the calculation have to be repeated too.',
      },
    ),
  ],
  predict: {
    at: bobWaits,
    question: 'The level is read committed. What happens to Bob’s UPDATE when Alice commits?',
    options: [
      {
        text: 'It writes 12',
        feedback: 'Bob sent the constant 11. Only likes = likes + 1 would use the new value.',
      },
      {
        text: 'It writes 11',
        feedback: 'The lock only delays the write. It does not repeat the read before it.',
      },
      {
        text: 'It fails',
        feedback: 'Snapshot isolation would reject it, but read committed does not check.',
      },
    ],
    answer: (story) => (bobCommits(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now at snapshot isolation: each transaction sees the database as it was at its first read',
    about: 'db: snapshot',
    why: 'A snapshot is the set of row versions that were committed at one moment. With one per transaction, the database can tell whether a row has changed since.',
    change: { settings: { isolation: 'snapshot' } },
    claims: [
      guaranteesHold,
      {
        ...claim('He writes 12 and commits. Both likes count', retryCommits),
        about: ['bob/UPDATE: 12', 'db/likes: 12'],
        why: 'Nobody has changed the row since Bob’s new snapshot. The correct result cost one aborted transaction and a few more statements.',
      },
    ],
    tradeoff: {
      title: 'Read committed loses the update. Snapshot isolation costs a retry.',
      sides: [
        {
          name: 'Read committed',
          chooseWhen: 'Your updates are atomic (likes = likes + 1), or lock the row with SELECT FOR UPDATE.',
          systems: 'The default in PostgreSQL and Oracle',
        },
        {
          name: 'Snapshot isolation',
          chooseWhen: 'The application computes the new value, and can retry the transaction.',
          systems: 'PostgreSQL’s repeatable read, but not MySQL’s',
        },
      ],
      rows: [(_, { details }) => count('Updates lost', details.lostUpdates!), abortsRow, statementsRow],
    },
  },
  ending: lostUpdateEnding(SCRIPT),
}
