// The options for backing up and restoring a database.

import { MS } from '../../kit/util/time.ts'
import { forKinds, numberOption } from './spec.ts'

const INTERVAL = { since: 3, min: 100 * MS } as const
const RATE = { since: 3, min: 1, max: 1_000_000 } as const

export const BACKUP_OPTIONS = forKinds(
  ['store'],
  [
    numberOption(
      'snapshotIntervalUs',
      'Snapshot interval',
      'time',
      'snapshot every #',
      'How often every row is copied to backup storage',
      { ...INTERVAL, zero: ['none', 'no snapshots'] },
    ),
    numberOption(
      'archiveIntervalUs',
      'Log archive interval',
      'time',
      'archive log every #',
      'How often new log entries are copied to backup storage, for point-in-time recovery',
      { ...INTERVAL, zero: ['none', 'no log archive'] },
    ),
    numberOption(
      'restoreRate',
      'Restore rate',
      'rate',
      'restores #',
      'Snapshot rows that a shard loads per second',
      RATE,
    ),
    numberOption(
      'replayRate',
      'Replay rate',
      'rate',
      'replays #',
      'Archived writes that a shard replays per second',
      RATE,
    ),
  ],
)

export const BACKUP_DEFAULTS = {
  snapshotIntervalUs: 0,
  archiveIntervalUs: 0,
  restoreRate: 200,
  replayRate: 100,
}
