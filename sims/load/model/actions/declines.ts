// Says why the flows of a design decline requests.

import type { ActionId } from '../../../../src/design/actions.ts'
import { boxPlan } from '../../../../src/design/plan.ts'
import type { NodeView } from '../../system.ts'
import { listFlows } from '../users/flows.ts'

const REASONS: Partial<Record<ActionId, string>> = {
  buy: 'the item appeared to be sold out',
  'request-ride': 'the driver appeared to be taken',
}

/** Returns a clause. `tallies` are in the order of the design's flows. */
export function explainDeclines(
  tallies: readonly { readonly declined: number }[],
  nodes: readonly NodeView[],
): string {
  const reasons = listFlows(nodes)
    .filter((_, flow) => tallies[flow]!.declined > 0)
    .flatMap(({ action }) => REASONS[action!] ?? listRefusals(nodes))
  return [...new Set(reasons)].join(', or ')
}

function listRefusals(nodes: readonly NodeView[]): readonly string[] {
  const steps = nodes.flatMap((node) => boxPlan(node).hops?.flat() ?? []).flatMap(({ data }) => data ?? [])
  const hasLimit = steps.some(({ min, max }) => (min ?? max) !== undefined)
  const hasInsert = steps.some(({ operation }) => operation === 'insert')
  return [
    ...(hasInsert || !hasLimit ? ['another request had already written a row with that key'] : []),
    ...(hasLimit ? ['an increment had reached its limit'] : []),
  ]
}
