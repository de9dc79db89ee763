// A 1:N slice runs a large design at a fraction of its size. Traffic, servers, shards, keys and shared limits are
// divided by N. Durations and per-server capacity are not scaled, so latency and utilization match those of the full
// design. Only stored designs have a slice: a new one is sampled instead.

import {
  type Component,
  componentOptions,
  type Design,
  formatThousands,
  isManaged,
  labelOf,
  type OptionValue,
} from '../../../src/design/index.ts'
import { FLOW_DEFAULTS } from '../../../src/design/options/flows.ts'
import { KINDS_WITH_WORKERS } from '../../../src/design/options/servers.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { countUnits, isReplicated } from './databases.ts'
import { optionsInEffect, type Wired } from './defaults.ts'
import { type Estimates, totalOf } from './demand.ts'
import { formatRate, type Problem } from './problem.ts'
import { wiresFrom } from './wiring.ts'

/**
 * True for components whose capacity depends on their server count. When a design is scaled down for simulation, the
 * scale factor must divide that count exactly.
 */
function doesWork(component: Component): boolean {
  return KINDS_WITH_WORKERS.includes(component.kind) && !isManaged(component)
}

function divides(component: Component, factor: number): boolean {
  const perRegion = isReplicated(component) ? [] : component.placement.map(({ count }) => count)
  return [countUnits(component), ...perRegion].every((units) => units % factor === 0)
}

export function findIndivisible(design: Design): Problem | null {
  const { slice, components } = design
  const component = components.find((each) => doesWork(each) && !divides(each, slice))
  if (component === undefined) return null
  const count = countUnits(component)
  const unit = component.kind === 'store' ? 'shard' : 'server'
  return {
    error: `A 1:${slice} slice cannot divide the ${count === 1 ? `single ${unit}` : `${count} ${unit}s`} of ${labelOf(component)}. Remove the slice, and the design runs at its real size`,
    component: component.name,
    fix: { ...design, slice: 1 },
  }
}

export function sliceDesign(wired: Wired): Design {
  const { design } = wired
  if (design.slice === 1) return design
  const components = design.components.map((each) => sliceComponent(each, wired))
  const flows = design.flows?.map((flow) => {
    const { rate, keys } = { ...FLOW_DEFAULTS, ...flow.options }
    const sliced = { rate: rate / design.slice, keys: keys && Math.max(1, Math.round(keys / design.slice)) }
    return { ...flow, options: { ...flow.options, ...sliced } }
  })
  return { ...design, slice: 1, components, ...(flows && { flows }) }
}

function sliceComponent(component: Component, wired: Wired): Component {
  const { slice } = wired.design
  const divide = (amount: number) => Math.max(1, Math.round(amount / slice))
  const isUsers = component.kind === 'users'
  const keepsCount = isUsers || isReplicated(component) || hasBrokers(component)
  const placement = component.placement.map(({ region, count }) => ({
    region,
    count: keepsCount ? count : divide(count),
  }))
  const count = keepsCount
    ? component.count
    : placement.reduce((sum, each) => sum + each.count, 0) || divide(component.count)
  // In a 1:N slice, a simulated server may represent fewer than N real servers. Its cache size and rate limit are then
  // reduced proportionally.
  const perServer = isReplicated(component) ? 1 : component.count / count / slice
  const { rate, rateLimit, keys, partitions } = optionsInEffect(component, wired)
  const options: Record<string, OptionValue> = {
    ...(keys && { keys }),
    ...(partitions && { partitions }),
    ...component.options,
  }
  for (const { key, isSliced } of componentOptions(component))
    if (isSliced && Number(options[key]) > 0)
      options[key] = divide(Number(options[key]) * (key === 'entries' ? perServer * slice : 1))
  if (isManaged(component) && perServer !== 1)
    Object.assign(options, scaleWorkers(component, perServer, wired))
  if (isUsers) options.rate = Number(rate) / slice
  const isShared = wiresFrom(wired.wires, component).some(
    ({ connections }) => connections[0]!.options.sharedLimit,
  )
  if (Number(rateLimit) > 0 && !options.perUser)
    options.rateLimit = Number(rateLimit) * (isShared ? 1 / slice : perServer)
  return { ...component, count, placement, options }
}

/** A managed service has no servers to divide, so a slice divides its workers. */
function scaleWorkers(component: Component, share: number, wired: Wired): Record<string, number> {
  const { workers } = optionsInEffect(component, wired)
  const { capacity } = component.options
  return {
    ...(workers !== undefined && { workers: Math.ceil(Number(workers) * share) }),
    ...(capacity !== undefined && { capacity: Number(capacity) * share }),
  }
}

export function describeSlice({ slice, components }: Design, estimates: Estimates): string {
  const perS = components.reduce(
    (sum, each) => sum + (each.kind === 'users' ? totalOf(estimates.demandOf(each)) : 0),
    0,
  )
  return `1:${formatThousands(slice)} slice: simulating ${formatRate(perS / slice).replace(' req/s', '')} of ${formatRate(perS)}`
}
