// A design as plain data. Links and files store it, the canvas edits it, and the load system compiles it.

import type { Distance } from '../kit/topology/topology.ts'
import { groupSizeOf } from './database.ts'
import type { Kind } from './kinds.ts'
import type { OperationId } from './operations.ts'
import { titleOf } from './title.ts'
import { DESIGN_VERSION } from './version.ts'

export type OptionValue = number | boolean | string
/** Option values by key. An omitted option has its default value. */
export type Options = Readonly<Record<string, OptionValue>>

export interface Placement {
  readonly region: string
  readonly count: number
}

export interface Component {
  /** The identifier, from which node ids are derived. It implies nothing about behavior. */
  readonly name: string
  /** The name as the user typed it, if that is not a valid identifier. */
  readonly label?: string
  readonly kind: Kind
  /** An id from the product table. Choosing a product copies its options, so it never affects compilation. */
  readonly product?: string
  /**
   * Number of servers. For an unreplicated database this is the number of shards. For a replicated database it is the
   * number of nodes per shard.
   */
  readonly count: number
  /**
   * Servers per region: either empty, or adding up to `count`. Servers are numbered in this order, so a primary is in
   * the first region.
   */
  readonly placement: readonly Placement[]
  readonly options: Options
}

export interface Connection {
  readonly from: string
  readonly to: string
  /**
   * The call's position in the caller's sequence. Calls with the same step run in parallel, and the steps run in order.
   */
  readonly step: number
  /** The caller does not wait. From a database this is change data capture, and otherwise fire and forget. */
  readonly isAsync?: true
  readonly options: Options
}

/** One use of a connection by a flow. */
export interface Hop {
  readonly from: string
  readonly to: string
  /** The visit to the caller that makes this hop, if it is not the first. */
  readonly fromVisit?: number
  /** The visit to the callee that this hop begins, if it is not the first. */
  readonly toVisit?: number
  /** The hop runs in parallel with the same caller's previous hop. */
  readonly isParallel?: true
  /** What the hop does at its callee. By default, a read request reads and a write request writes. */
  readonly operation?: OperationId
  /** Values of the operation's `HOP_OPTIONS`. Omitted if there are none. */
  readonly options?: Options
}

/** One type of request, such as "Checkout", with its own rate and path. */
export interface Flow {
  /** The name as the user typed it, unique within the design. */
  readonly name: string
  /** The users component that sends the requests. */
  readonly from: string
  /** Values of `FLOW_OPTIONS`. */
  readonly options: Options
  /** When a request reaches a component, the component makes the hops of that visit in this order. */
  readonly hops: readonly Hop[]
}

export interface Design {
  /** Omitted only for grammar 2 text, which runs as it was released. */
  readonly version?: typeof DESIGN_VERSION
  readonly components: readonly Component[]
  readonly connections: readonly Connection[]
  /** Without flows, every request takes every connection. */
  readonly flows?: readonly Flow[]
  /** The latencies between regions. Only those that were set explicitly are listed. */
  readonly distances: readonly Distance[]
  /** The slice factor N: the run simulates 1/N of the design. A factor of 1 simulates the whole design. */
  readonly slice: number
  /** The run simulates one request in this many. If omitted, the load decides. */
  readonly sample?: number
}

export const EMPTY_DESIGN: Design = {
  version: DESIGN_VERSION,
  components: [],
  connections: [],
  distances: [],
  slice: 1,
}
/** The default one-way latency between two regions. */
export const REGION_DISTANCE_US = 40_000
/** The most servers that a stored component can have. Fewer can run: see `MAX_TOTAL_SERVERS`. */
export const MAX_SERVERS = 1_000_000
export const MAX_SLICE = 100_000
export const MAX_CONNECTIONS = 2_000
export const MAX_FLOWS = 30
export const MAX_HOPS = 400
/** The limit for component labels and flow names. */
export const MAX_LABEL_LENGTH = 200

export function findComponent({ components }: Design, name: string): Component | undefined {
  return components.find((component) => component.name === name)
}

/** The label as typed, for the card and for editing. It may have subtitles on further lines. */
export function fullLabelOf({ name, label = name }: Pick<Component, 'name' | 'label'>): string {
  return label
}

/** The name to use in sentences and lists, which is always one line. */
export function labelOf(component: Pick<Component, 'name' | 'label'>): string {
  return titleOf(fullLabelOf(component))
}

export function regionsOf({ components }: Pick<Design, 'components'>): string[] {
  const managers = components.flatMap(({ options }) =>
    'managerRegion' in options ? [String(options.managerRegion)] : [],
  )
  return [
    ...new Set([
      ...components.flatMap(({ placement }) => placement.map(({ region }) => region)),
      ...managers,
    ]),
  ]
}

/**
 * Returns the canonical form, in which equivalent designs are deeply equal. The parser and every edit return this form.
 */
export function normalize(design: Design): Design {
  const components = design.components.map(normalizeComponent)
  const connections = components.flatMap(({ name }) => {
    const calls = design.connections.filter(({ from }) => from === name).sort((a, b) => a.step - b.step)
    const steps = [...new Set(calls.map(({ step }) => step))]
    return calls.map((call) => ({ ...call, step: steps.indexOf(call.step) }))
  })
  const regions = regionsOf({ components })
  const distances = design.distances.filter(({ between }) => between.every((one) => regions.includes(one)))
  return { ...design, components, connections, distances }
}

export function serverCountOf({ kind, count, options }: Omit<Component, 'name' | 'placement'>): number {
  const servers = Number(options.brokers) || (options.managed ? 1 : count)
  return kind === 'store' ? (groupSizeOf(options) ?? Number(options.shards ?? servers)) : servers
}

function normalizeComponent(component: Component): Component {
  const count = serverCountOf(component)
  const { placement } = component
  const placed = placement.reduce((sum, each) => sum + each.count, 0)
  const regions = placement.map(({ region }) => region)
  return { ...component, count, placement: placed === count ? placement : spread(count, regions) }
}

/**
 * Spreads servers over regions as evenly as possible. The first regions take the remainder, and regions without a
 * server are omitted.
 */
export function spread(servers: number, regions: readonly string[]): Placement[] {
  return regions
    .map((region, i) => ({ region, count: Math.ceil((servers - i) / regions.length) }))
    .filter(({ count }) => count > 0)
}

export function isElected({ options }: Component): boolean {
  return options.leaderElection === true
}

/** True if a provider runs the component. A database with its own replication mode simulates its servers instead. */
export function isManaged({ options }: Component): boolean {
  return options.managed === true && groupSizeOf(options) === null
}

export function isServerless({ options }: Component): boolean {
  return options.managed === true && Number(options.concurrencyLimit) > 0
}
