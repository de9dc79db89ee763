// Draws replicated databases in the flow picture, showing each server's role and lag, and any problems.

import { canTalk, formatSeconds, milliseconds, pluralize } from '../../../src/kit/index.ts'
import type { FlowDatabase, ReplicaPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { countShards, latestLeader, unreplicatedIn } from '../measure/databaseFindings.ts'
import { auditLedger, findLosses } from '../measure/ledger/partitions.ts'
import { findOfflineStatus } from '../measure/ledger/restores.ts'
import { PROTOCOLS } from '../model/databases/protocols.ts'
import {
  countMatching,
  countNeeded,
  leaderTitle,
  listOutOfSync,
  listShards,
  modeTitle,
  type Server,
  type ShardStatus,
} from '../model/databases/status.ts'
import type { PictureView } from '../system.ts'
import { OFFLINE_LABELS } from './backups.ts'
import { describeLost, perServer, pluralizeReal } from './realCounts.ts'

export function describeDatabases(view: PictureView): readonly FlowDatabase[] {
  const all = listShards(view.nodes)
  return [...new Set(all.map(({ box }) => box))].map((box) => {
    const shards = all.filter((shard) => shard.box === box)
    return {
      box,
      mode: modeTitle(shards[0]!.plan),
      shards: shards.map((shard) => describeShard(view, shard)),
      ...findWarning(view, shards),
    }
  })
}

function describeShard(view: PictureView, shard: ShardStatus): readonly ReplicaPicture[] {
  const { plan, members, leader } = shard
  const latest = latestLeader(view, shard)
  const outOfSync = listOutOfSync(view.nodes, plan)
  const servers = members.map((node): ReplicaPicture => {
    // A crashed primary keeps its role label until another server takes over.
    if (node === (leader ?? (latest?.up ? null : latest)))
      return { node: node.id, role: leaderTitle(plan), kind: 'leader', lag: null }
    const role = PROTOCOLS[plan.protocol].log?.role(node.memory?.protocol ?? null) ?? 'replica'
    const source = leader ?? latest
    const isStale = outOfSync.includes(node.id)
    const isStopped = source === null || !canTalk(view, source.id, node.id)
    return {
      node: node.id,
      role,
      kind: 'follower',
      lag: leader
        ? describeLag(view, shard, leader, node)
        : isStale && latest
          ? describeMissing(shard, latest, node)
          : null,
      ...(isStale && { isStale }),
      ...((isStopped || isStale) && { link: isStopped ? 'stopped' : 'catch-up' }),
    }
  })
  if (plan.manager === null) return servers
  return [
    ...servers,
    { node: plan.manager, role: 'failover manager', shortRole: 'manager', kind: 'manager', lag: null },
  ]
}

/**
 * Replication lag below these thresholds is normal in a healthy group. Such lag is not shown, because the lag label
 * would flicker.
 */
const MIN_LAG_US = 10_000
const MIN_LAG_ENTRIES = 16

function describeLag(
  { nowUs }: PictureView,
  { plan }: ShardStatus,
  leader: Server,
  replica: Server,
): string | null {
  const log = PROTOCOLS[plan.protocol].log!
  const matching = countMatching(plan, leader, replica)
  const missing = log.entriesOn(leader.disk).length - matching
  const oldestUs = missing > 0 ? log.entriesOn(leader.disk)[matching]!.stampUs : nowUs
  if (oldestUs === undefined)
    return missing < MIN_LAG_ENTRIES
      ? null
      : `${pluralizeReal(leader, perServer(leader, missing), 'write')} behind`
  const lagUs = nowUs - oldestUs
  if (lagUs < MIN_LAG_US) return null
  return `${lagUs < 1_000_000 ? `${milliseconds(lagUs)} ms` : formatSeconds(lagUs)} behind`
}

/**
 * Describes a replica's lag as a number of missing writes. This is used while there is no primary, because the log does
 * not grow then, so a time-based lag would be meaningless.
 */
function describeMissing({ plan }: ShardStatus, source: Server, replica: Server): string | null {
  const missing =
    PROTOCOLS[plan.protocol].log!.entriesOn(source.disk).length - countMatching(plan, source, replica)
  return missing > 0 ? `lacks ${pluralizeReal(source, perServer(source, missing), 'write')}` : null
}

function findWarning(
  view: PictureView,
  shards: readonly ShardStatus[],
): Pick<FlowDatabase, 'warning' | 'isRoutine'> {
  const problem = findProblem(view, shards)
  const unreplicated = problem === null ? unreplicatedIn(view, shards) : 0
  if (unreplicated === 0) return { warning: problem }
  const isReplicating = shards.every(({ leader, members }) =>
    members.some((node) => leader !== null && node !== leader && canTalk(view, leader.id, node.id)),
  )
  return {
    warning: `${pluralizeReal(shards[0]!.members[0]!, unreplicated, 'write')} not replicated`,
    ...(isReplicating && { isRoutine: true }),
  }
}

function findProblem(view: PictureView, shards: readonly ShardStatus[]): string | null {
  const { plan } = shards[0]!
  const inShards = (some: readonly ShardStatus[]) =>
    shards.length === 1 ? '' : ` in ${pluralize(countShards(some), 'shard')}`
  const vacant = shards.filter((shard) => shard.leader === null && latestLeader(view, shard) !== null)
  if (vacant.length > 0) return `no ${leaderTitle(plan)}${inShards(vacant)}`
  const short = shards.filter(({ members }) => members.filter(({ up }) => up).length < countNeeded(plan))
  if (short.length > 0) return `too few replicas${inShards(short)}`
  const unleased = shards.filter(
    ({ leader, plan }) =>
      leader?.memory?.term === 0 && plan.manager !== null && !canTalk(view, leader.id, plan.manager),
  )
  if (unleased.length > 0) return `primary has no lease${inShards(unleased)}`
  const offline = findOfflineStatus(view, shards[0]!.box)
  if (offline !== null) return OFFLINE_LABELS[offline]
  const homes = shards.map(({ members }) => view.nodes.findIndex(({ id }) => id === members[0]!.id))
  const { byNode } = findLosses(auditLedger(view.truth.ledger.entries, view.nodes), view.nodes)
  const lost = homes.reduce((sum, home) => sum + (byNode[home] ?? 0), 0)
  if (lost > 0) return describeLost(shards[0]!.members[0]!, lost)
  const alone = shards.filter(
    ({ plan }) =>
      plan.settings.acks === 'all' && listOutOfSync(view.nodes, plan).length === plan.members.length - 1,
  )
  return alone.length > 0 ? `no replica in sync${inShards(alone)}` : null
}
