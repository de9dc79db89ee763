// Describes how a replica that returns reconciles its log and its writes.

import {
  type AccountEvent,
  type AccountView,
  faultsDuring,
  haltedStatusOf,
  hasDiskWipe,
  isCut,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { MAX_ENTRIES } from '../protocol/hops.ts'
import { type Entry, idOf } from '../protocol/log.ts'
import type { ReplicationSystem } from '../system.ts'
import { label } from '../view/operationText.ts'
import { groupIn, replicaNamed } from './events.ts'

type View = AccountView<ReplicationSystem>

/** Reports the first entries that a replica receives after a wipe. It may stay in the group, and so never "rejoin". */
export function describeRebuild(node: NodeId, source: NodeId, view: View): AccountEvent | null {
  if (!hasDiskWipe(faultsDuring(view, 0, view.nowUs), node)) return null
  const { length } = replicaNamed(view, node).disk.log
  const verb = length < MAX_ENTRIES ? 'rebuilt' : 'began to rebuild'
  const text = `${node} ${verb} its empty log by copying ${pluralize(length, 'write')} from ${source}`
  return { topic: `rebuilt ${node}`, text }
}

/** A failover can end the lag of a replica whose link to the former primary is still cut. */
export function describeCatchUp(
  node: NodeId,
  source: NodeId,
  index: number,
  view: View,
): AccountEvent | null {
  const { failover } = view.truth.groupChanges
  const former = failover?.members[0]
  const isOld = replicaNamed(view, node).disk.log[index - 1]!.epoch < (failover?.epoch ?? 0)
  if (former === undefined || former === source || !isOld || !isCut(view, former, node)) return null
  // A replica that was down or paused would have fallen behind without the cut.
  const cutUs = view.faults.find((fault) => isCut({ faults: [fault] }, former, node))!.sinceUs
  if (haltedStatusOf(faultsDuring(view, cutUs, view.nowUs), node) !== null) return null
  const text = `${node} began to catch up from ${source}, so it no longer depended on its cut link to ${former}`
  return { topic: `caught up ${node}`, text }
}

function nameOf({ op, key, value }: Entry): string {
  return label({ f: op, key, value })
}

/** A replica may truncate its log in several steps, so the count in one note is not the total. */
export function describeRollback(node: NodeId, view: View): AccountEvent {
  const { nodes, truth } = view
  const entry = truth.replicas[nodes.findIndex(({ id }) => id === node)]?.truncated
  const hasRival = nodesRunning(nodes, 'replica').some(({ memory }) => memory?.isDefiant)
  const primary = groupIn(view)?.members[0] ?? truth.chief
  const { log } = replicaNamed(view, primary).disk
  const isKept = entry && log.some((each) => idOf(each) === idOf(entry))
  return {
    ...(isKept && {
      mechanism: `A rollback need not lose a write. For example, ${nameOf(entry)} was not lost: ${primary} has it too, whether from replication or from a retry.`,
    }),
    text: `${node} rolled back the end of its log${entry ? `, including ${nameOf(entry)},` : ''} to match ${hasRival ? 'one of the competing primaries' : 'the primary'}`,
  }
}

/** Describes the write that `primary` has just appended for a replica that had accepted it without a lease. */
export function describeHandover(replica: NodeId, key: string, primary: NodeId, view: View): AccountEvent {
  const entries = replicaNamed(view, primary).disk.log.filter((entry) => entry.key === key)
  const write = `${nameOf(entries.at(-1)!)}, the last value that it had accepted alone`
  if (replica === primary) return { text: `${replica} began to replicate ${write}` }
  return { text: `${replica} handed over ${write}, to ${primary}` }
}
