// What the backup lesson says, sentence by sentence.

import { always, type Fact, type Facts, type Moment } from './facts.ts'

const S = 1_000_000
const SERVERS = ['db-1', 'db-2', 'db-3']

const backupOf = (m: Moment) => m.node('db-backup').disk.backups['db-1']
const tablesOf = (m: Moment) => SERVERS.map((id) => m.node(id).memory?.backup.table)
const saidNumber = (m: Moment, field: string) => Number.parseFloat(String(m.told.fields![field]))
const isSpan = (m: Moment, field: string, us: number) => Math.abs(saidNumber(m, field) - us / S) < 0.06
const countCommits = (m: Moment, fromUs: number) =>
  m.story.count('commits', ({ atUs }) => atUs > fromUs && atUs < 8 * S)
const isOffline: Fact = (m) => tablesOf(m).every((table) => table?.marker.status === 'restoring')
const allDrop: Fact = (m) => SERVERS.every((id) => m.story.first('dropsTable', ({ node }) => node === id))
const losesSince = (second: number) => (m: Moment) =>
  saidNumber(m, 'lost') === countCommits(m, second * S) && isSpan(m, 'rpo', (7.82 - second) * S)

export const facts: Readonly<Record<string, Facts>> = {
  'load/backups': {
    'Run the traffic': always,
    'A shop adds or updates ten orders a second. Its database copies each write to two replicas before acknowledging it.':
      (m) =>
        m.node('users').plan.rate === 10 &&
        JSON.stringify(m.node('db-1').plan.shard).includes('"acks":"all"'),
    'Every 5 s, a snapshot copies the whole table to separate storage. This one holds {rows} rows.': (m) =>
      m.node('db-backup').plan.snapshotIntervalUs === 5 * S &&
      Object.keys(backupOf(m).base.rows).length === saidNumber(m, 'rows'),
    'At 7.8 s, an engineer mistakes production for a test database and sends DROP TABLE to the primary.': (
      m,
    ) => Math.round(m.atUs / 100_000) === 78 && m.node('db-1').disk.log.at(-1).key === '$table',
    'The delete replicates like any other write. All three servers have 0 rows, and requests fail.': (m) =>
      tablesOf(m).every(({ rows }) => Object.keys(rows).length === 0) && m.node('users').memory.failed > 0,
    'The snapshot is untouched. An operator starts a restore, and the database stays offline while {rows} rows load.':
      (m) => isOffline(m) && backupOf(m).rowCount === saidNumber(m, 'rows'),
    'After the snapshot, the restore replays {writes} archived writes and stops just before the delete. This is point-in-time recovery.':
      (m) => isOffline(m) && countCommits(m, backupOf(m).snapshotUs) === saidNumber(m, 'writes'),
    'The table is back {rto} after the delete. The recovery time objective (RTO) is your limit for this downtime.':
      (m) => isSpan(m, 'rto', m.story.first('loadsBackup')!.atUs - m.story.first('dropsTable')!.atUs),
    'The {lost} writes from the {rpo} between snapshot and delete are lost. The recovery point objective (RPO) is your limit for this window.':
      losesSince(5),
    'Replication copies mistakes too, so you need backups. Their age determines the data you lose (RPO); noticing and restoring determine the downtime (RTO).':
      allDrop,
    'A second from now, which database servers still have the orders?': (m) =>
      tablesOf(m).every(({ rowCount }) => rowCount > 0),
    'Replicas apply every change that the primary logs, including this one.': allDrop,
    'The database has no way to know that the statement is a mistake.': always,
    'Replication keeps the copies identical, even when that means empty.': allDrop,
    'The log was last archived at 7 s. Newer writes exist only on the database servers.': (m) =>
      Math.round(backupOf(m).asOfUs / 100_000) === 70 && countCommits(m, 7 * S) > 0,
    'At 7.8 s, all three servers lose their disks, including the log entries that were not yet archived.': (
      m,
    ) => SERVERS.every((id) => m.node(id).disk.log.length === 0),
    'The servers restart with empty disks, and the operator starts a restore.': isOffline,
    'The replay ends where the archive does. The last {rpo} of data is gone: {lost} acknowledged writes.':
      losesSince(7),
  },
}
