// A transfer commits between the two reads of a report. Every value that the report reads is committed, yet the total is wrong.

import { count, guaranteesHold, type Metric } from '../../../src/kit/index.ts'
import { replyOf } from '../outcome.ts'
import { isVisible } from '../protocol/store/mvcc.ts'
import type { Scenario, Story } from '../system.ts'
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
  takeTurns,
  topologyWith,
} from './script.ts'

const TOTAL = 1000

const readsChecking = after(start, 'alice', 1, 'SELECT checking: 500')
const withdraws = after(readsChecking, 'bob', 1, 'UPDATE savings -= 100: OK')
const deposits = only(
  (story) => story.follows('readsUncommitted'),
  after(withdraws, 'bob', 2, 'UPDATE checking += 100: OK'),
)
const bobCommits = after(deposits, 'bob', 3, 'COMMIT: OK')
const readsNew = only(
  (story) => runsAt(story, 'read-committed'),
  after(bobCommits, 'alice', 2, 'SELECT savings: 400'),
)
const reports900 = after(readsNew, 'alice', 3, 'COMMIT: OK')
const readsOld = after(bobCommits, 'alice', 2, 'SELECT savings: 500')
const reports1000 = after(readsOld, 'alice', 3, 'COMMIT: OK')

const listReads = ({ history }: Story) =>
  history
    .filter(({ client, f, outcome }) => client === 'alice' && f === 'select' && outcome === 'ok')
    .slice(0, 2)

function measureError(story: Story): Metric {
  const reads = listReads(story)
  const total = reads.reduce((sum, read) => sum + (replyOf(read)!.rows[0]?.[1] ?? 0), 0)
  return {
    ...count('Error in Alice’s total', reads.length < 2 ? null : Math.abs(TOTAL - total)),
    none: 'no total',
  }
}

const secondRead = (story: Story) => listReads(story)[1]?.completedRow ?? null

/** Versions that have been replaced, but that vacuum must keep for an open snapshot. */
function measureRetained(story: Story): Metric {
  const store = story.node('db', secondRead(story) ?? story.at(story.endUs), 'database').memory?.store
  const retained = store?.rows
    .flatMap(({ versions }) => versions)
    .filter((version) => version.xmax !== null && store.active.every(({ xid }) => xid !== version.xmax))
    .filter((version) =>
      store.active.some(({ xid, snapshot }) => snapshot && isVisible(version, snapshot, xid)),
    )
  return count('Old versions that vacuum must keep', retained?.length ?? 0)
}

export const readSkew: Scenario = {
  ...LESSON,
  id: 'isolation/read-skew',
  title: 'Can two correct reads give a wrong total?',
  blurb: 'A transfer commits in the middle of a report. MVCC can show the report one consistent snapshot.',
  question: 'Which row versions does a transaction see?',
  learnt:
    'Read committed takes a snapshot per statement, which allows read skew. Snapshot isolation takes one per transaction, and still blocks no writer.',
  topology: topologyWith(
    [
      ['checking', 500],
      ['savings', 500],
    ],
    { columns: ['account', 'balance'], spareKeys: ['travel', 'wedding'], showsLog: false },
  ),
  settings: { isolation: 'read-committed' },
  interventions: takeTurns(
    ['alice', BEGIN, { name: 'select', key: 'checking' }],
    [
      'bob',
      BEGIN,
      { name: 'update', key: 'savings', add: -100 },
      { name: 'update', key: 'checking', add: 100 },
    ],
    ['bob', COMMIT],
    ['alice', { name: 'select', key: 'savings' }],
    ['alice', COMMIT],
  ),
  beats: [
    {
      at: start,
      say: 'Two accounts hold 1,000 in total. Alice adds them up in one transaction.',
      about: ['db/checking: 500', 'db/savings: 500'],
    },
    { at: readsChecking, say: 'She reads 500 from checking.', about: 'alice/SELECT: 500' },
    {
      at: withdraws,
      say: 'Bob starts to move 100 out of savings. His transaction ID ends the old version (xmax) and starts a new one (xmin).',
      about: 'db/savings: 400',
    },
    {
      at: deposits,
      say: 'He adds the 100 to checking. Until he commits, only he can see the new versions.',
      about: 'db/checking: 600',
    },
    {
      at: bobCommits,
      say: 'Bob commits. The accounts now hold 600 and 400, which is still 1,000.',
      about: ['db/checking: 600', 'db/savings: 400'],
    },
    {
      at: readsNew,
      showsAnswer: true,
      say: 'At read committed, each statement takes a new snapshot, so Alice reads 400 from savings.',
      about: 'alice/SELECT: 400',
      why: 'Bob committed before this statement began, so it sees his changes. Alice’s earlier read is not repeated.',
    },
    {
      at: reports900,
      say: 'She reports 500 + 400 = 900, a total that never existed. This is read skew.',
      about: 'alice/COMMIT: read skew',
      why: 'One balance is from before the transfer, and the other from after it. The 100 that moved is counted in neither.',
    },
    ...inVariant(
      {
        at: readsOld,
        say: 'Alice keeps the snapshot of her first SELECT. It excludes Bob’s transaction, so she reads the old 500.',
        about: ['alice/SELECT: 500', 'db/savings: 500'],
        why: 'The database keeps a replaced version as long as an open snapshot can see it. That is why Bob did not have to wait for her.',
      },
      {
        at: reports1000,
        say: 'Her view was slightly out of date, but consistent, and no one had to wait.',
        about: 'alice/COMMIT: OK',
      },
    ),
  ],
  predict: {
    at: bobCommits,
    question: 'Alice reads savings next, in the same transaction at read committed. What is her total?',
    options: [
      {
        text: '1,000',
        feedback: 'That takes one snapshot for the whole transaction, which read committed does not keep.',
      },
      { text: '900', feedback: 'She reads checking before the transfer, and savings after it.' },
      {
        text: 'None, she gets an error',
        feedback: 'Both values are committed, which is all that read committed requires.',
      },
    ],
    answer: (story) => (readsNew(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now the same statements at snapshot isolation',
    change: { settings: { isolation: 'snapshot' } },
    claims: [
      guaranteesHold,
      { ...claim('She reports the correct total of 1,000', reports1000), about: 'alice/SELECT: 500' },
    ],
    tradeoff: {
      title: 'One snapshot gives a consistent total, but keeps old versions alive.',
      sides: [
        {
          name: 'Read committed',
          chooseWhen: 'Each statement stands alone, and should see the latest committed data.',
          systems: 'The default in PostgreSQL and Oracle',
        },
        {
          name: 'Snapshot isolation',
          chooseWhen: 'Several reads must agree: reports, backups, integrity checks.',
          systems: 'PostgreSQL’s repeatable read, pg_dump',
        },
      ],
      rows: [measureError, measureRetained, abortsRow],
      pictureAt: secondRead,
    },
  },
}
