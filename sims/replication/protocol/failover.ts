// Chooses the next primary and its group. These are pure functions of the active configuration, the logs that the
// fenced replicas reported, and the failover rule.
//
// An acknowledged write is stored on the primary and on `acks` more of the n members, so any n - acks members include
// one that has the write. Among those members, the most up-to-date log has every acknowledged write, because that log's
// last entry has the highest epoch and each epoch has a single writer. Fewer than n - acks replies give no such
// guarantee, unless one of them is from the primary.

import type { NodeId } from '../../../src/kit/index.ts'
import type { ReplicationSettings } from '../settings.ts'
import { compareLogs, type LogEnd } from './log.ts'
import type { Configuration } from './messages.ts'

export interface FencedLog extends LogEnd {
  readonly verifiedEpoch?: number
  readonly isWiped?: boolean
}

export type Fenced = Readonly<Record<NodeId, FencedLog>>

/** The number of members that must reply to the fence before a primary can be chosen safely. */
export function fenceRepliesNeeded({ members, acks }: Configuration): number {
  return acks === 0 ? 1 : Math.max(1, members.length - acks)
}

/** The members of the configuration that replied to the fencing request, in the order in which they replied. */
export function fencedMembers({ members }: Configuration, fenced: Fenced): readonly NodeId[] {
  return Object.keys(fenced).filter((id) => members.includes(id))
}

/**
 * Counts the members that have replied to the fencing request. A member with a wiped disk counts only once all members
 * have replied, because waiting longer then cannot find a better log.
 */
export function countFenceReplies(base: Configuration, fenced: Fenced): number {
  const answered = fencedMembers(base, fenced)
  if (answered.length === base.members.length) return answered.length
  return answered.filter((id) => !fenced[id]!.isWiped).length
}

/**
 * Returns the members that replied to the fence and may become primary. A member that lost its disk is eligible only if
 * its log is now ahead of every intact member's.
 */
export function candidates(base: Configuration, fenced: Fenced): readonly NodeId[] {
  const answered = fencedMembers(base, fenced)
  const intact = answered.filter((id) => !fenced[id]!.isWiped)
  return answered.filter(
    (id) => intact.includes(id) || intact.every((other) => compareLogs(fenced[id]!, fenced[other]!) > 0),
  )
}

/**
 * Whether the current primary can remain primary. A primary stores every write before acknowledging it, so if its disk
 * is intact, it can stay as long as enough backups have replied, or it may fall back to async.
 */
export function canKeepPrimary(
  base: Configuration,
  { fenced, mayFallBack }: { readonly fenced: Fenced; readonly mayFallBack?: true },
): boolean {
  const primary = base.members[0]!
  const hasItsDisk = !fenced[primary]?.isWiped && (fenced[primary]?.verifiedEpoch ?? -1) >= base.epoch
  return (
    hasItsDisk &&
    (mayFallBack || Object.keys(fenced).length > base.acks) &&
    isBest(primary, fencedMembers(base, fenced), fenced)
  )
}

export interface Choice {
  readonly rule: ReplicationSettings['failover']
  /** The replica that the operator asked to promote, or null. */
  readonly wanted: NodeId | null
  /** Keeps the old primary if it can lead, even if its log is behind. */
  readonly keepsPrimary?: boolean
  /**
   * The deliberately injected failover bug, if any. With 'most', the replica that is furthest behind is promoted. With
   * 'enough', the first replica to reply is promoted.
   */
  readonly leftOut: 'most' | 'enough' | null
}

/** Returns the next primary, or null if none can be chosen yet. */
export function nextPrimary(base: Configuration, fenced: Fenced, choice: Choice): NodeId | null {
  const { rule, wanted, leftOut } = choice
  const able = candidates(base, fenced)
  const isAble = (id: NodeId | null): id is NodeId => id !== null && able.includes(id)
  if (isAble(wanted) && (rule === 'byHand' || isBest(wanted, able, fenced))) return wanted
  const old = base.members[0]!
  if (leftOut === 'enough') return Object.keys(fenced)[0] ?? null
  if (leftOut === 'most') return furthest(Object.keys(fenced), fenced, -1)
  // Under every failover rule, prefer the old primary if no other replica's log is ahead of the old primary's.
  if (isAble(old) && (choice.keepsPrimary || isBest(old, able, fenced))) return old
  if (rule === 'byHand') return null
  if (rule === 'fastest') return able[0] ?? null
  return furthest(
    base.members.filter((id) => able.includes(id)),
    fenced,
    1,
  )
}

function isBest(id: NodeId, able: readonly NodeId[], fenced: Fenced): boolean {
  return able.every((other) => compareLogs(fenced[id]!, fenced[other]!) >= 0)
}

/**
 * The replica with the most (sign 1) or least (sign -1) up-to-date log. Ties go to the replica that is listed first.
 */
function furthest(able: readonly NodeId[], fenced: Fenced, sign: 1 | -1): NodeId | null {
  return able.reduce<NodeId | null>(
    (best, id) => (best === null || sign * compareLogs(fenced[id]!, fenced[best]!) > 0 ? id : best),
    null,
  )
}

/**
 * The members of the next configuration: the primary, the remaining members in their old order, then the joining
 * replicas.
 */
export function nextMembers(
  base: Configuration,
  primary: NodeId,
  fenced: Fenced,
  joining: readonly NodeId[],
  leaving: readonly NodeId[],
): readonly NodeId[] {
  const stay = base.members.filter((id) => id !== primary && id in fenced && !leaving.includes(id))
  const join = joining.filter((id) => id !== primary && id in fenced && !base.members.includes(id))
  return [primary, ...stay, ...join]
}

/**
 * If the group is too small to acknowledge a write, adds replicas that were removed earlier. Their logs may have
 * diverged, so only as many as necessary are added. The group then cannot become active until every added replica has
 * the primary's log. The choice rotates with the epoch, in case the primary cannot reach a chosen replica.
 */
export function withSpares(
  members: readonly NodeId[],
  fenced: Fenced,
  size: number,
  epoch: number,
): readonly NodeId[] {
  const spares = Object.keys(fenced)
    .filter((id) => !members.includes(id))
    .sort()
  const rotated = spares.map((_, i) => spares[(epoch + i) % spares.length]!)
  return [...members, ...rotated.slice(0, Math.max(0, size - members.length))]
}
