// Explains a timeout by the links that the request crossed. Faults on other links are ignored.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountView,
  canTalk,
  faultsDuring,
  hasLinkBetween,
  isLossy,
  joinWithAnd,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
} from '../../../src/kit/index.ts'
import type { LoadSystem } from '../system.ts'
import type { Hop } from './openCalls.ts'
import { explainReadRouting } from './readRouting.ts'

type View = AccountView<LoadSystem>
type Faults = Pick<View, 'faults'>

export const DROPPED = 'the network dropped a call or its reply'
export const SLOW_ROUND_TRIP_US = 100_000
/** Links that take this share of the timeout leave too little of it even for healthy servers. */
const DECISIVE_SHARE = 0.9

interface Leg {
  readonly text: string
  readonly roundTripUs: number
}

export function hasFaultBetween({ faults }: Faults, kind: string, a: NodeId, b: NodeId): boolean {
  return faults.some(
    ({ command }) => command.kind === kind && 'links' in command && hasLinkBetween(command.links, a, b),
  )
}

/** Explains a timeout that the slow links on the path would cause by themselves. */
export function explainSlowPath(view: View, path: readonly Hop[], waitUs: number): string | null {
  const sinceUs = view.nowUs - waitUs
  const lasting = { faults: view.faults.filter((fault) => fault.sinceUs <= sinceUs) }
  const legs = listSlowLegs(lasting, path)
  if (sumRoundTrips(legs) < DECISIVE_SHARE * waitUs) return null
  const past = faultsDuring(view, sinceUs, view.nowUs)
  return path.every(({ caller, server, isParked }) => !isParked && canTalk(past, caller, server.id))
    ? describeLegs(view, legs, path, waitUs)
    : null
}

/** Explains a timeout for which no server is at fault. */
export function explainNetwork(view: View, path: readonly Hop[], waitUs: number): string | null {
  const { nowUs, settings, truth } = view
  const past = faultsDuring(view, nowUs - waitUs, nowUs)
  const legs = listSlowLegs(past, path)
  const isDelayed = 2 * sumRoundTrips(legs) >= waitUs
  const isReordered = path.some(({ caller, server }) => hasFaultBetween(past, 'reorder', caller, server.id))
  if (
    path.some(({ caller, server }) => isLossy({ ...past, settings }, caller, server.id)) ||
    (truth.lossUs >= nowUs - waitUs && past.faults.every(({ command }) => command.kind !== 'loss'))
  )
    return isDelayed || isReordered ? 'the network dropped or delayed a call or its reply' : DROPPED
  if (isReordered && !isDelayed) return 'reordering kept calls or replies in transit for too long'
  if (legs.length > 0) return describeLegs(view, legs, path, waitUs)
  return settings.latencyMaxUs >= SLOW_ROUND_TRIP_US ? 'network latency added up over the calls' : null
}

function listSlowLegs(faults: Faults, path: readonly Hop[]): readonly Leg[] {
  const legs = path.map(({ caller, server }, i) => ({
    // The wording is the same whether or not the caller's own call is still open, so that the account tells it once.
    text: `${caller} waited for ${i > 0 && measureOwnCalls(faults, path[i - 1]!) > 0 ? 'its own calls' : server.id}`,
    roundTripUs: meanRoundTripUs(faults, caller, server.id),
  }))
  const last = path.at(-1)!
  legs.push({
    text: `${last.server.id} waited for its own calls`,
    roundTripUs: measureOwnCalls(faults, last),
  })
  const minUs = Math.max(1, sumRoundTrips(legs) * (1 - DECISIVE_SHARE))
  return legs.filter(({ roundTripUs }) => roundTripUs >= minUs)
}

/** A server whose reply is on a slow link has forgotten its own calls, which cost at least its fastest round trip. */
function measureOwnCalls(faults: Faults, { caller, server }: Hop): number {
  if (meanRoundTripUs(faults, caller, server.id) === 0) return 0
  const { calls, hops } = boxPlan(server)
  const targets = Object.values(calls).flatMap(({ to, asyncMode }) => (asyncMode ? [] : to))
  if (!['balancer', 'service'].includes(server.process) || hops || targets.length === 0) return 0
  return Math.min(...targets.map((id) => meanRoundTripUs(faults, server.id, id)))
}

function sumRoundTrips(legs: readonly Leg[]): number {
  return legs.reduce((sum, { roundTripUs }) => sum + roundTripUs, 0)
}

function describeLegs(view: View, legs: readonly Leg[], path: readonly Hop[], waitUs: number): string {
  const totalUs = sumRoundTrips(legs)
  const waits = joinWithAnd(legs.map(({ text }) => text))
  const cost =
    legs.length === 1
      ? `${waits} over a slow link. Its ${milliseconds(totalUs)} ms round trip`
      : `${waits}, each over a slow link. The round trips, ${milliseconds(totalUs)} ms in total,`
  const effect =
    totalUs < waitUs
      ? 'left too little of the timeout for queueing, resends and other calls'
      : 'did not fit in the timeout'
  const last = path.at(-1)!
  return `${cost} ${effect}${last.isParked ? '' : explainReadRouting(view, last)}`
}

/** A suffix for a request that was passed on late, and that was then held up by a slow link too. May be empty. */
export function describeSlowOnwardLink(view: View, onward: readonly Hop[]): string {
  const hop = onward.find(
    ({ caller, server, isParked }) =>
      !isParked && meanRoundTripUs(view, caller, server.id) >= SLOW_ROUND_TRIP_US,
  )
  return hop
    ? `. The rest of the time ran out on the slow link between ${hop.caller} and ${hop.server.id}`
    : ''
}
