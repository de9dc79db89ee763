// Explains why a request failed, and what became of a write whose client never learned the outcome.

import {
  type AccountView,
  canTalk,
  estimateDelayUs,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  hasLatencyBetween,
  isCut,
  isLossy,
  isSlow,
  joinWithAnd,
  listNodes,
  mayStillArrive,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
  slownessText,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import type { Progress } from '../observer/truth.ts'
import { reflectsVersion } from '../observer/visibility.ts'
import { REFUSED } from '../protocol/client.ts'
import { LEVELS } from '../protocol/messages.ts'
import { preferenceList } from '../protocol/ring.ts'
import { type QuorumSizes, quorumSizesOf, versionsAt } from '../protocol/state.ts'
import { readsNeeded } from '../protocol/tally.ts'
import { isSameWrite, type Version, valueText } from '../protocol/versions.ts'
import type { QuorumSystem } from '../system.ts'
import { describeDefeat, losesTo } from './harms.ts'
import { describeLowStamp, describeStates } from './writes.ts'

type View = AccountView<QuorumSystem>
/** The cluster, with the faults of an earlier period. */
type Past = Pick<View, 'nodes' | 'settings' | 'broken' | 'faults' | 'truth'>

/** A healthy request ends within this time, so a fault that begins later is not what first held it up. */
const NORMAL_REQUEST_US = 300_000
const MAX_SLOWDOWN_RATIO = 4
/** A delay of up to this share of a timeout is not why a request failed. */
const SLIGHT_SHARE = 0.25
const DELAYING_FAULTS: readonly string[] = ['slow', 'slowDisk', 'latency', 'loss', 'reorder']

export function reply({ id, key, outcome }: Operation, view: View): string | null {
  const put = view.truth.puts.findLast(({ operation }) => operation === id)
  if (put === undefined || outcome !== 'ok') return null
  // The loss has its own explanation, which a later rival has no part in.
  if (view.truth.wrong.some(({ operation }) => operation === id)) return 'Acknowledged'
  const replicas = nodesRunning(view.nodes, 'replica')
  const stored = replicas.flatMap(({ disk }) => versionsAt(disk, key))
  // A rival write that is still in progress may not have reached any replica yet.
  const rival = view.truth.puts.findLast(
    (other) =>
      other.key === key &&
      losesTo(put, other, view) &&
      (view.history[other.operation]!.outcome === 'pending' ||
        stored.some((version) => isSameWrite(version, other.version))),
  )
  if (rival !== undefined) return `Acknowledged, but ${describeDefeat(put, rival, view)}`
  if (put.storedAt.length === 0)
    return put.heldAt.length === 0 ? 'Acknowledged while no home replica had it' : null
  const home = preferenceList(
    replicas.map((node) => node.id),
    key,
    put.copies,
  )
  const lacking = home.filter((node) => !put.storedAt.includes(node)).sort()
  const slow = put.storedAt.filter(
    (node) => hasFault(view, 'slowDisk', node) && view.unsynced(node).writes > 0,
  )
  if (slow.length > 0)
    return `Acknowledged${lacking.length > 0 ? ` without ${listNodes(lacking)}, and` : ''} while ${listNodes(slow)} still had a slow fsync pending`
  if (lacking.length > 0) return `Acknowledged without ${listNodes(lacking)}`
  return stored.some((version) => isSameWrite(version, put.version))
    ? 'Acknowledged with a copy on every replica'
    : null
}

export function failure(operation: Operation, view: View): string | null {
  const { client, f, outcome, result } = operation
  const reason = explainFailure(operation, view)
  // A write that times out normally has an unknown outcome.
  if (f !== 'write' || outcome !== 'fail' || result === REFUSED) return reason
  const phase = `${client} was still reading the current version and had not sent the value, so the write had no effect`
  if (reason !== null) return `${reason}. ${phase}`
  const { faults } = faultsDuring(view, operation.invokedUs, view.nowUs)
  return faults.length > 0 && faults.every(({ command }) => command.kind === 'loss')
    ? `the network dropped a message. ${phase}`
    : null
}

function explainFailure(operation: Operation, view: View): string | null {
  const { client, result, invokedUs } = operation
  const memory = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory
  // A queued request may already have drawn another coordinator.
  if (!memory || (view.settings.anyCoordinator && memory.task !== null)) return null
  const { coordinator } = memory
  const { nodes, truth, settings, broken = {}, nowUs } = view
  const until = (us: number): Past => ({
    nodes,
    truth,
    settings,
    broken,
    faults: faultsDuring(view, invokedUs, us).faults.filter(
      (fault) =>
        !endedBeforeWrite(fault, operation, view) &&
        (estimateDelayUs(fault.command) ?? Number.POSITIVE_INFINITY) >
          SLIGHT_SHARE * Math.min(settings.giveUpAfterUs, settings.clientTimeoutUs),
    ),
  })
  const early = until(invokedUs + NORMAL_REQUEST_US)
  // The current quorum sizes need not be those that the request began with.
  const isResized = view.interventions.some(
    ({ atUs, do: each }) =>
      each.kind === 'set' && ['n', 'r', 'w'].includes(each.key) && invokedUs < atUs && atUs <= nowUs,
  )
  if (result === REFUSED && isResized) return null
  const decisive = lacksQuorum(operation, coordinator, until(invokedUs)) ? until(invokedUs) : early
  if (result === REFUSED)
    return (
      explainRejection(operation, coordinator, decisive) ??
      explainLateReplies(operation, coordinator, decisive) ??
      explainRejection(operation, coordinator, until(nowUs))
    )
  const start = faultsDuring(view, invokedUs)
  const shortfall = explainEarlyShortfall(operation, coordinator, view, early)
  if (shortfall !== null) return shortfall
  const halt = haltedStatusOf(faultsDuring(view, (invokedUs + nowUs) / 2), coordinator)
  const isInterrupted = halt !== null && haltedStatusOf(view, coordinator) === halt
  if (
    isInterrupted &&
    canTalk(start, client, coordinator) &&
    !isCut(early, client, coordinator) &&
    !isLossy(early, client, coordinator)
  )
    return `its coordinator, ${coordinator}, ${halt === 'down' ? 'crashed' : 'was paused'} while the request was pending, and clients do not retry elsewhere`
  if (
    haltedStatusOf(early, coordinator) === null &&
    isCut(early, coordinator, client) &&
    !isCut(early, client, coordinator)
  )
    return `a one-way partition blocked replies from its coordinator, ${coordinator}, and clients do not retry elsewhere`
  return canTalk(early, client, coordinator)
    ? (explainSloppyTimeout(operation, coordinator, early) ??
        explainSlowTimeout(operation, coordinator, early))
    : `its coordinator, ${coordinator}, was ${isCut(early, client, coordinator) ? 'unreachable' : unavailabilityReason(early, coordinator)}, and clients do not retry elsewhere`
}

/** A fault that ended before a rejected write was sent affected only the read before it. */
function endedBeforeWrite(fault: Past['faults'][number], { id, result }: Operation, view: View): boolean {
  const put = view.truth.puts.findLast(({ operation }) => operation === id)
  if (put === undefined || result !== REFUSED || DELAYING_FAULTS.includes(fault.command.kind)) return false
  return faultsDuring(view, put.sentUs, view.nowUs).faults.every((each) => each.id !== fault.id)
}

/** Losing the coordinator is not why a request failed, if the coordinator had already asked too few live replicas. */
function explainEarlyShortfall(
  operation: Operation,
  coordinator: NodeId,
  view: View,
  early: Past,
): string | null {
  const { client, invokedUs } = operation
  const { faults } = faultsDuring(view, invokedUs + 2 * view.settings.latencyMaxUs)
  if (canTalk(early, client, coordinator) || !canTalk(faultsDuring(view, invokedUs), client, coordinator))
    return null
  const lasting = { ...early, faults: faults.filter(({ sinceUs }) => sinceUs <= invokedUs) }
  const reason = canTalk({ faults }, client, coordinator) && explainRejection(operation, coordinator, lasting)
  return reason ? `${reason}. Then ${client} lost contact with ${coordinator}, and timed out` : null
}

function explainSlowTimeout(operation: Operation, coordinator: NodeId, view: Past): string | null {
  const { client } = operation
  const { home, reached, r, w, isStrict } = quorumOf(operation, coordinator, view)
  const delays = view.faults.filter(({ command }) => DELAYING_FAULTS.includes(command.kind))
  // Without a quorum, or with a second source of delay, something else may have used up the timeout.
  if (reached < Math.max(r, w) || delays.length > 1 || isLossy(view, client, coordinator)) return null
  if (isSlow(view, coordinator))
    return `its coordinator, ${coordinator}, was too slow to answer within the client timeout`
  if (!hasLatencyBetween(view, client, coordinator)) return null
  const near = home.filter((id) => id === coordinator || !hasLatencyBetween(view, coordinator, id))
  const need = operation.outcome === 'unknown' ? w : r
  const isHopeless = isStrict && home.filter((id) => !isTooDistant(id, coordinator, view)).length < need
  const shortfall = isHopeless
    ? `could not reach a quorum over its slow links within its own ${milliseconds(view.settings.giveUpAfterUs)} ms timeout either`
    : 'needed slow links to reach a quorum too'
  const quorum = near.length < need ? `, and ${coordinator} ${shortfall}` : ''
  return `its round trips through ${coordinator} on the slow network outlasted the client timeout${quorum}`
}

interface Quorum extends QuorumSizes {
  readonly home: readonly NodeId[]
  /** The home replicas that the coordinator cannot reach, except those that had already replied. */
  readonly absent: readonly NodeId[]
  readonly reached: number
}

/** The quorum sizes that coordinators use, which a disabled rule can lower. */
export function effectiveSizes(level: Operation['level'], view: Past): QuorumSizes {
  const { length } = nodesRunning(view.nodes, 'replica')
  const sizes = quorumSizesOf(LEVELS.find((each) => each === level) ?? 'default', length, view.settings)
  return { ...sizes, r: readsNeeded(sizes, view) }
}

function quorumOf(operation: Operation, coordinator: NodeId, view: Past): Quorum {
  const { key, level, result } = operation
  const ring = nodesRunning(view.nodes, 'replica').map(({ id }) => id)
  const sizes = effectiveSizes(level, view)
  const home = preferenceList(ring, key, sizes.copies)
  // A coordinator that answered was running when it asked the replicas.
  const faults = view.faults.filter(({ command }) => !('node' in command) || command.node !== coordinator)
  const replied = (result === REFUSED && findProgress(operation, view)?.replied) || []
  const absent = home.filter((id) => !replied.includes(id) && !canTalk({ faults }, coordinator, id)).sort()
  return { home, absent, reached: home.length - absent.length, ...sizes }
}

/** If this holds when a request begins, a fault that comes later is not why it failed. */
function lacksQuorum(operation: Operation, coordinator: NodeId, view: Past): boolean {
  const { home, absent, r, w } = quorumOf(operation, coordinator, view)
  const near = home.filter((id) => !isTooDistant(id, coordinator, view))
  const able = near.filter((id) => !absent.includes(id) && !isDiskTooSlow(id, operation, view))
  return operation.outcome === 'unknown' ? able.length < w : near.length < r
}

function isTooDistant(id: NodeId, coordinator: NodeId, view: Past): boolean {
  return meanRoundTripUs(view, coordinator, id) >= view.settings.giveUpAfterUs
}

function explainRejection(operation: Operation, coordinator: NodeId, view: Past): string | null {
  const { outcome } = operation
  const { copies, r, w, isStrict, home, absent, reached } = quorumOf(operation, coordinator, view)
  if (!isStrict) return null
  const isWriteBack = isWritingBack(operation, view)
  const need = outcome === 'unknown' || isWriteBack ? w : r
  const purpose = isWriteBack
    ? ' to write the value back (a write-back waits for W)'
    : describeReadPhase(operation)
  if (reached >= need) return null
  const late =
    outcome === 'unknown'
      ? home.filter((id) => !absent.includes(id) && isDiskTooSlow(id, operation, view))
      : []
  const distant = home.filter((id) => !absent.includes(id) && isTooDistant(id, coordinator, view)).sort()
  const causes = [
    describeStates(absent, view, coordinator),
    ...late.sort().map((id) => `${id}’s disk was too slow`),
    ...(distant.length > 0 ? [`the network to ${listNodes(distant)} was slow`] : []),
  ]
  return `${coordinator} needed ${copies === 1 ? 'the only replica' : `${need} of ${copies} replicas`}${purpose}, but ${joinWithAnd(causes)}`
}

function findProgress({ id }: Operation, { truth }: Past): Progress | undefined {
  return truth.clients.find((memo) => memo?.progress?.operation === id)?.progress
}

function isWritingBack(operation: Operation, view: Past): boolean {
  return findProgress(operation, view)?.isWriteBack ?? false
}

/** A write that definitely failed never got past its read, which needs R replies rather than W. */
function describeReadPhase({ f, outcome }: Operation): string {
  return f === 'write' && outcome === 'fail' ? ' to read the current version first' : ''
}

/** True if, when the request began, one fsync on this replica outlasted the coordinator's last deadline. */
function isDiskTooSlow(id: NodeId, { invokedUs }: Operation, { faults, settings }: Past): boolean {
  const fault = faults.findLast(({ command }) => command.kind === 'slowDisk' && command.node === id)
  return (
    fault?.command.kind === 'slowDisk' &&
    fault.sinceUs <= invokedUs &&
    fault.command.syncUs >= settings.giveUpAfterUs
  )
}

/** True if a node is slow, and none of `ids` is so much slower that its own delay hardly matters. */
export function isAmongSlowest(id: NodeId, ids: readonly NodeId[], { faults }: Past): boolean {
  const slowdowns = faults.flatMap(({ command }) =>
    command.kind === 'slow' && ids.includes(command.node) ? command : [],
  )
  const own = slowdowns.findLast(({ node }) => node === id)
  return (
    own !== undefined && slowdowns.every(({ serviceUs }) => serviceUs <= MAX_SLOWDOWN_RATIO * own.serviceUs)
  )
}

/** Explains a rejection although enough replicas were reachable. */
function explainLateReplies(operation: Operation, coordinator: NodeId, view: Past): string | null {
  const { home, absent, ...sizes } = quorumOf(operation, coordinator, view)
  const reached = home.filter((id) => !absent.includes(id)).sort()
  const distant = reached.filter((id) => id !== coordinator && hasLatencyBetween(view, coordinator, id))
  // A slow disk delays only the phase that writes, which for a read is the write-back.
  const writesBack = isWritingBack(operation, view)
  const waitsForDisk = (id: NodeId) =>
    operation.outcome === 'unknown'
      ? slownessText(view, id) !== null
      : writesBack && id !== coordinator && isDiskTooSlow(id, operation, view)
  const slow = [...new Set([coordinator, ...reached])].filter((id) =>
    isSlow(view, id) ? isAmongSlowest(id, [coordinator, ...reached], view) : waitsForDisk(id),
  )
  const causes = [
    ...slow.map((id) => (isSlow(view, id) ? `${id} was slow` : `${id} had a slow disk`)),
    ...(distant.length > 0 ? [`the network to ${listNodes(distant)} was slow`] : []),
    ...(reached.some((id) => isLossy(view, coordinator, id)) ? ['the network was dropping messages'] : []),
  ]
  if (causes.length === 0) return null
  // An absent replica matters only if its reply would have been faster.
  const isCoordinatorAtFault = causes.length === 1 && slow[0] === coordinator && isSlow(view, coordinator)
  const missed = isCoordinatorAtFault ? [] : absent.filter((id) => !hasLatencyBetween(view, coordinator, id))
  if (missed.length > 0) causes.unshift(describeStates(missed, view, coordinator))
  if (writesBack)
    return `${coordinator} had its read quorum, but could not write the value back to W = ${sizes.w} replicas while ${joinWithAnd(causes)}`
  const { clientTimeoutUs, giveUpAfterUs } = view.settings
  const hasGivenUp =
    operation.outcome !== 'ok' && operation.completedUs! - operation.invokedUs < clientTimeoutUs
  const limit = hasGivenUp ? `, and gave up at its ${milliseconds(giveUpAfterUs)} ms timeout` : ''
  const size = operation.outcome === 'unknown' ? sizes.w : sizes.r
  const isFull = operation.outcome !== 'ok' && size === home.length
  return `${coordinator} got too few replies for a quorum${isFull ? ` of all ${size} replicas` : ''}${describeReadPhase(operation)} while ${joinWithAnd(causes)}${limit}`
}

/** Explains a sloppy write that timed out because each of its two phases first waited for unreachable replicas. */
function explainSloppyTimeout(operation: Operation, coordinator: NodeId, view: Past): string | null {
  const { isStrict, r, w, reached, absent } = quorumOf(operation, coordinator, view)
  const hasTwoPhases =
    operation.outcome === 'unknown' && !view.broken?.trustsClock && view.settings.conflicts !== 'client'
  if (isStrict || !hasTwoPhases || reached >= Math.min(r, w)) return null
  return `${describeStates(absent, view)}. ${coordinator} waited twice before using a sloppy quorum, to read the version and to write, which outlasted the client timeout`
}

export function resolution({ id, key }: Operation, view: View): string | null {
  const put = view.truth.puts.findLast(({ operation }) => operation === id)
  if (put === undefined) return null
  const has = (versions: readonly Version[]) => versions.some((version) => isSameWrite(version, put.version))
  const replicas = nodesRunning(view.nodes, 'replica')
  const holders = replicas.filter(({ disk }) => has(versionsAt(disk, key))).map((node) => node.id)
  // The write may have been stored and read before a newer one replaced it. A late hint cannot undo that.
  const successor = replicas
    .filter((node) => !holders.includes(node.id))
    .flatMap(({ disk }) => versionsAt(disk, key))
    .find((version) => reflectsVersion([version], put.version, view.settings.conflicts))
  const newer = successor && `${key}=${valueText(successor.value)}`
  const syncing = holders.filter(
    (holder) => hasFault(view, 'slowDisk', holder) && view.unsynced(holder).writes > 0,
  )
  const remark = syncing.length === 0 ? '' : ` (${listNodes(syncing)} still waited for an fsync)`
  if (holders.length > 0)
    return newer === undefined
      ? `was stored on ${listNodes(holders)} anyway${remark}, so later reads could return it`
      : `was stored anyway. ${listNodes(holders)} still had it, but another replica already had ${newer}, which supersedes it`
  if (newer !== undefined && view.truth.replicas.some((memo) => has(memo?.recent ?? [])))
    return `was stored anyway, and then superseded by ${newer}`
  const isPending = replicas.some(
    ({ disk, memory }) =>
      disk.hints.some(({ versions }) => has(versions)) ||
      memory?.requests.some(({ versions }) => has(versions)),
  )
  const isCarrier = (message: object) =>
    ('version' in message && has([message.version as Version])) ||
    ('versions' in message && has(message.versions as Version[]))
  if (mayStillArrive(view, isCarrier)) return null
  if (newer !== undefined) return `was superseded by ${newer}, if any replica ever stored it`
  const stored = replicas.flatMap(({ disk }) => versionsAt(disk, key))
  return isPending ? null : `left no copy on any replica${describeLowStamp(put, stored, view)}`
}
