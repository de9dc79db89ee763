// Two read-modify-write cycles on one row. The row lock serializes the two writes, but not the reads that precede the
// writes.

import { count, guaranteesHold } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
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

export const lostUpdate: Scenario = {
  ...LESSON,
  id: 'isolation/lost-update',
  title: 'Can a transaction lose an update?',
  blurb: 'Two transactions increment the same counter. Both commit, but only one increment counts.',
  question: 'Does BEGIN … COMMIT make a read-modify-write cycle safe?',
  learnt:
    'Read committed allows lost updates. Prevent them with an atomic UPDATE, with SELECT FOR UPDATE, or with snapshot isolation and retries.',
  topology: topologyWith([['likes', 10]], {
    columns: ['counter', 'value'],
    spareKeys: ['shares', 'views'],
    showsLog: false,
  }),
  settings: { isolation: 'read-committed' },
  interventions: takeTurns(
    ['alice', BEGIN, READ],
    ['bob', BEGIN, READ],
    ['alice', INCREMENT],
    ['bob', INCREMENT],
    ['alice', COMMIT],
    ['bob', COMMIT],
  ),
  beats: [
    { at: start, say: 'A post has 10 likes. Alice and Bob each add one, in separate transactions.' },
    { at: aliceReads, say: 'Alice begins a transaction and reads 10.' },
    { at: bobReads, say: 'Bob does the same. Reads block no one, so he also gets 10.' },
    {
      at: aliceWrites,
      say: 'Alice writes 11 and locks the row. With MVCC this adds a row version, and the old one stays.',
    },
    { at: bobWaits, say: 'Bob also computed 11. His UPDATE has to wait for Alice’s row lock.' },
    {
      at: bobOverwrites,
      say: 'Alice commits and releases the lock. At read committed, Bob’s UPDATE simply continues and overwrites her 11 with his 11.',
    },
    {
      at: bobCommits,
      showsAnswer: true,
      say: 'Bob commits too. Two likes were added, but the counter says 11: a lost update.',
    },
    ...inVariant(
      {
        at: both(aliceCommits, bobFails),
        say: 'Alice commits. The row has changed since Bob’s snapshot, so his UPDATE fails: the first updater wins.',
      },
      { at: bobRereads, say: 'Bob retries the whole transaction with a new snapshot, and now reads 11.' },
      { at: retryCommits, say: 'He writes 12 and commits.' },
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
    say: 'Now the same statements at snapshot isolation',
    change: { settings: { isolation: 'snapshot' } },
    claims: [guaranteesHold, claim('Both likes count', retryCommits)],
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
      rows: [
        { measure: (_, { details }) => count('Updates lost', details.lostUpdates!) },
        abortsRow,
        statementsRow,
      ],
    },
  },
  claims: [guaranteesHold, claim('Both commit 11', bobCommits)],
}
