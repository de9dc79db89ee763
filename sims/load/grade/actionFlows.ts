// Fixes the traffic of a challenge whose flows have actions.

import type { Design, Flow } from '../../../src/design/design.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { formatThousands } from '../../../src/kit/index.ts'
import type { FixedFlow } from './challenge.ts'
import type { FixedFlows } from './flowTraffic.ts'

export function findFlow({ flows = [] }: Design, action: FixedFlow['action']): Flow | undefined {
  return flows.find((flow) => actionOf(flow) === action)
}

export function fixActionFlows(design: Design, fixed: readonly FixedFlow[]): FixedFlows {
  const overrides: string[] = []
  const flows = design.flows!.flatMap((flow) => {
    const own = fixed.find(({ action }) => findFlow(design, action) === flow)
    if (own === undefined) {
      overrides.push(
        `The flow “${flow.name}” does not run: the challenge sends one flow for each of its actions.`,
      )
      return []
    }
    const { name: _name, ...options } = own
    if (flow.options.rate !== own.rate || (own.keys && flow.options.keys !== own.keys))
      overrides.push(
        `The flow “${flow.name}” runs with ${formatThousands(own.rate)} req/s${own.keys ? ` and ${formatThousands(own.keys)} keys` : ''}.`,
      )
    return { ...flow, options }
  })
  return { flows, overrides }
}
