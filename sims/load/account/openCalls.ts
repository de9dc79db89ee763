// Follows a request through the calls that are still open.

import { boxPlan } from '../../../src/design/plan.ts'
import type { AccountView, NodeId } from '../../../src/kit/index.ts'
import { awaitedHopsOf } from '../ledger/design.ts'
import { hopsOfAllVisits } from '../parts/hops.ts'
import type { RequestId } from '../parts/receipts.ts'
import { NO_FLOW } from '../parts/requestMetadata.ts'
import type { CallTimeout } from '../protocol/call/attempts.ts'
import type { LoadSystem, NodeView } from '../system.ts'

type View = AccountView<LoadSystem>

/** A request that times out is among the oldest open calls, so the search for it stops early. */
const MAX_SCANNED = 100
const SIZES = 0x1_0000_0000
export const MAX_HOPS = 12
/** An error reaches the users within this time, unless a link is slow. */
const MAX_ERROR_TRANSIT_US = 200_000

export interface Hop {
  readonly caller: NodeId
  readonly server: NodeView
  readonly sentUs: number
  readonly isParked: boolean
  /** See `uniqueIdOf`. */
  readonly request: number
  readonly isRetry?: boolean
  /** If the call bypasses a cache, how long the caller had already held the request. */
  readonly bypassedAfterUs?: number
}

/** Each group of users numbers its own requests, so a request is identified by its random size too. */
export function uniqueIdOf({ n, size }: RequestId): number {
  return n === 0 ? 0 : n * SIZES + size
}

export function sequenceNumberOf(request: number): number {
  return Math.floor(request / SIZES)
}

/** The users' call has just been closed, so this finds the server that holds the request or the users' oldest call. */
export function findFirstHop(
  view: View,
  users: NodeView,
  request: number,
  flow: number,
  sentUs: number,
): Hop | undefined {
  const targets = awaitedHopsOf(users, flow).flatMap(({ to }) => to)
  const servers = view.nodes.filter(({ id }) => targets.includes(id))
  const holds = (node: NodeView) => listHops(view, node).some((each) => each.request === request)
  const server =
    servers.length === 1 ? servers[0] : (servers.find(holds) ?? listHops(view, users, flow)[0]?.server)
  return server && { caller: users.id, server, sentUs, isParked: false, request }
}

/** The latest call for the request that timed out at each node, as far as the nodes remember. */
export function listTimeouts(
  path: readonly NodeView[],
  request: number,
): readonly (CallTimeout & { readonly caller: NodeId })[] {
  return path.flatMap(({ id: caller, memory }) => {
    const call =
      memory !== null &&
      'tries' in memory &&
      memory.tries.timeouts.findLast((each) => uniqueIdOf(each) === request)
    return call ? { ...call, caller } : []
  })
}

/** Finds the call whose timeout has just failed the request. It can be the users' own, or one deep in the path. */
export function findTimedOutCall(
  { nodes, nowUs }: View,
  path: readonly NodeView[],
  request: number,
): (Hop & { readonly timeoutUs: number }) | undefined {
  const [latest] = listTimeouts(path, request)
    .filter(({ dueUs }) => nowUs - dueUs < MAX_ERROR_TRANSIT_US)
    .sort((a, b) => b.dueUs - a.dueUs)
  return (
    latest && {
      ...latest,
      request,
      server: nodes.find(({ id }) => id === latest.server)!,
      timeoutUs: latest.dueUs - latest.sentUs,
    }
  )
}

/** Lists the node's oldest open calls on the connections that the flow waits for, oldest first. */
export function listHops({ nodes }: View, node: NodeView, flow = NO_FLOW): readonly Hop[] {
  const { memory, id: caller } = node
  if (memory === null || !('tries' in memory)) return []
  const hops: Hop[] = []
  const awaited = hopsOfAllVisits(node, flow).filter((hop) => hop.asyncMode === undefined)
  for (const call of new Set(awaited.map((hop) => hop.call))) {
    const { box, first } = memory.calls[call]!
    const { to, onlyIfDown = 0 } = boxPlan(node).calls[box]!
    const servers = to.map((id) => nodes.find((each) => each.id === id)!)
    for (let at = first, count = 0; at >= 0 && count < MAX_SCANNED; count++) {
      const { server, sentUs, isParked, job, after, number: attempt } = memory.tries.list[at]!
      const owner = memory.jobs.list[job]!
      const bypassedAfterUs = onlyIfDown === 0 ? 0 : sentUs - owner.atUs
      hops.push({
        caller,
        server: servers[server]!,
        sentUs,
        isParked,
        request: uniqueIdOf(owner),
        bypassedAfterUs,
        isRetry: attempt > 1,
      })
      at = after
    }
  }
  return hops.sort((a, b) => a.sentUs - b.sentUs)
}

/** Lists the open calls of the request from `node` onward. */
export function followRequest(view: View, node: NodeView, request: number, flow: number): readonly Hop[] {
  const path: Hop[] = []
  while (path.length < MAX_HOPS) {
    const hop = listHops(view, path.at(-1)?.server ?? node, flow).find((each) => each.request === request)
    if (hop === undefined) break
    path.push(hop)
  }
  return path
}
