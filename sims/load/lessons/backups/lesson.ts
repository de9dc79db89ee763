// Lesson: a bad delete reaches every replica, and only a backup brings the data back. Seconds stand for hours.

import { count, MS, tell } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { storagePlan } from '../../model/backups/plan.ts'
import type { Scenario, Story } from '../../system.ts'
import { ending } from './ending.ts'
import {
  ARCHIVE_LOG,
  DESIGN,
  FAILURE_MS,
  isOnSchedule,
  measureRpo,
  measureRto,
  RESTORE_MS,
  restored,
  restoring,
  rowsAt,
  SERVERS,
  STORAGE,
} from './run.ts'

const END_US = 14 * S

const isArchived = (story: Story) => story.nodes.some((node) => storagePlan(node).archiveIntervalUs > 0)

/** The delete, unless a change to the run has disturbed the timeline. */
const deletion = (story: Story) => (isOnSchedule(story) ? story.intervention('delete') : null)

function emptied(story: Story) {
  const moment = rowsAt(story, RESTORE_MS - 10)
  return deletion(story) !== null && moment?.fields.rows === 0 ? moment : null
}

function wentOffline(story: Story) {
  const [moment, offline] = [emptied(story) && restoring(story, 500), story.last('goesOffline')]
  return moment && offline && { ...moment, row: offline.row }
}

function restoredWithLoss(story: Story) {
  const moment = emptied(story) && restored(story, 260)
  return !isArchived(story) && moment?.fields.lost ? moment : null
}

export const backups: Scenario = withDesign(DESIGN, {
  id: 'load/backups',
  sim: 'load',
  title: 'Is replication a backup?',
  blurb: 'Someone drops a table on a database with two replicas. Restore it, and count the cost.',
  question: 'Three servers hold every row. What is left after a bad delete?',
  learnt:
    'Replication copies mistakes too, so you need backups. Their age determines the data you lose (RPO); noticing and restoring determine the downtime (RTO).',
  minutes: 4,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [
    tell('delete', FAILURE_MS, 'db-1', { name: 'dropTable' }),
    tell('restore', RESTORE_MS, STORAGE, { name: 'restore' }),
  ],
  durationUs: END_US,
  opensAt: (story) => story.at(2_990 * MS),
  press: { label: 'Run the traffic', does: 'next' },
  beats: [
    {
      at: (story) => story.at(2_990 * MS),
      say: 'A shop adds or updates ten orders a second. Its database copies each write to two replicas before acknowledging it.',
      about: SERVERS.map((id) => `${id}: rows`),
      why: 'With synchronous replication, every acknowledged order is on three disks. The failover manager, M, promotes a replica if the primary fails.',
    },
    {
      at: (story) => story.first('snapshots', ({ atUs }) => atUs < 5_050 * MS, 5 * S),
      say: 'Every 5 s, a snapshot copies the whole table to separate storage. This one holds {rows} rows.',
      about: 'db-backup/snapshot: {rows} rows',
      why: 'Copying every row is expensive, so production databases often do it only once a day. Seconds here stand for hours.',
    },
    {
      at: deletion,
      say: 'At 7.8 s, an engineer mistakes production for a test database and sends DROP TABLE to the primary.',
      about: ['db-1', 'db: DROP TABLE'],
      why: 'DROP TABLE deletes a table with all its rows. The statement is valid and authorized, so the primary accepts it.',
    },
    {
      at: emptied,
      say: 'The delete replicates like any other write. All three servers have 0 rows, and requests fail.',
      about: SERVERS.map((id) => `${id}: 0 rows`),
      why: 'A replica applies everything in the primary’s log, and cannot tell a mistake from an intended change. A failover would only promote another empty server.',
      showsAnswer: true,
    },
    {
      at: wentOffline,
      say: 'The snapshot is untouched. An operator starts a restore, and the database stays offline while {rows} rows load.',
      about: ['db-backup/snapshot: {rows} rows', 'db-backup/restore: loading the snapshot'],
      why: 'Later writes never change a snapshot, which is what makes it a backup. Loading it takes time in proportion to its size.',
    },
    {
      at: (story) => (isArchived(story) ? emptied(story) && restoring(story, 1_700) : null),
      say: 'After the snapshot, the restore replays {writes} archived writes and stops just before the delete. This is point-in-time recovery.',
      about: ['db-backup/archive: {writes} writes', 'db-backup/restore: replaying the log'],
      why: 'The log records every write in order. Replaying it on top of a snapshot rebuilds the table as it was at a later moment.',
      isForChangedRuns: true,
    },
    {
      at: (story) => emptied(story) && restored(story),
      say: 'The table is back {rto} after the delete. The recovery time objective (RTO) is your limit for this downtime.',
      about: 'db-backup/restore: RTO {rto}',
      why: 'The clock starts at the failure, not at the restore. Here the operator took one second to react, and the restore took the rest.',
    },
    {
      at: restoredWithLoss,
      say: 'The {lost} writes from the {rpo} between snapshot and delete are lost. The recovery point objective (RPO) is your limit for this window.',
      about: ['db-backup/restore: RPO {rpo}', 'db: {lost} acknowledged writes lost'],
      why: 'Those writes were acknowledged, but no backup contains them. With snapshots alone, you can lose up to a whole snapshot interval.',
    },
  ],
  predict: {
    at: deletion,
    question: 'A second from now, which database servers still have the orders?',
    options: [
      {
        text: 'Both replicas',
        feedback: 'Replicas apply every change that the primary logs, including this one.',
      },
      { text: 'All three', feedback: 'The database has no way to know that the statement is a mistake.' },
      { text: 'None', feedback: 'Replication keeps the copies identical, even when that means empty.' },
    ],
    answer: (story) => (emptied(story) === null ? null : 2),
  },
  contrast: {
    say: 'This time, the database also archives its log of writes every second',
    about: 'db-backup/archive',
    why: 'The database already logs each write for replication. Copying only the new entries is much cheaper than another snapshot.',
    change: { add: [ARCHIVE_LOG] },
    claims: [
      {
        text: 'No acknowledged write is lost, but replaying the log made the outage longer',
        holds: (story) => story.endUs >= END_US && restored(story)?.fields.lost === 0,
        about: 'db-backup/restore: 0 writes lost',
        why: 'The delete removed the table but not the log, so every earlier write reached the archive. Each write since the snapshot then had to be applied again.',
      },
    ],
    tradeoff: {
      title: 'Archiving the log saves recent writes, but replaying them takes time.',
      sides: [
        {
          name: 'Snapshots only',
          chooseWhen: 'You can rebuild recent data, or afford to lose it.',
          systems: 'A nightly pg_dump, Redis RDB files',
        },
        {
          name: 'Snapshots and log',
          chooseWhen: 'Every write matters, as with orders or payments.',
          systems: 'PostgreSQL WAL archiving, MySQL binary logs',
        },
      ],
      rows: [(_, { lostWrites }) => count('Acknowledged writes lost', lostWrites), measureRpo, measureRto],
      pictureAt: (story) => story.at(END_US),
    },
  },
  ending,
})
