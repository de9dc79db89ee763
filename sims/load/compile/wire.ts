// A wire is a connection together with its meaning. With flows, each flow has wires of its own, and the design's wires
// hold what the flows share.

import type { FlowHopPlan } from '../../../src/design/flowPlan.ts'
import {
  type Component,
  type Connection,
  type ConnectionRole,
  type Design,
  isElected,
  isQueueKind,
  isRouterKind,
} from '../../../src/design/index.ts'
import type { CallPlan } from '../../../src/design/plan.ts'

/** A connection, or one use of it by a flow. */
export type Call = Connection &
  Pick<FlowHopPlan, 'operation' | 'leadsToWrite' | 'pathId' | 'data' | 'leadsToPush' | 'leadsToId'>

/** A component or, in a flow's wires, a copy that stands for a later visit to it. */
export interface Stop extends Component {
  readonly visit?: number
}

export interface Wire extends Pick<CallPlan, 'cache' | 'unlessHit' | 'onlyIfDown'> {
  readonly from: Stop
  /**
   * The target components. A balancer can have several targets, and picks one server from the combined servers of all
   * its targets.
   */
  readonly targets: readonly Stop[]
  /**
   * One connection per target, supplying the call options. A fallback call uses the connection from the bypassed cache
   * to the origin.
   */
  readonly connections: readonly Call[]
  readonly role: ConnectionRole
  readonly step: number
  /** For a flow's wire, the index of the flow. */
  readonly flow?: number
  /** For a design's wire, the flows' wires that share it. Omitted if the design has no flows. */
  readonly uses?: readonly Wire[]
}

/** Counters and leases are useless without their replies, so calls to them are never asynchronous. */
export function isAsyncCall({ isAsync, options }: Connection): boolean {
  return isAsync === true && !options.sharedLimit && !options.leaseOnly
}

/** A queue always delivers asynchronously, so marking its connection changes nothing. */
export function asyncModeOf({ from, connections }: Wire): CallPlan['asyncMode'] {
  if (isQueueKind(from.kind) || !isAsyncCall(connections[0]!)) return undefined
  return from.kind === 'store' ? 'changes' : 'forget'
}

export function isAwaited(wire: Wire): boolean {
  return wire.role !== 'consume' && asyncModeOf(wire) === undefined
}

/** A load balancer fails a request that it cannot forward. In grammar 2 it answers the request itself. */
export function needsTarget({ kind }: Component, { version }: Design): boolean {
  return kind === 'balancer' && version !== undefined
}

/** Servers with roles or keys of their own cannot stand in for each other. */
export function hasInterchangeableTargets({ targets }: Wire): boolean {
  return targets.every((each) => each.kind !== 'store' && !isQueueKind(each.kind) && !isElected(each))
}

export function alwaysWrites({ operation, leadsToWrite }: Call): boolean {
  return leadsToWrite ?? operation === 'write'
}

export function wiresOfFlow(wires: readonly Wire[], flow: number): Wire[] {
  return wires.flatMap(({ uses = [] }) => uses.filter((use) => use.flow === flow))
}

export function listLaterVisits(wires: readonly Wire[]): Stop[] {
  return [...new Set(wires.flatMap(({ targets }) => targets.filter(({ visit }) => visit !== undefined)))]
}

/** The key of the wire's call in the caller's plan. */
export function callKeyOf({ targets }: Wire): string {
  return targets.map(({ name }) => name).join('/')
}

/** The fraction of a flow's requests that make a hop. A balancer's shares are weights among the flow's targets. */
export function shareOfHop(use: Wire): number {
  const { share = 1, optional } = use.connections[0]!.options
  const isWeight = use.role === 'balanced' || (isRouterKind(use.from.kind) && isAwaited(use) && !optional)
  return isWeight ? 1 : Number(share)
}
