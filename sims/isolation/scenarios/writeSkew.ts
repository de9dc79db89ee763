// Two clients each check that a room is free and then book it. The clients insert different rows, so only a range lock
// can detect the conflict.

import { count, guaranteesHold } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import {
  abortsRow,
  after,
  BEGIN,
  COMMIT,
  claim,
  inVariant,
  LESSON,
  only,
  runsAt,
  start,
  statementsRow,
  takeTurns,
  topologyWith,
} from './script.ts'
import { writeSkewEnding } from './writeSkewEnding.ts'

const aliceChecks = after(start, 'alice', 1, 'SELECT 09:00..11:00: no rows')
const bobChecks = after(aliceChecks, 'bob', 1, 'SELECT 09:30..11:30: no rows')
const aliceBooks = after(bobChecks, 'alice', 2, 'INSERT 10:00 = 60: OK')
const bobBooks = after(aliceBooks, 'bob', 2, 'INSERT 10:30 = 60: OK')
const aliceCommits = only(
  (story) => story.follows('readsUncommitted'),
  after(bobBooks, 'alice', 3, 'COMMIT: OK'),
)
const bobCommits = only((story) => runsAt(story, 'snapshot'), after(aliceCommits, 'bob', 3, 'COMMIT: OK'))

const bobFails = after(aliceCommits, 'bob', 3, 'COMMIT: serialization failure, retrying')
const bobRechecks = after(bobFails, 'bob', 4, 'SELECT 09:30..11:30: 10:00=60')
const bobGivesUp = after(bobRechecks, 'bob', 5, 'COMMIT: OK')

const book = (key: string) => ({ name: 'insert', key, value: 60, ifEmpty: true })

const SCRIPT = takeTurns(
  ['alice', BEGIN, { name: 'select', from: '09:00', to: '11:00' }],
  ['bob', BEGIN, { name: 'select', from: '09:30', to: '11:30' }],
  ['alice', book('10:00')],
  ['bob', book('10:30')],
  ['alice', COMMIT],
  ['bob', COMMIT],
)

export const writeSkew: Scenario = {
  ...LESSON,
  id: 'isolation/write-skew',
  title: 'Can snapshot isolation double-book a room?',
  blurb: 'Write skew and phantoms: two transactions check the same range, then insert different rows.',
  question: 'How do you lock a row that does not exist yet?',
  learnt:
    'Snapshot isolation only detects writes to the same row, so it allows write skew: two transactions pass the same check, then write different rows.',
  topology: topologyWith([['08:00', 60]], {
    columns: ['booking', 'minutes'],
    spareKeys: ['10:00', '10:30'],
    showsLog: false,
  }),
  settings: { isolation: 'snapshot' },
  interventions: SCRIPT,
  beats: [
    {
      at: start,
      say: 'Alice and Bob each want the meeting room for an hour. Bookings must not overlap, and so far only 08:00 is taken.',
      about: ['db/08:00: 60', 'db'],
      why: 'The database does not know this rule. The application enforces it by checking for a conflicting booking before it inserts one.',
    },
    {
      at: aliceChecks,
      say: 'Alice wants 10:00. She looks for bookings that start within an hour of it, and finds none.',
      about: 'alice/SELECT: no rows',
      why: 'Every booking lasts 60 minutes, so only one that starts in this range can overlap hers. Her decision depends on the range staying empty.',
    },
    {
      at: bobChecks,
      say: 'Bob wants 10:30. His range is empty too, so there is no row that he could lock.',
      about: 'bob/SELECT: no rows',
      why: 'In PostgreSQL, SELECT FOR UPDATE locks only the rows that a query returns, and this query returns none. MySQL’s InnoDB differs: at repeatable read it also locks the gaps between rows.',
    },
    {
      at: aliceBooks,
      say: 'Alice inserts her booking. It is a phantom: a new row in a range that Bob has already read.',
      about: ['db/10:00', 'bob/SELECT: no rows'],
      why: '10:00 lies between 09:30 and 11:30, so it would change the answer to Bob’s query. His snapshot does not include it.',
    },
    {
      at: bobBooks,
      say: 'Bob inserts his. It is a different row, so he does not have to wait.',
      about: ['bob/INSERT: OK', 'db/10:00/lock', 'db/10:30/lock'],
      why: 'Row locks conflict only on the same key. To the database, 10:00 and 10:30 are unrelated.',
    },
    {
      at: aliceCommits,
      say: 'Alice commits. Bob’s check is now out of date.',
      about: ['alice/COMMIT: OK', 'bob/SELECT: no rows'],
      why: 'The room is now taken until 11:00. Bob’s application has already made its decision, and does not check again.',
    },
    {
      at: bobCommits,
      showsAnswer: true,
      say: 'Bob commits too, and the room is double-booked from 10:30 to 11:00. Each write invalidated the other’s check: write skew.',
      about: ['bob/COMMIT: write skew', 'db/10:00', 'db/10:30'],
      why: 'Snapshot isolation caught the lost update because both transactions wrote the same row. Here the conflict is between one’s read and the other’s write, which it does not track.',
    },
    ...inVariant(
      {
        at: (story) =>
          bobFails(story) === null
            ? null
            : (story.first('sends', ({ node, row }) => node === 'bob' && row > aliceCommits(story)!)?.row ??
              null),
        say: 'Both check and insert as before. This time the database tracks the ranges read, and each new row falls in the other’s range.',
        about: ['db/ranges: 09:00..11:00 T102 09:30..11:30', 'db/10:00', 'db/10:30'],
        why: 'These records are called predicate locks, although they block no one. Alice’s outlives her commit, because Bob’s overlapping transaction is still open.',
        source: 'Cahill, Röhm and Fekete, “Serializable Isolation for Snapshot Databases” (2008)',
      },
      {
        at: bobFails,
        say: 'Each missed the other’s booking, so they cannot both commit. Alice was first, and Bob’s COMMIT fails.',
        about: ['bob/COMMIT: serialization failure', 'alice/COMMIT: OK'],
        why: 'Alice missed Bob’s row, so she must come first, but Bob missed hers, so he must too. No serial order fits, and one of them has to abort.',
      },
      {
        at: bobRechecks,
        say: 'Bob retries with a new snapshot, and this time finds Alice’s booking.',
        about: ['bob/SELECT: 10:00', 'db/10:00'],
        why: 'The new snapshot was taken after Alice committed. The application’s own check now works as intended.',
      },
    ),
  ],
  predict: {
    at: aliceCommits,
    question: 'Bob commits next, at snapshot isolation. What does the database do?',
    options: [
      {
        text: 'It aborts his transaction',
        feedback: 'Only serializable would. Here a conflict takes two writes to the same row.',
      },
      {
        text: 'It commits his transaction',
        feedback: 'They wrote different rows, so the database sees no conflict.',
      },
    ],
    answer: (story) => (bobCommits(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now with serializable snapshot isolation (SSI): the result must match running the transactions one at a time',
    about: 'db: serializable',
    why: 'SSI still reads from snapshots, but also records which ranges each transaction read. It uses them to detect conflicts, without blocking anyone.',
    change: { settings: { isolation: 'serializable' } },
    claims: [
      guaranteesHold,
      {
        ...claim(
          'He inserts nothing, exactly as if Alice had run first. The room is booked only once',
          bobGivesUp,
        ),
        about: ['bob/COMMIT: OK', 'db/10:00'],
        why: 'If every transaction is serializable, code that is correct when it runs alone stays correct under concurrency. In return, the application must be ready to retry any transaction.',
      },
    ],
    tradeoff: {
      title: 'Snapshot isolation allows write skew. Serializable aborts one side.',
      sides: [
        {
          name: 'Snapshot isolation',
          chooseWhen: 'Constraints or explicit locks enforce every rule that spans several rows.',
          systems: 'PostgreSQL’s repeatable read, Oracle’s serializable',
        },
        {
          name: 'Serializable (SSI)',
          chooseWhen: 'The application checks rules across rows, and can retry any transaction.',
          systems: 'PostgreSQL’s serializable',
        },
      ],
      rows: [
        ({ truth }) =>
          count(
            'Double bookings',
            Math.max(0, truth.table.filter(([key]) => key.startsWith('10:')).length - 1),
          ),
        abortsRow,
        statementsRow,
      ],
    },
  },
  ending: writeSkewEnding(SCRIPT),
}
