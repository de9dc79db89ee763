// Display data for backups: each server's rows, and the storage's snapshot, archive and restore.

import { boxPlan } from '../../../src/design/plan.ts'
import { printQuantity } from '../../../src/design/text/values.ts'
import { counterPart, decodeValue, type Json, type NodePart } from '../../../src/kit/index.ts'
import type { BackupPicture, BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { S } from '../../../src/kit/util/time.ts'
import { agentOn } from '../measure/ledger/disasters.ts'
import { countLostWrites, measureRecovery } from '../measure/ledger/restores.ts'
import { storagePlan } from '../model/backups/plan.ts'
import { MARKER_VALUES, TABLE_KEY } from '../model/backups/replicated.ts'
import { type Backup, isRunning, type Restore } from '../model/backups/storage.ts'
import { positionOf } from '../model/backups/table.ts'
import { PROTOCOLS } from '../model/databases/protocols.ts'
import { isReplicated } from '../model/roles.ts'
import { sampleOf } from '../model/sampling/weight.ts'
import type { NodeView, PictureNode, PictureView } from '../system.ts'
import { describeLost, perServer, pluralizeReal } from './realCounts.ts'

type Storage = PictureNode<'backup'>

export const OFFLINE_LABELS = { dropped: 'table dropped', restoring: 'offline for a restore' }

/** Rounds to a tenth of a second, but never shows a short window as zero. */
export function formatSpan(us: number): string {
  return us > 0 && us < S / 10 ? `${Math.ceil(us / 1000)} ms` : `${Number((us / S).toFixed(1))} s`
}

function formatInterval(us: number): string {
  return us % (60 * S) === 0 ? printQuantity('time', us).replace(/\D/, ' $&') : formatSpan(us)
}

export function describeTable(node: NodeView): Pick<BoxPicture, 'table'> {
  const table = agentOn(node)?.table
  if (table === undefined) return {}
  const { status } = table.marker
  return {
    table: {
      rows: pluralizeReal(node, perServer(node, table.rowCount), 'row'),
      warning: status === 'online' ? null : OFFLINE_LABELS[status],
      ...(status === 'online' && hasLoggedDrop(node) && { statement: 'DROP TABLE' }),
    },
  }
}

function hasLoggedDrop(node: NodeView): boolean {
  if (!isReplicated(node)) return false
  const state = { disk: node.disk, memory: node.memory!.protocol }
  return PROTOCOLS[boxPlan(node).shard!.protocol].latest(state, TABLE_KEY) === MARKER_VALUES.dropped
}

export function drawRows(node: NodeView): NodePart[] {
  const table = agentOn(node)?.table
  return table || boxPlan(node).backupStorage
    ? [counterPart('rows', table && Math.round(perServer(node, table.rowCount)))]
    : []
}

export function labelMarker(value: Json): string {
  return decodeValue(value) === MARKER_VALUES.dropped ? 'drop' : 'load'
}

function summarize(node: Storage) {
  const backups = Object.values(node.disk.backups)
  if (backups.length === 0) return null
  const sum = (count: (backup: Backup) => number) =>
    sampleOf(node) * backups.reduce((total, each) => total + count(each), 0)
  return {
    rows: sum(({ rowCount }) => rowCount),
    archived: sum(({ writes }) => writes.length),
    position: sum(positionOf),
    snapshotUs: Math.min(...backups.map(({ snapshotUs }) => snapshotUs)),
    asOfUs: Math.min(...backups.map(({ asOfUs }) => asOfUs)),
  }
}

export function drawStorage(node: Storage): NodePart[] {
  const stored = summarize(node)
  return [
    counterPart('snapshot at', stored && formatSpan(stored.snapshotUs)),
    counterPart('snapshot rows', stored?.rows),
    counterPart('archived writes', stored?.archived),
    counterPart('log position', stored?.position),
  ]
}

export function describeStorage(view: PictureView, node: Storage): Pick<BoxPicture, 'backup' | 'lines'> {
  const { sources, archiveIntervalUs, snapshotIntervalUs } = storagePlan(node)
  const stored = summarize(node)
  const log = stored
    ? `${pluralizeReal(node, stored.archived, 'write')}, to ${formatSpan(stored.asOfUs)}`
    : 'none yet'
  const backup = {
    source: sources[0]![0]!,
    snapshot: `Snapshot: ${stored ? `${pluralizeReal(node, stored.rows, 'row')} at ${formatSpan(stored.snapshotUs)}` : 'none yet'}`,
    archive: `Log: ${archiveIntervalUs > 0 ? log : 'not archived'}`,
    restore: describeRestore(view, node),
  }
  const isProtected = Object.values(node.disk.backups).some((each) => each.isProtected)
  const status = isProtected
    ? 'paused until a restore'
    : `snapshot every ${formatInterval(snapshotIntervalUs)}`
  return { backup, lines: [node.up ? { text: status } : { text: 'crashed', kind: 'crashed' }] }
}

function describeRestore(view: PictureView, node: Storage): BackupPicture['restore'] {
  const { database } = storagePlan(node)
  const [slowest] = Object.values(node.disk.restores)
    .filter(isRunning)
    .map((restore) => describeProgress(restore, node))
    .sort((a, b) => a.progress - b.progress)
  if (slowest !== undefined) return slowest
  const recovery = measureRecovery(view, database)
  if (recovery === null) return null
  const cost = `RPO ${formatSpan(recovery.rpoUs)}, RTO ${formatSpan(recovery.rtoUs)}`
  return { progress: 1, lines: [cost, describeLost(node, countLostWrites(view, database), 'write')] }
}

function describeProgress({ phase, loadingSinceUs, loadUs, replayUs }: Restore, node: Storage) {
  const elapsedUs = phase === 'starting' ? 0 : node.clock.monotonicUs - loadingSinceUs
  const progress = Math.min(0.99, elapsedUs / Math.max(1, loadUs + replayUs))
  const work = elapsedUs < loadUs ? 'loading the snapshot' : 'replaying the log'
  const activity = phase === 'loading' ? work : `${storagePlan(node).database} must be up`
  return { progress, lines: [`Restoring: ${Math.floor(100 * progress)}%`, activity] }
}
