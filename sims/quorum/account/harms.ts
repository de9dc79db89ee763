// Explains how a particular write was lost, or how a particular read came to be stale.

import {
  type AccountEvent,
  type AccountView,
  ALL_COPIES_LOST,
  canTalk,
  faultsDuring,
  hasDiskWipe,
  hasFault,
  hasLatencyBetween,
  listNodes,
  type NodeId,
  nodesRunning,
  type Operation,
  type Overwrite,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import { isBefore, putOf, tookEffectBefore, type WriteRecord } from '../observer/truth.ts'
import { versionsAt } from '../protocol/state.ts'
import { compareByStamp, covers, valueText } from '../protocol/versions.ts'
import type { QuorumSystem } from '../system.ts'
import {
  describeCopies,
  describeSkews,
  explainErasure,
  explainMissingCopies,
  explainUnseen,
  nameOf,
} from './writes.ts'

type View = AccountView<QuorumSystem>

const LAST_ARRIVAL = 'Each replica keeps the value that arrives last, even if it is older.'

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (topic === 'conflictingReads') return explainSiblings(row, view)
  const isRead = topic === 'staleReads'
  if (!isRead && topic !== 'lostWrites')
    return explainViolation(topic, view) ?? explainErasedCopy(topic, view)
  const wrong = view.truth.wrong.find(
    ({ incident, word }) => incident.row === row && (word !== 'lost') === isRead,
  )
  if (wrong === undefined) return null
  return isRead ? explainStaleRead(wrong, view) : explainLoss(wrong, view)
}

function explainSiblings(row: number, { truth, broken }: View): string | null {
  const read = truth.shown.findLast(({ completedRow }) => completedRow === row)
  if (read === undefined) return null
  const values = listNodes(read.versions.map(({ value }) => `${read.key}=${valueText(value)}`))
  const reason = broken?.forgetsContext
    ? 'the writes did not record which versions they replaced'
    : `each was written without seeing the ${read.versions.length > 2 ? 'others' : 'other'}`
  return `${read.client} got ${values}, because ${reason}.`
}

function explainErasedCopy(id: string, view: View): string | null {
  const wiped = view.nodes.flatMap((node) => (hasDiskWipe(view, node.id) ? node.id : []))
  return id === 'onCopies' && wiped.length === 1
    ? `${wiped[0]} had confirmed its copy, and lost its disk before the client got the acknowledgement.`
    : null
}

/** Tells the step at which a disabled rule would have upheld the guarantee. */
function explainViolation(id: string, { broken }: View): string | null {
  if (id === 'freshReads' || id === 'noLostWrite' || id === 'strictQuorums') {
    if (broken?.quorumsMiss)
      return 'Reads waited for too few replicas, so read and write quorums did not have to overlap.'
    if (broken?.countsStandIns)
      return 'Fallback nodes counted towards the quorums, so these did not have to overlap.'
  }
  if (id === 'onCopies' && broken?.answersBeforeSync)
    return 'Replicas confirm a write before they sync it to disk.'
  if ((id === 'onCopies' || id === 'noLostWrite') && broken?.lastArrivalWins) return LAST_ARRIVAL
  if (id === 'noInversion' && broken?.unawaitedWriteBack)
    return 'The earlier read returned before its value had been written back to a quorum.'
  if (id === 'forwardOnly' && broken?.lastArrivalWins)
    return 'The older value arrived last, and the replica stored it without comparing versions.'
  if (id === 'trueSiblings' && broken?.forgetsContext)
    return 'The later write did not record the version that it replaced, so the two looked concurrent.'
  if (id === 'repairs' && broken?.noReadRepair)
    return 'The read’s coordinator did not send the latest value to the stale replica.'
  if (id === 'converges' && broken?.digestsCountKeys)
    return 'The replicas have the same keys, so their Merkle trees match and anti-entropy sends nothing.'
  return null
}

/** Whether last write wins drops `put` in favor of `other`, although neither write preceded the other. */
export function losesTo(put: WriteRecord, other: WriteRecord, { settings, truth }: View): boolean {
  if (settings.conflicts !== 'lww' || compareByStamp(other.version, put.version) <= 0) return false
  return !covers(other.version, put.version) && !isBefore(put, other) && !tookEffectBefore(truth, other, put)
}

export function describeDefeat(loser: WriteRecord, winner: WriteRecord, view: View): string {
  const skew = describeSkews(loser, winner, view)
  const rank = view.broken?.trustsClock
    ? `a later timestamp${skew ? `. ${skew}` : ' from its coordinator’s clock'}`
    : 'a higher version number'
  const reason =
    winner.version.stamp === loser.version.stamp ? 'has the same version and wins the tie' : `has ${rank}`
  return `${nameOf(loser)} loses under last write wins: the concurrent write ${nameOf(winner)} ${reason}`
}

/** Reports that `node` has just replaced the last copy of an acknowledged write, if that does not count as a loss. */
export function describeOverwrite(key: string, node: NodeId, view: View): AccountEvent | null {
  const replicas = nodesRunning(view.nodes, 'replica')
  const [version] = versionsAt(replicas.find(({ id }) => id === node)!.disk, key)
  const winner = version && putOf(view.truth, version)
  if (winner === undefined) return null
  const { puts } = view.truth
  const { previousData = {} } = view.truth.replicas[view.nodes.findIndex(({ id }) => id === node)]!
  const [replaced] = versionsAt({ data: previousData, hints: [] }, key)
  const loser = replaced && putOf(view.truth, replaced)
  if (!loser?.storedAt.includes(node)) return null
  const survivors = [
    ...replicas.flatMap(({ disk }) => versionsAt(disk, key)),
    ...puts.filter((put) => put !== loser && put.key === key).map((put) => put.version),
  ]
  if (survivors.some((each) => covers(each, loser.version))) return null
  if (losesTo(loser, winner, view)) return describeConflict(loser, winner, view)
  const mechanism = explainMaskedLoss(loser, view)
  const text = `${node} replaced the last copy of the acknowledged ${nameOf(loser)} with the older ${nameOf(winner)}`
  return mechanism === null || !tookEffectBefore(view.truth, winner, loser)
    ? null
    : { topic: 'overwritten', text, mechanism }
}

/** Concurrent writes are routine, so their conflict is news only if a fault kept them apart or decided it. */
function describeConflict(loser: WriteRecord, winner: WriteRecord, view: View): AccountEvent | null {
  const isCounted = view.truth.wrong.some(({ operation }) => operation === loser.operation)
  const then = faultsDuring(view, view.history[loser.operation]!.invokedUs, loser.ackedUs)
  const isApart =
    !canTalk(then, loser.coordinator, winner.coordinator) ||
    hasLatencyBetween(then, loser.coordinator, winner.coordinator)
  if (isCounted || !(isApart || describeSkews(loser, winner, view))) return null
  return {
    topic: 'overwritten',
    text: `Although it was acknowledged, ${describeDefeat(loser, winner, view)}`,
    mechanism:
      'Neither write was acknowledged before the other began, so either order is valid and this does not count as a lost write.',
  }
}

/** Reports a newly acknowledged write that an older one outranks, if a concurrent write keeps it from counting as lost. */
export function describeMaskedLoss(key: string, view: View): AccountEvent | null {
  const put = view.truth.puts.findLast((each) => each.key === key && each.ackedRow === view.row)
  const mechanism = put?.storedAt.length === 0 && explainMaskedLoss(put, view)
  if (!mechanism) return null
  return {
    topic: 'maskedLoss',
    text: `${nameOf(put)} was acknowledged, but no replica kept it`,
    mechanism,
    repeats: (count) =>
      count === 1
        ? `No replica kept ${nameOf(put)} either, for the same reason`
        : `No replica kept ${count} more such writes, most recently ${nameOf(put)}`,
  }
}

function explainMaskedLoss(put: WriteRecord, view: View): string | null {
  const { puts, wrong } = view.truth
  if (wrong.some(({ operation }) => operation === put.operation)) return null
  const higher = puts.filter((each) => each.key === put.key && compareByStamp(each.version, put.version) > 0)
  const older = higher.findLast((each) => tookEffectBefore(view.truth, each, put))
  const rival = higher.findLast((each) => losesTo(put, each, view))
  return older === undefined || rival === undefined
    ? null
    : `${explainInversion(put, older, view)} The concurrent write ${nameOf(rival)} also outranked it, so it does not count as a lost write.`
}

/** Finds the write that replaced one that a fault had confined to a single replica, which would otherwise look lost. */
export function findOverwrite({ id }: Operation, view: View): Overwrite | undefined {
  const { puts } = view.truth
  const isConfined = (put?: WriteRecord): put is WriteRecord =>
    put !== undefined &&
    put.ackedRow >= 0 &&
    put.storedAt.length <= 1 &&
    explainMissingCopies(put, view) !== ''
  const put = puts.findLast(({ operation }) => operation === id)
  if (!isConfined(put)) return put && findOverwriteOfMissed(put, view)
  const next = puts.find(
    (each) => each.key === put.key && each.ackedRow > put.ackedRow && covers(each.version, put.version),
  )
  return isConfined(next) && compareByStamp(next.version, put.version) > 0
    ? { by: view.history[next.operation]! }
    : undefined
}

/** A write that reads have missed seems lost, unless the account says what replaced it. */
function findOverwriteOfMissed(put: WriteRecord, { truth, history }: View): Overwrite | undefined {
  if (put.ackedRow < 0 || !truth.wrong.some((each) => each.truth === nameOf(put))) return undefined
  const next = truth.puts.find(
    (each) =>
      each.key === put.key &&
      each.ackedRow >= 0 &&
      history[each.operation]!.invokedRow > put.ackedRow &&
      compareByStamp(each.version, put.version) > 0,
  )
  return next && { by: history[next.operation]! }
}

function explainStaleRead(wrong: WrongOperation, view: View): string | null {
  const { truth, history, settings } = view
  const { client, invokedRow, invokedUs } = history[wrong.operation]!
  const missed = truth.puts.findLast(
    (put) => nameOf(put) === wrong.truth && put.ackedRow >= 0 && put.ackedRow < invokedRow,
  )
  if (missed === undefined) return null
  const shown = truth.shown.findLast(({ operation }) => operation === wrong.operation)
  const [version] = shown?.versions ?? []
  const returned = version && putOf(truth, version)
  // The ranking plays no part if the read could reach no replica that had received the write.
  const then = faultsDuring(view, wrong.incident.atUs)
  const isApart =
    shown !== undefined &&
    missed.storedAt.length > 0 &&
    [faultsDuring(view, missed.ackedUs), then].every(
      (at) => !missed.storedAt.some((id) => canTalk(at, shown.coordinator, id)),
    )
  if (
    returned &&
    settings.conflicts === 'lww' &&
    !(isApart && tookEffectBefore(view.truth, returned, missed))
  ) {
    const result = `${client} read ${nameOf(returned)}`
    if (compareByStamp(version, missed.version) > 0) {
      const inversion = explainInversion(missed, returned, view)
      return inversion && `${result} after ${nameOf(missed)} was acknowledged. ${inversion}`
    }
    if (!tookEffectBefore(view.truth, returned, missed) && !covers(missed.version, version))
      return `${result} from ${shown?.r === 1 ? 'a replica' : 'replicas'} that did not have ${nameOf(missed)}.${explainUnseen(missed, shown, view)} Last write wins ranks ${nameOf(missed)} higher although it was concurrent, so this read counts as stale. ${explainRank(missed, returned, view)}`
  }
  const read = `The replicas that answered ${client}’s read`
  const { quorumsMiss, countsStandIns, lastArrivalWins } = view.broken ?? {}
  // A crash during the read may have come after the replicas answered, so it counts only if nothing else explains the read.
  const erasure = explainErasure(
    wrong.incident.explanation === null ? wrong.incident.atUs : invokedUs,
    missed,
    view,
  )
  const past = erasure && `${describeCopies(missed)}.${erasure} `
  const dropped = `${past}${read} no longer had ${nameOf(missed)}.`
  if (wrong.incident.explanation === null && lastArrivalWins && past === '')
    return `${dropped} ${LAST_ARRIVAL}`
  // The observer gives no explanation if the quorums overlap, so some replica must have dropped the write.
  if (wrong.incident.explanation === null && !quorumsMiss && !countsStandIns)
    return `${dropped} Overlapping quorums do not help if a replica loses a write that it confirmed.`
  if (missed.storedAt.length >= missed.copies) return dropped
  const sources =
    shown?.r === 1 ? 'a single replica, which' : quorumsMiss ? 'a reduced quorum, which' : 'replicas that'
  const answer = shown ? `${shown.coordinator} answered ${client} after reading ${sources}` : read
  return `${describeCopies(missed)}.${explainMissingCopies(missed, view, shown)}${erasure} ${answer} did not have it.${describeOutranking(missed, returned, view)}`
}

/** Without this, the write would seem to have been missed only because it did not arrive. */
function describeOutranking(missed: WriteRecord, returned: WriteRecord | undefined, view: View): string {
  const isOutranked =
    returned && view.settings.conflicts === 'lww' && compareByStamp(returned.version, missed.version) > 0
  const inversion = isOutranked && explainInversion(missed, returned, view)
  return inversion ? ` Receiving it would not have helped, as ${inversion}` : ''
}

function explainRank(winner: WriteRecord, loser: WriteRecord, view: View): string {
  if (view.broken?.trustsClock)
    return explainInversion(loser, winner, view) ?? 'The coordinators’ clocks decide the rank.'
  const [high, low] = [winner.version.stamp, loser.version.stamp]
  return `A write’s version is one above the highest that its writer has seen: ${high} for ${nameOf(winner)}, and ${low} for ${nameOf(loser)}${high === low ? ', which loses the tie' : ''}.`
}

function explainLoss(wrong: WrongOperation, view: View): string | null {
  const { puts } = view.truth
  const lost = puts.findLast(({ operation }) => operation === wrong.operation)
  if (lost === undefined) return null
  const crash = explainCrash(wrong, lost, view)
  if (crash !== null) return `${describeCopies(lost)}. ${crash}`
  const race = explainLateAck(wrong, lost, view)
  if (race !== null) return race
  const winner = puts.findLast(
    (put) => wrong.truth.startsWith(`${nameOf(put)} `) && compareByStamp(put.version, lost.version) > 0,
  )
  if (winner === undefined && view.broken?.lastArrivalWins) return `${describeCopies(lost)}. ${LAST_ARRIVAL}`
  if (winner === undefined && lost.storedAt.length === 0 && view.broken?.hintsUnconfirmed)
    return `Only hints held ${nameOf(lost)}, and they were deleted when sent, before any home replica confirmed them.`
  if (winner === undefined)
    return `${describeCopies(lost)}.${explainErasure(wrong.incident.atUs, lost, view)}`
  return explainOverwrite(lost, findReplacement(lost, view) ?? winner, view)
}

function explainOverwrite(lost: WriteRecord, winner: WriteRecord, view: View): string | null {
  if (tookEffectBefore(view.truth, winner, lost)) return explainInversion(lost, winner, view)
  const tie =
    winner.version.stamp === lost.version.stamp ? 'won the tie between their equal versions' : 'ranks higher'
  const result = `${nameOf(lost)} was discarded for ${nameOf(winner)}, which ${tie}, and whose writer had never seen ${nameOf(lost)}.`
  const older = findOlderRival(lost, view)
  return older === undefined
    ? `${describeCopies(lost)}.${explainMissingCopies(lost, view, winner)} ${result}`
    : `${explainInversion(lost, older, view)} ${result}`
}

/** The write that a replica stored in place of this one. A later write may since have replaced that too. */
function findReplacement(lost: WriteRecord, { truth }: View): WriteRecord | undefined {
  const successors = truth.replicas.flatMap((memo) => {
    const stored = (memo?.recent ?? [])
      .flatMap((version) => putOf(truth, version) ?? [])
      .filter(({ key }) => key === lost.key)
    const index = stored.findLastIndex(({ operation }) => operation === lost.operation)
    return (index >= 0 && stored[index + 1]) || []
  })
  return successors
    .filter(({ version }) => compareByStamp(version, lost.version) > 0)
    .sort((a, b) => compareByStamp(a.version, b.version))[0]
}

/** A write that ranks below an earlier one is lost from the start, whichever write replaces its last copy. */
function findOlderRival(lost: WriteRecord, { truth }: View): WriteRecord | undefined {
  return truth.puts.findLast(
    (put) =>
      put.key === lost.key &&
      tookEffectBefore(truth, put, lost) &&
      compareByStamp(put.version, lost.version) > 0 &&
      truth.vanished.every(({ operation }) => operation !== put.operation),
  )
}

/** Explains a write that had no copy left when its acknowledgement arrived. */
function explainLateAck({ incident }: WrongOperation, lost: WriteRecord, view: View): string | null {
  if (lost.storedAt.length > 0 || incident.explanation !== ALL_COPIES_LOST) return null
  const { invokedUs } = view.history[lost.operation]!
  const { faults } = faultsDuring(view, invokedUs, lost.ackedUs)
  const crashed = faults.flatMap(({ command, sinceUs }) =>
    command.kind === 'crash' && sinceUs > invokedUs ? command.node : [],
  )
  if (crashed.length !== 1 || incident.atUs !== lost.ackedUs) return null
  return `${crashed[0]} crashed and lost the only copy of ${nameOf(lost)} while its acknowledgement was in flight.`
}

/** Describes the crash that destroyed the last copy of a write. Null if the write was lost in another way. */
function explainCrash({ incident }: WrongOperation, lost: WriteRecord, view: View): string | null {
  const { faults } = faultsDuring(view, incident.atUs)
  for (const { command, sinceUs } of faults) {
    if (command.kind !== 'crash' || sinceUs !== incident.atUs || !lost.storedAt.includes(command.node))
      continue
    const { node, loseDisk } = command
    if (loseDisk) return `Wiping ${node}’s disk destroyed the last copy of ${nameOf(lost)}.`
    const isLying = hasFault({ faults }, 'lyingDisk', node)
    const reason = isLying ? 'ignored fsync' : 'had not synced it to disk'
    return `${node} ${reason}, so its crash erased the last copy of ${nameOf(lost)}.`
  }
  return null
}

/** Explains why last write wins ranked a write below one that was not written after it. */
function explainInversion(loser: WriteRecord, winner: WriteRecord, view: View): string | null {
  const { broken, history } = view
  if (!tookEffectBefore(view.truth, winner, loser)) return null
  const result = `${nameOf(loser)} ranked below the older ${nameOf(winner)}`
  if (broken?.trustsClock) {
    const skews = describeSkews(loser, winner, view)
    const isCorrected = !hasFault(faultsDuring(view, loser.ackedUs), 'clock', winner.coordinator)
    const rest =
      skews.endsWith('ahead') && isCorrected
        ? ' Correcting the clock did not change that timestamp, which wins until the clocks pass it.'
        : ''
    return `${result}, because ${skews || 'the coordinators’ clocks disagreed'}.${rest}`
  }
  const { client } = history[loser.operation]!
  return `${result}: ${client} took its version number from replicas that did not have ${nameOf(winner)}.${explainUnseen(winner, loser, view)}`
}
