// The guarantees of each isolation level. Each guarantee depends on a rule, which can be disabled to break the
// guarantee.

import { defineGuarantees, defineRules } from '../../src/kit/index.ts'
import { LEVEL_NAMES } from './protocol/sql.ts'
import type { IsolationSettings } from './settings.ts'

const BERENSON = 'Berenson et al. 1995'
const PORTS = 'Ports and Grittner 2012'
const GRAY = 'Gray and Reuter 1993'

export const invariants = defineGuarantees([
  {
    id: 'committedReads',
    title: 'Reads see only the committed data of their snapshot',
    formal: 'No dirty reads',
    paper: BERENSON,
    fields: ['xid', 'found', 'expected'],
    broken: 'T{xid} read {found}, but its snapshot has {expected}',
  },
  {
    id: 'snapshotIsolation',
    title: 'No lost update or read skew',
    formal: 'Snapshot isolation',
    paper: BERENSON,
    fields: ['xid', 'anomaly', 'other'],
    broken: 'T{xid} committed although it missed a write of T{other}: {anomaly}',
    unless: (settings: IsolationSettings) =>
      settings.isolation === 'read-committed'
        ? 'read committed takes a new snapshot for each statement'
        : null,
  },
  {
    id: 'serializable',
    title: 'Committed transactions have a serial order',
    formal: 'Serializability',
    paper: PORTS,
    fields: ['xid', 'anomaly', 'other'],
    broken: 'T{xid} and T{other} committed, but no serial order explains their reads: {anomaly}',
    unless(settings: IsolationSettings) {
      const { isolation } = settings
      return isolation === 'serializable' ? null : `${LEVEL_NAMES[isolation]} does not track reads`
    },
  },
  {
    id: 'durability',
    title: 'No acknowledged commit is lost',
    formal: 'Durability',
    paper: GRAY,
    fields: ['xid'],
    broken: 'The commit of T{xid} was acknowledged, but did not survive the crash',
    unless: (settings: IsolationSettings) =>
      settings.synchronousCommit ? null : 'asynchronous commit replies before the fsync',
    prevents: ['lostWrites'],
  },
  {
    id: 'atomicRecovery',
    title: 'Recovery restores only committed transactions',
    formal: 'Atomicity',
    paper: GRAY,
    fields: ['found', 'expected'],
    broken: 'Recovery produced {found}, but the committed transactions left {expected}',
  },
  {
    id: 'noDeadlock',
    title: 'Every deadlock is broken',
    formal: 'Deadlock freedom',
    paper: GRAY,
    fields: ['xid', 'holder'],
    broken: 'T{xid} and T{holder} are in a deadlock, and no transaction was aborted',
  },
])

export const rules = defineRules([
  {
    id: 'readsUncommitted',
    title: 'Reads ignore their snapshot',
    help: 'SELECT returns the newest version, even if it is uncommitted. This is read uncommitted.',
    breaks: 'committedReads',
    paper: BERENSON,
  },
  {
    id: 'noWriteConflictCheck',
    title: 'Skips the first-updater-wins check',
    help: 'A transaction may overwrite a row that has changed since its snapshot.',
    breaks: 'snapshotIsolation',
    paper: BERENSON,
  },
  {
    id: 'noRangeLocks',
    title: 'Tracks the rows that were read, but not ranges',
    help: 'Serializable transactions miss phantoms: rows inserted into a range that they read.',
    breaks: 'serializable',
    paper: PORTS,
  },
  {
    id: 'commitsBeforeFlush',
    title: 'Acknowledges a synchronous commit before the fsync',
    help: 'A crash can take back a commit that was promised to be durable.',
    breaks: 'durability',
    paper: GRAY,
  },
  {
    id: 'replaysUncommitted',
    title: 'Recovery replays the whole log',
    help: 'It does not look for commit records, so half of a transaction can survive a crash.',
    breaks: 'atomicRecovery',
    paper: GRAY,
  },
  {
    id: 'noDeadlockDetection',
    title: 'Does not detect deadlocks',
    help: 'Transactions that wait for each other’s row locks stay blocked.',
    breaks: 'noDeadlock',
    paper: GRAY,
  },
])
