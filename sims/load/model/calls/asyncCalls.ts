// Reads a node's dropped calls and undelivered changes.

import { boxPlan, type CallPlan } from '../../../../src/design/plan.ts'
import type { NodeView } from '../../system.ts'

export function hasAsyncCall(node: Pick<NodeView, 'plan'>, kind: CallPlan['asyncMode']): boolean {
  return Object.values(boxPlan(node).calls).some((call) => call.asyncMode === kind)
}

/** By flow, the fire-and-forget calls that have failed since the node started. */
export function countDrops({ memory }: NodeView): Record<number, number> {
  const drops: Record<number, number> = {}
  for (const { detached } of memory?.calls ?? [])
    for (const flow in detached?.dropped) drops[+flow] = (drops[+flow] ?? 0) + detached.dropped[+flow]!
  return drops
}

/** The captured changes that the node has yet to deliver. Null unless the node is running a shard's feeds. */
export function countUndelivered({ memory }: NodeView): number | null {
  if (memory === null || !('capture' in memory) || memory.capture === null) return null
  return memory.capture.feeds.reduce((sum, { pending }) => sum + pending.length, 0)
}
