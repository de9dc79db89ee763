// Pure functions that edit request flows. They keep a flow's hops in the order in which a request takes them.

import { quoted } from '../kit/util/result.ts'
import {
  type Connection,
  type Design,
  type Flow,
  findComponent,
  type Hop,
  type Options,
  type OptionValue,
} from './design.ts'
import { checkOption, type DesignEditResult, labelIn, withValue } from './edit.ts'
import { actionOf, fitOperation, hopOptions, withoutOperation } from './operations.ts'
import { keepOptions } from './options/catalog.ts'
import { FLOW_DEFAULTS, FLOW_OPTIONS } from './options/flows.ts'
import {
  chooseVisit,
  endOf,
  fromStops,
  nameAt,
  renumberVisits,
  startOf,
  stopOf,
  toStops,
  visitAt,
} from './visits.ts'

const refuse = (error: string): DesignEditResult => ({ ok: false, error })

function findFlow({ flows }: Design, name: string): Flow | undefined {
  return flows?.find((flow) => flow.name === name)
}

export function setFlows({ flows: _, ...design }: Design, flows: readonly Flow[]): DesignEditResult {
  return { ok: true, value: flows.length === 0 ? design : { ...design, flows } }
}

/** Adds a flow without hops. The first flow of a users component takes over that component's workload. */
export function addFlow(design: Design, from: string): DesignEditResult {
  const { flows = [] } = design
  const users = findComponent(design, from)
  if (users?.kind !== 'users') return refuse('A flow starts at a users component. Add one first')
  let number = flows.length + 1
  while (findFlow(design, `Flow ${number}`)) number++
  const workload = Object.entries(keepOptions(users.options, FLOW_OPTIONS)).filter(([, value]) => value !== 0)
  const options = flows.some((flow) => flow.from === from) ? {} : Object.fromEntries(workload)
  return setFlows(withWorkload(design, from, {}), [
    ...flows,
    { name: `Flow ${number}`, from, options, hops: [] },
  ])
}

/** The last flow hands its workload back to its users. */
export function removeFlow(design: Design, name: string): DesignEditResult {
  const flow = findFlow(design, name)
  const others = design.flows?.filter((each) => each !== flow) ?? []
  return setFlows(
    flow && others.length === 0 ? withWorkload(design, flow.from, flow.options) : design,
    others,
  )
}

function withWorkload(design: Design, users: string, workload: Options): Design {
  const replace = (options: Options) =>
    Object.keys(FLOW_DEFAULTS).reduce((all, key) => withValue(all, key, workload[key] ?? null), options)
  const components = design.components.map((each) =>
    each.name === users ? { ...each, options: replace(each.options) } : each,
  )
  return { ...design, components }
}

export function renameFlow(design: Design, name: string, typed: string): DesignEditResult {
  const next = typed.trim()
  if (next === '') return refuse('A flow needs a name')
  if (next !== name && findFlow(design, next)) return refuse(`Another flow is named “${quoted(next)}”`)
  return updateFlow(design, name, (flow) => ({ ...flow, name: next }))
}

/** A null value restores the option's default. */
export function setFlowOption(
  design: Design,
  name: string,
  key: string,
  value: OptionValue | null,
): DesignEditResult {
  return updateFlow(design, name, (flow) => {
    const changed = { ...flow, options: withValue(flow.options, key, value) }
    if (key === 'action' && value === 'none' && actionOf(changed))
      return `Without an action, a step can only read or write, with no options. Change the steps of ${name} first`
    return checkOption(FLOW_OPTIONS, name, key, value) ?? changed
  })
}

/** Lists the hops that each visit on the flow's path could add: unused connections first, latest visit first. */
export function listNextHops({ connections }: Design, flow: Flow): Hop[] {
  const all = listReached(flow).flatMap((stop) =>
    connections.filter(({ from }) => from === nameAt(stop)).map(({ to }) => fromStops({ from: stop, to })),
  )
  return [...new Set([...all.filter((call) => !usesConnection(flow, call)), ...all])]
}

export function usesConnection({ hops }: Flow, { from, to }: Pick<Hop, 'from' | 'to'>): boolean {
  return hops.some((hop) => hop.from === from && hop.to === to)
}

/**
 * Adds a hop after the other hops of a visit to the caller, by default the last visit. If the flow does not reach the
 * caller yet, it takes the shortest path there.
 */
export function appendHop(
  design: Design,
  name: string,
  from: string,
  to: string,
  visit?: number,
): DesignEditResult {
  if (!design.connections.some((call) => call.from === from && call.to === to))
    return refuse('This arrow follows from a component’s settings, so it needs no step')
  return updateFlow(design, name, (flow) => {
    const path = findPath(design, flow, from)
    if (path === undefined)
      return `${name} cannot reach ${labelIn(design, from)} from ${labelIn(design, flow.from)}`
    const hops = [...flow.hops]
    for (const hop of path) hops.push(createHop(hops, hop))
    return withHops(flow, [...hops, createHop(hops, { from, to }, visit)])
  })
}

function createHop(hops: readonly Hop[], { from, to }: Hop, visit?: number): Hop {
  const visits = hops.filter((hop) => hop.to === from).map(({ toVisit = 1 }) => toVisit)
  const start = stopOf(from, visit ?? Math.max(1, ...visits))
  return fromStops({ from: start, to: stopOf(to, chooseVisit(hops, start, to)) })
}

/** Removes a hop, and the hops that the flow then no longer reaches. */
export function removeHop(design: Design, name: string, index: number): DesignEditResult {
  return updateFlow(design, name, (flow) => {
    const next = findSibling(flow, index, 1)
    // If the hop began a parallel group, the rest of the group must not join the previous one.
    const hops = flow.hops.map((hop, i) =>
      i === next && !flow.hops[index]!.isParallel ? withParallel(hop, false) : hop,
    )
    return withHops(
      flow,
      hops.filter((_, i) => i !== index),
    )
  })
}

/** Returns the index of the same caller's previous (-1) or next (1) hop. Only their relative order matters. */
export function findSibling({ hops }: Flow, index: number, direction: -1 | 1): number | undefined {
  const starts = hops.map(startOf)
  const siblings = [...hops.keys()].filter((i) => starts[i] === starts[index])
  return siblings[siblings.indexOf(index) + direction]
}

/** Swaps a hop with the same caller's previous or next hop. The hops behind each callee move with it. */
export function moveHop(design: Design, name: string, index: number, direction: -1 | 1): DesignEditResult {
  return updateFlow(design, name, (flow) => {
    const other = findSibling(flow, index, direction) ?? index
    const source = (i: number) => flow.hops[i === index ? other : i === other ? index : i]!
    return withHops(
      flow,
      flow.hops.map(({ isParallel = false }, i) => withParallel(source(i), isParallel)),
    )
  })
}

export function setHopParallel(
  design: Design,
  name: string,
  index: number,
  isParallel: boolean,
): DesignEditResult {
  return updateHop(design, name, index, (hop) => withParallel(hop, isParallel))
}

export function setHopOperation(
  design: Design,
  name: string,
  index: number,
  operation: Hop['operation'],
): DesignEditResult {
  return updateHop(design, name, index, (hop) =>
    operation
      ? fitOperation({ ...hop, operation }, findComponent(design, hop.to)!.kind)
      : withoutOperation(hop),
  )
}

/** A null value restores the option's default. A hop that names no operation takes on the `implied` one. */
export function setHopOption(
  design: Design,
  name: string,
  index: number,
  key: string,
  value: OptionValue | null,
  implied?: Hop['operation'],
): DesignEditResult {
  const hop = findFlow(design, name)?.hops[index]
  if (hop === undefined) return refuse(`“${quoted(name)}” has no step ${index + 1}`)
  const { kind } = findComponent(design, hop.to)!
  const { operation = implied, options = {} } = hop
  const error = checkOption(hopOptions(operation, kind), `Step ${index + 1}`, key, value)
  if (error) return refuse(error)
  return updateHop(design, name, index, () =>
    fitOperation({ ...hop, operation: operation!, options: withValue(options, key, value) }, kind),
  )
}

/** Puts every flow's hops back in the order in which a request takes them. */
export function sortHops(design: Design): DesignEditResult {
  return setFlows(design, design.flows?.map((flow) => withHops(flow, flow.hops)) ?? [])
}

/**
 * Routes the flows that use `calls`, which share one callee, through the component `via`. A flow with an operation that
 * a cache cannot provide keeps its direct connection.
 */
export function rerouteFlows(design: Design, calls: readonly Connection[], via: string): DesignEditResult {
  const isCache = findComponent(design, via)!.kind === 'cache'
  const isMoved = (hop: Hop) =>
    calls.some(({ from, to }) => from === nameAt(hop.from) && to === nameAt(hop.to))
  const rerouteStop = (hops: readonly Hop[], callee: string): Hop[] => {
    const moved = hops.filter((hop) => hop.to === callee && isMoved(hop))
    const stop = stopOf(via, visitAt(callee))
    // A cache passes each operation on. Any other component is called once, and takes over the caller's operations.
    const before = hops.flatMap((hop) => {
      if (!moved.includes(hop)) return hop
      if (isCache) return { ...hop, to: stop }
      return moved.find(({ from }) => from === hop.from) === hop ? { ...withoutOperation(hop), to: stop } : []
    })
    const after = isCache ? [{ to: callee }] : moved.filter(({ from }) => from === moved[0]!.from)
    return [...before, ...after.map((hop) => ({ ...hop, from: stop }))]
  }
  const reroute = (flow: Flow): Flow => {
    const callees = [...new Set(flow.hops.filter(isMoved).map(endOf))]
    if (callees.length === 0 || (isCache && flow.hops.filter(isMoved).some(needsOrigin))) return flow
    return withHops(flow, callees.reduce(rerouteStop, flow.hops.map(toStops)).map(fromStops))
  }
  const flows = design.flows?.map(reroute) ?? []
  const kept = calls.filter((call) => flows.some((flow) => usesConnection(flow, call)))
  return setFlows({ ...design, connections: [...design.connections, ...kept] }, flows)
}

function needsOrigin({ operation = 'read' }: Hop): boolean {
  return operation !== 'read' && operation !== 'write'
}

function listReached({ from, hops }: Flow): string[] {
  return [...new Set([from, ...hops.map(endOf)].reverse())]
}

function findPath({ connections }: Design, flow: Flow, target: string): Hop[] | undefined {
  const paths = new Map<string, Hop[]>(listReached(flow).map((stop) => [nameAt(stop), []]))
  for (const [name, path] of paths)
    for (const { from, to } of connections)
      if (from === name && !paths.has(to)) paths.set(to, [...path, { from, to }])
  return paths.get(target)
}

/** Orders the hops depth first, and drops those that no request reaches. */
function withHops(flow: Flow, hops: readonly Hop[]): Flow {
  const visited = new Set<string>()
  const visit = (stop: string): Hop[] => {
    if (visited.has(stop)) return []
    visited.add(stop)
    return hops
      .filter((hop) => startOf(hop) === stop)
      .flatMap((hop, i) => [i === 0 ? withParallel(hop, false) : hop, ...visit(endOf(hop))])
  }
  return { ...flow, hops: renumberVisits(visit(flow.from)) }
}

function withParallel({ isParallel: _, ...hop }: Hop, isParallel: boolean): Hop {
  return isParallel ? { ...hop, isParallel } : hop
}

function updateHop(design: Design, name: string, index: number, change: (hop: Hop) => Hop): DesignEditResult {
  return updateFlow(design, name, (flow) => ({
    ...flow,
    hops: flow.hops.map((hop, i) => (i === index ? change(hop) : hop)),
  }))
}

/** `change` returns the new flow, or an error message. */
function updateFlow(design: Design, name: string, change: (flow: Flow) => Flow | string): DesignEditResult {
  const flow = findFlow(design, name)
  const changed = flow === undefined ? `There is no flow named “${quoted(name)}”` : change(flow)
  if (typeof changed === 'string') return refuse(changed)
  return setFlows(
    design,
    design.flows!.map((each) => (each === flow ? changed : each)),
  )
}
