// Explains how a particular write was lost, or how a particular read came to be stale.

import {
  type AccountEvent,
  type AccountView,
  ALL_COPIES_LOST,
  faultsAtLastCrash,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  joinWithAnd,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import type { StaleRead } from '../observer/truth.ts'
import { describeBlock, describeObstacle } from '../obstacles.ts'
import { idOf } from '../protocol/log.ts'
import { displayValue } from '../protocol/machine.ts'
import type { ReplicationMessage } from '../protocol/messages.ts'
import type { ReplicationSystem } from '../system.ts'
import { describeFencing } from '../unavailability.ts'
import { label } from '../view/operationText.ts'
import { carriesEntry, findHolders, findWrite } from './requests.ts'

type View = AccountView<ReplicationSystem>

const MAX_NAMED_WRITES = 10
/** The time that replication normally takes on top of the configured delays and latency. */
const LAG_MARGIN_US = 50_000

export function explainHarm(topic: string, row: number, view: View): string | null {
  if (topic === 'updatePropagation') return explainMismatch(view)
  if (topic === 'onePrimary') return explainSecondPrimary(view)
  if (topic === 'replicasAgree' && view.broken?.noFencing) return explainMismatch(view)
  if (topic === 'replicasAgree')
    return view.truth.loss.index > 0
      ? 'The primary lacked a committed write, and reused its position in the log.'
      : null
  if (topic === 'exactlyOnce' || topic === 'duplicateWrites') return explainDuplicate(row, view)
  if ((topic === 'readYourWrites' || topic === 'monotonicReads') && view.broken?.ignoresToken)
    return 'The replica answered without first catching up to the client’s session token.'
  const isRead = topic === 'staleReads'
  if (!isRead && topic !== 'lostWrites') return null
  const wrong = view.truth.wrong.filter(
    ({ incident, word }) => incident.row === row && (word === 'stale') === isRead,
  )
  if (wrong.length === 0) return null
  return isRead ? explainStaleRead(wrong[0]!, view) : explainLoss(wrong, view)
}

function explainSecondPrimary({ broken }: View): string | null {
  if (broken?.noFencing)
    return 'Split brain: without fencing, a primary that has been replaced keeps serving its clients.'
  return broken?.ignoresLease
    ? 'Split brain: after its lease had expired, the former primary still answered requests, whether or not their clients were still waiting.'
    : null
}

function explainMismatch({ broken }: View): string | null {
  if (broken?.noFencing)
    return 'Without fencing, replicas accept entries from a former primary as well as from the current one.'
  return broken?.skipsGaps
    ? 'The replica appended entries without checking that it had the ones before them.'
    : null
}

function explainDuplicate(row: number, { truth, history, broken }: View): string | null {
  const id = Object.keys(truth.duplicates).find((each) => truth.duplicates[each]!.row === row)
  const request = history[truth.writes[id ?? '']?.operation ?? -1]
  if (request === undefined) return null
  const cause = broken?.noDedup
    ? 'the request was retried or duplicated'
    : 'a replica without a lease accepted it too, and later handed it over'
  return `${request.client}’s “${label(request)}” was applied twice: ${cause}.`
}

/** Names up to `MAX_NAMED_WRITES` writes, which is enough for users to find their own among them. */
function listWrites(names: readonly string[]): string {
  return names.length > MAX_NAMED_WRITES ? listNodes(names) : joinWithAnd(names)
}

function explainLoss(losses: readonly WrongOperation[], view: View): string | null {
  const { word, incident, operation } = losses[0]!
  const lost = listWrites(losses.map(({ truth }) => truth))
  if (word === 'dropped')
    return `${lost} conflicted with a write that another replica had accepted, and conflict resolution kept the other one.`
  if (incident.explanation === ALL_COPIES_LOST) {
    const { id, index } = findWrite(view.truth, operation)!
    const isInFlight = view
      .inFlight?.()
      .some(({ message }) => carriesEntry(message as ReplicationMessage, id))
    if (losses.length === 1 && index > 0 && (isInFlight || findHolders(view, id).length > 0))
      return `The crash left ${lost} on no disk, but a copy was already in flight to another replica.`
    const { faults } = faultsDuring(view, incident.atUs)
    const liars = faults.flatMap(({ command }) => (command.kind === 'lyingDisk' ? [command.node] : []))
    const crashed = liars.filter((id) => haltedStatusOf({ faults }, id) === 'down')
    if (crashed.length > 0) return `${listNodes(crashed)} ignored fsync, so the crash erased ${lost}.`
    const crash = faults.findLast(({ sinceUs }) => sinceUs === incident.atUs)?.command
    const fence = describeFenceBeforeShipping(findWrite(view.truth, operation)!.sinceUs, incident.atUs, view)
    if (crash?.kind === 'crash')
      return crash.loseDisk
        ? `The last copy of ${lost} was on ${crash.node}’s disk when it was wiped.${fence ? ` ${fence}.` : ''}`
        : `${crash.node} crashed before it had synced the last copy of ${lost} to disk.`
    return view.truth.hasWrittenAlone && findWrite(view.truth, operation)?.index === 0
      ? `A replica accepted ${lost} without a lease, and never handed ${losses.length === 1 ? 'it' : 'them'} over${view.broken?.dropsAlone ? ', because the deliberate bug discards such writes' : ''}.`
      : `No replica had ${lost} any longer.`
  }
  const { chief, promotedUs } = view.truth
  const { invokedUs, completedRow } = view.history[operation]!
  const [primary, tookOverUs] =
    promotedUs > incident.atUs ? [view.truth.groupChanges.failover?.members[0], -1] : [chief, promotedUs]
  const isDown = primary && hasFault(faultsDuring(view, incident.atUs), 'crash', primary)
  if (completedRow === incident.row && isDown && findWrite(view.truth, operation)!.sinceUs > tookOverUs)
    return `${primary} crashed and lost its copy of ${lost} while the acknowledgement was in flight.`
  if (promotedUs < 0) return null
  // By the time of the audit, another replica may have been promoted.
  const { lostBy } = findWrite(view.truth, operation)!
  if (promotedUs > incident.atUs)
    return lostBy && completedRow !== incident.row ? `${lostBy} took over without ${lost}.` : null
  if (completedRow === incident.row)
    return invokedUs > promotedUs
      ? `A former primary accepted and acknowledged ${lost} after ${chief} had taken over, and ${chief} did not have that write.`
      : `${chief} had already taken over when a former primary’s acknowledgement of ${lost} arrived, and did not have that write.`
  const rollback = describeDiscardedCopy(losses, view)
  const where = rollback === '' ? describeHolders(losses, view) : ''
  return `${chief} took over without ${lost}${where}.${explainMissedWrite(losses[0]!, view)}${rollback}`
}

/** A suffix that names the replicas with the lost writes. A lagging one can have only some of them. */
function describeHolders(losses: readonly WrongOperation[], view: View): string {
  const lists = losses.map(({ operation }) => findHolders(view, findWrite(view.truth, operation)!.id))
  const holders = [...new Set(lists.flat())].filter((id) => id !== view.truth.chief).sort()
  const heldBy = (id: string) => losses.filter((_, i) => lists[i]!.includes(id)).map(({ truth }) => truth)
  const partial = holders
    .filter((id) => heldBy(id).length < losses.length)
    .map((id) => `${id} had just ${listWrites(heldBy(id))}`)
  if (holders.length === 0) return ''
  return partial.length === 0
    ? `, which only ${listNodes(holders)} had`
    : `. The only copies were on ${listNodes(holders)}, and ${partial.join(', and ')}`
}

/** Names a backup that had received one of the lost writes, in a sentence with a leading space. May be empty. */
function describeDiscardedCopy(losses: readonly WrongOperation[], { nodes, truth, broken }: View): string {
  for (const [i, { id }] of nodes.entries()) {
    const entry = truth.replicas[i]?.truncated
    if (!entry || id === truth.groupChanges.failover?.members[0]) continue
    const loss = losses.find(({ operation }) => operation === truth.writes[idOf(entry)]?.operation)
    if (loss !== undefined)
      return ` ${id} had received ${losses.length > 1 ? `the log up to ${loss.truth}` : loss.truth}, but rolled it back to match ${broken?.noFencing ? 'another' : 'the new'} primary.`
  }
  return ''
}

/** Says why the new primary never received a write, in sentences with a leading space. Empty if no fault explains it. */
function explainMissedWrite({ operation, incident, truth: name }: WrongOperation, view: View): string {
  const { chief, groupChanges } = view.truth
  const former = groupChanges.failover?.members[0]
  if (former === undefined || former === chief) return ''
  if (groupChanges.failover?.isForced) return ' A forced promotion skips the check for missing writes.'
  const { sinceUs } = findWrite(view.truth, operation)!
  const then = faultsDuring(view, sinceUs)
  const unsent = describeBlock(then, former, chief) === null && explainUnsent(name, sinceUs, former, view)
  if (unsent) return unsent
  const obstacle = describeObstacle(then, former, chief)
  if (obstacle === null) {
    if (sinceUs > groupChanges.failover!.atUs)
      return ` ${former} accepted ${name} after the failover had begun.`
    const { acks, shipDelayUs } = view.settings
    const isRecent = acks === 'none' && shipDelayUs > 0 && groupChanges.failover!.atUs - sinceUs < shipDelayUs
    return isRecent
      ? ` ${former} ships each write ${milliseconds(shipDelayUs)} ms late, and had not sent ${name} when the failover began.`
      : ''
  }
  const halt = haltedStatusOf(faultsDuring(view, incident.atUs), former)
  const end = halt === null ? '' : ` Then ${former} ${halt === 'down' ? 'crashed' : 'was paused'}.`
  return ` When ${name} was written, ${obstacle}.${end}`
}

/** Names a fault that began during a write's replication delay, in which case the speed of the link did not matter. */
function explainUnsent(name: string, writtenUs: number, primary: NodeId, view: View): string | null {
  const { acks, shipDelayUs, batchIntervalUs = 0 } = view.settings
  if (acks !== 'none') return null
  const dueUs = writtenUs + shipDelayUs + Math.min(batchIntervalUs, shipDelayUs) / 2
  const then = faultsDuring(view, writtenUs, dueUs)
  const block =
    haltedStatusOf(then, primary) === 'down'
      ? `${primary} crashed`
      : describeBlock(then, primary, view.truth.chief)
  return block && ` ${block} before ${name} was replicated.`
}

function explainStaleRead({ operation, incident, behindUs = 0 }: WrongOperation, view: View): string | null {
  const { client, key, result, level } = view.history[operation]!
  const { clients, promotedUs } = view.truth
  const stale = clients.flatMap((memo) => memo?.stale ?? []).find((each) => each.operation === operation)
  const value = result === null ? `no ${key}` : `${key}=${displayValue(result)}`
  const isLost = view.truth.wrong.some(
    (each) => each.word === 'lost' && each.truth === value && each.incident.row < incident.row,
  )
  if (isLost)
    return `${stale?.replica ?? 'A replica'} answered ${client} with ${value} from its own copy. That counts as stale, because that write had been discarded by then${describeCurrent(key, stale)}.`
  if (stale === undefined) return `A replica answered ${client} with ${value}, which was out of date.`
  const { replica, missed, primary } = stale
  const change = missed === null ? `${key} was deleted` : `${key}=${displayValue(missed)} was written`
  const answer = `${replica} answered ${client} with ${value} from its own copy, although ${change} before the read began.`
  if (view.broken?.headAnswers && view.settings.protocol === 'chain')
    return `${answer} The head acknowledges writes before they have passed through the chain.`
  if (stale.isolated !== null && stale.isolated !== replica)
    return `${answer} ${stale.isolated} had accepted that write without a lease, and had not replicated it.`
  const isRepeated = Object.entries(view.truth.duplicates).some(([id, { row }]) => {
    const write = view.history[view.truth.writes[id]?.operation ?? -1]
    return row < incident.row && write?.key === key && write.value === result
  })
  if (replica === primary)
    return isRepeated
      ? `${answer} ${value} had been applied a second time, which overwrote the later write.`
      : answer
  if (level === 'strong' && promotedUs >= 0 && view.settings.protocol !== 'chain')
    return `${answer} It still acted as primary after ${primary} had replaced it${view.broken?.ignoresLease ? ', ignoring its expired lease' : ''}.`
  return `${answer} ${explainLag(stale, behindUs, view)}.`
}

function describeCurrent(key: string, stale: StaleRead | undefined): string {
  return stale?.missed == null ? '' : `, and the latest value was ${key}=${displayValue(stale.missed)}`
}

/** Explains a replica's lag by the faults at the time of the write that it missed. Later faults come second. */
function explainLag(
  { operation, replica, primary, writtenUs, hasRestarted }: StaleRead,
  behindUs: number,
  view: View,
): string {
  const { promotedUs, groupChanges } = view.truth
  const { invokedUs } = view.history[operation]!
  const isInherited = writtenUs < promotedUs && promotedUs < invokedUs
  const source = isInherited ? (groupChanges.failover?.members[0] ?? primary) : primary
  if (hasRestarted) return `${replica} had crashed, and had not caught up since its restart`
  const obstacle =
    source === replica ? null : describeObstacle(faultsDuring(view, writtenUs), source, replica)
  const { applyDelayUs, shipDelayUs, latencyMaxUs } = view.settings
  const readUs = view.history[operation]!.completedUs ?? invokedUs
  const isBlocked = [writtenUs, readUs].every((us) => describeBlock(faultsDuring(view, us), source, replica))
  // Within the configured delays, a fault that only slows replication makes no difference.
  if (obstacle !== null && (isBlocked || behindUs >= applyDelayUs + shipDelayUs))
    return `At the time of that write, ${obstacle}`
  const block = describeBlock(faultsDuring(view, writtenUs, readUs), primary, replica)
  const normalUs = applyDelayUs + shipDelayUs + latencyMaxUs + LAG_MARGIN_US
  const dueUs = writtenUs + shipDelayUs + latencyMaxUs
  const fencedUs = (groupChanges.trigger ?? groupChanges.latest)?.atUs ?? -1
  const isOverdue = readUs - latencyMaxUs > dueUs + applyDelayUs
  if (behindUs <= normalUs && block === null && isOverdue && writtenUs < fencedUs && fencedUs < dueUs)
    return 'A reconfiguration fenced the group before that write had arrived, which interrupted replication'
  // A read that was held up can be answered long after the write was due.
  if (behindUs <= normalUs && (block === null || readUs - writtenUs <= normalUs + 2 * latencyMaxUs)) {
    if (applyDelayUs > 0) return `Replicas apply each write ${milliseconds(applyDelayUs)} ms late`
    if (shipDelayUs > 0) return `The primary ships each write ${milliseconds(shipDelayUs)} ms late`
  }
  const stop = describeFenceBeforeShipping(writtenUs, readUs, view)
  if (stop !== null) return block === null ? stop : `${stop}. Later, ${block}`
  if (block !== null) return `Before that write could arrive, ${block}`
  const fence = (groupChanges.trigger?.atUs ?? readUs) < invokedUs && describeFencing(view, 'past')
  return fence ? `Replication had stopped, because ${fence}` : 'It had not caught up yet'
}

/** An asynchronous write stays on the primary if the group is fenced during its replication delay. */
function describeFenceBeforeShipping(writtenUs: number, untilUs: number, view: View): string | null {
  const { trigger, latest, pendingUs = -1 } = view.truth.groupChanges
  const { acks, shipDelayUs, latencyMaxUs } = view.settings
  const dueUs = writtenUs + shipDelayUs
  if (acks !== 'none' || untilUs <= dueUs + latencyMaxUs) return null
  const change = [pendingUs > dueUs + latencyMaxUs ? latest : null, trigger].find(
    (each) => each && writtenUs - latencyMaxUs < each.atUs && each.atUs + latencyMaxUs < dueUs,
  )
  if (!change) return null
  const primary = change.members[0]!
  const [silent] = change.leaving
  const block = silent && describeBlock(faultsDuring(view, change.atUs), primary, silent)
  return `Before ${primary} had shipped that write, a reconfiguration fenced the group and stopped replication${block ? ` (${block})` : ''}`
}

/** Describes the lost writes that reappear because they are in the log of the newly promoted `primary`, if any. */
export function describeRestored(primary: NodeId, { nodes, truth }: View): string | null {
  const { log } = nodesRunning(nodes, 'replica').find(({ id }) => id === primary)!.disk
  const restored = log.filter(
    (entry) => truth.writes[idOf(entry)]?.isLost && truth.writes[idOf(entry)]!.isAcknowledged,
  )
  if (restored.length === 0) return null
  const names = restored.map(({ op, key, value }) => label({ f: op, key, value }))
  return `its log came from an earlier primary and brought back the lost ${names.length === 1 ? 'write' : 'writes'} ${listWrites(names)}. In between, a read that missed ${names.length === 1 ? 'it' : 'them'} did not count as stale`
}

/** Reports the log entries that a replica lost in a crash, given the length of the log that it has just recovered. */
export function describeUnsyncedLoss(node: NodeId, length: number, view: View): AccountEvent | null {
  const crash = view.truth.replicas[view.nodes.findIndex(({ id }) => id === node)]?.crash
  const count = (crash?.lastIndex ?? 0) - length
  if (count <= 0) return null
  const isLying = hasFault(faultsAtLastCrash(view, node), 'lyingDisk', node)
  const reason = isLying ? 'its disk had ignored fsync' : 'the end of its log had not reached the disk'
  // Until the first promotion, no two logs have diverged, so a long enough one has the same writes.
  const holders = nodesRunning(view.nodes, 'replica')
    .filter(({ disk }) => view.truth.promotedUs < 0 && disk.log.length >= crash!.lastIndex)
    .map(({ id }) => id)
  return {
    text: `${node} came back without ${pluralize(count, 'write')}, because ${reason}`,
    ...(holders.length > 0 && {
      mechanism: `${listNodes(holders)} still had that part of the log, so ${node} could copy it back.`,
    }),
  }
}
