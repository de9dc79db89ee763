// Finds problems that keep a design from running because of its structure.

import {
  type Component,
  connect,
  disconnect,
  isElected,
  isQueueKind,
  isServerless,
  labelOf,
  setCount,
  setOption,
} from '../../../src/design/index.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { endOf, findStopsFrom, startOf } from '../../../src/design/visits.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import { findBackupProblem } from './backups.ts'
import { isAutoscaled, type Wired } from './defaults.ts'
import { hasFlows, reachableHops } from './flowCalls.ts'
import { fixOf, type Problem } from './problem.ts'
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

export function findStructuralProblem(wired: Wired): Problem | null {
  if (wired.design.components.length === 0)
    return {
      error: 'The design is empty: start with users and a service',
    }
  const problems = wired.design.components.map(
    (each) =>
      findReversedConsumer(each, wired) ??
      findStreamProblem(each) ??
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
  const max = Math.max(min + 8, 2 * min)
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
