// Finds problems that keep a design from running: invalid structure, or exceeded simulator limits.

import {
  type Component,
  componentOptions,
  connect,
  type Design,
  type DesignEditResult,
  disconnect,
  findFreeName,
  formatOption,
  formatThousands,
  isElected,
  isQueueKind,
  labelOf,
  MAX_RATE,
  renameComponent,
  setCount,
  setOption,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { endOf, findStopsFrom, startOf } from '../../../src/design/visits.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import { MAX_NODES } from '../../../src/kit/topology/topology.ts'
import { findBackupProblem, hasBackups, storageIdOf } from './backups.ts'
import { countNodes, listNodes } from './databases.ts'
import { isAutoscaled, isServerless, type Wired } from './defaults.ts'
import { type Estimates, totalOf } from './demand.ts'
import { hasFlows, reachableHops, totalRateOf } from './flowCalls.ts'
import { formatRate, type Problem } from './problem.ts'
import { resize } from './slice.ts'
import { findStreamProblem } from './streams.ts'
import { asyncModeOf, isAwaited, wiresOfFlow } from './wire.ts'
import {
  downstreamOf,
  findLeaseWire,
  MAX_CACHES_PER_CALLER,
  needsInline,
  type Wire,
  wiresFrom,
  wiresTo,
} from './wiring.ts'

const fixOf = (edited: DesignEditResult): Design | undefined => (edited.ok ? edited.value : undefined)

export function findStructuralProblem(wired: Wired): Problem | null {
  if (wired.design.components.length === 0)
    return {
      error: 'The design is empty: start with users and a service',
    }
  const problems = wired.design.components.map(
    (each) =>
      findReversedConsumer(each, wired) ??
      findStreamProblem(each, wired.design) ??
      findCacheProblem(each, wired) ??
      findCaptureProblem(each, wired) ??
      findScalingProblem(each, wired) ??
      findServerlessProblem(each, wired) ??
      findBackupProblem(each, wired.design) ??
      findElectionProblem(each, wired),
  )
  return findCycleProblem(wired) ?? problems.find((problem) => problem !== null) ?? null
}

/**
 * Finds a cycle of calls, in which a request would never complete. Cycles through a queue are allowed,
 * because producers do not wait for consumers.
 */
function findCycle({ design, wires }: Wired): string[] | null {
  const finished = new Set<Component>()
  const visit = (path: readonly Component[]): readonly Component[] | null => {
    const last = path.at(-1)!
    if (path.indexOf(last) < path.length - 1) return path.slice(path.indexOf(last))
    if (finished.has(last)) return null
    for (const wire of wiresFrom(wires, last).filter(({ role }) => role !== 'consume'))
      for (const target of wire.targets) {
        const cycle = visit([...path, target])
        if (cycle !== null) return cycle
      }
    finished.add(last)
    return null
  }
  for (const component of design.components) {
    const names = visit([component])?.map(({ name }) => name)
    if (names !== undefined) return names
  }
  return null
}

/** Each flow is judged on its own, because two components may call each other in different flows. */
function findCycleProblem({ design, wires }: Wired): Problem | null {
  const describe = (names: readonly string[]) => names.map((name) => labelIn(design, name)).join(' calls ')
  const advice = 'Responses need no arrow: remove a call, or put a queue in between'
  for (const flow of design.flows ?? []) {
    const closing = reachableHops(design, flow).find((hop, i, all) =>
      findStopsFrom(all.slice(0, i), endOf(hop)).has(startOf(hop)),
    )
    if (closing === undefined) continue
    const hops = flow.hops.filter((hop) => hop !== closing)
    return {
      error: `The flow “${flow.name}” never ends: ${labelIn(design, closing.from)} returns to an earlier visit to ${labelIn(design, closing.to)}. Remove that step, and add it again to begin a new visit`,
      component: closing.from,
      flow: flow.name,
      hop: flow.hops.indexOf(closing),
      fix: { ...design, flows: design.flows!.map((each) => (each === flow ? { ...flow, hops } : each)) },
    }
  }
  const names = hasFlows(design) ? null : findCycle({ design, wires })
  if (names === null) return null
  const error = `Circular dependency: ${describe(names)}. ${advice}`
  return { error, component: names.at(-2)!, fix: fixOf(disconnect(design, names.at(-2)!, names.at(-1)!)) }
}

function findCaptureProblem(component: Component, { design, wires }: Wired): Problem | null {
  const { name, options } = component
  if (options.replication !== 'quorum' || !wiresFrom(wires, component).some(asyncModeOf)) return null
  return {
    error: `${labelOf(component)} is leaderless, so it has no ordered log of committed writes for change data capture. Use Raft or a primary, or publish from the service`,
    component: name,
    fix: fixOf(setOption(design, name, 'replication', 'raft')),
  }
}

function findReversedConsumer(component: Component, { design, wires }: Wired): Problem | null {
  const { name, kind } = component
  const isUnread = (target: Component) =>
    isQueueKind(target.kind) && wiresFrom(wires, target).length === 0 && wiresTo(wires, target).length > 1
  const queue = wiresFrom(wires, component)
    .flatMap(({ targets }) => targets)
    .find(isUnread)
  if (hasFlows(design)) return null
  if (kind !== 'service' || queue === undefined || wiresTo(wires, component).length > 0) return null
  const without = fixOf(disconnect(design, name, queue.name))!
  return {
    error: `“${labelOf(component)} -> ${labelOf(queue)}” makes ${labelOf(component)} a producer, but nothing calls it. For a consumer, reverse the arrow`,
    component: name,
    fix: fixOf(connect(without, queue.name, name)),
  }
}

function findCacheProblem(component: Component, { design, wires }: Wired): Problem | null {
  const { name } = component
  const calls: readonly Wire[] = wiresFrom(wires, component)
  const paths = hasFlows(design) ? design.flows!.map((_, flow) => wiresOfFlow(calls, flow)) : [calls]
  if (paths.some((path) => path.filter(({ cache }) => cache !== undefined).length > MAX_CACHES_PER_CALLER))
    return { error: `${labelOf(component)} uses more than ${MAX_CACHES_PER_CALLER} caches`, component: name }
  if (
    !needsInline(component) ||
    paths.every((path) => path.filter(isAwaited).length < 2) ||
    design.connections.some(({ from, isAsync }) => from === name && !isAsync)
  )
    return null
  const origins = joinWithAnd(calls.map(({ targets }) => targets[0]!.name))
  return {
    error: `With its options ${labelOf(component)} reads its origin itself, but its callers use ${origins}. Give each one its own cache`,
    component: name,
  }
}

function findScalingProblem(component: Component, { design }: Wired): Problem | null {
  const { name, count, options } = component
  const min = Number(options.minServers ?? 1)
  if (!isAutoscaled(component) || min < count) return null
  const others = design.components.reduce((sum, each) => sum + countNodes(each), 0) - count
  const max = design.slice > 1 ? 2 * min : Math.max(min + 1, Math.min(min + 8, MAX_NODES - others))
  return {
    error: `“${labelOf(component)}” has no room to scale beyond ${count}. Raise its count to allow up to ${max} servers`,
    component: name,
    fix: fixOf(setCount(design, name, max)),
  }
}

/** Spread over a thousand instances, a capacity would mean a service time of many seconds. */
function findServerlessProblem(component: Component, { design }: Wired): Problem | null {
  if (!isServerless(component) || !('capacity' in component.options)) return null
  return {
    error: `“${labelOf(component)}” is serverless, so its concurrency limit and service time decide its capacity. Remove “Capacity”, and set those or a rate limit`,
    component: component.name,
    fix: fixOf(setOption(design, component.name, 'capacity', null)),
  }
}

function findElectionProblem(component: Component, { design, wires }: Wired): Problem | null {
  const { name, options } = component
  const stray = wiresFrom(wires, component).find(
    ({ connections, targets }) =>
      connections[0]!.options.leaseOnly && !(isElected(component) && targets[0]!.kind === 'store'),
  )
  if (stray !== undefined)
    return {
      error: `“lease only” needs a service with leader election that calls a database, unlike “${labelOf(component)} -> ${labelOf(stray.targets[0]!)}”`,
      component: name,
    }
  if (!isElected(component)) return null
  if (isAutoscaled(component))
    return {
      error: `${labelOf(component)} has one active server, so it cannot autoscale. Remove one of the two options`,
      component: name,
    }
  const needed = [
    ...findLeaseWire(component, wires)!.targets,
    ...(options.fencing ? downstreamOf(wires, [component]) : []),
  ]
  const leaderless = needed.find((each) => each.options.replication === 'quorum')
  if (leaderless === undefined) return null
  return {
    error: `${labelOf(leaderless)} is leaderless, so it has no compare-and-set for the lease or the fencing tokens of ${labelOf(component)}. Use Raft or a primary`,
    component: leaderless.name,
    fix: fixOf(setOption(design, leaderless.name, 'replication', 'raft')),
  }
}

const SUGGESTED_RATE = 2_000

/**
 * Checks the design against the simulator's size limits. `sliced` is the scaled-down design that would actually run.
 */
export function findSizeProblem({ design }: Wired, sliced: Design, estimates: Estimates): Problem | null {
  const nodes = sliced.components.reduce((sum, each) => sum + countNodes(each) + Number(hasBackups(each)), 0)
  const loadOf = (component: Component) => totalOf(estimates.demandOf(component))
  const overloaded = design.components.find(
    ({ name }, i) =>
      (hasFlows(sliced) ? totalRateOf(sliced, name) : Number(sliced.components[i]!.options.rate ?? 0)) >
      MAX_RATE,
  )
  if (overloaded === undefined && nodes <= MAX_NODES)
    return findRangeProblem(design, sliced) ?? findIdCollision(design, sliced)
  const needed =
    Math.max(nodes / MAX_NODES, Math.max(...design.components.map(loadOf)) / design.slice / SUGGESTED_RATE) *
    design.slice
  const factor = [10, 100, 1_000, 10_000, 100_000].find((each) => each >= needed) ?? 100_000
  const advice = `Simulate a fraction of it with a 1:${factor} slice`
  const fix = resize(design, factor, estimates)
  if (overloaded === undefined)
    return {
      error: `This design has ${formatThousands(nodes)} nodes; the limit is ${MAX_NODES}, users included. ${advice}`,
      fix,
    }
  return {
    error: `${labelOf(overloaded)} send ${formatRate(loadOf(overloaded) / design.slice)}, and the simulator handles up to ${formatRate(MAX_RATE)}. ${advice}`,
    component: overloaded.name,
    fix,
  }
}

function findRangeProblem(design: Design, sliced: Design): Problem | null {
  for (const component of sliced.components) {
    const { name, options } = component
    const spec = componentOptions(component).find(
      ({ key, max }) => Number(options[key]) > max && key !== 'rateLimit',
    )
    if (spec === undefined) continue
    const error = `${labelOf(component)} has “${formatOption(spec, options[spec.key]!)}”, and the limit is “${formatOption(spec, spec.max)}”. Lower it, or use a slice`
    return { error, component: name, fix: fixOf(setOption(design, name, spec.key, spec.max * design.slice)) }
  }
  return null
}

function findIdCollision(design: Design, sliced: Design): Problem | null {
  const owners = new Map<string, string>()
  for (const component of sliced.components) {
    const { name } = component
    for (const id of [
      ...listNodes(component).map((node) => node.id),
      ...(isAutoscaled(component) ? [`${name}-scaler`] : []),
      ...(hasBackups(component) ? [storageIdOf(component)] : []),
    ]) {
      const other = owners.get(id)
      owners.set(id, name)
      if (other === undefined) continue
      const renamed = id === other ? other : name
      return {
        error: `${labelIn(design, other)} and ${labelOf(component)} both have a server named ${id}. Rename one of them`,
        component: name,
        fix: fixOf(renameComponent(design, renamed, findFreeName(design, `${renamed}-b`))),
      }
    }
  }
  return null
}
