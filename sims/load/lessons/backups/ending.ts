// The backup lesson's control, which varies how much log a restore replays, and its follow-up, which destroys the disks.

import type { Intervention } from '../../../../src/kit/index.ts'
import { MS } from '../../../../src/kit/index.ts'
import type { LessonEnding } from '../../../../src/kit/story/ending.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { LoadSystem } from '../../system.ts'
import {
  ARCHIVE_LOG,
  configureBackups,
  FAILURE_MS,
  measureRto,
  RESTORE_MS,
  restored,
  restoring,
  SERVERS,
} from './run.ts'

const REPLACE_DISKS = SERVERS.flatMap((node): Intervention[] => [
  { id: `wipe-${node}`, atUs: FAILURE_MS * MS, do: { kind: 'crash', node, loseDisk: true } },
  { id: `replace-${node}`, atUs: (RESTORE_MS - 10) * MS, do: { kind: 'restart', node } },
])

export const ending: LessonEnding<LoadSystem> = {
  control: {
    label: 'Snapshot interval',
    prompt:
      'With the log archived, do snapshots still matter? Change their interval and watch the recovery time.',
    options: [0.5, 1, 2, 4, 8].map((seconds) => ({
      label: `${seconds} s`,
      value: seconds,
      change: {
        add: [
          configureBackups(`a snapshot every ${seconds} s`, {
            snapshotIntervalUs: seconds * S,
            archiveIntervalUs: S,
          }),
        ],
      },
    })),
    measure: measureRto,
    result(story) {
      const { row, fields } = restored(story)!
      const { rows, writes } = story.first('restoreStarts')!.fields
      return {
        row,
        say: `The restore loads ${rows} rows and replays ${writes} writes. Recovery takes ${fields.rto}, and ${fields.lost} writes are lost.`,
        about: [`db-backup/archive: ${writes} writes`, `db-backup/restore: RTO ${fields.rto}`],
      }
    },
    replayFrom: (story) => story.intervention('delete')!,
  },
  question: 'Your database has two replicas. Why do you still need backups, and how would you set them up?',
  answer: [
    'Replicas protect against a failed server, but they copy a bad delete or a buggy migration as faithfully as any other write.',
    'I would take regular snapshots and archive the log to separate storage, so that I can recover to just before the mistake.',
    'The RPO sets how often I archive, the RTO limits how much I can load and replay, and regular test restores verify both.',
  ],
  followUp: {
    question: 'What if a fire destroys all three disks? Does the log archive still save every write?',
    change: { without: ['delete'], add: [ARCHIVE_LOG, ...REPLACE_DISKS] },
    steps: [
      {
        at: (story) => story.at((FAILURE_MS - 1) * MS),
        say: 'The log was last archived at 7 s. Newer writes exist only on the database servers.',
        about: 'db-backup/archive: to 7 s',
        why: 'Archiving runs in the background, once a second here. The database acknowledges a write without waiting for it.',
      },
      {
        at: (story) => story.intervention('wipe-db-3'),
        say: 'At 7.8 s, all three servers lose their disks, including the log entries that were not yet archived.',
        about: SERVERS.map((id) => `${id}: crashed`),
        why: 'A bad delete leaves the log intact, so archiving can catch up afterwards. A destroyed disk gives it no such chance.',
      },
      {
        at: (story) => restoring(story, 1_000),
        say: 'The servers restart with empty disks, and the operator starts a restore.',
        about: 'db-backup/restore: Restoring',
        why: 'The backup survived because it is stored elsewhere. A backup in the same building would have burned too.',
      },
      {
        at: restored,
        say: 'The replay ends where the archive does. The last {rpo} of data is gone: {lost} acknowledged writes.',
        about: 'db-backup/restore: RPO {rpo}',
        why: 'A restore can replay only what reached the archive. In the worst case, a whole archive interval is missing.',
      },
    ],
    answer:
      'No. You can lose up to one archive interval. To lose nothing, also replicate synchronously to another site.',
  },
}
