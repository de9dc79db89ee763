// Pure functions that edit a design. An invalid edit returns an error message. The edited design need not be runnable,
// because it passes through incomplete states while the user draws it.

import { distanceBetween, MAX_DISTANCE_US } from '../kit/cluster/distances.ts'
import { MAX_NODES, nameProblem } from '../kit/topology/topology.ts'
import { formatThousands, quoted, type Result } from '../kit/util/result.ts'
import { groupSizeOf, modeOf, PRIMARY_MODES, replicationOf } from './database.ts'
import {
  type Component,
  type Connection,
  type Design,
  findComponent,
  MAX_SERVERS,
  MAX_SLICE,
  normalize,
  type Options,
  type OptionValue,
  regionsOf,
  serverCountOf,
  spread,
} from './design.ts'
import { type Kind, kindSpecOf } from './kinds.ts'
import { NAME, toName } from './legacy/grammar2/name.ts'
import { componentOptions, connectionOptions, keepOptions } from './options/catalog.ts'
import { formatValue } from './options/match.ts'
import { checkValue, type OptionSpec } from './options/spec.ts'

export type DesignEditResult = Result<Design>

const accept = (design: Design): DesignEditResult => ({ ok: true, value: normalize(design) })
const refuse = (error: string): DesignEditResult => ({ ok: false, error })

function isTaken({ components }: Design, name: string): boolean {
  return components.some((component) => component.name.toLowerCase() === name.toLowerCase())
}

/**
 * Returns an unused component name: "api", then "api-2". The form "api2" is avoided because it could collide with the
 * id of api's second server.
 */
export function findFreeName(design: Design, name: string): string {
  let free = name
  for (let n = 2; isTaken(design, free); n++) free = `${name}-${n}`
  return free
}

function checkName(name: string): string | null {
  return NAME.test(name) ? nameProblem(name) : `“${quoted(name)}” is not a name: begin with a letter`
}

export function addComponent(
  design: Design,
  kind: Kind,
  name: string = kindSpecOf(kind).name,
): DesignEditResult {
  const free = findFreeName(design, toName(name))
  const problem =
    design.components.length >= MAX_NODES ? `A design can have ${MAX_NODES} components` : checkName(free)
  if (problem !== null) return refuse(problem)
  return accept({
    ...design,
    components: [...design.components, { name: free, kind, count: 1, placement: [], options: {} }],
  })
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
  const bridges = callers.flatMap(({ from }) =>
    connections.filter((call) => call.from === name).map(({ to }) => [from, to] as const),
  )
  return accept(
    bridges.reduce((bridged, [from, to]) => {
      const edited = connect(bridged, from, to)
      return edited.ok ? edited.value : bridged
    }, rest),
  )
}

/** Renames a component. Spaces in the new name become hyphens. */
export function renameComponent(design: Design, name: string, typed: string): DesignEditResult {
  const next = toName(typed)
  const isFree = next.toLowerCase() === name.toLowerCase() || !isTaken(design, next)
  const problem = isFree ? checkName(next || typed) : `The name ${next} is taken`
  if (problem !== null) return refuse(problem)
  const rename = (each: string) => (each === name ? next : each)
  const connections = design.connections.map((call) => ({
    ...call,
    from: rename(call.from),
    to: rename(call.to),
  }))
  return update({ ...design, connections }, name, (component) => ({ ...component, name: next }))
}

/** Adds a call, ordered after the caller's other calls. */
export function connect(design: Design, from: string, to: string): DesignEditResult {
  const missing = [from, to].find((name) => findComponent(design, name) === undefined)
  if (missing !== undefined) return refuse(`There is no component named ${missing}`)
  if (from === to) return refuse(`${from} cannot call itself`)
  if (findComponent(design, to)!.kind === 'users') return refuse(`${to} send requests and take no calls`)
  if (design.connections.some(isCall(from, to))) return refuse(`${from} already calls ${to}`)
  return accept({
    ...design,
    connections: [...design.connections, { from, to, step: design.connections.length, options: {} }],
  })
}

export function disconnect(design: Design, from: string, to: string): DesignEditResult {
  return accept({ ...design, connections: design.connections.filter((call) => !isCall(from, to)(call)) })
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
    .map((call) =>
      call.from === name ? { ...call, options: keepOptions(call.options, connectionOptions(kind)) } : call,
    )
  return update({ ...design, connections }, name, (component) => ({
    ...component,
    kind,
    count: kind === 'users' ? 1 : component.count,
    options: keepOptions(component.options, componentOptions({ kind, options: component.options })),
  }))
}

/** Sets the server count. For a database this is the number of shards or, with replication, the nodes per shard. */
export function setCount(design: Design, name: string, count: number): DesignEditResult {
  const { kind, options = {} } = findComponent(design, name) ?? {}
  const max = kind === 'users' ? MAX_NODES - 1 : MAX_SERVERS
  if (!Number.isInteger(count) || count < 1 || count > max)
    return refuse(`The server count must be a whole number from 1 to ${formatThousands(max)}`)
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
    return refuse(`${name} needs ${regions.length} servers to be in ${regions.length} regions`)
  return update(design, name, (component) => ({ ...component, placement: spread(component.count, regions) }))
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

export function setSlice(design: Design, slice: number): DesignEditResult {
  const isValid = Number.isInteger(slice) && slice >= 1 && slice <= MAX_SLICE
  return isValid
    ? accept({ ...design, slice })
    : refuse(`A slice is between 1:1 and 1:${formatThousands(MAX_SLICE)}`)
}

/** Mutually exclusive options: setting one clears the other. */
const EXCLUSIVE_OPTIONS: Readonly<Record<string, string>> = { capacity: 'serviceUs', serviceUs: 'capacity' }

/** A null value restores the option's default. */
export function setOption(
  design: Design,
  name: string,
  key: string,
  value: OptionValue | null,
): DesignEditResult {
  const component = findComponent(design, name)
  if (component === undefined) return refuse(`There is no component named ${name}`)
  const problem = checkOption(componentOptions(component), name, key, value)
  if (problem !== null) return refuse(problem)
  const changed = withValue(
    withValue(component.options, key, value),
    value === null ? '' : (EXCLUSIVE_OPTIONS[key] ?? ''),
    null,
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
    key === 'shards' || key === 'replication'
      ? serverCountOf({ ...component, options, count: 1 })
      : component.count
  return update(design, name, () => ({ ...component, options, count }))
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

function checkOption(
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

function withValue(options: Options, key: string, value: OptionValue | null): Options {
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
