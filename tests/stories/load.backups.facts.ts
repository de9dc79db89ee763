// What the backup lesson says, step by step.

import { always, type Fact, type Facts, type Moment, required } from './facts.ts'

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

export const facts: Facts = {
  'load/backups': {
    steps: [
      (m) =>
        m.node('users').plan.rate === 10 &&
        JSON.stringify(m.node('db-1').plan.shard).includes('"acks":"all"'),
      (m) =>
        m.node('db-backup').plan.snapshotIntervalUs === 5 * S &&
        Object.keys(backupOf(m).base.rows).length === saidNumber(m, 'rows'),
      (m) => Math.round(m.atUs / 100_000) === 78 && m.node('db-1').disk.log.at(-1).key === '$table',
      required(
        (m) =>
          tablesOf(m).every(({ rows }) => Object.keys(rows).length === 0) &&
          m.node('users').memory.failed > 0,
      ),
      (m) => isOffline(m) && backupOf(m).rowCount === saidNumber(m, 'rows'),
      (m) => isOffline(m) && countCommits(m, backupOf(m).snapshotUs) === saidNumber(m, 'writes'),
      (m) => isSpan(m, 'rto', m.story.first('loadsBackup')!.atUs - m.story.first('dropsTable')!.atUs),
      required(losesSince(5)),
    ],
    question: (m) => tablesOf(m).every(({ rowCount }) => rowCount > 0),
    feedback: [allDrop, always, allDrop],
    takeaway: allDrop,
    followUp: [
      (m) => Math.round(backupOf(m).asOfUs / 100_000) === 70 && countCommits(m, 7 * S) > 0,
      (m) => SERVERS.every((id) => m.node(id).disk.log.length === 0),
      isOffline,
      losesSince(7),
    ],
  },
}
