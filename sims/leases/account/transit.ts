// Tells a wait for a slow link from a wait for a fault at the other end of it.

import {
  type AccountView,
  faultsDuring,
  meanLatencyUs,
  type NodeId,
  nodesRunning,
} from '../../../src/kit/index.ts'
import type { Span, Truth } from '../observer/truth.ts'
import type { LeasesSystem } from '../system.ts'
import { describeSlowness } from './faults.ts'

type View = AccountView<LeasesSystem>

/** Allows for the server's fsync, and for a reply over a link of normal speed. */
const SLACK_US = 50_000

export function findExchange(
  { truth }: View,
  worker: NodeId,
  us: number,
): Truth['slowExchanges'][number] | undefined {
  return truth.slowExchanges.find(
    ({ node, fromUs, untilUs }) => node === worker && fromUs <= us && us < untilUs,
  )
}

/** False during a long step in which the worker had no request open at the storage, so that its faults did not matter. */
export function mayAwaitStorage(view: View, worker: NodeId, us: number): boolean {
  const memo = view.truth.workers[view.nodes.findIndex(({ id }) => id === worker)]!
  const phase = memo.phaseSinceUs <= us ? memo.phase : findExchange(view, worker, us)?.phase
  return phase !== 'works' && phase !== 'asks'
}

/**
 * True if a slow link alone explains the worker's wait at `us`: its request has not arrived yet, or was answered within
 * one round trip. `server` is the one that the worker was waiting for.
 */
export function isInTransit(view: View, worker: NodeId, server: NodeId, us: number): boolean {
  const { truth, nodes, nowUs } = view
  const arrival = (sentUs: number, from: NodeId, to: NodeId): number =>
    sentUs + meanLatencyUs(faultsDuring(view, sentUs), from, to)
  const { phase, phaseSinceUs } = truth.workers[nodes.findIndex(({ id }) => id === worker)]!
  if (phaseSinceUs <= us)
    return ['asks', 'reads', 'writes'].includes(phase) && nowUs < arrival(phaseSinceUs, worker, server)
  const exchange = findExchange(view, worker, us)
  if (exchange === undefined || exchange.phase === 'works') return false
  return exchange.untilUs <= arrival(arrival(exchange.fromUs, worker, server), server, worker) + SLACK_US
}

/** A request that is granted on arrival waited only for its slow link, whoever held the lock meanwhile. */
export function describeSlowRequest(view: View, { node, fromUs }: Span, us: number): string | null {
  const lock = nodesRunning(view.nodes, 'lock')[0]!.id
  const then = faultsDuring(view, fromUs)
  const latencyUs = meanLatencyUs(then, node, lock)
  const grantUs = view.truth.grants.find(({ worker, atUs }) => worker === node && atUs > fromUs)?.atUs
  if (latencyUs === 0 || grantUs === undefined || us >= grantUs) return null
  return grantUs <= fromUs + latencyUs + SLACK_US ? describeSlowness(then, node, lock) : null
}
