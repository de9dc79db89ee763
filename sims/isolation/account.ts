// Text that the "What happened" panel shows for the database. Aborts and lock waits are routine, so they are reported
// only for the user's own statements, or if a fault is involved.

import {
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  hasDiskWipe,
  listNodes,
  milliseconds,
  nodesRunning,
  type Operation,
  pluralize,
  safe,
  strandedClients,
  stuck,
  unavailabilityReason,
  waitFor,
} from '../../src/kit/index.ts'
import { ABORTS, explainHarm, failure, findRemark, resolution } from './account/requests.ts'
import { describeRetry, hasSlowLink, tolerance } from './account/tolerance.ts'
import { parseOrder } from './orders.ts'
import { outcome, replyOf } from './outcome.ts'
import { statementOf } from './protocol/client.ts'
import { formatRows, formatStatement, isWrite, type Reply, type Statement } from './protocol/sql.ts'
import { findTransaction } from './protocol/store/mvcc.ts'
import type { NodeView, System } from './system.ts'

type View = AccountView<System>

const were = (count: number) => (count === 1 ? 'was' : 'were')

export const account: AccountWords<System> = {
  events: {
    recovered: ({ redone, discarded }, _node, view) => ({
      text: [describeReplay(redone, discarded, view), ...describeAftermath(view)].join('. '),
    }),
    aborted: ({ xid, why }, node, view) =>
      why === 'connectionLost'
        ? {
            text: `${node} rolled back T${xid} and released any locks, because ${describeSessionEnd(view)}`,
            repeats: (count) => `${pluralize(count, 'more transaction')} ${were(count)} rolled back`,
          }
        : null,
    retries: (_, node, view) => describeRetry(node, view),
    // A client whose BEGIN failed has no transaction ID, and a ROLLBACK after an error continues nothing.
    unknownTransaction: ({ xid, client }, node, { history }) =>
      xid === 0 || statementOf(history.findLast((each) => each.client === client)!).verb === 'rollback'
        ? null
        : {
            text: `${client} tried to continue its old T${xid}, which ${node} no longer had`,
            isMinor: true,
          },
  },
  conditions: (view) => [...conditions(view), ...findSlowHolders(view)],
  tolerance,
  requestName: (operation) => formatStatement(statementOf(operation)),
  namesClient: true,
  operationIdOf: ({ type }) => (type === 'Keepalive' ? null : undefined),
  isOperationOf(order, operation) {
    const [{ statement, logic }, sent] = [parseOrder(order), statementOf(operation)]
    // A COMMIT of a failed transaction is sent as ROLLBACK.
    if (statement.verb === 'commit' && sent.verb === 'rollback') return true
    const isSameValue = logic === 'addToRead' || statement.value === sent.value
    return (
      isSameValue && (['verb', 'key', 'lastKey'] as const).every((part) => statement[part] === sent[part])
    )
  },
  findConclusion(operation, later) {
    const isRetried = replyOf(operation)?.isRetried
    const isAutocommit = isWrite(statementOf(operation).verb) && later[0]?.f === 'commit'
    return isRetried || isAutocommit ? later.find(({ f }) => f === 'commit') : undefined
  },
  obstacle({ id, key }, view) {
    const store = databaseIn(view).memory?.store
    const waiter = store?.waiters.find(({ xid }) => findTransaction(store, xid)?.request === id)
    if (waiter === undefined) return null
    const isDeadlock = store!.waiters.some(
      ({ xid, holder }) => xid === waiter.holder && holder === waiter.xid,
    )
    const rest = isDeadlock ? `, while T${waiter.holder} waited for T${waiter.xid}: a deadlock` : ''
    return `T${waiter.xid} waited for T${waiter.holder}’s row lock on ${key}${rest}`
  },
  reply,
  failure,
  resolution,
  explainHarm,
  harms: {
    lostWrites: (n) => `${pluralize(n, 'acknowledged commit')} ${were(n)} lost`,
    lostUpdates: (n) => `${pluralize(n, 'update')} ${were(n)} lost`,
    nonRepeatableReads: (n) => `${pluralize(n, 'transaction')} committed with a non-repeatable read`,
    phantomReads: (n) => `${pluralize(n, 'transaction')} committed with a phantom read`,
    readSkews: (n) => `${pluralize(n, 'transaction')} committed with read skew`,
    writeSkews: (n) => `${pluralize(n, 'transaction')} committed with write skew`,
    abandonedTransactions: (n) => `${pluralize(n, 'transaction')} ${were(n)} abandoned after an abort`,
  },
}

function databaseIn({ nodes }: View): NodeView<'database'> {
  return nodesRunning(nodes, 'database')[0]!
}

function describeReplay(redone: number, discarded: number, view: View): string {
  const { id, disk } = databaseIn(view)
  const isEmpty = disk.checkpoint.rows.length === 0
  if (redone + discarded === 0)
    return `${id} ${isEmpty ? 'came back with an empty table' : 'had nothing to replay from its WAL'}`
  const verb = view.broken?.replaysUncommitted ? 'also replayed' : 'discarded'
  const none = view.broken?.replaysUncommitted ? ', which held no uncommitted writes on disk' : ''
  const isOld = view.truth.interrupted.length + view.truth.lost.length === 0
  const state = isOld
    ? 'that had been rolled back before the crash'
    : 'whose writes were on disk without a commit record (which includes earlier rollbacks)'
  const rest = discarded === 0 ? none : ` and ${verb} ${discarded} ${state}`
  return `${id} replayed ${pluralize(redone, 'transaction')} from its WAL${rest}`
}

/** Names the open transactions that a crash ended, and warns if new transactions will get IDs that were already used. */
function describeAftermath(view: View): readonly string[] {
  const open = view.truth.interrupted.map((xid) => `T${xid}`)
  const { nextXid } = databaseIn(view).memory!.store
  const isReused = view.history.some((each) => (replyOf(each)?.xid ?? 0) >= nextXid)
  const isRolledBack = open.length > 0 && !view.broken?.replaysUncommitted
  return [
    ...(isRolledBack ? [`${listNodes(open)} had not committed and ${were(open.length)} rolled back`] : []),
    ...(isReused ? [`New transactions reuse the IDs from T${nextXid} on`] : []),
  ]
}

/** A transaction is rolled back either by the session sweep or, on the spot, by its client's next BEGIN. */
function describeSessionEnd(view: View): string {
  const isReplaced = databaseIn(view).memory?.store.effects.some(({ kind }) => kind === 'began')
  return isReplaced ? 'its client had begun a new transaction' : 'its session had timed out'
}

function conditions(view: View): readonly Condition[] {
  const { id, memory } = databaseIn(view)
  if (memory === null || haltedStatusOf(view, id) !== null)
    return [
      stuck(
        'database',
        `No statement [can|could] run while ${id} [is|was] ${unavailabilityReason(view, id)}`,
      ),
      ...describeWipe(view, id),
    ]
  const { store, bootUs } = memory
  const sessionOf = (xid: number) => findTransaction(store, xid)?.session ?? id
  const isAbsent = (session: string) => !canTalk(view, id, session)
  const waiters = store.waiters.filter(
    ({ xid, holder }) =>
      isAbsent(sessionOf(holder)) &&
      !findTransaction(store, holder)?.isCommitting &&
      !isAbsent(sessionOf(xid)),
  )
  const holder = waiters[0]?.holder
  const stranded = strandedClients(view, [id], id)
  if (holder !== undefined) {
    const sessions = waiters.filter((each) => each.holder === holder).map(({ xid }) => sessionOf(xid))
    const owner = describeAbsent(view, [sessionOf(holder)], `client ${sessionOf(holder)}`)
    return [stuck('rowLock', `${waitFor(sessions.sort())} a row lock held by ${owner}`), ...stranded]
  }
  const absent = nodesRunning(view.nodes, 'client')
    .map((node) => node.id)
    .filter(isAbsent)
  if (absent.length > 0)
    return [...stranded, safe(`No other session [is|was] blocked by ${listNodes(absent)}`)]
  const hasLoss = view.truth.lost.length > 0 && outcome(view).lostWrites!.count > 0
  return bootUs > 0 && !hasLoss && view.truth.initial.length > 0
    ? [safe('Every acknowledged commit survived the crash')]
    : []
}

/** A slow link or fsync keeps row locks held for longer, which delays other clients too. */
function findSlowHolders(view: View): readonly Condition[] {
  const { id, memory, paused } = databaseIn(view)
  if (memory === null || paused) return []
  const slowDisk = view.faults.findLast(({ command }) => command.kind === 'slowDisk' && command.node === id)
  return memory.store.waiters.flatMap(({ xid, holder }): Condition[] => {
    const [waiter, owner] = [xid, holder].map((each) => findTransaction(memory.store, each)?.session)
    if (findTransaction(memory.store, holder)?.isCommitting && slowDisk) {
      const text = `${waiter} waited for a row lock that ${owner}’s T${holder} held during the slow fsync of its COMMIT`
      return [{ topic: 'slowCommit', tone: 'event', text, fault: slowDisk.id }]
    }
    if (!waiter || !owner || !canTalk(view, id, owner) || !hasSlowLink(view, id, owner)) return []
    // An idle transaction holds its locks however fast the link is.
    if (view.history.findLast(({ client }) => client === owner)?.outcome !== 'pending') return []
    const text = `${waiter} waited for a row lock that ${owner}’s T${holder} held across round trips on a slow link`
    return [{ topic: `slowHolder ${owner}`, tone: 'event', text }]
  })
}

function describeWipe({ faults }: View, id: string): readonly Condition[] {
  return hasDiskWipe({ faults }, id)
    ? [{ topic: 'wiped', tone: 'event', text: 'The wipe erased the WAL and every row of the table' }]
    : []
}

function reply(operation: Operation, view: View): string {
  const { client, outcome } = operation
  const result = replyOf(operation)!
  const { xid, error, isRetried } = result
  const previous = view.history.findLast((each) => each.client === client && each.id < operation.id)
  if (error === null && operation.f === 'rollback' && previous?.outcome === 'fail')
    return `T${xid} had already been aborted, so the ROLLBACK had nothing left to undo`
  if (error === 'alreadyAborted')
    return 'The statement was refused, because an earlier error had aborted its transaction'
  const commit = error === null && view.truth.commits.findLast((each) => each.operation === operation.id)
  if (commit && view.nowUs - commit.committedUs > 2 * view.settings.latencyMaxUs)
    return `${client} learned that T${xid} had committed at ${milliseconds(commit.committedUs)} ms`
  const remark =
    error === null &&
    operation.f === 'select' &&
    !view.broken?.readsUncommitted &&
    view.truth.expired[client]?.xid !== xid &&
    findRemark(operation, view)
  if (remark) return `T${xid} ${describeSuccess(statementOf(operation), result)}. ${remark.slice(0, -1)}`
  if (error === null)
    return `T${xid} ${describeSuccess(statementOf(operation), result)}${describeCommit(operation, view)}`
  const abort = ABORTS[error]
  if (abort !== undefined)
    return `${xid === 0 ? 'The transaction' : `T${xid}`} ${abort}${isRetried ? `. ${client} retried it` : ''}`
  const cause = error === 'timeout' ? `${client} timed out` : `${client}’s connection was lost`
  return outcome === 'unknown'
    ? `${cause}: T${xid} may or may not have committed`
    : `The statement failed, because ${cause}`
}

/** A suffix for a write that its client follows with COMMIT at once, as it does outside an explicit transaction. */
function describeCommit(operation: Operation, { history }: View): string {
  const { id, client, completedUs } = operation
  const next = history.slice(id + 1).find((each) => each.client === client)
  const isFollowed = next?.f === 'commit' && next.invokedUs === completedUs
  return isFollowed && isWrite(statementOf(operation).verb) ? `, and ${client} then sent COMMIT` : ''
}

function describeSuccess({ verb, key }: Statement, { rows }: Reply): string {
  if (verb === 'begin') return 'began'
  if (verb === 'commit') return 'committed'
  if (verb === 'rollback') return 'rolled back'
  if (rows.length === 0) return verb === 'select' ? 'found no rows' : `found no row ${key}`
  if (verb === 'delete') return `deleted ${key}`
  return `${{ select: 'read', lock: 'locked and read', insert: 'inserted', set: 'wrote', add: 'wrote' }[verb]} ${formatRows(rows)}`
}
