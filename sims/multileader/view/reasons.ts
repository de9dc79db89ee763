// The rule behind a region's unusual state, or behind what a client suffered, shown beside the card.

import * as kit from '../../../src/kit/index.ts'
import { cellOf, isLastWriteWins } from '../resolution.ts'
import { optionsOf } from '../settings.ts'
import type { ClientView, PictureView, RegionView } from '../system.ts'
import { formatTask } from '../text.ts'
import { BALANCE, countMissing, type Task } from '../writes.ts'

const LOSS_SHOWN_US = 10_000_000
/** A loss older than this gives way to the client's newer trouble. */
const NEWS_US = 2_500_000

export function explainRegion(node: RegionView, view: PictureView): string | null {
  const { id, memory } = node
  if (memory === null || node.paused) return null
  const { resurrected } = view.truth.regions.find((region) => region.id === id)!
  if (Number(cellOf(memory.data, BALANCE).value) < 0)
    return 'Regions approved withdrawals against their own copies of the balance, and together overdrew it'
  if (resurrected.length > 0) {
    const items = `${kit.listed(resurrected.map(String))} came back after removal`
    return isLastWriteWins(memory.resolution)
      ? `The ${items}: last write wins kept a cart that had not seen the removal`
      : `The ${items}: a union of carts keeps whatever either cart still has`
  }
  return explainClock(id, view) ?? explainIsolation(id, view) ?? explainOwnFault(id, view)
}

function explainOwnFault(id: kit.NodeId, { faults }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'lyingDisk' && command.node === id)
      return `${id} acknowledges writes that its disk has not stored, so a crash would lose any not yet replicated`
    if ((command.kind === 'slow' || command.kind === 'slowDisk') && command.node === id)
      return `${id} is slow, but replication is asynchronous, so other regions do not wait for it to replicate`
  }
  return null
}

function explainClock(id: kit.NodeId, view: PictureView): string | null {
  const fault = view.faults.findLast(({ command }) => command.kind === 'clock' && command.node === id)
  if (fault === undefined) return null
  if (optionsOf(view).resolution !== 'wallClock')
    return 'This strategy uses logical clocks, so a wrong wall clock has no effect'
  const skewUs = view.nodes.find((node) => node.id === id)!.clock.wallUs - view.nowUs
  return skewUs < 0
    ? `${id} stamps writes with a clock that is behind, so they can lose to older writes from other regions`
    : `${id} stamps writes with a clock that is ahead, so they can beat newer writes from other regions`
}

/** For a region whose own writes are held up by a partition or a stopped peer. */
function explainIsolation(id: kit.NodeId, view: PictureView): string | null {
  const { regions } = view.truth
  const { actor, counts } = regions.find((region) => region.id === id)!
  const unreached = regions.filter((peer) => {
    const { up, paused } = view.nodes.find((node) => node.id === peer.id)!
    return (
      countMissing(peer.counts, { [actor]: counts[actor] ?? 0 }) > 0 &&
      (!up || paused || kit.isCut(view, id, peer.id))
    )
  })
  if (unreached.length === 0) return id === regions[0]!.id ? explainMessageLoss(view) : null
  return `${id} acknowledges writes on its own. Anti-entropy will copy them once it can reach ${kit.listNodes(unreached.map((peer) => peer.id))}`
}

function explainMessageLoss({ faults }: PictureView): string | null {
  return faults.some(({ command }) => command.kind === 'loss')
    ? 'Regions regularly compare vector clocks (anti-entropy), and resend the writes that were dropped'
    : null
}

export function explainClient(node: ClientView, view: PictureView): string | null {
  return (
    explainLoss(node.id, view, NEWS_US) ??
    explainRequest(node, view) ??
    explainLoss(node.id, view, LOSS_SHOWN_US)
  )
}

function explainLoss(id: kit.NodeId, view: PictureView, withinUs: number): string | null {
  const loss = kit
    .recentWrongAnswers(view, withinUs)
    .findLast(({ word, request }) => word === 'lost' && request.client === id)
  if (loss === undefined) return null
  const { f, key, value } = loss.request
  const harm = `${id}’s acked “${formatTask({ op: f, key, arg: value } as Task)}” is lost`
  return loss.incident.explanation === null ? harm : `${harm}. ${loss.incident.explanation.slice(0, -1)}`
}

function explainRequest({ id, memory }: ClientView, view: PictureView): string | null {
  if (memory === null) return null
  if (memory.task !== null && memory.attempts > 1) {
    const home = view.truth.regions[0]!.id
    return memory.isForHome
      ? `Only the home region, ${home}, can approve a withdrawal, and its reply has not arrived`
      : `${id} uses only its own region, ${memory.region}, and does not fail over to another`
  }
  const stale = kit.recentWrongAnswers(view, NEWS_US).find(({ operation }) => operation === memory.operation)
  return stale
    ? `${kit.describeStaleRead(stale.request, `“${stale.truth}”`)}: ${memory.region} answered from its own copy, without asking other regions`
    : null
}
