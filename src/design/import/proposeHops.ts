// Turns the connections that a request takes into hops, and guesses what a component does when the request returns.

import { type Connection, type Hop, MAX_HOPS } from '../design.ts'
import { isQueueKind } from '../kinds.ts'
import { chooseVisit, endOf, findStopsFrom, fromStops, nameAt, startOf, stopOf, visitAt } from '../visits.ts'
import type { Routes } from './routes.ts'

export function proposeHops(calls: readonly Connection[], routes: Routes, writes: number): Hop[] {
  const hops: Hop[] = []
  const visited = new Set<string>()
  const taken = new Set<Connection>()
  const chooseCalls = (stop: string, isBackground: boolean): Connection[] => {
    const own = calls.filter(({ from }) => from === nameAt(stop))
    if (isQueueKind(routes.get(nameAt(stop)).kind)) return chooseConsumers(own)
    if (isBackground && isDelivery(hops, routes)) return own.filter((call) => routes.isPush(call))
    return visitAt(stop) === 1
      ? own.filter((call) => isBackground || !awaitsDelivery(call, routes))
      : own.filter(
          (call) => isBackground && !(routes.isRoute(call) && visitAt(stop) > 2) && isRepeated(call, routes),
        )
  }
  // Consumers that publish back to the broker take turns, as in a saga. The others get the last message.
  const chooseConsumers = (own: readonly Connection[]): Connection[] => {
    const ahead = calls.filter(({ from }) => !visited.has(from))
    const waiting = own.filter((call) => !taken.has(call))
    const next = waiting.find(({ from, to }) => findStopsFrom(ahead, to).has(from))
    if (next !== undefined) return [next]
    // A message without a consumer would stay in the backlog forever.
    return waiting.length > 0 ? waiting : own.slice(0, 1)
  }
  const visit = (from: string, isBackground = false): void => {
    visited.add(from)
    const own = chooseCalls(from, isBackground)
    for (const call of own) taken.add(call)
    for (const call of own) {
      if (hops.length >= MAX_HOPS) return
      // A later visit has already pushed the result.
      if (routes.isPush(call) && hops.some((hop) => hop.from === call.from && hop.to === call.to)) continue
      const to = stopOf(call.to, chooseVisit(hops, from, call.to))
      const isParallel = own.find(({ step }) => step === call.step) !== call
      const operation = routes.operationOf(call, writes, isBackground)
      hops.push(fromStops({ from, to, ...(isParallel && { isParallel }), ...(operation && { operation }) }))
      if (!visited.has(to))
        visit(to, isBackground || call.isAsync === true || isQueueKind(routes.get(call.to).kind))
    }
  }
  if (calls.length > 0) visit(calls[0]!.from)
  return hops
}

/** Whether the last hop brings a message that is on its way out to the users, rather than a request to handle. */
function isDelivery(hops: readonly Hop[], routes: Routes): boolean {
  const arrival = hops.at(-1)!
  const { from, to, toVisit } = arrival
  const own = routes.callsOf(to)
  const pushes = own.some((call) => routes.isPush(call))
  const isFromBroker = isQueueKind(routes.get(from).kind)
  if (!own.some((call) => routes.isRoute(call))) {
    // A server that gets its own message back has already stored it.
    const publisher = hops.findLast((hop) => endOf(hop) === startOf(arrival))?.from
    return pushes && isFromBroker && publisher === to
  }
  // A gateway's routes are for its other callers, if it has any, and for a provider's webhooks.
  const hasOtherCallers = routes.design.connections.some((call) => call.to === to && call.from !== from)
  if (pushes) return hasOtherCallers && routes.get(from).product !== 'provider'
  return isFromBroker && toVisit !== undefined
}

/** A gateway that subscribes to a broker pushes what it gets from there, and not each request that it routes. */
function awaitsDelivery(call: Connection, routes: Routes): boolean {
  return (
    routes.isPush(call) &&
    routes.callsOf(call.from).some((each) => routes.isRoute(each)) &&
    routes.design.connections.some(({ from, to }) => to === call.from && isQueueKind(routes.get(from).kind))
  )
}

/** On a later visit, a gateway routes the request again, and a service records the result and pushes it. */
function isRepeated(call: Connection, routes: Routes): boolean {
  // Publishing again would bring the same message back forever.
  if (isQueueKind(routes.get(call.to).kind)) return false
  return (
    routes.isRoute(call) || routes.isPush(call) || (!call.isAsync && routes.get(call.to).kind === 'store')
  )
}
