// Backups on a server of a replicated database. The table follows the applied entries of the protocol's log, in which a
// marker is an ordinary write to a reserved key.

import { boxPlan } from '../../../../src/design/plan.ts'
import { decodeValue, type NodeState } from '../../../../src/kit/index.ts'
import { decodePayload } from '../../../../src/kit/system/hosted.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Protocol } from '../databases/protocols.ts'
import type { Scope } from '../databases/scope.ts'
import { versionAt } from '../databases/versions.ts'
import { type Agent, createAgent, reportProgress } from './agent.ts'
import { applyEntry, hashId, isRowKey, type Marker, type Table, type TableStatus } from './table.ts'

export interface ReplicaAgent extends Agent {
  /** The index and term of the last log entry that the table includes. */
  index: number
  indexTerm: number
  /** The index of the latest restore. Earlier entries no longer define any row. */
  restoredIndex: number
  /** Each session's latest serial number. A resent write can be in the log twice, but is applied once. */
  readonly serials: Record<string, number>
}

export interface Replica {
  readonly memory: { readonly term: number; backup?: ReplicaAgent }
  readonly state: NodeState<unknown, unknown>
  readonly scope: Scope
  readonly ctx: LoadCtx
}

type Log = NonNullable<Protocol['log']>

export const TABLE_KEY = '$table'
const DROP_SESSION = 'drop table'
/** The values of `TABLE_KEY`. After a restore, its value is the version of the restored rows. */
export const MARKER_VALUES = { dropped: -1, restoring: -2 }

export function createReplicaAgent(): ReplicaAgent {
  return { index: 0, indexTerm: 0, restoredIndex: 0, serials: {}, ...createAgent() }
}

/** Versions alone do not identify entries, because a Raft group that loses every disk reuses its terms. */
export function entryIdAt(log: Log, disk: unknown, index: number): number {
  const { clientId, sequenceNum } = log.entriesOn(disk)[index - 1]!
  return hashId(`${clientId} ${sequenceNum} ${log.termAt(disk, index)} ${index}`)
}

function readUpTo(agent: ReplicaAgent, log: Log, disk: unknown, end: number): void {
  while (agent.index < end) {
    const { key, value, clientId, sequenceNum } = log.entriesOn(disk)[agent.index++]!
    agent.indexTerm = log.termAt(disk, agent.index)
    if (sequenceNum <= (agent.serials[clientId] ?? -1)) continue
    agent.serials[clientId] = sequenceNum
    const id = entryIdAt(log, disk, agent.index)
    if (key === TABLE_KEY && decodeValue(value) > 0) agent.restoredIndex = agent.index
    if (key === TABLE_KEY) applyEntry(agent.table, { id, marker: JSON.parse(decodePayload(value)!) })
    else if (isRowKey(key)) applyEntry(agent.table, { id, rows: { [key]: value } })
  }
}

/** The table that a server would have after applying its whole log. */
export function readReplicaTable(log: Log, disk: unknown): Table {
  const agent = createReplicaAgent()
  readUpTo(agent, log, disk, log.entriesOn(disk).length)
  return agent.table
}

/** Runs after every event. A database without backups pays for tracking its table only after a bad delete. */
export function followLog(replica: Replica): void {
  const { memory, state, scope, ctx } = replica
  const { log } = scope.protocol
  if (log === undefined) return
  if (!memory.backup && !boxPlan(ctx).backupStorage && !log.session(state.memory, DROP_SESSION)) return
  const applied = log.applied(state.memory)
  memory.backup ??= createReplicaAgent()
  const { index, indexTerm } = memory.backup
  // A deposed async primary discards entries that it had applied.
  if (index > applied || log.termAt(state.disk, index) !== indexTerm) memory.backup = createReplicaAgent()
  readUpTo(memory.backup, log, state.disk, applied)
  const hasCaughtUp = [0, memory.term].includes(log.termAt(state.disk, applied + 1))
  reportProgress(memory.backup, hasCaughtUp ? memory.term : 0, ctx)
  startDeferredRestore(replica, memory.backup)
}

/** A new leader goes offline at once, so that it accepts no writes that the restore would discard. */
function startDeferredRestore(replica: Replica, agent: Agent): void {
  const { deferred, term, table } = agent
  if (deferred === undefined || term === 0) return
  delete agent.deferred
  if (deferred.step > table.marker.step) logMarker(replica, deferred)
}

export function logMarker({ memory, state, scope }: Replica, marker: Marker): void {
  const { protocol } = scope
  const { status, step } = marker
  const index = protocol.log!.entriesOn(state.disk).length + 1
  const [session, serial] = status === 'dropped' ? [DROP_SESSION, index] : ['restore', step]
  const value = status === 'online' ? versionAt(memory.term, index) : MARKER_VALUES[status]
  const request = { session, serial, key: TABLE_KEY, value, payload: JSON.stringify(marker) }
  protocol.server.onMessage(state, session, protocol.toMessage(request, scope), scope)
}

/** A restore rewrites every row, so no row is older than this version. It is at most 0 before the first restore. */
export function restoredVersionOf({ memory, state, scope }: Replica): number {
  return memory.backup === undefined ? 0 : scope.protocol.latest(state, TABLE_KEY)
}

/** A marker takes the table offline as soon as it is logged, so that no write can follow it in the log. */
export function tableStatusOf(replica: Replica): TableStatus {
  const value = restoredVersionOf(replica)
  if (value < 0) return value === MARKER_VALUES.dropped ? 'dropped' : 'restoring'
  return replica.memory.backup?.table.marker.status ?? 'online'
}
