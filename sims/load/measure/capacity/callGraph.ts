// Queries on the call graph between components.

import { boxPlan, type CallPlan } from '../../../../src/design/plan.ts'
import type { NodeView } from '../../system.ts'

/**
 * Returns the given components and every component downstream of them, following only the calls for which `follows`
 * returns true.
 */
export function downstreamOf(
  nodes: readonly NodeView[],
  from: readonly string[],
  follows: (caller: NodeView, call: CallPlan) => boolean,
): ReadonlySet<string> {
  const reached = new Set(from)
  for (const box of reached) {
    const caller = nodes.find((node) => boxPlan(node).box === box)!
    for (const call of Object.values(boxPlan(caller).calls))
      if (follows(caller, call))
        for (const node of nodes) if (call.to.includes(node.id)) reached.add(boxPlan(node).box)
  }
  return reached
}
