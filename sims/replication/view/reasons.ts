// Explains why a replica is in an unusual state. The text is shown beside its card.

import {
  ALL_COPIES_LOST,
  listNodes,
  milliseconds,
  pluralize,
  recentWrongAnswers,
} from '../../../src/kit/index.ts'
import { sessionOf } from '../protocol/isolatedWrites.ts'
import { idOf } from '../protocol/log.ts'
import type { Configuration } from '../protocol/messages.ts'
import { configurationOf, isFirst, membersAfter } from '../protocol/state.ts'
import { hasSlowLink, isLeaseExpired, type LiveReplica, type Replica, replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'
import { shortEntryText } from './logTable.ts'
import { lateAfterUs } from './managerCard.ts'
import { isOutOfClientReach } from './replicaStatus.ts'
import { describeRemoval } from './triggers.ts'
import { describeSoleCopies, isGone, recentLosses } from './verdicts.ts'

const MERGE_SHOWN_US = 2_500_000
const STALE_READ_NEWS_US = 2_500_000
const BACKUP_SHOWN_US = 5_000_000
const FAILOVER_SHOWN_US = 10_000_000
const RECENT_ENTRIES = 8

export function explainReplica(node: Replica, view: PictureView): string | null {
  const { id, disk } = node
  const loss = id === findLossReporter(view) ? explainLoss(view) : null
  const retry = explainRetriedWrite(node, view)
  if (node.memory === null || node.paused)
    return loss ?? explainSoleCopies(node, view) ?? explainPause(node, view) ?? retry
  const live = node as LiveReplica
  const configuration = configurationOf(live)
  const replay = explainPartialReplay(live, view)
  if (isLeaseExpired(node)) return replay ?? retry ?? explainExpiredLease(live, view)
  if (loss !== null || replay !== null) return loss ?? replay
  if (disk.isWiped)
    return disk.log.length === 0
      ? `${id} restarted with an empty disk, so it rejects new entries until the log is resent from entry 1`
      : `${id} restarted with an empty disk, and is still copying the log`
  if (configuration === null) return null
  if (!configuration.members.includes(id)) return explainSpare(id, view)
  return (
    explainSlowness(id, view) ??
    explainMissingAcks(live, configuration, view) ??
    explainOwnFault(id, view) ??
    (configuration.members[0] === id
      ? explainPrimary(live, configuration, view)
      : explainSlowLink(id, configuration, view))
  )
}

/**
 * Explains why a restarted replica has unapplied entries: the replica is still at the commit index stored on its disk,
 * and no primary has advanced that index yet.
 */
function explainPartialReplay({ id, disk, memory }: LiveReplica, { truth }: PictureView): string | null {
  const { bootEpoch, matched, commitIndex } = memory
  if (bootEpoch === 0 || disk.verifiedEpoch > bootEpoch || matched >= 0) return null
  const next = disk.log[commitIndex]
  if (next === undefined || commitIndex !== disk.committed || memory.inherited > 0) return null
  // Skip lost writes, because no primary will ever confirm them.
  if (isGone(truth, idOf(next))) return null
  return `${id} restarted, and the commit index on its disk is ${commitIndex}: it is saved only with the next write. So ${shortEntryText(next)} (#${commitIndex + 1}) stays unapplied until a primary confirms it`
}

/**
 * Explains that a write was missing from the new primary after the failover, but was restored by the client's retry.
 * Shown on the replica that holds the original entry.
 */
function explainRetriedWrite({ id, disk }: Replica, view: PictureView): string | null {
  const { chief, divergence, promotedUs } = view.truth
  const { index } = divergence
  const own = disk.log[index - 1]
  if (own === undefined || view.nowUs - promotedUs > FAILOVER_SHOWN_US) return null
  const log = replicasIn(view).find((each) => each.id === chief)?.disk.log ?? []
  const offset = log
    .slice(index - 1, index - 1 + RECENT_ENTRIES)
    .findIndex((entry) => entry.epoch > own.epoch && idOf(entry) === idOf(own))
  if (offset < 0 || log[index - 1]!.epoch === own.epoch) return null
  return `${chief} took over without ${id}’s ${shortEntryText(own)} (#${index}). The client had no OK for it and retried, so ${chief} has it as #${index + offset}`
}

function explainSpare(id: string, view: PictureView): string {
  const reads = view.settings.reads === 'anywhere' ? ', but still serves any-replica reads' : ''
  return `${describeRemoval(id, view)}. It must catch up to rejoin${reads}`
}

function explainLoss(view: PictureView): string | null {
  const losses = recentLosses(view)
  const latest = losses.at(-1)
  if (latest === undefined) return null
  const [verb, them] = losses.length > 1 ? ['are', 'them'] : ['is', 'it']
  const loss = `Acked ${listNodes(losses.map(({ truth }) => truth))} ${verb} lost`
  if (latest.word === 'dropped')
    return `${loss}: both sides wrote ${latest.request.key}, and last write wins keeps the later timestamp`
  const isOnNoDisk = latest.incident.explanation === ALL_COPIES_LOST
  const fate = isOnNoDisk
    ? `every disk with a copy lost ${them}`
    : `${view.truth.chief} took over without ${them}`
  const cause = isAsync(view) ? `async replication replies OK before copying, and ${fate}` : fate
  const isUnmerged = view.truth.hasWrittenAlone && !isOnNoDisk
  return `${loss}: ${cause}${isUnmerged ? '. Only writes accepted after a lease expired are merged' : ''}`
}

/**
 * Chooses which replica's callout reports a lost write. Normally the primary reports it. Just after a merge, the
 * replica whose local writes were merged reports it instead.
 */
function findLossReporter(view: PictureView): string {
  const { truth, nowUs } = view
  const replicas = replicasIn(view)
  const log = replicas.find(({ id }) => id === truth.chief)?.disk.log ?? []
  const merge = log.slice(-RECENT_ENTRIES).findLast(({ op }) => op === 'resolve')
  if (merge === undefined || nowUs - (truth.writes[idOf(merge)]?.sinceUs ?? nowUs) >= MERGE_SHOWN_US)
    return truth.chief
  return replicas.find(({ id }) => sessionOf(id) === merge.clientId)?.id ?? truth.chief
}

function explainPause(node: Replica, view: PictureView): string | null {
  if (!isLeaseExpired(node) || view.broken.ignoresLease || !isFirst(node as LiveReplica, node.id)) return null
  return `${node.id}’s lease has expired, so it cannot act as the primary when it resumes`
}

function explainPrimary(node: LiveReplica, configuration: Configuration, view: PictureView): string | null {
  if (hasRecentStaleRead(view)) return null
  return (
    explainBulkChange(view) ??
    explainSafeFailover(node, configuration, view) ??
    explainSmallerGroup(configuration, view) ??
    explainNetwork(node.id, view)
  )
}

function explainSlowLink(id: string, { members, shape }: Configuration, view: PictureView): string | null {
  const source = members[shape === 'chain' ? members.indexOf(id) - 1 : 0]!
  return hasSlowLink(view, source, id)
    ? `Each write reaches ${id} over the delayed link from ${source}, and its copy is stale until then`
    : null
}

function explainBulkChange({ history, nowUs }: PictureView): string | null {
  const change = history
    .slice(-RECENT_ENTRIES)
    .findLast(({ f, outcome }) => outcome === 'ok' && (f === 'wipe' || f === 'restore'))
  if (change === undefined || nowUs - change.completedUs! > BACKUP_SHOWN_US) return null
  return change.f === 'wipe'
    ? `${change.client}’s “delete all” is replicated like any other write, so replicas are not a backup`
    : `${change.client}’s restore is replicated like any other write, and undoes the writes since the last backup`
}

function explainSafeFailover(
  { id, memory }: LiveReplica,
  { acks }: Configuration,
  view: PictureView,
): string | null {
  const { chief, promotedUs, hasWrittenAlone, wrong } = view.truth
  if (id !== chief || promotedUs < 0 || view.nowUs - promotedUs > FAILOVER_SHOWN_US) return null
  if (hasWrittenAlone || wrong.some(({ word }) => word !== 'stale')) return null
  const outcome = `${id} had every acked write when it took over`
  if (isAsync(view))
    return `${outcome}: they had been copied in time, which async replication does not guarantee`
  return acks > 0 && !memory.isAsync ? `${outcome}: a write is acked only after it is replicated` : outcome
}

function explainNetwork(primary: string, view: PictureView): string | null {
  const { faults } = view
  const kinds = faults.map(({ command }) => command.kind)
  if (kinds.includes('loss'))
    return `${primary} resends entries until they are acknowledged, which replaces dropped messages`
  if (faults.some(({ command }) => command.kind === 'latency' && command.links === 'all'))
    return isAsync(view)
      ? `${primary} replies OK without waiting for replicas, so latency makes them lag further behind`
      : `Each write waits for its replication, so latency between replicas delays the client too`
  return kinds.includes('duplicate') || kinds.includes('reorder')
    ? `${primary} numbers every entry, so replicas skip duplicates and never append out of order`
    : null
}

function isAsync(view: PictureView): boolean {
  const { protocol, acks } = view.settings
  return protocol !== 'chain' && acks === 'none'
}

function explainSoleCopies(node: Replica, view: PictureView): string | null {
  const isAtRisk = node.id === view.truth.chief && isAsync(view)
  const sole = isAtRisk ? describeSoleCopies(node, view) : null
  return sole && `With async replication, ${node.id} acknowledged ${sole} without waiting for a replica`
}

function explainExpiredLease(node: LiveReplica, view: PictureView): string | null {
  const { id, disk, memory } = node
  const { whenCutOff, reads } = view.settings
  if (view.broken.ignoresLease) return null
  if (whenCutOff === 'answer') return explainLocalWrites(node, view)
  const refused = reads === 'anywhere' ? 'writes. Local reads need no lease' : 'requests'
  if (configurationOf(node) === null && memory.bootEpoch !== disk.epoch)
    return `${id} is fenced and gets no lease until the manager announces epoch ${disk.epoch}’s members, so it refuses ${refused}`
  const members = configurationOf(node)?.members
  // Skip the callout: the replica's status line already says that clients cannot reach the replica, and the stage has
  // room for only a few callouts.
  if (members?.[0] !== id && isOutOfClientReach(id, view) && reads === 'anywhere') return null
  const slowness = explainSlowness(id, view)
  if (slowness === null && members?.includes(id) === false)
    return `${describeRemoval(id, view)}. Without a lease, it refuses ${refused}`
  return slowness === null
    ? `${id}’s lease was not renewed, so it cannot tell who is the primary now and refuses ${refused}`
    : `${slowness}. Its lease was not renewed in time, so it refuses ${refused}`
}

function explainLocalWrites({ id, disk }: LiveReplica, view: PictureView): string {
  if (disk.alone.length > 0)
    return `Without a lease, ${id} keeps new writes outside its log, and later merges each key’s latest value`
  return isOutOfClientReach(id, view)
    ? `In AP mode ${id} would accept writes without a lease, but no client can reach it, so it has none to merge`
    : `In AP mode ${id} may answer from its own copy without a lease. It holds no local writes to merge`
}

function explainMissingAcks(
  node: LiveReplica,
  configuration: Configuration,
  view: PictureView,
): string | null {
  const { id, memory, clock } = node
  const next = membersAfter(configuration, id)
  const late = next.filter((member) => {
    const hop = memory.hops[member]
    return hop !== undefined && hop.match < hop.sent && clock.monotonicUs - hop.heardUs > lateAfterUs(view)
  })
  if (late.length === 0) return null
  const silence = `Acks from ${listNodes(late)} are overdue`
  const { shape, acks } = configuration
  if (shape === 'chain') return `${silence}, and a write must pass through the whole chain`
  if (acks === 0 || memory.isAsync) return `${silence}, but async replication does not wait for replicas`
  return next.length - late.length >= acks
    ? `${silence}, but a write needs only ${pluralize(acks, 'replica')}`
    : `${silence}, and ${id} confirms a write only once it is on ${acks === next.length ? 'every member' : pluralize(acks, 'replica')}`
}

function explainSmallerGroup({ members }: Configuration, view: PictureView): string | null {
  const removed = replicasIn(view).flatMap(({ id }) => (members.includes(id) ? [] : [id]))
  if (removed.length === 0) return null
  const [verb, them] = removed.length > 1 ? ['are', 'them'] : ['is', 'it']
  const rule = isAsync(view) ? 'but async writes need only the primary' : `so writes do not wait for ${them}`
  return `${listNodes(removed)} ${verb} no longer in the group, ${rule}`
}

function explainSlowness(id: string, { faults }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'slowDisk' && command.node === id)
      return `${id}’s acks and heartbeats wait for its disk, where each sync takes ${milliseconds(command.syncUs)} ms`
    if (command.kind === 'slow' && command.node === id)
      return `${id} takes ${milliseconds(command.serviceUs)} ms per event, so messages queue up before it handles them`
  }
  return null
}

function explainOwnFault(id: string, { faults }: PictureView): string | null {
  for (const { command } of faults) {
    if (command.kind === 'lyingDisk' && command.node === id)
      return `${id} acknowledges writes that its disk has not stored, so a crash would lose them`
    if (command.kind === 'clock' && command.node === id)
      return command.driftPpm === 0
        ? 'Leases measure durations and the log orders by index, so a clock offset affects neither'
        : `${id}’s clock runs ${command.driftPpm > 0 ? 'fast, so its lease ends early' : 'slow, so it trusts its lease for too long'}`
  }
  return null
}

/**
 * Whether a stale read occurred recently. If so, callers suppress less important callouts, because the stage has room
 * for only a few.
 */
export function hasRecentStaleRead(view: PictureView): boolean {
  return recentWrongAnswers(view, STALE_READ_NEWS_US).some(({ word }) => word === 'stale')
}
