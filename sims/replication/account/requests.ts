// Describes how a request ended: why it failed, what became of an unacknowledged write, and what a bulk change did.

import {
  type AccountView,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  type Json,
  joinWithAnd,
  mayStillArrive,
  nodesRunning,
  type Operation,
  pluralize,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import {
  type ClientMemo,
  type Truth,
  versionNumber,
  versionsOf,
  type WriteRecord,
} from '../observer/truth.ts'
import { describeRoundTripObstacle } from '../obstacles.ts'
import { REFUSED } from '../protocol/client.ts'
import { idOf } from '../protocol/log.ts'
import { displayValue } from '../protocol/machine.ts'
import { currentOf } from '../protocol/master.ts'
import type { ReplicationMessage } from '../protocol/messages.ts'
import type { ReplicationSystem } from '../system.ts'

type View = AccountView<ReplicationSystem>

const FIRST_CHOICE = 'Each client remembers one server for reads and one for writes, and tries it first'

export function findWrite({ writes }: Truth, operation: number): WriteRecord | undefined {
  return Object.values(writes).findLast((write) => write.operation === operation)
}

/** The replicas that have the write on disk, either in the log or as an unreplicated write. */
export function findHolders({ nodes }: View, id: string): readonly string[] {
  return nodesRunning(nodes, 'replica')
    .filter(
      ({ disk }) =>
        disk.log.some((entry) => idOf(entry) === id || entry.takes?.includes(id)) ||
        disk.alone.some((write) => idOf(write) === id),
    )
    .map((node) => node.id)
}

export function carriesEntry(message: ReplicationMessage, id: string): boolean {
  return 'entries' in message && message.entries.some((entry) => idOf(entry) === id)
}

export function failure(operation: Operation, view: View): string | null {
  const wait = explainMissingAcks(operation, view)
  if (wait !== null) return `its retries ran out, and ${wait}`
  const hidden = explainDeposedPrimary(operation, view) ?? explainHiddenPrimary(operation, view)
  if (hidden !== null) return hidden
  const cause = findOutage(operation, view)
  if (cause !== null && !hasTimedOutAfterOneRejection(operation, view))
    return `it ran out of retries. ${nameRejection(operation, view)}, ${cause}${describeLastRejection(operation, view)}${describeDoubt(operation, view)}`
  const hasNewFault = view.faults.some(({ sinceUs }) => sinceUs > operation.invokedUs)
  if (cause !== null && (operation.result === REFUSED || !hasNewFault))
    return describeDetour(operation, cause)
  if (operation.result === REFUSED)
    return `a replica without a lease rejected it, and no retry succeeded${describeDoubt(operation, view)}`
  return wasAlwaysRejected(operation, view)
    ? `its retries ran out, because no replica that it asked was ready to serve it${describeDoubt(operation, view)}`
    : explainMissedFailover(operation, view)
}

function nameRejection(operation: Operation, view: View): string {
  const { count, isFirstExplained } = findRejection(operation, view)!
  return count === 1
    ? 'One attempt was rejected. At that time'
    : `When a replica ${isFirstExplained ? 'first' : 'later'} rejected it`
}

function findRejection({ id }: Operation, { truth }: View): ClientMemo['rejection'] {
  return truth.clients.find((memo) => memo?.rejection?.operation === id)?.rejection ?? null
}

function wasAlwaysRejected(operation: Operation, view: View): boolean {
  return (findRejection(operation, view)?.count ?? 0) > view.settings.clientRetries
}

/** A further sentence on why a rejected write has an unknown outcome, instead of having failed. */
function describeDoubt(operation: Operation, view: View): string {
  if (operation.outcome !== 'unknown') return ''
  if (wasAlwaysRejected(operation, view))
    return '. Every attempt was rejected, but the outcome counts as unknown: a client cannot rule out that a duplicate of its request is applied later'
  return operation.result === REFUSED ? '' : '. At least one attempt got no reply in time'
}

/** A redirect is no rejection, so a request can use up its retries on the former primary without getting one. */
function explainMissedFailover(operation: Operation, view: View): string | null {
  const { chief } = view.truth
  const former = findFailedPrimary(operation, view)
  const manager = nodesRunning(view.nodes, 'master')[0]!.id
  const halt = haltedStatusOf(faultsDuring(view, operation.invokedUs), manager)
  const holdup = halt === null ? '' : `. No failover could begin while ${manager} was ${halt}`
  return former !== null && canTalk(view, operation.client, chief)
    ? `it ran out of retries. It was sent before ${chief} had taken over from ${former}${holdup}`
    : null
}

/** The primary that a request could not reach when it began, if that has since been replaced. */
function findFailedPrimary({ client, level, invokedUs }: Operation, view: View): string | null {
  const { promotedUs, groupChanges } = view.truth
  const { failover } = groupChanges
  if (failover === null || failover.isChain || level === 'eventual' || promotedUs < invokedUs) return null
  const former = failover.members[0]!
  return canTalk(faultsDuring(view, invokedUs), client, former) ? null : former
}

/** Explains a write that only a former primary has logged, while its client cannot reach the new one. */
function explainDeposedPrimary({ id, client, invokedUs }: Operation, view: View): string | null {
  const { chief, promotedUs, groupChanges } = view.truth
  const write = findWrite(view.truth, id)
  const [holder, ...others] = write ? findHolders(view, write.id) : []
  if (holder === undefined || others.length > 0 || promotedUs > invokedUs) return null
  if (groupChanges.failover?.members[0] !== holder) return null
  return canTalk(view, client, holder) && !canTalk(view, holder, chief) && !canTalk(view, client, chief)
    ? `${holder} still acted as primary and logged it, but no other replica confirmed it. ${client} could not reach the new primary, ${chief}`
    : null
}

/** Explains why neither another replica nor a failover helps a client that is cut off from a healthy primary. */
function explainHiddenPrimary(operation: Operation, view: View): string | null {
  const { client, level, invokedUs } = operation
  const { chief, promotedUs } = view.truth
  if (level === 'eventual' || view.settings.protocol === 'chain' || promotedUs > invokedUs) return null
  const manager = nodesRunning(view.nodes, 'master')[0]!.id
  const throughout = faultsDuring(view, invokedUs, view.nowUs)
  const isHidden = [faultsDuring(view, invokedUs), view].every((then) => !canTalk(then, client, chief))
  const hasOthers = nodesRunning(view.nodes, 'replica').some(({ id }) => canTalk(throughout, client, id))
  const rejection = findRejection(operation, view) ? `A replica that ${client} could reach rejected it. ` : ''
  return isHidden && hasOthers && canTalk(throughout, chief, manager)
    ? `only the primary, ${chief}, could serve it, and ${chief} was cut off from ${client}. ${rejection}${manager} still heard from ${chief}, and saw no reason to fail over`
    : null
}

function describeDetour({ client }: Operation, cause: string): string {
  return `its first attempt was rejected. At that time, ${cause}. ${client} then tried the next replica`
}

/** If only the first attempt was rejected, the request failed because its retries went unanswered. */
function hasTimedOutAfterOneRejection(operation: Operation, view: View): boolean {
  return findRejection(operation, view)?.attempt === 1 && !wasAlwaysRejected(operation, view)
}

/** Gives the reason for a request's first rejection, which is closer to the root cause than that of its last. */
function findOutage(operation: Operation, view: View): string | null {
  return findRejection(operation, view)?.firstOutage ?? null
}

/** A further sentence, if the last attempt was rejected for another reason than the first. */
function describeLastRejection(operation: Operation, view: View): string {
  const rejection = findRejection(operation, view)
  return rejection?.outage && rejection.outage !== rejection.firstOutage
    ? `. At the last rejection, ${rejection.outage}`
    : ''
}

export function delay(operation: Operation, view: View): string | null {
  return (
    explainWaitForRemoval(operation, view) ??
    explainWaitForFailover(operation, view) ??
    explainRetries(operation, view) ??
    explainFirstChoice(operation, view)
  )
}

/** Explains a request that began while the former primary was unavailable, and that its successor answered. */
function explainWaitForFailover(operation: Operation, view: View): string | null {
  const { chief } = view.truth
  const server = nodesRunning(view.nodes, 'client').find(({ id }) => id === operation.client)?.memory?.server
  const former = findFailedPrimary(operation, view)
  if (server !== chief || former === null) return null
  // If the new primary was ready for the first retry, the time went to the timeout and not to the failover.
  const wasReady = view.truth.promotedUs <= operation.invokedUs + view.settings.clientTimeoutUs
  return wasReady &&
    firstChoiceOf(operation.id, view.truth.clients) === former &&
    !findRejection(operation, view)
    ? `${operation.client} first sent it to the former primary, ${former}, and waited out the timeout before retrying`
    : `it was sent before ${chief} was ready to serve as the new primary, and had to be retried`
}

/** The replica that a request which has just ended tried first. Unknown once its client has begun another. */
function firstChoiceOf(id: number, clients: View['truth']['clients']): string | null | undefined {
  return clients.find((memo) => memo?.finished === id && memo.operation <= id)?.firstChoice
}

/** A single rejection costs little time, unless it sends the client on to a replica that cannot answer. */
function explainRetries(operation: Operation, view: View): string | null {
  const { id, client, invokedUs } = operation
  const rejection = findRejection(operation, view)
  const attempts = nodesRunning(view.nodes, 'client').find((node) => node.id === client)?.memory?.attempts
  // If no retry followed the only rejection, an earlier attempt was answered, and the rejection delayed nothing.
  if (!rejection?.firstOutage || (rejection.count === 1 && rejection.attempt === attempts)) return null
  const then = faultsDuring(view, invokedUs)
  const first = firstChoiceOf(id, view.truth.clients)
  if (rejection.attempt > 1)
    return first && !canTalk(then, client, first)
      ? `${client} first sent it to ${first}, its usual server for ${operation.f === 'read' ? 'reads' : 'writes'} until then, and timed out. Then it had to be retried because ${rejection.firstOutage}`
      : `it had to be retried because ${rejection.firstOutage}`
  const isPrompt = ({ id: node }: { readonly id: string }) =>
    describeRoundTripObstacle(then, client, node) === null
  const replicas = nodesRunning(view.nodes, 'replica')
  // An immediate rejection costs one round trip, which is little next to a write's wait for a slow fsync.
  const hasAwaitedDisk =
    operation.f !== 'read' &&
    view.settings.acks !== 'none' &&
    replicas.some(({ id }) => hasFault(then, 'slowDisk', id))
  return replicas.every(isPrompt) || hasAwaitedDisk ? null : describeDetour(operation, rejection.firstOutage)
}

/** Explains a synchronous write that could not commit until a replica had been removed from the group. */
function explainWaitForRemoval({ id, invokedUs }: Operation, view: View): string | null {
  const { chief, promotedUs, groupChanges } = view.truth
  const write = findWrite(view.truth, id)
  if (write === undefined || view.settings.acks !== 'all' || promotedUs > invokedUs) return null
  const entry = nodesRunning(view.nodes, 'replica').find((node) => node.id === chief)?.disk.log[
    write.index - 1
  ]
  for (const [replica, { epoch, atUs, isChain }] of Object.entries(groupChanges.removals)) {
    if (isChain || entry === undefined || entry.epoch >= epoch || write.sinceUs < atUs) continue
    const then = faultsDuring(view, atUs)
    const obstacle = describeRoundTripObstacle(then, chief, replica)
    if (obstacle !== null)
      return `${obstacle}, so ${chief} could not commit the write until ${replica} was removed from the group`
  }
  return null
}

/** Explains why a client began with a replica that was already unavailable. */
function explainFirstChoice(operation: Operation, view: View): string | null {
  const { id, client, level, invokedUs } = operation
  const { clients, chief, promotedUs } = view.truth
  const first = firstChoiceOf(id, clients)
  if (!first || findOutage(operation, view) !== null) return null
  if (canTalk(faultsDuring(view, invokedUs), client, first)) return null
  if (level === 'eventual') return `${client} always tries ${first} first for replica reads`
  if (view.settings.protocol === 'chain') {
    const removedUs = view.truth.groupChanges.removals[first]?.atUs ?? invokedUs
    return removedUs < invokedUs
      ? `clients are not told when the chain changes, so ${client} still tried ${first} first`
      : null
  }
  if (promotedUs > invokedUs || first === chief) return null
  if (promotedUs < 0)
    return `${client} tried ${first} first, although ${chief} was the primary. ${FIRST_CHOICE}`
  return `clients are not told that ${chief} took over. ${FIRST_CHOICE}`
}

/** Describes a write that the primary has in its log, but cannot commit because of a replica that it cannot reach. */
function explainMissingAcks({ id, invokedUs }: Operation, view: View): string | null {
  const write = findWrite(view.truth, id)
  const group = currentOf(nodesRunning(view.nodes, 'master')[0]!.disk)
  if (write === undefined || write.sinceUs >= 0 || group === null || group.shape === 'chain') return null
  const primary = group.members[0]!
  // A fault that began after the last attempt did not cause the failure.
  const then = faultsDuring(view, Math.max(invokedUs, view.nowUs - view.settings.clientTimeoutUs))
  if (haltedStatusOf(then, primary) !== null) return null
  const absent = group.members.slice(1).filter((member) => !canTalk(then, primary, member))
  const reached = group.members.length - 1 - absent.length
  if (absent.length === 0 || reached >= group.acks || !findHolders(view, write.id).includes(primary))
    return null
  const states = absent.map((member) => unavailabilityReason(then, member))
  const state =
    absent.length > 1 && new Set(states).size === 1
      ? `${joinWithAnd(absent)} were ${states[0]}`
      : joinWithAnd(absent.map((member, i) => `${member} was ${states[i]}`))
  return `${primary} could not get enough replicas to confirm the write while ${state}`
}

export function resolution({ id }: Operation, view: View): string | null {
  const write = findWrite(view.truth, id)
  if (write === undefined) return null
  const holders = findHolders(view, write.id)
  if (holders.length > 0) {
    if (write.sinceUs < 0 || write.isLost) return null
    // A former primary may hold an uncommitted copy, which it will discard.
    const group = currentOf(nodesRunning(view.nodes, 'master')[0]!.disk)
    const members = holders.filter((holder) => holder === view.truth.chief || group?.members.includes(holder))
    return `took effect anyway, on ${joinWithAnd(members.length > 0 ? members : holders)}`
  }
  const isCarrier = (message: ReplicationMessage) =>
    message.type === 'Request' ? idOf(message) === write.id : carriesEntry(message, write.id)
  if (mayStillArrive(view, (message) => isCarrier(message as ReplicationMessage))) return null
  return write.sinceUs < 0 ? 'never took effect: no replica has it' : 'took effect, but was then lost'
}

/** Describes what an acknowledged backup, restore or "delete everything" did. Null for any other request. */
export function describeBulkChange(operation: Operation, view: View): string | null {
  const { truth } = view
  if (operation.f === 'snapshot') {
    const saved = Object.entries(truth.snapshot).map(
      ([key, version]) => [key, version?.value ?? null] as const,
    )
    return `The backup saved ${listValues(saved)}`
  }
  const write = findWrite(truth, operation.id)
  if (write === undefined || (operation.f !== 'wipe' && operation.f !== 'restore')) return null
  const valuesAt = (offset: number) =>
    Object.keys(truth.versions).map((key) => {
      const version = versionsOf(truth, key)[versionNumber(truth, key, write.id) - 1 + offset]
      return [key, version?.value ?? null] as const
    })
  const before = listValues(valuesAt(-1))
  if (operation.f === 'wipe') return `The delete removed ${before}. Replicas copy it like any other write`
  const backup = view.history.findLast(({ f, id }) => f === 'snapshot' && findWrite(truth, id)?.index)
  if (backup === undefined) return `There was no backup, so the restore deleted ${before}`
  const undone = countWritesBetween(view, findWrite(truth, backup.id)!.index, write.index)
  const cost = undone === 0 ? '' : `, undoing ${pluralize(undone, 'write')} acknowledged since the backup`
  return `The restore replaced ${before} with ${listValues(valuesAt(0))}${cost}`
}

function countWritesBetween({ truth, history }: View, after: number, before: number): number {
  return Object.values(truth.writes).filter(
    ({ index, isAcknowledged, isLost, operation }) =>
      index > after && index < before && isAcknowledged && !isLost && history[operation]!.value !== null,
  ).length
}

function listValues(values: readonly (readonly [string, Json])[]): string {
  const texts = values.flatMap(([key, value]) => (value === null ? [] : [`${key}=${displayValue(value)}`]))
  if (texts.length > 3) return pluralize(texts.length, 'key')
  return joinWithAnd(texts) || 'an empty store'
}
