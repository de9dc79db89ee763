// What the lessons on isolation say, checked against the row versions, locks and log of the database.

import type { Store } from '../../sims/isolation/protocol/store/mvcc.ts'
import type { Disk } from '../../sims/isolation/protocol/store/wal.ts'

import { always, type Fact, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

const storeOf = (m: Moment): Store => m.node('db').memory.store
const diskOf = (m: Moment): Disk => m.node('db').disk
const rowOf = (m: Moment, key: string) => storeOf(m).rows.find((row) => row.key === key)
const valuesOf = (m: Moment, key: string) => String(rowOf(m, key)?.versions.map(({ value }) => value))
const openOf = (m: Moment, client: string) => storeOf(m).active.find(({ session }) => session === client)
const holds = (m: Moment, client: string, key: string) => rowOf(m, key)?.lockedBy === openOf(m, client)!.xid
const noOneWaited = (m: Moment) => m.story.count('blocked', ({ row }) => row <= m.row) === 0

const committed = (m: Moment, client: string) =>
  m.operations.some((each) => each.client === client && each.f === 'commit' && each.outcome === 'ok')

/** The rows of the client's latest finished SELECT, as "key,value". */
function lastRead(m: Moment, client: string): string {
  const read = m.operations.findLast((each) => each.client === client && each.f === 'select' && each.result)
  return String((read!.result as { rows: unknown }).rows)
}

const reads =
  (client: string, rows: string): Fact =>
  (m) =>
    lastRead(m, client) === rows
const ranAt =
  (level: string): Fact =>
  (m) =>
    m.story.settings.isolation === level
const anomaly = (m: Moment, kind: string) => m.story.first('anomaly')?.fields.anomaly === kind
const abortedFor = (m: Moment, why: string) => m.story.first('aborted')?.fields.why === why
const startsWith =
  (rows: string): Fact =>
  (m) =>
    String(diskOf(m).checkpoint.rows) === rows
const hasOldDataFile = startsWith('checking,500,savings,500,travel,500')
const logOf = (m: Moment) =>
  diskOf(m)
    .wal.map(({ key }) => key ?? 'commit')
    .join(' ')
const FULL_LOG = 'travel checking savings commit'
const fsyncs = (m: Moment) =>
  Array.from({ length: m.row + 1 }, (_, row) => m.trace.kind(row)).filter((kind) => kind === 'synced').length

export const facts: Facts = {
  'isolation/lost-update': {
    steps: [
      startsWith('likes,10'),
      reads('alice', 'likes,10'),
      (m) => lastRead(m, 'bob') === 'likes,10' && noOneWaited(m),
      (m) => holds(m, 'alice', 'likes') && valuesOf(m, 'likes') === '10,11',
      (m) => storeOf(m).waiters[0]!.xid === openOf(m, 'bob')!.xid && holds(m, 'alice', 'likes'),
      (m) => committed(m, 'alice') && ranAt('read-committed')(m) && valuesOf(m, 'likes').endsWith('11,11'),
      required(
        (m) => committed(m, 'bob') && anomaly(m, 'lost update') && valuesOf(m, 'likes').endsWith('11'),
      ),
      (m) => committed(m, 'alice') && abortedFor(m, 'writeConflict'),
      reads('bob', 'likes,11'),
    ],
    question: ranAt('read-committed'),
    feedback: [
      (m) => storeOf(m).waiters[0]!.statement.value === 11,
      always,
      (m) => m.story.follows('noWriteConflictCheck'),
    ],
    takeaway: (m) => anomaly(m, 'lost update'),
    followUp: [
      (m) => holds(m, 'alice', 'likes') && holds(m, 'bob', 'shares'),
      (m) => storeOf(m).waiters[0]!.holder === openOf(m, 'bob')!.xid,
      (m) => abortedFor(m, 'deadlock') && m.told.node === 'bob',
      (m) =>
        committed(m, 'bob') && valuesOf(m, 'likes').endsWith('12') && valuesOf(m, 'shares').endsWith('2'),
    ],
    atEnd: { guaranteesHold },
  },
  'isolation/read-skew': {
    steps: [
      startsWith('checking,500,savings,500'),
      reads('alice', 'checking,500'),
      (m) => {
        const [old, next] = rowOf(m, 'savings')!.versions
        return old!.xmax === openOf(m, 'bob')!.xid && next!.xmin === old!.xmax && next!.value === 400
      },
      (m) => valuesOf(m, 'checking') === '500,600' && m.story.follows('readsUncommitted'),
      (m) =>
        committed(m, 'bob') &&
        valuesOf(m, 'checking').endsWith('600') &&
        valuesOf(m, 'savings').endsWith('400'),
      (m) => ranAt('read-committed')(m) && lastRead(m, 'alice') === 'savings,400',
      required((m) => anomaly(m, 'read skew')),
      (m) => committed(m, 'bob') && !ranAt('read-committed')(m) && lastRead(m, 'alice') === 'savings,500',
      (m) => noOneWaited(m) && !anomaly(m, 'read skew'),
    ],
    question: (m) => openOf(m, 'alice')?.level === 'read-committed',
    feedback: [always, (m) => committed(m, 'bob'), (m) => committed(m, 'bob')],
    takeaway: (m) => anomaly(m, 'read skew'),
    atEnd: { guaranteesHold },
  },
  'isolation/write-skew': {
    steps: [
      startsWith('08:00,60'),
      reads('alice', ''),
      reads('bob', ''),
      (m) => holds(m, 'alice', '10:00') && lastRead(m, 'bob') === '',
      (m) => valuesOf(m, '10:30') === '60' && noOneWaited(m),
      (m) => committed(m, 'alice') && lastRead(m, 'bob') === '',
      required((m) => committed(m, 'alice') && committed(m, 'bob') && anomaly(m, 'write skew')),
      (m) =>
        holds(m, 'bob', '10:30') &&
        openOf(m, 'bob')!.reads[0]!.lastKey === '11:30' &&
        storeOf(m).committed.some(
          ({ reads, writes }) => reads[0]?.lastKey === '11:00' && writes.includes('10:00'),
        ),
      (m) => abortedFor(m, 'dependencyCycle') && !committed(m, 'bob'),
      reads('bob', '10:00,60'),
    ],
    question: ranAt('snapshot'),
    feedback: [
      (m) => m.story.follows('noRangeLocks') && m.story.follows('noWriteConflictCheck'),
      (m) => m.story.count('aborted') === 0,
    ],
    takeaway: (m) => anomaly(m, 'write skew'),
    followUp: [
      (m) => lastRead(m, 'alice') === '08:00,60' && lastRead(m, 'bob') === '08:00,60',
      (m) => holds(m, 'alice', '10:00') && holds(m, 'bob', '14:00'),
      (m) => abortedFor(m, 'dependencyCycle') && m.told.node === 'bob',
      (m) => committed(m, 'bob') && valuesOf(m, '14:00') === '60',
    ],
    atEnd: { guaranteesHold },
  },
  'isolation/crash-recovery': {
    steps: [
      hasOldDataFile,
      (m) => logOf(m).startsWith('travel') && !committed(m, 'bob'),
      (m) => logOf(m) === 'travel checking savings' && fsyncs(m) === 0,
      (m) => logOf(m) === FULL_LOG && m.node('db').memory.flushing.length === 1,
      (m) => committed(m, 'alice') && fsyncs(m) === 1 && hasOldDataFile(m),
      (m) => !m.node('db').up && logOf(m) === FULL_LOG,
      (m) => valuesOf(m, 'checking') === '400' && valuesOf(m, 'travel') === '500',
      required(reads('alice', 'savings,600')),
      (m) => committed(m, 'alice') && fsyncs(m) === 0,
      (m) => !m.node('db').up && logOf(m) === '',
      (m) => committed(m, 'alice') && logOf(m) === '' && valuesOf(m, 'savings') === '500',
    ],
    question: (m) => logOf(m) === FULL_LOG,
    feedback: [(m) => m.story.follows('replaysUncommitted'), (m) => logOf(m) === FULL_LOG, hasOldDataFile],
    takeaway: (m) => valuesOf(m, 'savings') === '600' && valuesOf(m, 'travel') === '500',
    followUp: [
      (m) => fsyncs(m) === 1 && logOf(m) === FULL_LOG && !committed(m, 'alice'),
      (m) => m.story.count('recovered') === 1 && m.operations.at(-1)!.outcome === 'unknown',
      (m) => lastRead(m, 'alice') === 'savings,600',
    ],
    atEnd: { guaranteesHold },
  },
}
