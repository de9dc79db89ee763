// Chooses the servers, shards and partitions that a sampled run simulates, and what each of them stands for.

import { range, sum } from 'd3-array'
import { spread } from '../../../src/design/design.ts'
import { type Component, type Design, isElected, isManaged } from '../../../src/design/index.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { MAX_NODES } from '../../../src/kit/topology/topology.ts'
import { hasBackups } from './backups.ts'
import { countNodes, countUnits, isReplicated } from './databases.ts'
import { isAutoscaled, optionsInEffect, routingDefaults, type Wired } from './defaults.ts'
import { wiresTo } from './wiring.ts'

export interface Layout {
  readonly real: Component
  /** The component with only its simulated servers, shards and partitions. */
  readonly simulated: Component
  /** For each simulated server or shard, the number of real ones that it stands for. */
  readonly units: readonly number[]
  /** For each simulated partition, the number of real ones. Omitted if all are simulated. */
  readonly partitions?: readonly number[]
}

export const MAX_UNSAMPLED_UNITS = 16
/** A component keeps up to the first number of servers or shards. A design with too many nodes tries the next. */
const UNIT_LIMITS = [MAX_UNSAMPLED_UNITS, 8, 4, 2]
const MAX_TIERS = 12
const MAX_ALIKE = 10
const MIN_PARTITIONS = 32

export function countAllNodes(components: readonly Component[]): number {
  return sum(components, (each) => countNodes(each) + Number(hasBackups(each)))
}

/** Returns null if the whole design is simulated. */
export function chooseLayouts(wired: Wired, sample: number): readonly Layout[] | null {
  const { components, slice } = wired.design
  if (slice > 1 || (sample === 1 && countAllNodes(components) <= MAX_NODES)) return null
  const candidates = UNIT_LIMITS.map((limit) => components.map((each) => layOut(each, limit, sample, wired)))
  const fits = (layouts: readonly Layout[]) =>
    countAllNodes(layouts.map(({ simulated }) => simulated)) <= MAX_NODES
  return candidates.find(fits) ?? candidates.at(-1)!
}

export function simulatedDesignOf(design: Design, layouts: readonly Layout[]): Design {
  return { ...design, components: layouts.map(({ simulated }) => simulated) }
}

function layOut(real: Component, limit: number, sample: number, wired: Wired): Layout {
  const isKeyed = isReplicated(real) || isRoutedByKey(real, wired)
  const { simulated, units } = sampleUnits(real, limit, isKeyed)
  const partitions = samplePartitions(Number(optionsInEffect(real, wired).partitions ?? 0), sample)
  if (partitions === undefined) return { real, simulated, units }
  const options = { ...simulated.options, partitions: partitions.length }
  return { real, simulated: { ...simulated, options }, units, partitions }
}

function isRoutedByKey(component: Component, { design, wires }: Wired): boolean {
  return wiresTo(wires, component).some(
    (wire) =>
      (wire.from.options.routing ?? routingDefaults(wire, design).routing) === 'key' &&
      wire.role !== 'consume',
  )
}

function sampleUnits(real: Component, limit: number, isKeyed: boolean): Pick<Layout, 'simulated' | 'units'> {
  const total = countUnits(real)
  const isFixed = real.kind === 'users' || isManaged(real) || isElected(real) || hasBrokers(real)
  if (isFixed || total <= limit) return { simulated: real, units: [] }
  if (isAutoscaled(real)) {
    const count = Math.min(limit, MAX_ALIKE, Number(real.options.minServers ?? 1))
    return { simulated: withUnits(real, count), units: range(count).map(() => total / count) }
  }
  if (!isKeyed) return sampleAlike(real, Math.min(limit, MAX_ALIKE))
  const units = splitIntoTiers(total, Math.min(limit, MAX_TIERS))
  return { simulated: withUnits(real, units.length), units }
}

function withUnits(component: Component, count: number): Component {
  const { options, placement } = component
  const sharded = isReplicated(component) || 'shards' in options ? { ...options, shards: count } : options
  if (isReplicated(component)) return { ...component, options: sharded }
  const regions = placement.map(({ region }) => region)
  return { ...component, options: sharded, count, placement: spread(count, regions) }
}

/**
 * Interchangeable servers are sampled region by region. The number of nodes does not depend on how the count divides,
 * or else 66 servers would have less left after a crash than 65.
 */
function sampleAlike(real: Component, limit: number): Pick<Layout, 'simulated' | 'units'> {
  const totals = real.placement.length === 0 ? [real.count] : real.placement.map(({ count }) => count)
  const counts = totals.map((total) => Math.min(total, Math.max(2, Math.floor(limit / totals.length))))
  const placement = real.placement.map(({ region }, i) => ({ region, count: counts[i]! }))
  const units = counts.flatMap((count, i) => range(count).map(() => totals[i]! / count))
  return { simulated: { ...withUnits(real, units.length), placement }, units }
}

/** A simulated partition processes one record at a time, so it cannot stand for more partitions than a record does for records. */
function samplePartitions(total: number, sample: number): readonly number[] | undefined {
  if (sample === 1) return undefined
  const count = range(MIN_PARTITIONS, total).find((each) => splitIntoTiers(total, each).at(-1)! <= sample)
  return count === undefined ? undefined : splitIntoTiers(total, count)
}

/** The hottest units stand alone, and the sizes double until the rest can be split evenly. */
function splitIntoTiers(total: number, count: number): number[] {
  const tiers: number[] = []
  for (let used = 0; tiers.length < count; used += tiers.at(-1)!) {
    const left = count - tiers.length
    const even = Math.floor((total - used) / left)
    tiers.push(left === 1 ? even : Math.min(even, Math.max(1, used)))
  }
  return tiers
}
