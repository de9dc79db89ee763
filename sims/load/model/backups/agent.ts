// A database server's side of backups, with or without replication. Only a shard's leader acts: it uploads committed
// data, and logs the markers of a bad delete or a restore.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { LoadMessage } from '../requests/messages.ts'
import type { BackupRequest } from './messages.ts'
import { emptyTable, type Marker, positionOf, replay, type Table, writeIdAt } from './table.ts'

export interface Agent {
  readonly table: Table
  /** The term in which this server leads with an up-to-date table, or 0. Always 1 without replication. */
  term: number
  /** The id of the latest marker that the server has reported. */
  reportedId: number
  /** The start of a restore, if it arrived while this server was not the leader. */
  deferred?: Marker
}

type LogMarker = (marker: Marker) => void

export function createAgent(): Agent {
  return { table: emptyTable(), term: 0, reportedId: 0 }
}

export function dropTable({ table, term }: Agent, logMarker: LogMarker, ctx: LoadCtx): void {
  if (term === 0) ctx.note('ignoresDrop', 'moved')
  else if (table.marker.status !== 'online') ctx.note('ignoresDrop', table.marker.status)
  else logMarker({ status: 'dropped', step: table.marker.step })
}

export function isForAgent({ type }: LoadMessage): boolean {
  return type === 'BackupRequest' || type === 'RestoreStep'
}

export function onAgentMessage(agent: Agent, message: LoadMessage, logMarker: LogMarker, ctx: LoadCtx): void {
  if (agent.term === 0) {
    if (message.type === 'RestoreStep' && message.$meta.status === 'restoring') agent.deferred = message.$meta
    return
  }
  const { status, step } = agent.table.marker
  if (message.type === 'RestoreStep' && message.step > step) logMarker(message.$meta)
  else if (message.type === 'BackupRequest' && status !== 'restoring') upload(agent, message, ctx)
  else sendStatus(agent, ctx)
}

/** A failover can discard writes that were archived. The log then no longer continues the archive, so it starts over. */
function upload({ table, term }: Agent, request: BackupRequest, ctx: LoadCtx): void {
  const { askedUs, wantsSnapshot, position, lastId } = request
  const archived = position - table.base.writeIds.length
  const isSnapshot = wantsSnapshot || archived < 0 || writeIdAt(table, position) !== lastId
  if (isSnapshot && table.marker.status === 'dropped') return
  ctx.send(boxPlan(ctx).backupStorage!, {
    type: 'BackupUpload',
    askedUs,
    asOfUs: ctx.now(),
    term,
    isSnapshot,
    position: positionOf(table),
    $meta: isSnapshot
      ? { snapshot: replay(table) }
      : { afterId: lastId, writes: table.writes.slice(archived) },
  })
}

function sendStatus({ table }: Agent, ctx: LoadCtx): void {
  ctx.send(boxPlan(ctx).backupStorage!, { type: 'RestoreStatus', step: table.marker.step })
}

const NOTES = { dropped: 'dropsTable', restoring: 'goesOffline', online: 'loadsBackup' } as const

/** Reports a newly applied marker. A new leader reports too, because a failover may have lost the end of a restore. */
export function reportProgress(agent: Agent, term: number, ctx: LoadCtx): void {
  const { marker, markerId } = agent.table
  const isNew = markerId !== agent.reportedId
  if (isNew && markerId !== 0) ctx.note(NOTES[marker.status])
  if (term > 0 && marker.step > 0 && (isNew || term !== agent.term)) sendStatus(agent, ctx)
  agent.reportedId = markerId
  agent.term = term
}
