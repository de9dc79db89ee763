// Explains why a replicated database has no primary, has failed over, or is running without some of its replicas.

import { canTalk, haltedStatusOf, listNodes, type NodeId } from '../../../src/kit/index.ts'
import { recordOf } from '../database/findings.ts'
import { PROTOCOLS } from '../database/protocols.ts'
import {
  countNeeded,
  listOutOfSync,
  listShards,
  managerOf,
  memberSetTitle,
  type ShardStatus,
} from '../database/status.ts'
import type { PictureView } from '../system.ts'

export type Reason = readonly [node: NodeId, text: string]

const FAILOVER_SHOWN_US = 5_000_000

export function explainDatabases(view: PictureView): Reason[] {
  return listShards(view.nodes).flatMap((shard) => [
    ...(shard.plan.manager === null ? explainQuorum(view, shard) : explainManaged(view, shard)),
    ...explainFailover(view, shard),
  ])
}

function explainQuorum(view: PictureView, { name, plan, leader }: ShardStatus): Reason[] {
  const { members, protocol } = plan
  const connected = Math.max(
    ...members.map((id) => members.filter((other) => canTalk(view, id, other)).length),
  )
  const needed = countNeeded(plan)
  const counts = `${connected} of ${members.length} nodes of ${name} can communicate`
  const goal = protocol === 'raft' ? 'a majority' : 'a quorum'
  if (connected < needed) return [[members[0]!, `${counts}, but ${goal} needs ${needed}`]]
  if (protocol === 'raft' && connected < members.length && (leader === null || leader.paused))
    return [
      [members[0]!, `${name} has no leader until an election timeout ends and a majority votes for one`],
    ]
  return connected < members.length ? [[members[0]!, `${counts}, which is still ${goal}`]] : []
}

function explainManaged(view: PictureView, shard: ShardStatus): Reason[] {
  const obstacle = findObstacle(view, shard)
  const dropped = explainDropped(view, shard)
  return [
    ...(obstacle === null ? [] : [[shard.plan.manager!, obstacle] as const]),
    ...dropped,
    ...explainSilent(view, shard),
  ]
}

/**
 * Explains what happens to writes after a replica becomes unreachable and before it is removed from the in-sync set.
 */
function explainSilent(view: PictureView, { plan, leader }: ShardStatus): Reason[] {
  if (leader === null || !canTalk(view, leader.id, plan.manager!)) return []
  const dropped = listOutOfSync(view.nodes, plan)
  const replicas = plan.members.filter((id) => id !== leader.id && !dropped.includes(id))
  const silent = replicas.filter((id) => !canTalk(view, leader.id, id))
  if (silent.length === 0) return []
  const effect = {
    none: 'Async writes do not wait for replicas, so they continue',
    one:
      silent.length < replicas.length
        ? 'Semi-sync writes need only one replica, so they continue'
        : 'Semi-sync writes need one replica, so they wait',
    all: 'Sync writes wait for every in-sync replica, until the manager drops the unreachable ones',
  }[String(plan.settings.acks)]
  return [[silent[0]!, `${leader.id} cannot reach ${listNodes(silent)}. ${effect}`]]
}

/** Explains why no primary can serve requests, or returns null if one can. */
function findObstacle(view: PictureView, shard: ShardStatus): string | null {
  const { plan, leader } = shard
  const { members, settings } = plan
  const manager = plan.manager!
  if (members.every((id) => haltedStatusOf(view, id) !== null)) return null
  if (!members.some((id) => canTalk(view, id, manager)))
    return `${manager} is ${haltedStatusOf(view, manager) ?? 'unreachable'}. A primary stops serving without a lease from it, and only it can promote a replica`
  const { inSync, change, state } = managerOf(view.nodes, plan)!
  const silent = (inSync ?? members).filter((id) => change?.fenced[id] === undefined)
  if (
    change !== null &&
    (inSync === null
      ? change.why === 'recovering'
      : PROTOCOLS.replication.isFailoverBlocked!(state, view.nowUs))
  )
    return `Nobody is promoted until ${listNodes(silent)} ${silent.length === 1 ? 'answers: it' : 'answer: they'} may hold the only copy of an acknowledged write`
  const primary = inSync?.[0]
  if (primary === undefined) return null
  if (
    settings.acks === 'one' &&
    !settings.semiSyncTimeoutUs &&
    members.every((a) => members.every((b) => a === b || !canTalk(view, a, b)))
  )
    return 'A semi-sync primary needs one replica to confirm its writes. Without one, it cannot stay primary'
  if (!canTalk(view, primary, manager) && (leader === null || leader.id === primary))
    return settings.failover === 'byHand'
      ? `${manager} cannot reach the primary ${primary}. Failover is manual, so it waits for you to promote a replica`
      : `${manager} gets no heartbeat from ${primary}. It promotes a replica only after ${primary}’s lease has expired`
  return leader === null && recordOf(view, shard).leader >= 0
    ? `${manager} is changing the primary or its replicas. Requests wait until the new epoch is confirmed`
    : null
}

function explainDropped(view: PictureView, shard: ShardStatus): Reason[] {
  const { plan, leader } = shard
  const dropped = listOutOfSync(view.nodes, plan)
  if (dropped.length === 0) return []
  const back = dropped.filter((id) => canTalk(view, id, plan.manager!))
  const isServing = leader !== null && !leader.paused
  const set = memberSetTitle(plan)
  if (!isServing)
    return back.length === 0
      ? []
      : [
          [
            back[0]!,
            `The manager dropped ${listNodes(back)} from the ${set} earlier. A dropped replica misses writes, so it cannot be promoted`,
          ],
        ]
  const unreachable = dropped.filter((id) => !back.includes(id) || !canTalk(view, id, leader.id))
  if (unreachable.length === 0)
    return [
      [back[0]!, `${listNodes(back)} must catch up with ${leader.id}’s log before rejoining the ${set}`],
    ]
  const effect = {
    none: 'async writes do not wait for replicas, but a dropped one cannot be promoted',
    one: 'one other replica is enough to confirm a write',
    all:
      dropped.length === plan.members.length - 1
        ? `${leader.id} now acknowledges writes alone`
        : 'writes wait only for the others',
  }[String(plan.settings.acks)]
  return [
    [
      unreachable[0]!,
      `The manager dropped the unreachable ${listNodes(unreachable)} from the ${set}: ${effect}`,
    ],
  ]
}

function explainFailover(view: PictureView, shard: ShardStatus): Reason[] {
  const { leader, plan } = shard
  const { previous, sinceUs } = recordOf(view, shard)
  if (leader === null || previous < 0 || view.nowUs - sinceUs > FAILOVER_SHOWN_US) return []
  const old = view.nodes[previous]!.id
  if (plan.protocol === 'raft')
    return [[leader.id, `A majority elected ${leader.id} to replace ${old} as the leader`]]
  const rule =
    plan.settings.failover === 'byHand' ? 'as you asked' : 'because no reachable replica had a newer log'
  return [[leader.id, `The manager promoted ${leader.id} to replace ${old}, ${rule}`]]
}
