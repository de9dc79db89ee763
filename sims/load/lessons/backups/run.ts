// The design and timeline of the backup lesson, and the moments that its steps describe.

import { duration, MS, type NarratedMoment, type Plan, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { agentOn } from '../../measure/ledger/disasters.ts'
import { countLostWrites, measureRecovery } from '../../measure/ledger/restores.ts'
import type { Story } from '../../system.ts'
import { formatSpan } from '../../view/backups.ts'
import { plan } from '../measure.ts'

export const SERVERS = ['db-1', 'db-2', 'db-3']
export const STORAGE = 'db-backup'
export const FAILURE_MS = 7_820
export const RESTORE_MS = 8_820

export const DESIGN = `
  users: users [rate=10/s, writes=100%, keys=10000, arrivals=evenly-spaced]
  db: database [replication=sync, replicas=2, snapshot-interval=5s, restore-rate=50/s, replay-rate=20/s]
  users -> db`

export function configureBackups(name: string, options: Plan) {
  return plan('backups', 0, `${STORAGE} to ${name}`, [STORAGE], options)
}

export const ARCHIVE_LOG = configureBackups('archive the log', { archiveIntervalUs: S })

/** The captions quote times, which hold only on a fast and reliable network. */
export function isOnSchedule({
  settings: { latencyMinUs, latencyMaxUs, diskSyncUs, lossProbability },
}: Story): boolean {
  return Math.max(latencyMinUs, latencyMaxUs, diskSyncUs) <= 2 * MS && lossProbability === 0
}

/** Fills `{rows}` with the row count at this time. Null unless all three servers agree on it. */
export function rowsAt(story: Story, atMs: number) {
  const row = story.at(atMs * MS)
  const [rows, ...others] = SERVERS.map((id) => agentOn(story.node(id, row))?.table.rowCount)
  return rows === undefined || story.endUs < atMs * MS || others.some((count) => count !== rows)
    ? null
    : withFields({ row }, { rows })
}

/** The cost of the restore, shortly after its end: replicas apply it when the primary's next heartbeat arrives. */
export function restored(story: Story, afterMs = 150) {
  const [end, recovery] = [story.first('restoreEnds'), measureRecovery(story)]
  if (end === null || recovery === null) return null
  const row = story.at(end.atUs + afterMs * MS)
  const fields = {
    rpo: formatSpan(recovery.rpoUs),
    rto: formatSpan(recovery.rtoUs),
    lost: countLostWrites(story, 'db'),
  }
  return { row, fields }
}

/** A moment `afterMs` into the restore, with the rows to load and the writes to replay. */
export function restoring(story: Story, afterMs: number): NarratedMoment | null {
  const start = story.first('restoreStarts')
  if (start === null) return null
  const atUs = start.atUs + afterMs * MS
  return (story.first('restoreEnds')?.atUs ?? story.endUs) > atUs
    ? { row: story.at(atUs), fields: start.fields }
    : null
}

export const measureRpo = (story: Story) =>
  duration('Data loss window (RPO)', measureRecovery(story)?.rpoUs ?? null)
export const measureRto = (story: Story) =>
  duration('Recovery time (RTO)', measureRecovery(story)?.rtoUs ?? null)
