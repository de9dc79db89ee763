// A 1:N slice runs a large design at a fraction of its size. Traffic, servers, shards, keys and shared limits are
// divided by N. Durations and per-server capacity are not scaled, so latency and utilization match those of the full
// design.

import {
  type Component,
  componentOptions,
  type Design,
  formatThousands,
  isElected,
  isManaged,
  labelOf,
  type Options,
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

export function findIndivisible({ design }: Wired, estimates: Estimates): Problem | null {
  const { slice, components } = design
  const working = components.filter(doesWork)
  const component = working.find((each) => !divides(each, slice))
  if (component === undefined) return null
  const { name, kind } = component
  const label = labelOf(component)
  const count = countUnits(component)
  const arithmetic = `${label} needs ${formatRate(totalOf(estimates.demandOf(component)))} and can serve ${formatRate(estimates.capacityOf(component)!)}`
  const unit = kind === 'store' ? 'shard' : 'server'
  const other = findFactors(slice).find((factor) => working.every((each) => divides(each, factor)))
  if (isElected(component))
    return {
      error: `A 1:${slice} slice cannot divide ${label}, which has one active server. ${arithmetic}`,
      component: name,
    }
  const advice = other === undefined ? `Give it a multiple of ${slice} ${unit}s` : `Use a 1:${other} slice`
  return {
    error: `A 1:${slice} slice cannot divide the ${count === 1 ? `single ${isReplicated(component) ? 'replication group' : unit}` : `${count} ${unit}s`} of ${label}. ${arithmetic}. ${advice}`,
    component: name,
    fix: other === undefined ? resize(design, slice, estimates) : { ...design, slice: other },
  }
}

/** Candidate slice factors below `slice`, largest first. */
function findFactors(slice: number): number[] {
  return Array.from({ length: Math.min(slice, 1_000) - 2 }, (_, i) => Math.min(slice, 1_000) - 1 - i)
}

const SUGGESTED_UTILIZATION = 0.7

/**
 * Returns the design with enough servers for its load. Server counts are rounded up to multiples of the slice factor.
 */
export function resize(design: Design, slice: number, estimates: Estimates): Design {
  const components = design.components.map((component) => {
    if (!doesWork(component) || isElected(component)) return component
    const needed =
      totalOf(estimates.demandOf(component)) / estimates.number(component, 'capacity') / SUGGESTED_UTILIZATION
    if (isReplicated(component)) {
      const shards = Math.max(needed / estimates.serversPerUnit(component), countUnits(component))
      return { ...component, options: { ...component.options, shards: Math.ceil(shards / slice) * slice } }
    }
    const regions = Math.max(1, component.placement.length)
    const each = Math.ceil(Math.max(needed, component.count) / regions / slice) * slice
    const options =
      'shards' in component.options ? { ...component.options, shards: each * regions } : component.options
    return {
      ...component,
      options,
      count: each * regions,
      placement: component.placement.map(({ region }) => ({ region, count: each })),
    }
  })
  return { ...design, components, slice }
}

/** Raises the default numbers of keys and partitions, which a new slice would otherwise reduce to almost one. */
export function keepSpread(design: Design, wired: Wired): Design {
  const factor = design.slice / wired.design.slice
  if (factor <= 1) return design
  const raise = <T extends Pick<Component, 'options'>>(owner: T, values: Options): T => {
    const raised = ['keys', 'partitions'].flatMap((key) =>
      values[key] ? [[key, Math.round(Number(values[key]) * factor)]] : [],
    )
    return { ...owner, options: { ...Object.fromEntries(raised), ...owner.options } }
  }
  const flows = design.flows?.map((flow) => raise(flow, FLOW_DEFAULTS))
  return {
    ...design,
    components: design.components.map((each) => raise(each, optionsInEffect(each, wired))),
    ...(flows && { flows }),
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
