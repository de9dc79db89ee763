// Pure functions that edit a design. An invalid edit returns an error message. The edited design need not be runnable,
// because it passes through incomplete states while the user draws it.

import { distanceBetween, MAX_DISTANCE_US } from '../kit/cluster/distances.ts'
import { MAX_NODES } from '../kit/topology/topology.ts'
import { formatThousands, quoted, type Result } from '../kit/util/result.ts'
import { groupSizeOf, modeOf, replicationOf } from './database.ts'
import {
  type Component,
  type Connection,
  type Design,
  findComponent,
  labelOf,
  MAX_CONNECTIONS,
  MAX_SERVERS,
  normalize,
  type Options,
  type OptionValue,
  regionsOf,
  serverCountOf,
  spread,
} from './design.ts'
import { repairFlows, replaceHops } from './flowRepair.ts'
import { isQueueKind, type Kind, kindSpecOf } from './kinds.ts'
import { checkLabel, checkName, hasLabel, labelIn, NAME, toName, toNames } from './naming.ts'
import { componentOptions, connectionOptions, keepOptions } from './options/catalog.ts'
import { PRIMARY_MODES } from './options/data.ts'
import { formatValue } from './options/match.ts'
import { checkValue, type OptionSpec } from './options/spec.ts'
import { findProduct, sizeForCapacity } from './products/catalog.ts'
import { hasBrokers } from './stream.ts'
import { endOf, fromStops, startOf, toStops } from './visits.ts'
import { withZoneDistances } from './zones.ts'

export { checkName, findFreeName, labelIn, toIdentifier } from './naming.ts'

export type DesignEditResult = Result<Design>

const accept = (design: Design): DesignEditResult => ({ ok: true, value: normalize(design) })
const refuse = (error: string): DesignEditResult => ({ ok: false, error })

/** Appends a component. A name that is in use gets a number. */
export function addComponent(
  design: Design,
  kind: Kind,
  typed: string = kindSpecOf(kind).name,
): DesignEditResult {
  const stem = typed.trim()
  let label = stem
  for (let n = 2; hasLabel(design, label); n++) label = `${stem}${NAME.test(stem) ? '-' : ' '}${n}`
  const problem =
    design.components.length >= MAX_NODES ? `A design can have ${MAX_NODES} components` : checkLabel(label)
  if (problem !== null) return refuse(problem)
  const added = { ...toNames(design, label), kind, count: 1, placement: [], options: {} }
  return accept({ ...design, components: [...design.components, added] })
}

/** Removes a component. With `isBridged`, its callers are connected to its callees. */
export function removeComponent(design: Design, name: string, isBridged = false): DesignEditResult {
  const { components, connections } = design
  const rest: Design = {
    ...design,
    components: components.filter((component) => component.name !== name),
    connections: connections.filter(({ from, to }) => from !== name && to !== name),
  }
  const callers = connections.filter(({ to }) => isBridged && to === name)
  const bridges = callers.flatMap((caller) =>
    connections.filter((call) => call.from === name).map(({ to }) => ({ ...caller, to })),
  )
  const bridged = bridges.reduce((all, { from, to, isAsync }) => {
    const connected = connect(all, from, to)
    const edited = connected.ok && isAsync ? setAsync(connected.value, from, to, true) : connected
    return edited.ok ? edited.value : all
  }, rest)
  const rerouted = replaceHops(bridged, (hop, { hops }) =>
    isBridged && hop.to === name
      ? hops
          .filter((next) => startOf(next) === endOf(hop))
          .map((next, i) => fromStops({ ...(i === 0 && toStops(hop)), ...toStops(next), from: startOf(hop) }))
      : [hop],
  )
  return accept(repairFlows(rerouted))
}

/** Renames a component, which keeps its index. Text that is not a valid identifier becomes its label. */
export function renameComponent(design: Design, name: string, typed: string): DesignEditResult {
  const label = typed.trim()
  const others = { ...design, components: design.components.filter((each) => each.name !== name) }
  const problem = hasLabel(others, label) ? `The name ${quoted(label)} is taken` : checkLabel(label)
  if (problem !== null) return refuse(problem)
  const names = toNames(others, label)
  const rename = (each: string) => (each === name ? names.name : each)
  const renameEnds = <T extends Pick<Connection, 'from' | 'to'>>(arrow: T): T => ({
    ...arrow,
    from: rename(arrow.from),
    to: rename(arrow.to),
  })
  const flows = design.flows?.map((flow) => ({
    ...flow,
    from: rename(flow.from),
    hops: flow.hops.map(renameEnds),
  }))
  const renamed = { ...design, connections: design.connections.map(renameEnds), ...(flows && { flows }) }
  return update(renamed, name, ({ label: _, ...component }) => ({ ...component, ...names }))
}

/** Adds a call, ordered after the caller's other calls. */
export function connect(design: Design, from: string, to: string): DesignEditResult {
  const missing = [from, to].find((name) => findComponent(design, name) === undefined)
  if (missing !== undefined) return refuse(`There is no component named ${missing}`)
  const [caller, callee] = [labelIn(design, from), labelIn(design, to)]
  if (design.connections.length >= MAX_CONNECTIONS)
    return refuse(`A design can have ${formatThousands(MAX_CONNECTIONS)} connections`)
  if (from === to) return refuse(`${caller} cannot call itself`)
  if (findComponent(design, to)!.kind === 'users') return refuse(`${callee} send requests and take no calls`)
  if (design.connections.some(isCall(from, to))) return refuse(`${caller} already calls ${callee}`)
  return accept({
    ...design,
    connections: [...design.connections, { from, to, step: design.connections.length, options: {} }],
  })
}

export function disconnect(design: Design, from: string, to: string): DesignEditResult {
  return accept(
    repairFlows({ ...design, connections: design.connections.filter((call) => !isCall(from, to)(call)) }),
  )
}

/** A queue always delivers asynchronously, so its connections are never marked. */
export function setAsync(design: Design, from: string, to: string, isAsync: boolean): DesignEditResult {
  return updateCall(design, from, to, ({ isAsync: _, ...call }) =>
    isAsync && !isQueueKind(findComponent(design, from)!.kind) ? { ...call, isAsync } : call,
  )
}

/**
 * Sets a call's step. Calls with the same step run in parallel, and a fractional step puts the call between two
 * existing steps.
 */
export function setStep(design: Design, from: string, to: string, step: number): DesignEditResult {
  return updateCall(design, from, to, (call) => ({ ...call, step }))
}

/** Changes a component's kind, dropping the options and connections that the new kind does not support. */
export function setKind(design: Design, name: string, kind: Kind): DesignEditResult {
  const connections = design.connections
    .filter(({ to }) => to !== name || kind !== 'users')
    .map((call) => {
      if (call.from !== name) return call
      const { isAsync: _, ...unmarked } = call
      return {
        ...(isQueueKind(kind) ? unmarked : call),
        options: keepOptions(call.options, connectionOptions(kind)),
      }
    })
  const edited = update({ ...design, connections }, name, ({ product, ...component }) => ({
    ...component,
    ...(product !== undefined && kind === component.kind && { product }),
    kind,
    count: kind === 'users' || hasBrokers(component) ? 1 : component.count,
    options: keepOptions(component.options, componentOptions({ kind, options: component.options })),
  }))
  return edited.ok ? accept(repairFlows(edited.value)) : edited
}

/** Sets the server count. For a database this is the number of shards or, with replication, the nodes per shard. */
export function setCount(design: Design, name: string, count: number): DesignEditResult {
  const { kind, options = {} } = findComponent(design, name) ?? {}
  const max = kind === 'users' ? MAX_NODES - 1 : MAX_SERVERS
  if (!Number.isInteger(count) || count < 1 || count > max)
    return refuse(`The server count must be a whole number from 1 to ${formatThousands(max)}`)
  if (hasBrokers({ options })) return setOption(design, name, 'brokers', count)
  if (kind !== 'store' && options.managed && count > 1)
    return refuse(`${name} is a managed service: one node stands for all of its servers`)
  if (kind !== 'store') return update(design, name, (component) => ({ ...component, count }))
  if (groupSizeOf(options) === null) return setOption(design, name, 'shards', count === 1 ? null : count)
  return PRIMARY_MODES.includes(modeOf(options))
    ? setOption(design, name, 'replicas', count - 1)
    : setOption(design, name, 'nodes', count)
}

/** Spreads the servers evenly over these regions. An empty list removes the component from all regions. */
export function setRegions(design: Design, name: string, typed: readonly string[]): DesignEditResult {
  const regions = [...new Set(typed.map((region) => toName(region) || region))]
  const problem = regions.map(checkName).find((found) => found !== null)
  if (problem) return refuse(problem)
  const { count = 0 } = findComponent(design, name) ?? {}
  if (count > 0 && count < regions.length)
    return refuse(
      `${labelIn(design, name)} needs ${regions.length} servers to be in ${regions.length} regions`,
    )
  const edited = update(design, name, (component) => ({
    ...component,
    placement: spread(component.count, regions),
  }))
  return edited.ok ? accept(withZoneDistances(edited.value, regionsOf(design))) : edited
}

/** Sets the one-way latency between two regions. Null restores the default. */
export function setDistance(design: Design, a: string, b: string, us: number | null): DesignEditResult {
  const regions = regionsOf(design)
  if (a === b || !regions.includes(a) || !regions.includes(b))
    return refuse(`${a} and ${b} are not two regions of this design`)
  if (us !== null && !(Number.isInteger(us) && us >= 0 && us <= MAX_DISTANCE_US))
    return refuse('The latency must be between 0 ms and 10 s')
  const others = design.distances.filter((each) => each !== distanceBetween(design.distances, a, b))
  return accept({ ...design, distances: us === null ? others : [...others, { between: [a, b], us }] })
}

/** Mutually exclusive options: setting one clears the other. */
const EXCLUSIVE_OPTIONS: Readonly<Record<string, string>> = {
  capacity: 'serviceUs',
  serviceUs: 'capacity',
  brokers: 'managed',
  managed: 'brokers',
}

/** A null value restores the option's default. */
export function setOption(
  design: Design,
  name: string,
  key: string,
  value: OptionValue | null,
): DesignEditResult {
  const component = findComponent(design, name)
  if (component === undefined) return refuse(`There is no component named ${name}`)
  const problem = checkOption(componentOptions(component), labelOf(component), key, value)
  if (problem !== null) return refuse(problem)
  const changed = followCapacity(
    component,
    withValue(withValue(component.options, key, value), value ? (EXCLUSIVE_OPTIONS[key] ?? '') : '', null),
  )
  // Without replication, the server count is the number of shards. Move that count to the `shards` option when
  // replication is turned on.
  const isSharded = key === 'replication' && groupSizeOf(component.options) === null && component.count > 1
  const all = isSharded ? { shards: component.count, ...changed } : changed
  const options = keepOptions(all, componentOptions({ ...component, options: all }))
  const group = replicationOf(options)
  if (group.protocol === 'quorum' && (group.n > group.nodes || Math.max(group.r, group.w) > group.n))
    return refuse('R and W can be at most N, and N at most the number of nodes')
  const count =
    key === 'shards' || key === 'replication' || hasBrokers(component)
      ? serverCountOf({ ...component, options, count: 1 })
      : component.count
  if (count > MAX_SERVERS) return refuse(`A component can have ${formatThousands(MAX_SERVERS)} servers`)
  return update(design, name, () => ({ ...component, options, count }))
}

/** So many workers only say that a provider runs the component, as in the products of older designs. */
const AMPLE_WORKERS = 1_000

/** A product's workers follow a change of capacity, unless the user chose them. Without a capacity, its service time returns. */
function followCapacity({ product, options }: Component, next: Options): Options {
  const preset = findProduct(product)?.options
  if (preset === undefined || options.capacity === next.capacity) return next
  const [before, after] = [options, next].map(({ capacity }) => sizeForCapacity(preset, capacity).workers)
  const isInherited = options.workers === before || Number(options.workers) >= AMPLE_WORKERS
  return {
    ...(preset.serviceUs && !next.capacity && { serviceUs: preset.serviceUs }),
    ...next,
    ...(after && isInherited && { workers: after }),
  }
}

export function setConnectionOption(
  design: Design,
  from: string,
  to: string,
  key: string,
  value: OptionValue | null,
): DesignEditResult {
  const kind = findComponent(design, from)?.kind ?? 'service'
  const problem = checkOption(connectionOptions(kind), `The call from ${from} to ${to}`, key, value)
  return problem === null
    ? updateCall(design, from, to, (call) => ({ ...call, options: withValue(call.options, key, value) }))
    : refuse(problem)
}

export function checkOption(
  specs: readonly OptionSpec[],
  subject: string,
  key: string,
  value: OptionValue | null,
): string | null {
  const spec = specs.find((each) => each.key === key)
  if (spec === undefined) return `${subject} has no option “${quoted(key)}”`
  const problem = value === null ? null : checkValue(spec, value)
  if (problem === null) return spec.type === 'region' && value !== null ? checkName(String(value)) : null
  if (problem === 'type') return `“${quoted(value)}” is not a valid value for ${spec.title}`
  return `${spec.title} must be between ${formatValue(spec, spec.min)} and ${formatValue(spec, spec.max)}`
}

export function withValue(options: Options, key: string, value: OptionValue | null): Options {
  const { [key]: _, ...others } = options
  return value === null ? others : { ...others, [key]: value }
}

function isCall(from: string, to: string): (call: Connection) => boolean {
  return (call) => call.from === from && call.to === to
}

function update(design: Design, name: string, change: (component: Component) => Component): DesignEditResult {
  if (findComponent(design, name) === undefined) return refuse(`There is no component named ${name}`)
  return accept({
    ...design,
    components: design.components.map((each) => (each.name === name ? change(each) : each)),
  })
}

function updateCall(
  design: Design,
  from: string,
  to: string,
  change: (call: Connection) => Connection,
): DesignEditResult {
  if (!design.connections.some(isCall(from, to))) return refuse(`${from} does not call ${to}`)
  return accept({
    ...design,
    connections: design.connections.map((call) => (isCall(from, to)(call) ? change(call) : call)),
  })
}
