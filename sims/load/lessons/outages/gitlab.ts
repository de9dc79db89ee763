// GitLab, January 2017: both database servers are wiped, and the newest backup is six hours old. Seconds stand for hours.

import { clientRows, type Intervention, MS, outageLesson, restart, tell } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import { measureRecovery } from '../../measure/ledger/restores.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { configureBackups, measureRpo, measureRto, restored, restoring, STORAGE } from '../backups/run.ts'

const DESIGN = `
  users: users [rate=10/s, arrivals=even, keys=10000, writes=100%]
  db: database "PostgreSQL" [replication=async, replicas=1, snapshot-interval=7s, restore-rate=50/s]
  users -> db`
const DELETE_MS = 13_450

const wipe = (node: string, atMs: number): Intervention => ({
  id: `wipe-${node}`,
  atUs: atMs * MS,
  do: { kind: 'crash', node, loseDisk: true },
})
const recover = (atMs: number) => [
  ...['db-1', 'db-2'].map((node) => restart(`restart-${node}-${atMs}`, atMs - 10, node)),
  tell(`restore-${atMs}`, atMs, STORAGE, { name: 'restore' }),
]
const RECOVERY = recover(DELETE_MS + 1_000)
const rpoUs = (story: Story) => measureRecovery(story)?.rpoUs ?? Number.NaN

export const outageGitlab = withDesign(
  DESIGN,
  outageLesson<LoadSystem>({
    id: 'load/outage-gitlab-2017',
    title: 'GitLab, 2017: where are the backups?',
    blurb: 'While the replica is being rebuilt, the primary’s data is deleted by mistake.',
    learnt:
      'You lose everything since the last backup that really restores. Back up often, alert on missing backups, and test restores.',
    report: 'about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31',
    limits:
      'Seconds stand for hours, except that the 18-hour restore is shortened. Only the snapshot that worked is modeled, as a scheduled one.',
    settings: {},
    rules: [],
    interventions: [wipe('db-2', DELETE_MS - 500), wipe('db-1', DELETE_MS), ...RECOVERY],
    durationUs: 20 * S,
    opensUs: (DELETE_MS - 600) * MS,
    symptoms: {
      say: 'January 2017: GitLab.com is down for 18 hours, and six hours of database changes are gone for good. We start just before.',
      about: ['db-1', 'db-2'],
      why: 'GitLab ran one PostgreSQL primary and one standby replica. It also believed that it had daily backups.',
    },
    question: 'Someone is about to delete the primary’s data by mistake. What would limit the loss?',
    fails: (story) => rpoUs(story) > 6 * S && Number(restored(story)?.fields.lost) > 50,
    steps: [
      {
        at: (story) => story.intervention('wipe-db-2'),
        say: 'An engineer wipes the replica, to rebuild it from the primary.',
        about: 'db-2: crashed',
        why: 'Under heavy load, the real replica had fallen too far behind to catch up. Until it is rebuilt, the primary has the only current copy.',
      },
      {
        at: (story) => story.intervention('wipe-db-1'),
        say: 'The rebuild seems stuck, so the wipe is repeated, but on the primary. Both copies are gone.',
        about: ['db-1: crashed', 'db-2: crashed'],
        why: 'The two host names differed by one character. The command was stopped within seconds, after about 300 GB had been deleted.',
      },
      {
        at: (story) => restoring(story, 900),
        say: 'The restore has to use a snapshot that is over six seconds old. At GitLab, the daily dumps had been failing unnoticed.',
        about: ['db-backup/snapshot: {rows} rows', 'db-backup/restore: Restoring'],
        why: 'The dump tool had the wrong version, and its failure emails were rejected. What remained was a snapshot that someone had taken for staging six hours earlier.',
      },
      {
        at: restored,
        say: 'The database is back, without the last {rpo} of data: {lost} acknowledged writes.',
        about: 'db-backup/restore: RPO {rpo}',
        why: 'A snapshot has nothing that was written after it. GitLab lost about 5,000 projects, 5,000 comments and 700 accounts.',
      },
    ],
    fix: {
      label: 'Take snapshots every hour',
      change: { add: [configureBackups('a snapshot every second', { snapshotIntervalUs: S })] },
      feedback: 'This was on GitLab’s list. The age of the newest usable backup sets the loss.',
      intro: {
        say: 'One of GitLab’s fixes: a snapshot every hour, which is every second here',
        about: 'db-backup/snapshot',
        why: 'Its list also had backup monitoring, automated restore tests and an owner for data durability. Those make sure that the snapshots exist.',
      },
      step: {
        at: (story) => restoring(story, 900),
        say: 'After the same mistake, the restore loads a snapshot from less than a second before it.',
        about: 'db-backup/snapshot: {rows} rows',
        why: 'GitLab chose not to focus on forbidding dangerous commands. There are too many other ways to lose a disk.',
      },
      result: {
        say: 'Only the writes since that snapshot are lost',
        about: 'db-backup/restore: RPO',
        why: 'The snapshot interval is now the worst case. The restore takes a little longer, because there is more to load.',
      },
      works: (story) => rpoUs(story) < S && restored(story) !== null,
    },
    alternatives: [
      {
        label: 'Restore from faster disks',
        change: { add: [configureBackups('restore faster', { restoreRate: 500 })] },
        feedback: 'That shortens the outage, but restores the same old snapshot.',
      },
      {
        label: 'Page someone sooner',
        change: { without: RECOVERY.map(({ id }) => id), add: recover(DELETE_MS + 400) },
        feedback: 'The mistake was noticed within seconds. By then the data was gone.',
      },
    ],
    conclusion: 'The same mistake loses minutes of data instead of hours.',
    rows: [measureRpo, clientRows.lostWrites, measureRto],
    summary: {
      say: (story) =>
        `Recovery takes ${restored(story)!.fields.rto}, and ${restored(story)!.fields.lost} writes are lost.`,
      about: 'db-backup/restore: RPO',
    },
    interview: {
      question: 'How do you know that your backups work?',
      answer: [
        'I restore one automatically on a schedule, and check both its contents and how long it took.',
        'I alert on the age of the last good backup, because a failing job may report nothing.',
        'And one team owns the recovery targets, so that somebody notices when we miss them.',
      ],
      followUp: {
        question: 'GitLab also looked into archiving the write-ahead log. What would that have saved?',
        change: { add: [configureBackups('archive the log', { archiveIntervalUs: 200 * MS })] },
        steps: [
          {
            at: restored,
            say: 'The restore loads the old snapshot and replays the archived log. Only the last {rpo} is missing.',
            about: 'db-backup/restore: RPO {rpo}',
            why: 'Log segments are small, so they can be copied far more often than snapshots. A lagging replica can also catch up from them.',
          },
        ],
        answer:
          'Nearly everything, even with the old snapshot. The replica would not have needed a rebuild either.',
      },
    },
  }),
)
