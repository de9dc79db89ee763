// Applies an estimated request rate to a design. This module is loaded on demand, because it needs the design edits.

import type { Design } from '../../../design/design.ts'
import { setOption } from '../../../design/edit.ts'
import { divideRate, rateOf } from '../../../design/flowRates.ts'

/** Sets the request rate of the design's first users. If they have flows, the flows keep their proportions. */
export function withRate(design: Design, perS: number): Design {
  const { flows = [], components } = design
  const users = flows[0]?.from ?? components.find(({ kind }) => kind === 'users')?.name ?? ''
  // Each group of users sends the stated rate.
  const total = perS / (components.find(({ name }) => name === users)?.count ?? 1)
  const own = flows.filter(({ from }) => from === users)
  if (own.length > 0) {
    const rates = divideRate(total, own.map(rateOf))
    const scaled = own.map((flow, i) => ({ ...flow, options: { ...flow.options, rate: rates[i]! } }))
    return { ...design, flows: flows.map((flow) => scaled[own.indexOf(flow)] ?? flow) }
  }
  const edited = setOption(design, users, 'rate', total)
  return edited.ok ? edited.value : design
}
