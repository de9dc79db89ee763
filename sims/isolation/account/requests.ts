// Explains failed statements, commits with an unknown outcome, lost commits and isolation anomalies.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  hasDiskWipe,
  hasFault,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import type { Write } from '../observer/anomalies.ts'
import { replyOf } from '../outcome.ts'
import { statementOf } from '../protocol/client.ts'
import { isWrite, type SqlError } from '../protocol/sql.ts'
import type { System } from '../system.ts'
import { explainOverlap } from './overlap.ts'

type View = AccountView<System>

export const ABORTS: Readonly<Partial<Record<SqlError, string>>> = {
  writeConflict: 'hit a serialization failure: the row had changed since its snapshot',
  dependencyCycle: 'hit a serialization failure: its read-write conflicts could form a cycle',
  deadlock: 'was aborted to break a deadlock: it needed a row lock whose holder was already waiting for it',
  duplicateKey: 'failed with a duplicate key',
}

const ANOMALY_TOPICS: readonly string[] = [
  'lostUpdates',
  'nonRepeatableReads',
  'phantomReads',
  'readSkews',
  'writeSkews',
  'snapshotIsolation',
  'serializable',
]

/** The successful statements of the operation's transaction. They are found by position, because a crash reuses IDs. */
function listStatements({ history }: View, { id, client }: Operation): readonly Operation[] {
  const own = history.filter((each) => each.client === client && each.id < id)
  return own.slice(own.findLastIndex(({ f }) => f === 'begin')).filter(({ outcome }) => outcome === 'ok')
}

export function failure(operation: Operation, view: View): string | null {
  const reply = replyOf(operation)
  if (reply?.error !== 'connectionLost') return null
  const { id } = nodesRunning(view.nodes, 'database')[0]!
  const begin = listStatements(view, operation).find(({ f }) => f === 'begin')
  if (operation.f === 'begin' || begin === undefined) return null
  const expiry = view.truth.expired[operation.client]
  if (expiry?.xid === reply.xid && expiry.atUs > begin.invokedUs)
    return hasJustResumed(view, id, expiry.atUs)
      ? `${operation.client}’s session had timed out while ${id} was paused, so ${id} rolled back T${reply.xid} on resuming`
      : `${id} had heard nothing from ${operation.client} within the session timeout, and rolled back T${reply.xid}`
  if (!hasFault(faultsDuring(view, begin.invokedUs, view.nowUs), 'crash', id)) return null
  const fsyncUs = findInterruptedFsyncUs(operation, id, view)
  if (fsyncUs !== null)
    return `${id} crashed before T${reply.xid}’s commit record was on its slow disk, where an fsync took ${milliseconds(fsyncUs)} ms`
  return hasCommitted(operation, view)
    ? `T${reply.xid} committed, but no acknowledgment reached ${operation.client}. ${id} had crashed, so it no longer knew the session when ${operation.client} retried`
    : `${id} had crashed and restarted since T${reply.xid} began, which ended the session`
}

/** The fsync time of a slow disk, if a COMMIT of writes was sent less than that before the crash. */
function findInterruptedFsyncUs(operation: Operation, id: NodeId, view: View): number | null {
  const { f, client, invokedUs } = operation
  const then = faultsDuring(view, invokedUs)
  const slow = then.faults.find(({ command }) => command.kind === 'slowDisk' && command.node === id)?.command
  if (
    f !== 'commit' ||
    slow?.kind !== 'slowDisk' ||
    hasCommitted(operation, view) ||
    !canTalk(then, client, id)
  )
    return null
  const hasWrites = listStatements(view, operation).some((each) => isWrite(statementOf(each).verb))
  return hasWrites && hasFault(faultsDuring(view, invokedUs, invokedUs + slow.syncUs), 'crash', id)
    ? slow.syncUs
    : null
}

function hasJustResumed(view: View, id: NodeId, atUs: number): boolean {
  return hasFault(faultsDuring(view, atUs - 1), 'pause', id)
}

function hasCommitted({ id }: Operation, { truth }: View): boolean {
  return truth.commits.some(({ operation }) => operation === id)
}

/** The observer's explanation of a statement's unusual result, in full sentences. */
export function findRemark({ id }: Operation, { truth }: View): string | undefined {
  return truth.remarks.findLast(({ operation }) => operation === id)?.text
}

export function resolution(operation: Operation, view: View): string | null {
  const xid = replyOf(operation)?.xid
  const { open, lost } = view.truth
  if (xid === undefined || open.some((each) => each.xid === xid)) return null
  if (lost.some((each) => each.operation === operation.id)) return `left no effect: the crash erased T${xid}`
  const writes = listStatements(view, operation).filter((each) => isWrite(statementOf(each).verb))
  if (writes.every((each) => replyOf(each)!.rows.length === 0))
    return `changed nothing: T${xid} ${writes.length === 0 ? 'was read-only' : 'had found no row to change'}`
  if (hasCommitted(operation, view)) return `took effect: T${xid} committed`
  return view.broken?.replaysUncommitted
    ? `did not commit T${xid}, but recovery replays any of its writes that reached the disk`
    : `never took effect: T${xid} was rolled back`
}

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (topic === 'lostWrites' || topic === 'durability') return explainLoss(row, view)
  if (topic === 'atomicRecovery' && view.broken?.replaysUncommitted)
    return 'Recovery also replayed the writes of transactions that had no commit record.'
  if (topic === 'committedReads') return explainWrongRead(view)
  if (topic === 'abandonedTransactions') return explainAbort(row, view)
  if (topic === 'noDeadlock')
    return 'Each transaction in the cycle waits for a row lock that the next one holds.'
  if (!ANOMALY_TOPICS.includes(topic)) return null
  const anomaly = view.truth.wrong.findLast((each) => each.row === row)
  return anomaly === undefined
    ? null
    : `${anomaly.explanation}. ${topic === 'writeSkews' ? 'No serial order gives this result. ' : ''}${explainOverlap(anomaly, view) ?? ''}`.trim()
}

function explainWrongRead({ broken }: View): string | null {
  if (broken?.readsUncommitted)
    return 'The read returned the newest version of a row, although its writer had not committed when the snapshot was taken.'
  return broken?.replaysUncommitted ? 'The read saw an uncommitted write that recovery had replayed.' : null
}

function explainAbort(row: number, view: View): string | null {
  const operation = view.history.findLast(({ completedRow }) => completedRow === row)
  const reply = operation && replyOf(operation)
  const abort = reply?.error && ABORTS[reply.error]
  return abort
    ? `${operation!.client}’s T${reply!.xid} ${abort}. ${findRemark(operation!, view) ?? ''}`.trim()
    : null
}

function explainLoss(row: number, view: View): string | null {
  const { truth, history, nodes, broken } = view
  const earlier = truth.lost.filter((each) => each.row <= row)
  const lost = earlier.filter((each) => each.row === earlier.at(-1)!.row)
  if (lost.length === 0) return null
  const { id } = nodesRunning(nodes, 'database')[0]!
  const names = listNodes(
    lost.map(
      ({ xid, operation, writes }) => `${history[operation]!.client}’s T${xid} (${formatWrites(writes)})`,
    ),
  )
  const { faults } = faultsDuring(view, history[lost[0]!.operation]!.invokedUs, lost[0]!.atUs)
  if (hasDiskWipe({ faults }, id)) return `The wiped disk held the only copy of ${names}.`
  if (hasFault({ faults }, 'lyingDisk', id))
    return lost.every(({ isSynchronous }) => isSynchronous) && !broken?.commitsBeforeFlush
      ? `${id}’s disk ignored fsync, so the crash erased ${names} from the WAL.`
      : `The crash erased ${names} from the WAL. ${id} acknowledged commits before flushing them, and its disk also ignored fsync.`
  return lost.some(({ isOnLostDisk }) => isOnLostDisk) && !broken?.commitsBeforeFlush
    ? `The crash erased ${names} from the WAL.`
    : `${id} acknowledged ${names} before flushing the WAL, and crashed before the flush.${hasFault({ faults }, 'slowDisk', id) ? ' Its slow disk delayed each flush, which left more commits at risk.' : ''}`
}

function formatWrites(writes: readonly Write[]): string {
  return (
    writes.map(([key, value]) => (value === null ? `deleted ${key}` : `${key}=${value}`)).join(', ') ||
    'no net change'
  )
}
