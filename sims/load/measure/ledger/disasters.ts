// The observer's record of each shard's latest loss of data and its recovery, and of the writes that its disks hold.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Agent } from '../../model/backups/agent.ts'
import { readReplicaTable } from '../../model/backups/replicated.ts'
import { readStoreTable } from '../../model/backups/standalone.ts'
import { emptyTable, type Marker, replay, type Table, type TableStatus } from '../../model/backups/table.ts'
import type { Versions } from '../../model/calls/callState.ts'
import { PROTOCOLS } from '../../model/databases/protocols.ts'
import type { NodeView, WorldView } from '../../system.ts'
import type { Fact } from './entries.ts'

export interface Disaster {
  /** The latest marker that the shard's leader has applied. */
  markerId: number
  status: TableStatus
  /** The last step of the latest completed restore. */
  step: number
  /** When the table was dropped, lost with its disks, or taken offline for a restore. Null if none has happened. */
  failedUs: number | null
  /** When the shard lost its last disk, if it has not been restored since. */
  wipedUs: number | null
  recovery: { readonly rpoUs: number; readonly rtoUs: number } | null
}

/** Keyed by the node index of each shard's first server. */
export type Disasters = Record<number, Disaster>

type Survey = Extract<Fact, { kind: 'surveyed' }>

const DROPPED = 'A delete reaches every copy of the data, and a restore brings back only what was backed up.'
const ROLLED_BACK = 'A restore discards the writes that came after its backup.'

export function agentOn({ memory }: NodeView): Agent | undefined {
  return (memory as { readonly backup?: Agent } | null)?.backup
}

export function isUnrecovered({ failedUs, recovery }: Disaster): boolean {
  return failedUs !== null && recovery === null
}

/** Whether any shard has been without its data at some time since `fromUs`. */
export function hasDisasterSince(disasters: Disasters, fromUs: number): boolean {
  return Object.values(disasters).some(
    ({ failedUs, recovery }) =>
      failedUs !== null && (recovery === null || failedUs + recovery.rtoUs >= fromUs),
  )
}

function recordAt(disasters: Disasters, home: number): Disaster {
  disasters[home] ??= {
    markerId: 0,
    status: 'online',
    step: 0,
    failedUs: null,
    wipedUs: null,
    recovery: null,
  }
  return disasters[home]
}

function logOf(node: NodeView) {
  const { shard } = boxPlan(node)
  return shard && PROTOCOLS[shard.protocol].log
}

function readTable(node: NodeView): Table {
  const log = logOf(node)
  return log ? readReplicaTable(log, node.disk) : readStoreTable(node.disk as Versions)
}

/** The writes that these servers hold. Omitted where versions tell as much: without backups, until a bad delete. */
export function surveyTables(servers: readonly NodeView[]): Pick<Survey, 'writeIds'> {
  const online = servers.map(readTable).filter(({ marker }) => marker.status === 'online')
  if (online.length > 0 && !boxPlan(servers[0]!).backupStorage) return {}
  return { writeIds: online.flatMap((table) => replay(table).writeIds) }
}

/** Call after a crash. Returns true if it destroyed the last disk of a shard that has backups. */
export function recordWipe(disasters: Disasters, { nodes, nowUs, faults }: WorldView, home: number): boolean {
  const { backupStorage, shard } = boxPlan(nodes[home]!)
  if (!backupStorage) return false
  const members = shard?.members ?? [nodes[home]!.id]
  const isEmpty = (node: NodeView) =>
    (logOf(node)?.entriesOn(node.disk) ?? Object.keys(node.disk)).length === 0
  const hasLostDisk = faults.some(
    ({ command }) => command.kind === 'crash' && command.loseDisk && members.includes(command.node),
  )
  if (!hasLostDisk || !nodes.filter(({ id }) => members.includes(id)).every(isEmpty)) return false
  const record = recordAt(disasters, home)
  if (!isUnrecovered(record)) record.failedUs = nowUs
  Object.assign(record, {
    markerId: 0,
    status: 'online',
    step: 0,
    wipedUs: record.wipedUs ?? nowUs,
    recovery: null,
  })
  return true
}

/** Call after an event on a shard's leader. Returns a survey if a marker has replaced the table. */
export function watchTable(
  disasters: Disasters,
  leader: NodeView,
  home: number,
  nowUs: number,
): Survey | null {
  const agent = agentOn(leader)
  if (agent?.term === 0 || (agent?.table.markerId ?? 0) === (disasters[home]?.markerId ?? 0)) return null
  const { marker, markerId } = agent?.table ?? emptyTable()
  const record = recordAt(disasters, home)
  recordMarker(record, marker, nowUs)
  Object.assign(record, { markerId, status: marker.status })
  const tables = surveyTables([leader])
  if (tables.writeIds === undefined) return null
  const explanation = marker.status === 'dropped' ? DROPPED : ROLLED_BACK
  return {
    kind: 'surveyed',
    versions: {},
    jobs: 0,
    isFailover: true,
    isRewrite: true,
    fate: marker.status === 'dropped' ? 'its table was dropped' : 'a restore replaced its table',
    explanation,
    ...tables,
  }
}

function recordMarker(record: Disaster, { status, step, asOfUs }: Marker, nowUs: number): void {
  if (status !== 'online') {
    // An earlier step means that a failover has undone the restore, so the same outage continues.
    if (!isUnrecovered(record) && step >= record.step) record.failedUs = nowUs
    record.recovery = null
  } else if (asOfUs !== undefined && (step > record.step || record.status === 'restoring')) {
    record.failedUs ??= nowUs
    // A backup that was still empty accepts uploads from the new disks, which hold none of the earlier data.
    const pointUs = asOfUs > (record.wipedUs ?? asOfUs) ? 0 : asOfUs
    record.recovery = { rpoUs: Math.max(0, record.failedUs - pointUs), rtoUs: nowUs - record.failedUs }
    Object.assign(record, { step, wipedUs: null })
  } else if (record.wipedUs === null) {
    // An async failover has lost the delete itself.
    Object.assign(record, { failedUs: null, recovery: null })
  }
}
