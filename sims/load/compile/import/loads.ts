// Estimates the traffic at each component of an imported design.

import type { Load } from '../../../../src/design/import/imported.ts'
import { type Design, isCacheKind } from '../../../../src/design/index.ts'
import { Estimates, totalOf } from '../demand.ts'
import { formatRate } from '../problem.ts'
import { wireDesign } from '../wiring.ts'

export function estimateLoads(design: Design): Load[] {
  const estimates = new Estimates({ design, wires: wireDesign(design) })
  return design.components.map((component) => {
    const rate = totalOf(estimates.demandOf(component))
    return {
      name: component.name,
      rate,
      text: formatRate(rate),
      ...(isCacheKind(component.kind) && { hitRate: estimates.hitRateOf(component) }),
    }
  })
}
