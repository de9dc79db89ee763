// Explains why a fault harmed no request.

import { boxPlan, type ShardPlan } from '../../../src/design/plan.ts'
import type { ActiveFault } from '../../../src/engine/intervention.ts'
import { canTalk, milliseconds, type NodeId } from '../../../src/kit/index.ts'
import { listOutOfSync, listShards } from '../database/status.ts'
import { isKafka } from '../parts/roles.ts'
import type { NodeView } from '../system.ts'
import { findNode, isDiskless, type View } from './waits.ts'

export function explainTolerance(fault: ActiveFault, view: View): string | null {
  const { command } = fault
  if (command.kind === 'degrade') {
    const { id, process, memory } = findNode(view, command.node)
    if (command.plan.hotShare !== undefined && !view.nodes.some(routesByKey))
      return 'Nothing in this design is sharded by key, so there was no hot shard.'
    return process === 'replica' && memory?.came === 0
      ? `No request was sent to ${id}, and this fault affects only requests, not replication or heartbeats.`
      : null
  }
  if (
    (command.kind === 'slowDisk' || command.kind === 'lyingDisk') &&
    isDiskless(findNode(view, command.node))
  )
    return `${command.node} stores nothing on its disk.`
  if (
    (command.kind === 'crash' || command.kind === 'pause') &&
    findNode(view, command.node).process === 'worker'
  )
    return `${command.node} processed no jobs meanwhile, which can add to the backlog. A request is answered once its job is enqueued.`
  return command.kind === 'clock' || command.kind === 'lyingDisk' ? null : explainRemoval(fault, view)
}

function routesByKey(node: NodeView): boolean {
  if (node.process === 'log' || isKafka(node)) return true
  return Object.values(boxPlan(node).calls).some(({ to, choose, groups }) =>
    groups ? groups.some(({ shards }) => shards > 1) : choose === 'key' && to.length > 1,
  )
}

function explainRemoval(fault: ActiveFault, view: View): string | null {
  const { command } = fault
  const alone = { faults: [fault] }
  for (const { leader, plan } of listShards(view.nodes)) {
    const dropped = listOutOfSync(view.nodes, plan).find((id) =>
      'node' in command ? command.node === id : !canTalk(alone, id, plan.manager!),
    )
    if (
      leader !== null &&
      dropped !== undefined &&
      dropped !== leader.id &&
      canTalk(view, leader.id, plan.manager!)
    )
      return describeRemoval(view, fault, plan, leader.id, dropped)
  }
  return null
}

function describeRemoval(
  view: View,
  fault: ActiveFault,
  plan: ShardPlan,
  primary: NodeId,
  dropped: NodeId,
): string | null {
  const { nodes, truth } = view
  const failover = truth.ledger.shards.find(
    (shard) =>
      shard !== null &&
      plan.members.includes(nodes[shard.previous]?.id ?? '') &&
      shard.sinceUs >= fault.sinceUs,
  )
  if (failover && nodes[failover.previous]!.id === dropped)
    return `${primary} took over from ${dropped} ${milliseconds(failover.sinceUs - fault.sinceUs)} ms after the fault, and callers resend their open calls to a new primary.`
  const { acks } = plan.settings
  const isAlone = listOutOfSync(view.nodes, plan).length === plan.members.length - 1
  if (acks === 'all' || (acks === 'one' && isAlone))
    return `Writes no longer needed ${dropped} once ${plan.manager} had removed it from the in-sync set.`
  // Only a shard's latest failover is recorded, so `dropped` may have been the primary before an earlier one.
  return failover
    ? null
    : `With ${primary} as the primary, writes did not need ${dropped}: a commit waits for ${acks === 'none' ? 'no' : 'only one'} replica.`
}
