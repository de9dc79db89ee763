// Queries about a design's topology, for the ledger.

import { type BoxPlan, boxPlan, cachePlan } from '../../../../src/design/plan.ts'
import { type Hop, hopsIn, isSubscribed } from '../../model/calls/hops.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { isDatabase, isQueue } from '../../model/roles.ts'
import type { NodeView } from '../../system.ts'

const allCallsOf = (node: NodeView) => hopsIn(node, NO_FLOW)

export function awaitedHopsOf(node: NodeView, leg = NO_FLOW): readonly Hop[] {
  return hopsIn(node, leg).filter((hop) => hop.asyncMode === undefined)
}

/** Whether a worker hands the flow's jobs on to a database or another queue. */
export function passesJobsOn(
  worker: NodeView,
  nodes: readonly NodeView[],
  flow: number,
  leg: number,
): boolean {
  const mayWrite = ({ operation, leadsToWrite }: Hop) => leadsToWrite ?? operation !== 'read'
  return listAwaited(worker, nodes, flow, leg, mayWrite).some(({ node }) => isDatabase(node) || isQueue(node))
}

/** Whether no step of the flow writes, enqueues a job or continues after the response. */
export function onlyReads(users: NodeView, nodes: readonly NodeView[], flow: number): boolean {
  const isRead = ({ asyncMode, operation = 'read', data }: Hop) =>
    asyncMode === undefined && operation === 'read' && (data?.operation ?? 'read') === 'read'
  return listAwaited(users, nodes, flow).every(
    ({ node, leg }) => !isQueue(node) && hopsIn(node, leg).every(isRead),
  )
}

/** Returns `start` and the nodes that it waits for in a flow, once per visit. Counters and leases are left out. */
function listAwaited(
  start: NodeView,
  nodes: readonly NodeView[],
  flow: number,
  leg = flow,
  follows = (_: Hop) => true,
): { readonly node: NodeView; readonly leg: number }[] {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const reached = new Map([[`${start.id} ${leg}`, { node: start, leg }]])
  for (const stop of reached.values()) {
    const hops = isQueue(stop.node) ? [] : awaitedHopsOf(stop.node, stop.leg)
    for (const { to, legs } of hops.filter((hop) => !hop.counts && hop.lease !== 'only' && follows(hop)))
      for (const [i, id] of to.entries()) {
        const next = legs?.[i] ?? flow
        reached.set(`${id} ${next}`, { node: byId.get(id)!, leg: next })
      }
  }
  return [...reached.values()]
}

/**
 * Every node that a request can reach from `start`. Rate limit counters and leases hold no user data and are left out.
 */
export function downstreamOf(
  start: NodeView,
  nodes: readonly NodeView[],
  callsOf: (node: NodeView) => readonly Hop[] = allCallsOf,
): readonly NodeView[] {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const reached = new Set([start])
  for (const node of reached)
    for (const { to, counts, lease } of callsOf(node))
      if (!counts && lease !== 'only') for (const id of to) reached.add(byId.get(id)!)
  return [...reached].slice(1)
}

/**
 * The shards of the store behind a cache. Empty if there are several stores, because versions from different stores
 * cannot be compared.
 */
export function backingStores(cache: NodeView, nodes: readonly NodeView[]): readonly NodeView[] {
  const { box, origins = [], isUnversioned, stores: planned } = cachePlan(cache)
  if (planned !== undefined) return nodes.filter(({ id }) => planned.includes(id))
  if (isUnversioned || nodes.some((node) => boxPlan(node).calls[box]?.cache?.keyspace !== undefined))
    return []
  const starts = [cache, ...nodes.filter(({ id }) => origins.includes(id))]
  const behind = new Set(starts.flatMap((start) => [start, ...downstreamOf(start, nodes, awaitedHopsOf)]))
  const stores = [...behind].filter(isDatabase)
  return countComponents(stores) === 1 ? stores : []
}

/**
 * Returns the component that counts as the caller of `callee`. A fallback call is attributed to the cache that the call
 * bypasses. That way, a write that arrives both through the cache and directly counts as a duplicate.
 */
export function callerOf({ box, calls }: BoxPlan, callee: string): string {
  const bits = calls[callee]?.onlyIfDown ?? 0
  return bits === 0 ? box : Object.keys(calls).find((name) => ((calls[name]!.cache?.bit ?? 0) & bits) !== 0)!
}

/**
 * The index under which the ledger stores a node's data. All servers of a replicated shard use the first server's
 * index.
 */
export function homeOf(node: NodeView, nodes: readonly NodeView[]): number {
  const id = boxPlan(node).shard?.members[0] ?? node.id
  return nodes.findIndex((each) => each.id === id)
}

/**
 * The name of the balancer pool that the component belongs to, or else the component's own name. For counting
 * duplicates, all targets of a balancer are treated as one component.
 */
export function poolOf(box: string, nodes: readonly NodeView[]): string {
  const calls = nodes.flatMap((node) => Object.keys(boxPlan(node).calls))
  return calls.find((key) => key !== box && key.split('/').includes(box)) ?? box
}

export function countComponents(nodes: readonly NodeView[]): number {
  return new Set(nodes.map((node) => boxPlan(node).box)).size
}

/** The number of times that a single request is intended to reach the node's component, not counting retries. */
export function countPathsTo(target: NodeView, nodes: readonly NodeView[]): number {
  const counts = new Map([[boxPlan(target).box, 1]])
  const pathsFrom = (node: NodeView): number => {
    const { box, calls } = boxPlan(node)
    if (!counts.has(box)) {
      // This placeholder ends the recursion if calls form a cycle.
      counts.set(box, 0)
      // A call from a balancer reaches only one of its targets. A fallback call replaces the call to a cache, so it is
      // not counted.
      const paths = Object.values(calls)
        .filter(({ onlyIfDown = 0 }) => onlyIfDown === 0)
        .map(({ to }) => Math.max(...nodes.filter(({ id }) => to.includes(id)).map(pathsFrom)))
      counts.set(
        box,
        paths.reduce((sum, each) => sum + each, 0),
      )
    }
    return counts.get(box)!
  }
  return Math.max(1, ...nodes.filter(({ process }) => process === 'users').map(pathsFrom))
}

/** The number of jobs per record: one for each consumer group of a log, and 1 for a queue. */
export function countGroups(queue: NodeView): number {
  return queue.process !== 'queue' ? Math.max(1, Object.keys(boxPlan(queue).calls).length) : 1
}

/** The groups that have a job for each record of the leg. A record that no group reads stays in the first one's backlog. */
export function groupsFor(queue: NodeView, leg: number): readonly number[] {
  const subscribed: number[] = []
  for (let group = 0, count = countGroups(queue); group < count; group++)
    if (isSubscribed(queue, leg, group)) subscribed.push(group)
  return subscribed.length > 0 ? subscribed : [0]
}
