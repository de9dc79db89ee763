// Explains a call to a database node that is healthy itself, but depends on a peer that is slow or out of reach.

import { boxPlan, type ShardPlan } from '../../../src/design/plan.ts'
import {
  type AccountView,
  canTalk,
  haltedStatusOf,
  listNodes,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  slowFsyncUs,
} from '../../../src/kit/index.ts'
import {
  countNeeded,
  leaderTermOf,
  leaderTitle,
  listOutOfSync,
  listShards,
  type Server,
} from '../database/status.ts'
import { isReplicated } from '../parts/roles.ts'
import type { LoadSystem, NodeView } from '../system.ts'

type View = AccountView<LoadSystem>
type Faults = Pick<View, 'faults'>

/** Names the peer that `server` cannot do without, as a clause, if faults delay its answer by at least `minUs`. */
export function explainSlowPeer(view: View, past: Faults, server: NodeView, minUs: number): string | null {
  if (!isReplicated(server)) return null
  const { id } = server
  const plan = boxPlan(server).shard!
  const eligible = plan.members.filter(
    (peer) => peer !== id && !listOutOfSync(view.nodes, plan).includes(peer),
  )
  const delayUs = (peer: NodeId) => meanRoundTripUs(past, id, peer) + slowFsyncUs(past, peer)
  const peers = eligible.filter((peer) => canTalk(past, id, peer)).sort((a, b) => delayUs(a) - delayUs(b))
  const awaited = peers[countAwaited(server, plan, eligible.length) - 1]
  if (awaited === undefined || delayUs(awaited) < minUs) return null
  const absences = eligible
    .filter((peer) => !peers.includes(peer))
    .map((peer) => `${peer} was ${haltedStatusOf(past, peer) ?? 'cut off'}`)
  const [roundTripUs, fsyncUs] = [meanRoundTripUs(past, id, awaited), slowFsyncUs(past, awaited)]
  const delay =
    roundTripUs >= fsyncUs
      ? `the link between ${id} and ${awaited} was slow (${milliseconds(roundTripUs)} ms round trip)`
      : `${awaited} had a slow disk (${milliseconds(fsyncUs)} ms per fsync)`
  const need = plan.protocol === 'replication' ? 'to confirm each write' : 'for a quorum'
  return `${id} needed ${awaited} ${need}${absences.length > 0 ? ` because ${listNodes(absences)}` : ''}, and ${delay}`
}

/** How many peers must answer. A follower waits for none, because it only redirects calls or serves them locally. */
function countAwaited(server: Server, plan: ShardPlan, inSyncPeers: number): number {
  if (plan.protocol !== 'quorum' && leaderTermOf(server) === 0) return 0
  if (plan.protocol !== 'replication') return countNeeded(plan) - 1
  return plan.settings.acks === 'all' ? inSyncPeers : Number(plan.settings.acks === 'one')
}

/** A call that was sent during a failover waited for that, whatever the new leader would have needed for it. */
export function explainLateFailover(view: View, server: NodeView, midpointUs: number): string | null {
  const { shards, homes } = view.truth.ledger
  const record = shards[homes[view.nodes.indexOf(server)]!]
  if (!record || record.sinceUs <= midpointUs || view.nodes[record.leader] !== server) return null
  const { name, plan } = listShards(view.nodes).find((each) => each.plan.members.includes(server.id))!
  return `the failover of ${name} to a new ${leaderTitle(plan)} took most of the available time`
}

export function explainUnreachableLeader(view: View, caller: NodeId, server: NodeId): string | null {
  const { leader, plan } = listShards(view.nodes).find((each) => each.plan.members.includes(server)) ?? {}
  return leader && !canTalk(view, caller, leader.id)
    ? `${caller} was cut off from ${leader.id}, and no other node could serve the call as the ${leaderTitle(plan!)}`
    : null
}
