// Explains why an acknowledged write was lost.

import {
  type AccountView,
  ALL_COPIES_LOST,
  faultsDuring,
  hasDiskWipe,
  isArriving,
  joinWithAnd,
  milliseconds,
  type Operation,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import { isShadowed } from '../observer/lineage.ts'
import { isLastWriteWins } from '../protocol/resolution.ts'
import { areTwins, BALANCE, CART, hasSeen, regionOf, type Vector, type Write } from '../protocol/writes.ts'
import type { System } from '../system.ts'
import {
  describeIsolation,
  describeMiss,
  describeRestart,
  describeScope,
  describeSkew,
  hadTimeToArrive,
  isErasedBefore,
  nameOf,
  nameWithRegion,
  timeBetween,
  writesIn,
} from './writes.ts'

type View = AccountView<System>

/** Explains the writes that were lost in one event. A cart or a balance also carries the writes that it was built on. */
export function explainLosses(losses: readonly WrongOperation[], view: View): string | null {
  const [first, ...others] = losses
  const text = first === undefined ? null : explainLoss(first, view, others)
  if (text === null) return null
  const survivors = describeSurvivingItems(losses, view) + describeIdleRemovals(losses, view)
  if (others.length === 0) return `${text}${survivors}`
  const names = others
    .slice(0, 3)
    .map(({ operation }) => view.truth.lineage[operation]!)
    .map(({ write, acceptedUs }) => `${nameWithRegion(write)} (${milliseconds(acceptedUs)} ms)`)
  const rest = others.length > names.length ? [`${others.length - names.length} more`] : []
  return `${text} Also lost: ${joinWithAnd([...names, ...rest])}.${survivors}`
}

/** Returns a sentence, with a leading space, about items that are in every cart although an “add” of them was lost. */
function describeSurvivingItems(losses: readonly WrongOperation[], view: View): string {
  const { truth } = view
  const isInEveryCart = (item: Write['arg']) =>
    truth.regions.every(({ held }) =>
      held[CART]?.some(({ value }) => Array.isArray(value) && value.includes(item)),
    )
  // The view can be later than the loss.
  const later = writesIn(view).filter(({ id }) => truth.lineage[id]!.acceptedUs > losses[0]!.incident.atUs)
  const items = losses
    .map(({ operation }) => truth.lineage[operation]!.write)
    .filter(({ op, arg }) => op === 'add' && isInEveryCart(arg) && later.every((write) => write.arg !== arg))
    .map(({ arg }) => String(arg))
  if (items.length === 0) return ''
  return ` The cart still contained ${joinWithAnd([...new Set(items)])}, from a separate “add”.`
}

/** A lost removal does not bring back an item that nobody had added. May be empty. */
function describeIdleRemovals(losses: readonly WrongOperation[], view: View): string {
  const writes = writesIn(view)
  const items = losses
    .map(({ operation }) => view.truth.lineage[operation]!.write)
    .filter(({ op, arg }) => op === 'remove' && !writes.some((each) => each.op === 'add' && each.arg === arg))
    .map(({ arg }) => String(arg))
  if (items.length === 0) return ''
  return ` Nobody had added ${[...new Set(items)].join(' or ')}, so no such item came back.`
}

/** A write that its region has lost can still be on its way to the others. Returns a suffix that says so. */
export function describeLastCopies(write: Write, view: View): string {
  const isCarrier = (message: object) =>
    'writes' in message && (message.writes as Write[]).some(({ id }) => id === write.id)
  const { regions } = view.truth
  return !regions.some(({ counts }) => hasSeen(counts, write)) &&
    regions.some(({ id }) => isArriving(view, id, isCarrier))
    ? `, but ${regionOf(write)} had lost it in a crash. Its only copies were still in flight to other regions`
    : ''
}

/** A suffix for an unconfirmed write that a conflict has already discarded. May be empty. */
export function describeDefeat(write: Write, view: View): string {
  if (view.truth.references[write.id] !== 0) return ''
  const incident = { row: view.row, atUs: view.nowUs, explanation: null }
  const reason = !findTwin(write, writesIn(view)) && explainLoss({ operation: write.id, incident }, view)
  return `. It lost to a conflicting write, and no region kept it${reason ? `. ${reason.replace(/\.$/, '')}` : ''}`
}

/** Explains how a conflict discarded a write that every region received, but whose client had given up. */
export function explainDiscard({ id }: Operation, view: View): string | null {
  const { truth, row, nowUs: atUs } = view
  const write = truth.lineage[id]?.write
  // A version vector also covers a write that a crash erased, once its sequence number has been reused.
  const isDiscarded =
    write &&
    truth.references[id] === 0 &&
    truth.regions.every(({ counts }) => hasSeen(counts, write)) &&
    !findTwin(write, writesIn(view))
  return isDiscarded ? explainLoss({ operation: id, incident: { row, atUs, explanation: null } }, view) : null
}

function explainLoss(
  { operation, incident }: Pick<WrongOperation, 'operation' | 'incident'>,
  view: View,
  others: readonly WrongOperation[] = [],
): string | null {
  const lost = view.truth.lineage[operation]!.write
  const { resolution } = view.settings
  const accepted = `${regionOf(lost)} accepted ${nameOf(lost)}`
  if (incident.explanation === ALL_COPIES_LOST)
    return `${accepted} and lost it in a ${hasDiskWipe(faultsDuring(view, incident.atUs), regionOf(lost)) ? 'disk wipe' : 'crash'} before any other region kept a copy.${describeIsolation(lost, incident.atUs, view)}`
  if (!isLastWriteWins(resolution))
    return lost.key === BALANCE && !view.broken?.dropsSiblings
      ? `${accepted}, but a later write continued from a concurrent balance that did not include it.`
      : (explainReuse([lost], view) ?? `${accepted}, but a version that did not include it replaced it.`)
  const rivals = writesIn(view).filter(
    (write) =>
      write.key === lost.key &&
      view.history[write.id]!.invokedRow < incident.row &&
      !hasSeen(write.vector, lost) &&
      stampOf(write, view) >= stampOf(lost, view),
  )
  const hasApplied = (region: string, vector: Vector, write: Write) =>
    hasSeen(vector, write) && !isShadowed(view.truth, view.nodes, region, write)
  const older = rivals.findLast((write) => hasApplied(regionOf(lost), lost.vector, write))
  if (older !== undefined)
    return `${accepted} after ${nameOf(older)} from ${regionOf(older)}, but gave it ${stampOf(older, view) > stampOf(lost, view) ? 'a lower' : 'the same'} timestamp${resolution !== 'wallClock' && view.broken?.lamportIgnoresPeers ? ', because it had not advanced its Lamport clock on receipt' : ''}.${describeSkew(lost, older, view)}`
  // A write can displace another only in a region that has applied both.
  const met = rivals.filter((write) =>
    view.truth.regions.some(
      ({ id, counts }) => hasApplied(id, counts, write) && hasApplied(id, counts, lost),
    ),
  )
  const candidates = met.length > 0 ? met : rivals
  // A write lives on in the one that was made from it, so its rival has to beat that one too.
  const successor = findSuccessor(lost, incident.atUs, view)
  const findWinner = (loser: Write) => candidates.find((write) => stampOf(write, view) > stampOf(loser, view))
  const rival = findWinner(successor) ?? findWinner(lost) ?? candidates[0]
  if (rival === undefined) return explainReuse([lost], view)
  const verdict =
    stampOf(rival, view) > stampOf(lost, view)
      ? ` ${regionOf(rival)}’s write ${resolution === 'wallClock' && timeBetween(lost, rival, view) > 0 ? 'was later and ' : ''}had the higher ${resolution === 'wallClock' ? '' : 'Lamport '}timestamp.`
      : ` Their timestamps tied${view.broken?.noTieBreak || rival.actor <= lost.actor || regionOf(rival) === regionOf(lost) ? '' : `, and ${regionOf(rival)} won the tie-break by region name`}.`
  const isForgotten = isErasedBefore(lost, rival, view) || isErasedBefore(rival, lost, view)
  // A later write with a lower timestamp loses even if the regions see each other.
  return `${accepted} and ${regionOf(rival)} accepted ${nameOf(rival)}, each without ${isForgotten ? 'the other write in its log' : 'seeing the other write'}.${describeSkew(lost, rival, view) || `${describeMiss(lost, rival, view) || describeRestart(lost, rival, view)}${verdict}`}${describeReplacement(lost, rival, met, view)}${describeScope(lost, rival)}${describeEarlierRival(lost, rival, rivals, view)}${describeErasedHistory(rival, others, incident.atUs, view)}${successor === lost ? '' : ` ${regionOf(successor)} had followed ${nameOf(lost)} with ${nameOf(successor)}, which was discarded too.`}`
}

/** The first write that outranks the lost one may itself have been overwritten long before. May be empty. */
function describeReplacement(lost: Write, rival: Write, others: readonly Write[], view: View): string {
  const next = others.findLast(
    (write) =>
      write !== rival &&
      hasSeen(write.vector, rival) &&
      timeBetween(write, lost, view) > 0 &&
      hadTimeToArrive(write, lost, view),
  )
  return next
    ? ` ${nameWithRegion(next)} had already overwritten ${nameOf(rival)}, and outranked ${nameOf(lost)} too.`
    : ''
}

/** The write that displaces the last copy can be built on another one that had already won the conflict. */
function describeEarlierRival(lost: Write, rival: Write, rivals: readonly Write[], view: View): string {
  const outranks = (write: Write) =>
    stampOf(write, view) > stampOf(lost, view) || (!view.broken?.noTieBreak && write.actor > lost.actor)
  const first = rivals.find(
    (write) =>
      regionOf(write) !== regionOf(rival) &&
      hasSeen(rival.vector, write) &&
      !hasSeen(lost.vector, write) &&
      outranks(write),
  )
  if (first === undefined) return ''
  const tie =
    stampOf(first, view) === stampOf(lost, view) ? ' (equal timestamps, decided by region name)' : ''
  return ` ${regionOf(rival)}’s write followed ${nameWithRegion(first)}, which was also concurrent with ${nameOf(lost)} and also outranked it${tie}.`
}

/** Says if the winning write was built on a log that a crash had shortened, which explains the `others` that it displaced. */
function describeErasedHistory(
  rival: Write,
  others: readonly WrongOperation[],
  lostUs: number,
  view: View,
): string {
  const { lineage, regions } = view.truth
  const { id, truncatedUs } = regions.find((each) => each.id === regionOf(rival))!
  const hasOlder = others.some(({ operation }) => lineage[operation]!.acceptedUs < truncatedUs)
  if (!hasOlder || lineage[rival.id]!.acceptedUs < truncatedUs) return ''
  const carrier = findSuccessor(rival, lostUs, view)
  const delay =
    carrier !== rival && findTwin(rival, writesIn(view))
      ? ` That write reused a sequence number, so the other regions got its result only with the later ${nameWithRegion(carrier)} (${milliseconds(lineage[carrier.id]!.acceptedUs)} ms).`
      : ''
  return ` ${id}’s crash had erased earlier writes from its log, so it wrote without them.${delay}`
}

/** Follows the chain of writes derived from `write` up to `us`, and returns its end, which may be `write` itself. */
function findSuccessor(write: Write, us: number, { truth }: View): Write {
  return truth.lineage.reduce(
    (successor, each) =>
      each && each.acceptedUs <= us && each.parents.includes(successor.id) ? each.write : successor,
    write,
  )
}

function findTwin(write: Write, all: readonly Write[]): Write | undefined {
  return all.find((other) => areTwins(other, write))
}

/** Pairs those of `writes` that have the same sequence number as an earlier write of their region with that write. */
function listReuses(writes: readonly Write[], view: View): readonly { write: Write; twin: Write }[] {
  const all = writesIn(view)
  const acceptedUs = ({ id }: Write) => view.truth.lineage[id]!.acceptedUs
  return writes.flatMap((write) => {
    const twin = findTwin(write, all)
    return twin === undefined || acceptedUs(twin) > acceptedUs(write) ? [] : { write, twin }
  })
}

export function explainFalseAncestor(view: View): string | null {
  const [reuse, ...others] = listReuses(writesIn(view), view)
  if (reuse === undefined) return null
  return others.length > 0
    ? 'A crash made a region reuse sequence numbers, so its new writes looked like ancestors of writes that had only seen the old ones.'
    : `${nameOf(reuse.write)} had the sequence number of the erased ${nameOf(reuse.twin)}, so by its version vector it looked like an ancestor of writes that had only seen that one.`
}

/** Explains the first of `writes` that reused a sequence number, if any. */
export function explainReuse(writes: readonly Write[], view: View): string | null {
  const [reuse] = listReuses(writes, view)
  if (reuse === undefined) return null
  const { write, twin } = reuse
  return `${regionOf(write)} lost ${nameOf(twin)} in a crash and reused its sequence number for ${nameOf(write) === nameOf(twin) ? 'another ' : ''}${nameOf(write)}. Replication treats the two as the same write, so a region that has one never gets the other, and the regions can stay diverged. The erased write had been accepted at ${milliseconds(view.truth.lineage[twin.id]!.acceptedUs)} ms.`
}

export function stampOf(write: Write, { settings }: View): number {
  return settings.resolution === 'wallClock' ? write.wallUs : write.lamport
}
