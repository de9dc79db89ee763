// Evidence from a server's queue: which requests it holds, and where the oldest came from.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountView,
  faultsDuring,
  haltedStatusOf,
  hasLatencyBetween,
  meanLatencyUs,
} from '../../../src/kit/index.ts'
import { groupLagsOf } from '../backlog/lag.ts'
import { countUnfinished, listSubscriptions } from '../backlog/stalls.ts'
import { isWrite } from '../parts/requestMetadata.ts'
import { isServer } from '../parts/roles.ts'
import { activeRequestCount } from '../protocol/components/service.ts'
import type { LoadSystem, NodeView } from '../system.ts'
import { uniqueIdOf } from './openCalls.ts'

type View = AccountView<LoadSystem>

/** The requests that a fault held up arrive within this time after it ends. */
export const BURST_US = 100_000
/** Requests that arrive this soon after a batch of resent calls queue behind it. */
const BYPASS = 'it had to serve the reads that bypassed'
const RESEND_WAKE_US = 300_000
const MIN_RESENT = 10
const BATCH_SPREAD_US = 2000
/** A cache counts as cold for this long after a restart. */
const COLD_US = 3_000_000
const SAMPLE_SIZE = 30
const MIN_BACKLOG = 30
const RETRY_SAMPLE_SIZE = 100
const MIN_RETRY_SHARE = 0.25

export function isHeld(node: NodeView, request: number): boolean {
  if (!isServer(node) || node.memory === null) return false
  const { queue, jobs, delayed } = node.memory
  return (
    jobs.list.some((job) => job && uniqueIdOf(job) === request) ||
    delayed.some(({ waiting }) => uniqueIdOf(waiting.ask) === request) ||
    queue.items.some((item) => item?.ask.type === 'Ask' && uniqueIdOf(item.ask) === request)
  )
}

/** True if the server has received requests that it neither answered nor still holds. */
export function hasDiscarded(node: NodeView): boolean {
  if (!isServer(node) || node.memory === null) return false
  const { came, served, refused, failed, expired } = node.memory
  return came > served + refused + failed + expired + activeRequestCount(node.memory)
}

function listOldest({ nodes }: View, node: NodeView, count: number) {
  if (!isServer(node) || node.memory === null) return []
  const { items, head } = node.memory.queue
  return items.slice(head, head + count).map((item) => ({
    atUs: item!.atUs,
    writes: item!.ask.type === 'Ask' && isWrite(item!.ask),
    caller: nodes.find(({ id }) => id === item!.from)!,
  }))
}

/** Names the burst of requests that a caller sent when it resumed, if the queue began with it. */
export function nameBurst(view: View, node: NodeView): string | null {
  const [oldest] = listOldest(view, node, 1)
  if (oldest === undefined || boxPlan(node).order === 'newest') return null
  const { id } = oldest.caller
  return haltedStatusOf(faultsDuring(view, oldest.atUs - BURST_US), id) === 'paused'
    ? `the requests that had piled up while ${id} was paused`
    : null
}

/** A suffix for an overload that retries feed, which can outlast the fault that began it. Empty for any other. */
export function describeRetryLoad(node: NodeView): string {
  if (!isServer(node) || node.memory === null) return ''
  const { items, head } = node.memory.queue
  const queued = items.slice(head, head + RETRY_SAMPLE_SIZE)
  const retries = queued.filter((item) => item?.ask.type === 'Ask' && item.ask.try > 1)
  return retries.length > MIN_RETRY_SHARE * queued.length ? ' (retries made up much of the load)' : ''
}

/** Names the consumers that fill a server's queue after a repair, while they work off a backlog. */
export function findCatchingUp(view: View, node: NodeView): string | undefined {
  if (view.faults.length > 0 || view.disturbedUs === 0) return undefined
  const oldest = listOldest(view, node, SAMPLE_SIZE)
  const catchingUp = listSubscriptions(view.nodes).find(({ source, group, workers }) => {
    const own = oldest.filter(({ caller }) => workers.some(({ id }) => id === caller.id))
    if (2 * own.length <= oldest.length) return false
    const waiting =
      source.process === 'queue'
        ? countUnfinished(source)
        : groupLagsOf(source, view.nodes).find(({ box }) => box === group)?.all
    return (waiting ?? 0) >= MIN_BACKLOG
  })
  return catchingUp?.group
}

export function explainResends(view: View, node: NodeView): string | null {
  const batch = listOldest(view, node, MIN_RESENT)
  const [oldest] = batch
  const memory = oldest?.caller.memory
  if (!oldest || !memory || !('tries' in memory)) return null
  const { atUs, latest } = memory.tries.resends
  const resent = latest.filter(({ route }) => route?.[1] === node.id)
  const previous = resent.at(-1)?.route?.[0]
  if (previous === undefined) return null
  // Only the latest resends are recorded, so a straggler can hide a batch that is still visible in the queue.
  const isBatchQueued = batch.length === MIN_RESENT && batch.at(-1)!.atUs - oldest.atUs < BATCH_SPREAD_US
  const link = hasLatencyBetween(view, oldest.caller.id, previous) ? ' over a slow link' : ''
  // Reads that waited for a cache arrive together anyway, and a rejection over a normal link hardly delays them.
  if (link === '' && explainMisses(view, node)?.startsWith(BYPASS)) return null
  const arrivedUs = atUs + meanLatencyUs(view, oldest.caller.id, node.id)
  const isRecent = [atUs, arrivedUs].some((us) => Math.abs(oldest.atUs - us) < RESEND_WAKE_US)
  const occasion = previous === node.id ? 'once it accepted calls again' : 'on switching servers'
  return (isBatchQueued || resent.length >= MIN_RESENT) && isRecent
    ? `${boxPlan(oldest.caller).box} had kept calling ${previous}${link}, and ${occasion} resent its pending calls all at once, with part of their timeout already used`
    : null
}

export function explainMisses(view: View, store: NodeView): string | null {
  const { nodes, nowUs, truth } = view
  const home = truth.ledger.homes[nodes.indexOf(store)]!
  for (const [i, cache] of nodes.entries()) {
    if (cache.process !== 'cache' || !truth.ledger.backingStores[i]!.includes(home)) continue
    const oldest = listOldest(view, store, SAMPLE_SIZE)
    const bypassing = oldest.filter(({ caller, writes }) => !writes && isBypassing(caller, cache, store))
    if (3 * bypassing.length > oldest.length) return `${BYPASS} ${boxPlan(cache).box}`
    const sinceUs = cache.memory?.sinceUs ?? 0
    if (sinceUs > 0 && nowUs - sinceUs < COLD_US && cache.memory!.misses > 0)
      return `it had to serve the misses after ${cache.id} restarted empty`
  }
  return null
}

function isBypassing(caller: NodeView, cache: NodeView, store: NodeView): boolean {
  const { box, errors } = boxPlan(cache)
  const { calls } = boxPlan(caller)
  const call = caller.memory?.calls.find((each) => each.box === box)
  if (call === undefined) return false
  if (calls[boxPlan(store).box]?.onlyIfDown || cache.memory === null || errors >= 1) return true
  return call.servers[calls[box]!.to.indexOf(cache.id)]?.isDown === true
}
