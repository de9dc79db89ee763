// The options for backing up and restoring a database.

import { MS } from '../../kit/util/time.ts'
import { forKinds, numberOption } from './spec.ts'

const INTERVAL = { min: 100 * MS } as const
const RATE = { min: 1, max: 1_000_000 } as const

export const BACKUP_OPTIONS = forKinds(
  ['store'],
  [
    numberOption(
      'snapshotIntervalUs',
      'Snapshot interval',
      'time',
      'How often every row is copied to backup storage',
      {
        ...INTERVAL,
        default: 0,
        plan: { backup: 'snapshotIntervalUs' },
        zero: 'none',
        phrases: ['snapshot every #', 'no snapshots'],
      },
    ),
    numberOption(
      'archiveIntervalUs',
      'Log archive interval',
      'time',
      'How often new log entries are copied to backup storage, for point-in-time recovery',
      {
        ...INTERVAL,
        default: 0,
        plan: { backup: 'archiveIntervalUs' },
        zero: 'none',
        phrases: ['archive log every #', 'no log archive'],
      },
    ),
    numberOption('restoreRate', 'Restore rate', 'rate', 'Snapshot rows that a shard loads per second', {
      ...RATE,
      default: 200,
      plan: { backup: 'restoreRate' },
      needs: [{ snapshotIntervalUs: true }],
      phrases: ['restores #'],
    }),
    numberOption('replayRate', 'Replay rate', 'rate', 'Archived writes that a shard replays per second', {
      ...RATE,
      default: 100,
      plan: { backup: 'replayRate' },
      needs: [{ archiveIntervalUs: true }],
      phrases: ['replays #'],
    }),
  ],
)
