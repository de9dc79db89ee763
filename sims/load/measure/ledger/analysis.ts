// The facts about a design that audits look up.

import { boxPlan } from '../../../../src/design/plan.ts'
import { memoize } from '../../../../src/kit/util/memoize.ts'
import { queuesOf } from '../../model/queues/ids.ts'
import type { NodeView } from '../../system.ts'
import { findWaitLimitUs } from './backlog.ts'
import { countPathsTo, downstreamOf, groupsFor, passesJobsOn, poolOf } from './design.ts'

/**
 * Derives the design information that audits need, such as each node's downstream nodes. This is expensive, so audits
 * share the result.
 */
export function analyze(nodes: readonly NodeView[]) {
  return {
    nodes,
    queues: queuesOf({
      group: (name) => nodes.filter(({ process }) => process === name).map(({ id }) => id),
    }),
    downstream: memoize((node: number) => downstreamOf(nodes[node]!, nodes)),
    passesJobsOn: memoize((node: number) =>
      memoize((flow: number) => memoize((leg: number) => passesJobsOn(nodes[node]!, nodes, flow, leg))),
    ),
    groups: memoize((node: number) => memoize((leg: number) => groupsFor(nodes[node]!, leg))),
    waitLimitUs: memoize((node: number) => findWaitLimitUs(nodes[node]!, nodes)),
    pool: memoize((box: string) => poolOf(box, nodes)),
    sender: memoize((id: string) => {
      const node = nodes.find((each) => each.id === id)!
      return { plan: boxPlan(node), paths: countPathsTo(node, nodes) }
    }),
  }
}
