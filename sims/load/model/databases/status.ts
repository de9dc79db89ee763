// The current state of each replicated database: its leader and its replication lag.

import { boxPlan, type ShardPlan } from '../../../../src/design/plan.ts'
import { formatThousands, majoritySize, type NodeId } from '../../../../src/kit/index.ts'
import type { DatabaseName, NodeView } from '../../system.ts'
import { CURSOR_PREFIX } from '../changes/feed.ts'
import { isReplicated } from '../roles.ts'
import { PROTOCOLS } from './protocols.ts'

export type Server = NodeView<DatabaseName>

export interface ShardStatus {
  readonly box: string
  /** The display name, such as "db" or "shard 2 of db". */
  readonly name: string
  readonly plan: ShardPlan
  readonly members: readonly Server[]
  /**
   * The server with the highest term among those that are up and believe they are the leader. That server may be paused
   * or partitioned.
   */
  readonly leader: Server | null
}

/** Lists all shards, ordered by component and then by shard. */
export function listShards(nodes: readonly NodeView[]): readonly ShardStatus[] {
  const servers = nodes.filter(isReplicated)
  const firsts = servers.filter((node) => boxPlan(node).shard!.members[0] === node.id)
  return firsts.map((first) => {
    const { box, shard, standsFor = 1 } = boxPlan(first)
    const siblings = firsts.filter((each) => boxPlan(each).box === box)
    const name =
      siblings.length === 1 ? box : `${nameShard(siblings.indexOf(first) + 1, standsFor)} of ${box}`
    const members = servers.filter(({ id }) => shard!.members.includes(id))
    return { box, name, plan: shard!, members, leader: highest(members, leaderTermOf) }
  })
}

/** In a sampled run, one simulated shard can stand for a group of real ones. */
function nameShard(number: number, standsFor: number): string {
  return standsFor === 1
    ? `shard ${number}`
    : `each of the ${formatThousands(standsFor)} shards in group ${number}`
}

export function leaderTermOf(node: Server): number {
  const { log } = PROTOCOLS[boxPlan(node).shard!.protocol]
  const { id, disk, memory } = node
  return memory === null ? 0 : (log?.leaderTerm({ disk, memory: memory.protocol }, id) ?? 0)
}

function highest<Node>(nodes: readonly Node[], termOf: (node: Node) => number): Node | null {
  return nodes.reduce<Node | null>(
    (best, node) => (termOf(node) > (best ? termOf(best) : 0) ? node : best),
    null,
  )
}

/**
 * Finds the primary or leader of a database shard (numbered from 0), or the active server of a service that uses leader
 * election.
 */
export function findLeader(nodes: readonly NodeView[], box: string, shard = 0): NodeId | null {
  const elected = nodes.filter((node) => boxPlan(node).box === box && boxPlan(node).election !== undefined)
  const leader =
    elected.length > 0
      ? highest(elected, (node) => (node as NodeView<'service'>).memory?.lease?.term ?? 0)
      : listShards(nodes).filter((each) => each.box === box)[shard]?.leader
  return leader?.id ?? null
}

interface ManagerDisk {
  readonly base: { readonly members: readonly NodeId[] } | null
}

/** The servers that the failover manager has dropped from the configuration. */
export function listOutOfSync(nodes: readonly NodeView[], plan: ShardPlan): readonly NodeId[] {
  // The manager comes from another system, whose state is not part of this system's types.
  const disk = nodes.find(({ id }) => id === plan.manager)?.disk as ManagerDisk | undefined
  const inSync = disk?.base?.members ?? plan.members
  return plan.members.filter((id) => !inSync.includes(id))
}

export function leaderTitle({ protocol }: ShardPlan): string {
  return protocol === 'raft' ? 'leader' : 'primary'
}

export function modeTitle({ protocol, settings, hasSyncStandby }: ShardPlan): string {
  if (hasSyncStandby) return 'sync'
  if (protocol !== 'replication') return protocol === 'raft' ? 'Raft' : `R=${settings.r}, W=${settings.w}`
  return settings.acks === 'none' ? 'async' : settings.acks === 'one' ? 'semi-sync' : 'sync'
}

/** How many of a shard's servers must be up for the shard to serve reads and writes. */
export function countNeeded({ protocol, members, settings }: ShardPlan): number {
  if (protocol === 'raft') return majoritySize(members.length)
  if (protocol === 'quorum') return Math.max(Number(settings.r), Number(settings.w))
  return settings.acks === 'one' && !settings.semiSyncTimeoutUs ? 2 : 1
}

/** The length of the log prefix that the replica shares with the source. */
export function countMatching({ protocol }: ShardPlan, source: Server, replica: Server): number {
  const log = PROTOCOLS[protocol].log!
  let index = Math.min(log.entriesOn(source.disk).length, log.entriesOn(replica.disk).length)
  while (index > 0 && log.termAt(source.disk, index) !== log.termAt(replica.disk, index)) index--
  return index
}

/**
 * Counts the writes that an async primary has committed but has not yet replicated to any replica. `source` is the
 * latest primary, even if it is down.
 */
export function countUnreplicated({ plan, members }: ShardStatus, source: Server): number {
  if (plan.settings.acks !== 'none') return 0
  const log = PROTOCOLS[plan.protocol].log!
  const committed =
    source.memory === null ? log.entriesOn(source.disk).length : log.applied(source.memory.protocol)
  const copies = members
    .filter((member) => member !== source)
    .map((member) => countMatching(plan, source, member))
  const unreplicated = log.entriesOn(source.disk).slice(Math.max(...copies), committed)
  return unreplicated.filter(({ key }) => !key.startsWith(CURSOR_PREFIX)).length
}
