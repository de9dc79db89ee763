// Explains why a fault failed no request, and reports the conflict aborts that clients absorbed by retrying.

import {
  type AccountEvent,
  type AccountView,
  canTalk,
  faultsDuring,
  joinWithAnd,
  listNodes,
  meanLatencyUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { listAborts, replyOf } from '../outcome.ts'
import type { System } from '../system.ts'
import { ABORTS, findRemark } from './requests.ts'

type View = AccountView<System>
type ActiveFault = View['faults'][number]

/** Like a slow disk or link, these faults keep transactions open for longer, so that more of them overlap. */
const DELAYS: readonly string[] = ['slow', 'loss', 'pause', 'cut']

function waitsForFsync({ settings, broken }: View): boolean {
  return settings.synchronousCommit && !broken?.commitsBeforeFlush
}

function canDelay(fault: ActiveFault, view: View): boolean {
  const { command } = fault
  const { id } = nodesRunning(view.nodes, 'database')[0]!
  if (command.kind === 'slowDisk') return command.node === id && waitsForFsync(view)
  if (command.kind !== 'latency') return DELAYS.includes(command.kind)
  return view.nodes.some((node) => hasSlowLink({ faults: [fault], settings: view.settings }, id, node.id))
}

/** A latency fault can also make a link faster. */
export function hasSlowLink(view: Pick<View, 'faults' | 'settings'>, a: NodeId, b: NodeId): boolean {
  return Math.max(meanLatencyUs(view, a, b), meanLatencyUs(view, b, a)) > view.settings.latencyMaxUs
}

/** Reports the conflict abort that a client is retrying, if a fault may have prolonged the transaction. */
export function describeRetry(client: NodeId, view: View): AccountEvent | null {
  const failed = view.history.findLast((each) => each.client === client && each.outcome === 'fail')
  if (failed === undefined) return null
  const begin = view.history.findLast(
    (each) => each.client === client && each.f === 'begin' && each.id < failed.id,
  )
  if (begin === undefined) return null
  const { faults } = faultsDuring(view, begin.invokedUs, view.nowUs)
  // Without a workload, reruns send the same statements, so they can tell whether the abort needed a fault.
  if (view.settings.workloadEveryUs > 0 && !faults.some((fault) => canDelay(fault, view))) return null
  const { xid, error } = replyOf(failed)!
  const mechanism = findRemark(failed, view)
  const database = nodesRunning(view.nodes, 'database')[0]!.id
  // The abort may be much older than its reply.
  if (!canTalk(faultsDuring(view, failed.invokedUs, view.nowUs), client, database))
    return {
      topic: 'learnsAbort',
      text: `${client} learned that T${xid} had been aborted, and retried it`,
      ...(mechanism && { mechanism }),
    }
  const text = `${client} learned that T${xid} ${ABORTS[error!]}. ${client} retried it`
  return {
    text,
    ...(mechanism && { mechanism }),
    repeats: (count) => (count === 1 ? text : `Clients retried after ${count} more aborts`),
  }
}

export function tolerance(fault: ActiveFault, view: View): string | null {
  return [explainTolerance(fault, view), describeAborts(fault, view)].filter(Boolean).join(' ') || null
}

function explainTolerance({ command }: ActiveFault, view: View): string | null {
  const { id, memory } = nodesRunning(view.nodes, 'database')[0]!
  if (command.kind === 'duplicate')
    return `${id} recognizes a duplicate statement by its number, and runs it only once.`
  if (command.kind === 'slowDisk' && command.node === id && memory !== null)
    return waitsForFsync(view)
      ? 'Only the COMMIT of a transaction that wrote needs an fsync.'
      : `${id} acknowledges commits without waiting for the fsync. A crash can lose every commit that is not flushed yet.`
  if ((command.kind !== 'crash' && command.kind !== 'pause') || command.node === id || memory === null)
    return null
  const { active, rows, waiters } = memory.store
  const xid = active.find(({ session }) => session === command.node)?.xid
  if (xid === undefined) return `${command.node} was left with no open transaction, and so with no row locks.`
  if (waiters.some(({ holder }) => holder === xid)) return null
  const keys = rows.filter(({ lockedBy }) => lockedBy === xid).map(({ key }) => key)
  return keys.length === 0
    ? `${command.node}’s open T${xid} held no row locks.`
    : `${command.node}’s open T${xid} had locked ${listNodes(keys)}, but no other session was waiting for such a lock yet. Row locks do not block plain reads.`
}

function describeAborts(fault: ActiveFault, view: View): string | null {
  if (!canDelay(fault, view)) return null
  const aborts = listAborts(view.history).filter(
    (each) => each.completedUs! >= fault.sinceUs && replyOf(each)!.isRetried,
  )
  const kinds = aborts.map((each) =>
    replyOf(each)!.error === 'deadlock' ? 'deadlock' : 'serialization failure',
  )
  const counts = [...new Set(kinds)].map((kind) =>
    pluralize(kinds.filter((each) => each === kind).length, kind),
  )
  return aborts.length === 0
    ? null
    : `Conflicts aborted ${pluralize(aborts.length, 'transaction')} by ${milliseconds(view.nowUs)} ms (${joinWithAnd(counts)}), which clients retried. Such aborts count as declined, not failed.`
}
