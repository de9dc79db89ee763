// Explanations shown beside a card: why a region is in an unusual state, or why a client's request went wrong.

import * as kit from '../../../src/kit/index.ts'
import { formatSeconds } from '../../../src/kit/index.ts'
import { cellOf, isLastWriteWins } from '../protocol/resolution.ts'
import { formatTask } from '../protocol/text.ts'
import { BALANCE, countMissing, hasSeen, type Task } from '../protocol/writes.ts'
import type { ClientView, PictureView, RegionView } from '../system.ts'

const LOSS_SHOWN_US = 10_000_000
/**
 * How long a lost write or stale read counts as recent. Once a lost write is older than this, the client's other
 * problems take display priority.
 */
const RECENT_US = 2_500_000
const LATE_WRITE_SHOWN_US = 5_000_000
/** The number of recent log entries to scan. The limit keeps the cost of drawing a frame constant. */
const MAX_SCANNED = 32

type Loss = ReturnType<typeof kit.recentWrongAnswers>[number]

export function explainRegion(node: RegionView, view: PictureView): string | null {
  const { id, memory } = node
  if (memory === null || node.paused) return null
  const { resurrected } = view.truth.regions.find((region) => region.id === id)!
  if (Number(cellOf(memory.data, BALANCE).value) < 0)
    return 'Regions approved withdrawals against their own copies of the balance, and together overdrew it'
  if (resurrected.length > 0) {
    const items = `${kit.joinWithAnd(resurrected.map(String))} came back after removal`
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
  if (view.settings.resolution !== 'wallClock')
    return 'This strategy uses logical clocks, so a wrong wall clock has no effect'
  const skewUs = view.nodes.find((node) => node.id === id)!.clock.wallUs - view.nowUs
  return skewUs < 0
    ? `${id} stamps writes with a clock that is behind, so they can lose to older writes from other regions`
    : `${id} stamps writes with a clock that is ahead, so they can beat newer writes from other regions`
}

/**
 * Explains why a region's writes have not replicated: a partition, a stopped peer or message loss. Null if none
 * applies.
 */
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
  const loss = kit
    .recentWrongAnswers(view, LOSS_SHOWN_US)
    .findLast(({ word, request }) => word === 'lost' && request.client === node.id)
  const late = explainLateWrite(node, view)
  if (loss !== undefined && isRecentLoss(loss, late?.atUs ?? 0, view)) return describeLoss(loss)
  return explainRequest(node, view) ?? late?.text ?? (loss ? describeLoss(loss) : null)
}

/**
 * Whether a lost write is recent enough to be shown first. It is not if a newer fault, which began after the write
 * completed, is active. Crashes are exempt, because the crash may be what destroyed the write.
 */
function isRecentLoss({ incident, request }: Loss, sinceUs: number, { faults, nowUs }: PictureView): boolean {
  const predatesFault = faults.some(
    (fault) => fault.command.kind !== 'crash' && fault.sinceUs > (request.completedUs ?? nowUs),
  )
  return !predatesFault && incident.atUs >= Math.max(sinceUs, nowUs - RECENT_US)
}

function describeLoss({ request, incident }: Loss): string {
  const acked = formatSeconds(request.completedUs ?? incident.atUs)
  const harm = `${request.client}’s “${formatRequest(request)}”, acked at ${acked}, is lost`
  return incident.explanation === null ? harm : `${harm}. ${incident.explanation.slice(0, -1)}`
}

function formatRequest({ f, key, value }: kit.Operation): string {
  return formatTask({ op: f, key, arg: value } as Task)
}

/**
 * Explains the case in which a delayed write by this client overwrote a write that was issued later. Returns null if
 * that has not happened recently.
 */
function explainLateWrite(
  { id, memory }: ClientView,
  view: PictureView,
): { readonly text: string; readonly atUs: number } | null {
  const region = kit.nodesRunning(view.nodes, 'leader').find((each) => each.id === memory?.region)
  const writes = region?.disk.log.slice(-MAX_SCANNED).filter(({ op }) => op === 'write') ?? []
  const isByWallClock = view.settings.resolution === 'wallClock'
  for (const write of [...writes].reverse()) {
    const request = view.history[write.id]!
    const { client, invokedUs, completedUs, outcome } = request
    if (client !== id || outcome !== 'ok' || view.nowUs - completedUs! > LATE_WRITE_SHOWN_US) continue
    const replaced = writes.findLast(
      (other) =>
        other.key === write.key &&
        view.history[other.id]!.invokedUs > invokedUs &&
        hasSeen(write.vector, other) &&
        (!isByWallClock || other.wallUs < write.wallUs),
    )
    if (replaced === undefined) continue
    const rival = view.history[replaced.id]!
    const delay = `${id} first sent “${formatRequest(request)}” at ${formatSeconds(invokedUs)}, but it was acked only at ${formatSeconds(completedUs!)}`
    const effect = `Writes are stamped on arrival, so it overwrote ${rival.client}’s later “${formatRequest(rival)}”`
    return { text: `${delay}. ${effect}`, atUs: completedUs! }
  }
  return null
}

function explainRequest({ id, memory }: ClientView, view: PictureView): string | null {
  if (memory === null) return null
  if (memory.task !== null && memory.attempts > 1) {
    const home = view.truth.regions[0]!.id
    return memory.isForHome
      ? `Only the home region, ${home}, can approve a withdrawal, and its reply has not arrived`
      : `${id} uses only its own region, ${memory.region}, and does not fail over to another`
  }
  const stale = kit
    .recentWrongAnswers(view, RECENT_US)
    .find(({ operation, word }) => word === 'stale' && operation === memory.operation)
  return stale
    ? `${kit.describeStaleRead(stale.request, `“${stale.truth}”`)}: ${memory.region} answered from its own copy, without asking other regions`
    : null
}
