// Turns a flow's hops into calls: each has its connection's options, a step, and what the hop does.

import { ACTIONS } from '../../../src/design/actions.ts'
import type { Flow, Hop } from '../../../src/design/design.ts'
import { type Connection, type Design, findComponent, isQueueKind } from '../../../src/design/index.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { FLOW_DEFAULTS } from '../../../src/design/options/flows.ts'
import { endOf, findStopsFrom, fromStops, nameAt, startOf, toStops } from '../../../src/design/visits.ts'
import { hashOf } from '../model/structures/hash.ts'
import { compileHops } from './dataSteps.ts'
import { type Call, isAsyncCall } from './wire.ts'

export function hasFlows({ flows = [] }: Design): boolean {
  return flows.length > 0
}

export function connectionOf(
  { connections }: Pick<Design, 'connections'>,
  { from, to }: Hop,
): Connection | undefined {
  return connections.find((each) => each.from === from && each.to === to)
}

/** The hops that a request can get to from the flow's users. */
export function reachableHops(design: Design, flow: Flow): Hop[] {
  const hops = flow.hops.filter((hop) => connectionOf(design, hop) !== undefined)
  const reached = findStopsFrom(hops, flow.from)
  return hops.filter((hop) => reached.has(startOf(hop)))
}

/** A flow without a first hop sends nothing. A write needs a key, so a flow that writes always has keys. */
export function workloadOfFlow(design: Design, flow: Flow) {
  const hops = reachableHops(design, flow)
  const option = (key: 'rate' | 'writes' | 'keys') => Number(flow.options[key] ?? FLOW_DEFAULTS[key])
  const rate = hops.length === 0 ? 0 : option('rate')
  const action = actionOf(flow)
  const hasWriteHop = action ? ACTIONS[action].writes : hops.some(({ operation }) => operation === 'write')
  const keys = option('keys') || (hasWriteHop || action ? FLOW_DEFAULTS.keys : 0)
  const newKeys = flow.options.newKeys === true
  if (action === undefined)
    return { rate, keys, writes: option('writes'), hasWriteHop, ...(newKeys && { newKeys }) }
  const awaitsPush = hasWriteHop && hops.some(({ to }) => findComponent(design, to)!.options.notifiesUsers)
  const isActionImplied = action !== flow.options.action
  return {
    rate,
    keys,
    writes: Number(hasWriteHop),
    hasWriteHop,
    action,
    awaitsPush,
    ...(isActionImplied && { isActionImplied }),
  }
}

/** The flow's fraction of its users' requests. If no flow has a rate, closed-loop users pick among them evenly. */
export function shareOfFlow(design: Design, flow: Flow): number {
  const runnable = design.flows!.filter(
    (each) => each.from === flow.from && reachableHops(design, each).length > 0,
  )
  if (!runnable.includes(flow)) return 0
  const total = totalRateOf(design, flow.from)
  return total === 0 ? 1 / runnable.length : workloadOfFlow(design, flow).rate / total
}

export function totalRateOf(design: Design, users: string): number {
  return design.flows!.reduce(
    (sum, flow) => sum + (flow.from === users ? workloadOfFlow(design, flow).rate : 0),
    0,
  )
}

/** The ends of the calls are stops. */
export function listFlowCalls(design: Design, flow: Flow): Call[] {
  const hops = compileHops(
    design,
    withCounters(design, reachableHops(design, flow).map(toStops)),
    actionOf(flow),
  )
  const writers = findWriters(design, hops)
  return hops.map((hop, i) => {
    const { from, to, isParallel: _, ...effects } = hop
    const own = hops.slice(0, i + 1).filter((each) => each.from === from)
    return {
      ...connectionOf(design, fromStops(hop))!,
      from,
      to,
      step: own.slice(1).filter(({ isParallel }) => !isParallel).length,
      pathId: hashOf(`${to}#${own.filter((each) => each.to === to).length}`),
      ...effects,
      ...(writers.has(to) && { leadsToWrite: true }),
    }
  })
}

/** A shared rate limit applies to every request of its component, so its counter needs no hop. */
function withCounters({ connections }: Design, hops: readonly Hop[]): Hop[] {
  const stops = [...new Set(hops.map(endOf))]
  const counters = connections
    .filter(({ options }) => options.sharedLimit)
    .flatMap(({ from, to }) =>
      stops.filter((stop) => nameAt(stop) === from).map((stop) => ({ from: stop, to })),
    )
    .filter(({ from, to }) => !hops.some((hop) => hop.from === from && nameAt(hop.to) === to))
  return [...counters, ...hops]
}

/** The components that pass a request on to a `write` hop. Asynchronous calls, such as telemetry, do not count. */
function findWriters(design: Design, hops: readonly Hop[]): Set<string> {
  const passing = hops.filter((hop) => {
    const { kind } = findComponent(design, nameAt(hop.from))!
    return kind !== 'store' && (isQueueKind(kind) || !isAsyncCall(connectionOf(design, fromStops(hop))!))
  })
  const writers = new Set(passing.filter(({ operation }) => operation === 'write').map(({ from }) => from))
  for (const name of writers) for (const { from, to } of passing) if (to === name) writers.add(from)
  return writers
}
