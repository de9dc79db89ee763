// For challenges whose flows have actions: fixes their traffic, and checks the few rules that no drill can.

import { ACTIONS } from '../../../src/design/actions.ts'
import { type Design, type Flow, findComponent, type Hop } from '../../../src/design/design.ts'
import { isQueueKind, isRouterKind } from '../../../src/design/kinds.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { S } from '../../../src/kit/util/time.ts'
import { connectionOf, reachableHops } from '../design/flowCalls.ts'
import type { FixedFlow } from '../scenarios/designs/actions.ts'
import type { FixedFlows } from './flowTraffic.ts'
import { type GradedDesign, isExternal } from './roles.ts'

/** No drill lasts long enough to see a record expire, so a shorter TTL is rejected outright. */
const MIN_RETENTION_US = 86_400 * S

const isShortLived = ({ options }: Hop): boolean =>
  Number(options?.ttlUs || MIN_RETENTION_US) < MIN_RETENTION_US

export function findFlow({ flows = [] }: Design, action: FixedFlow['action']): Flow | undefined {
  return flows.find((flow) => actionOf(flow) === action)
}

export function fixActionFlows(design: Design, fixed: readonly FixedFlow[]): FixedFlows {
  const overrides: string[] = []
  const flows = design.flows!.flatMap((flow) => {
    const own = fixed.find(({ action }) => findFlow(design, action) === flow)
    if (own === undefined) {
      overrides.push(
        `The flow “${flow.name}” does not run: the challenge sends one flow for each of its actions.`,
      )
      return []
    }
    const { name: _name, steps: _steps, ...options } = own
    if (flow.options.rate !== own.rate || (own.keys && flow.options.keys !== own.keys))
      overrides.push(
        `The flow “${flow.name}” runs with ${own.rate} req/s${own.keys ? ` and ${own.keys} keys` : ''}.`,
      )
    return { ...flow, options }
  })
  return { flows, overrides }
}

/** Returns the reason why the design cannot do the job, or null. */
export function findBrokenFlow(graded: GradedDesign, fixed: readonly FixedFlow[]): string | null {
  const problems = fixed.map(({ action }) => {
    const flow = findFlow(graded.design, action)
    if (flow === undefined || reachableHops(graded.design, flow).length === 0)
      return `No flow carries the action “${ACTIONS[action].title}”. Add one with [action=${action}], and choose the operation of each step.`
    return findDirectAccess(graded, flow) ?? findMissingEffect(graded, flow) ?? findMissingWrite(graded, flow)
  })
  return problems.find((problem) => problem !== null) ?? null
}

function findDirectAccess(graded: GradedDesign, flow: Flow): string | null {
  const componentAt = (name: string) => findComponent(graded.design, name)!
  const isEdge = (name: string) => ['users', 'balancer', 'limiter', 'cdn'].includes(componentAt(name).kind)
  const direct = reachableHops(graded.design, {
    ...flow,
    hops: flow.hops.filter(({ from }) => isEdge(from)),
  }).find(
    (hop) =>
      !isEdge(hop.to) &&
      !connectionOf(graded.design, hop)!.options.sharedLimit &&
      (componentAt(hop.to).kind !== 'service' || isExternal(graded, componentAt(hop.to))),
  )
  if (direct)
    return `In “${flow.name}”, users reach ${direct.to} directly. Clients cannot be trusted with that: put a service in between.`
  const borrowed = reachableHops(graded.design, flow).find(
    ({ from, to, operation }) =>
      isExternal(graded, componentAt(from)) || (operation === 'id' && isExternal(graded, componentAt(to))),
  )
  if (borrowed)
    return `In “${flow.name}”, the step from ${borrowed.from} to ${borrowed.to} would run your logic at a third party. Move it to one of your services.`
  return null
}

function findMissingEffect({ design }: GradedDesign, flow: Flow): string | null {
  const reaches = (option: string) =>
    reachableHops(design, flow).some(({ to }) => findComponent(design, to)!.options[option])
  if (actionOf(flow) === 'pay' && !reaches('chargesCards'))
    return `“${flow.name}” never calls the database named provider, so nobody is charged.`
  if (flow.hops.some((hop) => findComponent(design, hop.to)!.options.chargesCards && isShortLived(hop)))
    return `In “${flow.name}”, the provider’s idempotency key expires within a day, so a late retry would charge again.`
  return actionOf(flow) === 'send-message' && !reaches('notifiesUsers')
    ? `“${flow.name}” never calls the service named push, so no message is delivered.`
    : null
}

function findMissingWrite(graded: GradedDesign, flow: Flow): string | null {
  const { design } = graded
  const action = actionOf(flow)!
  if (!ACTIONS[action].writes || action === 'heartbeat') return null
  const stores = (hop: Hop) => {
    const { to, operation } = hop
    const callee = findComponent(design, to)!
    const isClaim = action === 'buy' || action === 'request-ride'
    const keepsData = operation !== 'read' && operation !== 'id' && (isClaim || operation !== 'increment')
    return callee.kind === 'store' && !isExternal(graded, callee) && keepsData && !isShortLived(hop)
  }
  if (
    reachableHops(design, { ...flow, hops: flow.hops.filter((hop) => isCertain(design, hop)) }).some(stores)
  )
    return null
  return reachableHops(design, flow).some(stores)
    ? `“${flow.name}” reaches its database only through an optional, partial or fire-and-forget call, so a request can go unrecorded.`
    : `“${flow.name}” stores nothing permanent in a database of yours. A row with a TTL under a day does not count.`
}

function isCertain(design: Design, hop: Hop): boolean {
  const {
    isAsync,
    options: { optional, share = 1, operations, sharedLimit },
  } = connectionOf(design, hop)!
  const { kind } = findComponent(design, hop.from)!
  const isForgotten = isAsync && kind !== 'store' && !isQueueKind(kind)
  return (
    !isForgotten && !optional && !sharedLimit && operations !== 'reads' && (share === 1 || isRouterKind(kind))
  )
}
