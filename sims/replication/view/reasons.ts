// The rule behind a replica's lasting unusual state, or behind a client's stale read, shown beside the card.

import { ALL_COPIES_LOST, counted, listNodes, recentWrongAnswers } from '../../../src/kit/index.ts'
import { idOf } from '../log.ts'
import type { Configuration } from '../messages.ts'
import { isLeaseExpired, type LiveReplica, type Replica, replicasIn } from '../replicas.ts'
import { settingsOf } from '../settings.ts'
import { configurationOf, membersAfter } from '../state.ts'
import type { NodeView, PictureView } from '../system.ts'
import { lateAfterUs } from './managerCard.ts'
import { describeSoleCopies, recentLosses } from './verdicts.ts'

const SHOWN_US = 2_500_000
const RECENT_ENTRIES = 8

export function explainReplica(node: Replica, view: PictureView): string | null {
  const { id, disk } = node
  const loss = id === view.truth.chief ? explainLoss(node, view) : null
  if (node.memory === null || node.paused) return loss ?? explainSoleCopies(node, view)
  const live = node as LiveReplica
  const configuration = configurationOf(live)
  if (isLeaseExpired(node)) return explainExpiredLease(live, view)
  if (loss !== null) return loss
  if (disk.isWiped)
    return `${id} restarted with an empty disk, so it must catch up before it can resume a role`
  if (configuration === null) return null
  if (!configuration.members.includes(id))
    return `${id} was removed from the group, and rejoins once it has caught up`
  return (
    explainMissingAcks(live, configuration, view) ??
    explainOwnFault(id, view) ??
    (configuration.members[0] === id ? explainSmallerGroup(configuration, view) : null)
  )
}

function explainLoss(primary: Replica, view: PictureView): string | null {
  const losses = recentLosses(view)
  const latest = losses.at(-1)
  if (latest === undefined) return null
  const [verb, them] = losses.length > 1 ? ['are', 'them'] : ['is', 'it']
  const loss = `Acked ${listNodes(losses.map(({ truth }) => truth))} ${verb} lost`
  if (latest.word === 'dropped')
    return `${loss}: both sides wrote ${latest.request.key}, and last write wins keeps the later timestamp`
  if (hasJustMerged(primary, view)) return null
  const isOnNoDisk = latest.incident.explanation === ALL_COPIES_LOST
  const fate = isOnNoDisk ? `every disk with a copy lost ${them}` : `${primary.id} took over without ${them}`
  return isAsync(view) ? `${loss}: async replication acks before copying, and ${fate}` : `${loss}: ${fate}`
}

/** The callout has room for only one long sentence, and the merge is the newer event. */
function hasJustMerged({ disk }: Replica, { truth, nowUs }: PictureView): boolean {
  const merge = disk.log.slice(-RECENT_ENTRIES).findLast(({ op }) => op === 'resolve')
  return merge !== undefined && nowUs - (truth.writes[idOf(merge)]?.sinceUs ?? nowUs) < SHOWN_US
}

function isAsync(view: PictureView): boolean {
  const { protocol, acks } = settingsOf(view)
  return protocol !== 'chain' && acks === 'none'
}

function explainSoleCopies(node: Replica, view: PictureView): string | null {
  const isAtRisk = node.id === view.truth.chief && isAsync(view)
  const sole = isAtRisk ? describeSoleCopies(node, view) : null
  return sole && `With async replication, ${node.id} acknowledged ${sole} without waiting for a replica`
}

function explainExpiredLease(node: LiveReplica, view: PictureView): string | null {
  const { id, disk, memory } = node
  const { whenCutOff, reads } = settingsOf(view)
  if (view.broken.ignoresLease) return null
  if (whenCutOff === 'answer')
    return `Without a lease, ${id} keeps new writes outside its log, and later merges each key’s latest value`
  const refused = reads === 'anywhere' ? 'writes' : 'requests'
  if (configurationOf(node) === null && memory.bootEpoch !== disk.epoch)
    return `${id} is fenced, so it refuses ${refused} until the manager announces the members of epoch ${disk.epoch}`
  return `${id}’s lease was not renewed, so it cannot tell who is the primary now and refuses ${refused}`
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
  const silence = `${listNodes(late)} ${late.length > 1 ? 'are' : 'is'} not acknowledging`
  const { shape, acks } = configuration
  if (shape === 'chain') return `${silence}, and a write must pass through the whole chain`
  if (acks === 0 || memory.isAsync) return `${silence}, but async replication does not wait for replicas`
  return next.length - late.length >= acks
    ? `${silence}, but a write needs only ${counted(acks, 'replica')}`
    : `${silence}, and ${id} confirms a write only once it is on ${acks === next.length ? 'every member' : counted(acks, 'replica')}`
}

function explainSmallerGroup({ members }: Configuration, view: PictureView): string | null {
  const removed = replicasIn(view).flatMap(({ id }) => (members.includes(id) ? [] : [id]))
  if (removed.length === 0 || isAsync(view)) return null
  const [verb, them] = removed.length > 1 ? ['are', 'them'] : ['is', 'it']
  return `${listNodes(removed)} ${verb} no longer in the group, so writes do not wait for ${them}`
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

export function explainClient({ id }: NodeView<'client'>, view: PictureView): string | null {
  const stale = recentWrongAnswers(view, SHOWN_US).findLast(
    ({ word, request }) => word === 'stale' && request.client === id,
  )
  if (stale === undefined) return null
  const missed = `${id}’s read missed ${stale.truth}`
  if (stale.request.level === 'eventual')
    return `${missed}: a lagging replica answered from its own copy, without asking the primary`
  return stale.request.level === 'available'
    ? `${missed}: in AP mode, nodes keep answering while their copies diverge`
    : `${missed}: the node that answered did not have that write`
}
