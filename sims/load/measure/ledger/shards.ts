// Observes the shards of replicated databases: when a write takes effect, which server is the leader, and what survives
// a crash or failover. The observer reads the servers' logs and disks instead of trusting acknowledgments.

import { boxPlan, type ShardPlan } from '../../../../src/design/plan.ts'
import { hasDiskWipe, hasFault, listNodes, type NodeId } from '../../../../src/kit/index.ts'
import { entryIdAt } from '../../model/backups/replicated.ts'
import { PROTOCOLS, type Protocol } from '../../model/databases/protocols.ts'
import { keyField } from '../../model/databases/store.ts'
import { indexOf, versionAt } from '../../model/databases/versions.ts'
import type { Proposal } from '../../model/requests/receipts.ts'
import type { DatabaseName, NodeView, WorldView } from '../../system.ts'
import { surveyTables } from './disasters.ts'
import { type Fact, termField } from './entries.ts'

type Server = NodeView<DatabaseName>
type Stored = Extract<Fact, { kind: 'stored' }>
type Log = NonNullable<Protocol['log']>

export interface ShardRecord {
  /** Writes that no server has applied yet. */
  proposals: Proposal[]
  /**
   * The node index of the latest leader, or -1 if there has been none. `isLeading` is true while that node still
   * believes it is the leader.
   */
  leader: number
  term: number
  isLeading: boolean
  failovers: number
  /** For each key, the highest version that took effect. */
  readonly newest: Record<string, number>
  /** For each key, the time at which its highest version took effect. */
  readonly writtenUs: Record<string, number>
  /** For each key, the latest write whose caller had given up on a cache. */
  readonly bypasses: Record<string, { readonly version: number; readonly from: NodeId }>
  /** A version so old that every healthy replica has it, and the version that will take its place. */
  settled: number
  settling: { readonly version: number; readonly dueUs: number }
}

/** A healthy replica has a write within this time, on top of the configured lag and network latency. */
const SETTLE_US = 150_000

export function freshShard(): ShardRecord {
  return {
    proposals: [],
    leader: -1,
    term: 0,
    isLeading: false,
    failovers: 0,
    newest: {},
    writtenUs: {},
    bypasses: {},
    settled: 0,
    settling: { version: 0, dueUs: 0 },
  }
}

export function watchShard(
  record: ShardRecord,
  world: WorldView,
  index: number,
  add: (fact: Fact) => void,
): void {
  const node = world.nodes[index] as Server
  const shard = boxPlan(node).shard!
  const protocol = PROTOCOLS[shard.protocol]
  if (node.memory === null) {
    if (record.leader === index) record.isLeading = false
    return add(survey(world, node, false))
  }
  const state = { disk: node.disk, memory: node.memory.protocol }
  const term = protocol.log?.leaderTerm(state, node.id) ?? 0
  if (term > record.term || (term > 0 && term === record.term && !record.isLeading)) {
    const isRolledBack = record.leader === index && shard.settings.keepsRestartedPrimary
    if (record.leader >= 0)
      add({
        ...survey(world, node, true),
        ...(shard.settings.leaseless && { term }),
        ...(isRolledBack && { explanation: NOT_YET_SAVED }),
      })
    if (record.leader >= 0 && record.leader !== index) record.failovers++
    Object.assign(record, { leader: index, term })
  }
  if (record.leader === index) record.isLeading = term > 0
  if (record.proposals.length === 0) return
  record.proposals = record.proposals.filter((proposal) => {
    const status =
      protocol.log === undefined
        ? protocol.latest(state, keyField(proposal.key)) >= proposal.version
          ? 'applied'
          : 'open'
        : statusInLog(protocol.log, proposal, node, world.nodes[record.leader]!)
    if (status === 'applied') add(identify(store(record, proposal, world, shard), node, protocol))
    return status === 'open'
  })
}

/**
 * The status of a proposed write. An entry applied by a deposed primary counts as applied only if the new primary also
 * has that entry, or if the deposed one needs no lease and so acknowledges it.
 */
function statusInLog(
  log: Log,
  proposal: Proposal,
  node: Server,
  leader: NodeView,
): 'open' | 'applied' | 'void' {
  const { version, epoch, session } = proposal
  const index = indexOf(version)
  const memory = node.memory!.protocol
  if (log.applied(memory) < index) return 'open'
  if (log.termAt(node.disk, index) !== epoch) return node === leader ? 'void' : 'open'
  const isAcknowledging = boxPlan(node).shard!.settings.leaseless && node.memory!.term === epoch
  if (log.termAt(leader.disk, index) !== epoch && !isAcknowledging) return 'open'
  return log.session(memory, session)?.index === index ? 'applied' : 'void'
}

function identify(fact: Stored, node: Server, { log }: Protocol): Stored {
  return boxPlan(node).backupStorage
    ? { writeId: entryIdAt(log!, node.disk, indexOf(fact.version)), ...fact }
    : fact
}

function store(
  record: ShardRecord,
  proposal: Proposal,
  world: WorldView,
  { settings, members }: ShardPlan,
): Stored {
  const { n, size, from, job, path, epoch, key, version } = proposal
  const { nowUs, farthestUs = 0 } = world
  const field = keyField(key)
  if (version > (record.newest[field] ?? 0)) {
    record.newest[field] = version
    record.writtenUs[field] = nowUs
    if (isBypass(world, from, members[0]!)) record.bypasses[field] = { version, from }
  }
  if (nowUs >= record.settling.dueUs) {
    const lagUs = Number(settings.shipDelayUs ?? 0) + world.settings.latencyMaxUs + farthestUs
    record.settled = record.settling.version
    record.settling = { version, dueUs: nowUs + lagUs + SETTLE_US }
  }
  return { kind: 'stored', n, size, from, job, path, epoch, key, version }
}

function isBypass({ nodes }: WorldView, from: NodeId, server: NodeId): boolean {
  const caller = nodes.find(({ id }) => id === from)
  return (
    caller !== undefined &&
    Object.values(boxPlan(caller).calls).some(({ to, onlyIfDown }) => onlyIfDown && to.includes(server))
  )
}

/** Surveys what the new leader has, or what the whole shard has after the server's crash. */
function survey(world: WorldView, server: Server, isFailover: boolean): Extract<Fact, { kind: 'surveyed' }> {
  const shard = boxPlan(server).shard!
  const ids = isFailover ? [server.id] : shard.members
  const { log, holdings } = PROTOCOLS[shard.protocol]
  const flights = log === undefined ? (world.inFlight?.() ?? []).filter(({ doom }) => doom === null) : []
  const versions: Record<string, number> = {}
  for (const { id, up, disk } of world.nodes.filter((node) => ids.includes(node.id))) {
    const incoming = flights.filter(({ to }) => up && to === id).map(({ message }) => message)
    for (const [field, version] of log === undefined ? holdings!(disk, incoming) : lastOfEachTerm(log, disk))
      versions[field] = Math.max(versions[field] ?? 0, version)
  }
  return {
    kind: 'surveyed',
    versions,
    jobs: 0,
    isFailover,
    ...(log && surveyTables(world.nodes.filter(({ id }) => ids.includes(id)))),
    fate: isFailover ? `${server.id} took over without it` : `no copy was left when ${server.id} crashed`,
    explanation: explainLoss(world, server, isFailover),
  }
}

/**
 * Returns the last version in each term of the log. That is a sufficient summary, because a log that has an entry also
 * has all earlier entries of the same term.
 */
function lastOfEachTerm(log: Log, disk: unknown): (readonly [string, number])[] {
  const last: (readonly [string, number])[] = []
  for (let index = 1; log.termAt(disk, index) > 0; index++) {
    const term = log.termAt(disk, index)
    if (log.termAt(disk, index + 1) !== term) last.push([termField(term), versionAt(term, index)])
  }
  return last
}

export const NOT_YET_SAVED =
  'The database acknowledges writes from memory, so a crash loses those since its last save.'

function explainLoss({ nodes, faults }: WorldView, server: Server, isFailover: boolean): string {
  const { shard, persistIntervalUs } = boxPlan(server)
  const { protocol, settings, members } = shard!
  const down = nodes.filter(({ id, up }) => !up && members.includes(id)).map(({ id }) => id)
  if (persistIntervalUs && (down.length === members.length || settings.acks !== 'none')) return NOT_YET_SAVED
  const lying = down.filter((id) => hasFault({ faults }, 'lyingDisk', id) && !hasDiskWipe({ faults }, id))
  if (!isFailover && lying.length === 1 && down.length === 1 && settings.acks === 'none')
    return `The disk of ${lying[0]} ignored fsync, and async replication had not yet made a durable copy elsewhere.`
  if (!isFailover && lying.length > 0)
    return `The ${lying.length === 1 ? 'disk' : 'disks'} of ${listNodes(lying)} ignored fsync, so no copy survived the crash.`
  if (settings.acks === 'none' && down.length < members.length)
    return 'Async replication acknowledges a write before any replica has it, so a failover can lose it.'
  if (settings.semiSyncTimeoutUs && (isFailover || down.length < members.length))
    return 'Semi-sync can fall back to async, and a failover can then lose an acknowledged write.'
  if (!isFailover) return 'Every server that had the write lost it from its disk.'
  if (settings.failover === 'byHand') return 'The replica that was promoted by hand did not have the write.'
  return `${protocol === 'raft' ? 'Raft' : 'The failover'} assumes that servers keep what they have synced to disk.`
}
