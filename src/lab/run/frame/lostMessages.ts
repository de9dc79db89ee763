// Lists the messages that were lost in the last few seconds. The list is needed because a lost message's arrow
// disappears after 300 ms, whereas the resulting timeout or abort comes much later, often after the fault has healed.

import type { TraceMessage } from '../../../engine/trace.ts'
import type { World } from '../../../engine/world.ts'
import type { LossesPicture } from '../../../kit/pictures/losses.ts'
import { groupBy } from '../../../kit/util/groupBy.ts'
import { type NarrationContext, reasonLost } from '../words/narrate.ts'
import { captionOf, withFullCaptions } from './arrows.ts'
import { serversOf } from './clusterOf.ts'
import type { RecentPast } from './recentPast.ts'
import { wallOf } from './walls.ts'

const MAX_LISTED = 4
const SHOWN_US = 5_000_000
/** This limit keeps the cost of a frame constant in a busy run. */
const MAX_SCANNED_MESSAGES = 2_000
/**
 * The start of the scanned range advances in steps of this size (in time and in message count) rather than
 * continuously. Otherwise the list of lost messages would change whenever a resent message left the range.
 */
const STEP = { us: 1_000_000, messages: 500 }

interface Loss extends TraceMessage {
  readonly id: number
  readonly caption: string
}

/** Returns the losses after `sinceRow`, or undefined if nothing other than background traffic was lost. */
export function lossesOf(
  narrated: NarrationContext,
  world: World,
  sinceRow: number,
  recentPast: RecentPast,
): LossesPicture | undefined {
  const all = findLosses(narrated, world, sinceRow)
  if (all.length === 0) return undefined
  const servers = serversOf(narrated.sim, world)
  const chosen = rankLosses(all, servers).slice(0, MAX_LISTED)
  const firsts = chosen.map((copies) => ({ ...copies[0]!, receivers: copies.map(({ to }) => to) }))
  const listed = withFullCaptions(firsts, narrated, recentPast)
    .sort((a, b) => a.endRow - b.endRow)
    .map((first) => ({
      from: first.from,
      to: first.receivers,
      caption: first.caption,
      atUs: narrated.trace.atUs(first.endRow),
      reason: describeReason(narrated, servers, first),
    }))
  // Remove lines that would look identical. A resent message may differ from the original only in fields that the
  // caption omits.
  const distinct = firstsBy(listed, ({ from, to, caption, reason }) => `${from} ${to} ${caption} ${reason}`)
  return { listed: distinct, total: all.length }
}

/** Returns the recently lost messages in the order in which they were sent. */
function findLosses(narrated: NarrationContext, { rows, messages, nowUs }: World, sinceRow: number): Loss[] {
  const { trace } = narrated
  const stepBelow = (value: number, step: number) => Math.max(0, Math.floor(value / step) * step)
  const afterRow = Math.max(sinceRow, trace.rowAt(stepBelow(nowUs - SHOWN_US, STEP.us)))
  const losses: Loss[] = []
  for (let id = stepBelow(messages - MAX_SCANNED_MESSAGES, STEP.messages); id < messages; id++) {
    // The trace also contains losses after the playhead, so skip those.
    if (!trace.isLost(id) || trace.endRow(id) <= afterRow || trace.endRow(id) >= rows) continue
    const sent = trace.messageAt(id)
    const caption = captionOf(narrated, sent)
    if (caption !== null && sent.from !== sent.to) losses.push({ ...sent, id, caption })
  }
  return losses
}

/**
 * Groups lost messages and sorts the groups by importance. A group is one message or all copies of one broadcast;
 * resends are omitted. Groups that contain the first loss of a message type on a link come first. Next, groups are
 * interleaved round robin by message type and fault. Remaining ties favor client messages, whose loss the user notices,
 * and then the latest fault.
 */
function rankLosses(losses: readonly Loss[], servers: ReadonlySet<string>): Loss[][] {
  const linkKindOf = (loss: Loss) => `${loss.from} ${loss.to} ${kindOf(loss)}`
  const distinct = firstsBy(losses, (loss) => `${linkKindOf(loss)} ${JSON.stringify(loss.message)}`)
  const leading = new Set(firstsBy(distinct, linkKindOf))
  const faults = [...new Set(distinct.map(({ fault }) => fault))]
  const broadcasts = groupBy(distinct, (loss) => `${loss.sentRow} ${loss.caption} ${kindOf(loss)}`)
  const rankOf = (copies: readonly Loss[], turn: number) => {
    const { id, from, to, fault } = copies[0]!
    const isFollowUp = !copies.some((loss) => leading.has(loss))
    return [
      Number(isFollowUp),
      turn,
      Number(servers.has(from) && servers.has(to)),
      -faults.indexOf(fault),
      id,
    ]
  }
  return [...groupBy([...broadcasts.values()], ([first]) => kindOf(first!)).values()]
    .flatMap((sameKind) => sameKind.map((copies, turn) => ({ copies, rank: rankOf(copies, turn) })))
    .sort((a, b) => a.rank.map((value, i) => value - b.rank[i]!).find((difference) => difference !== 0) ?? 0)
    .map(({ copies }) => copies)
}

function firstsBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...groupBy(items, keyOf).values()].map(([first]) => first!)
}

/**
 * Returns a key that combines the message type and the cause of the loss. If the receiver was down, each receiver
 * counts as a separate cause.
 */
function kindOf({ message, reason, fault, to }: Loss): string {
  return `${message.type} ${reason} ${reason === 'down' || reason === 'crashed' ? to : fault}`
}

/** Describes why a message was lost. The text is in the past tense, because the fault may have healed since. */
function describeReason(narrated: NarrationContext, servers: ReadonlySet<string>, loss: Loss): string {
  if (loss.reason === 'down') return 'receiver was down'
  if (loss.reason === 'crashed') return 'receiver crashed'
  if (loss.reason === 'loss') return 'packet loss'
  if (loss.reason !== 'cut') return reasonLost(narrated, loss)
  const command = loss.fault === null ? undefined : narrated.interventionOf(loss.fault)?.intervention.do
  if (command?.kind !== 'cut') return 'link was cut'
  const { sides, isOneWay } = wallOf('', command, (id) => !servers.has(id))
  return !isOneWay && [...servers].every((id) => sides.flat().includes(id)) ? 'partition' : 'link was cut'
}
