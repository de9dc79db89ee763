// The backup storage of one database. For each shard it keeps the latest snapshot and the log archived since, and it
// runs restores. It asks every server of a shard, and the leader answers.

import { MS, type NodeState } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Ctx, Process } from '../../system.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { crowdWeightOf, sampleOf } from '../sampling/weight.ts'
import { balancer, type ServiceMemory } from '../servers/service.ts'
import type { BackupMessage, BackupUpload } from './messages.ts'
import { storagePlan } from './plan.ts'
import {
  countRows,
  type Marker,
  positionOf,
  type RowWrite,
  replay,
  type Snapshot,
  writeIdAt,
} from './table.ts'

export interface Backup {
  readonly base: Snapshot
  readonly rowCount: number
  readonly snapshotUs: number
  readonly writes: readonly RowWrite[]
  /** The recovery point: the backup has every write that the shard had committed by this time. */
  readonly asOfUs: number
  readonly term: number
  /** Replies to requests from before this time are out of date. */
  readonly askedUs: number
  /** Set if the shard has lost its data. Its uploads would overwrite the only good copy, so they are refused. */
  readonly isProtected: boolean
}

export interface Restore {
  /** The step that takes the table offline. The next step brings it back. */
  readonly step: number
  readonly phase: 'starting' | 'loading' | 'committing' | 'done'
  readonly loadingSinceUs: number
  readonly loadUs: number
  readonly replayUs: number
}

/** Both records are keyed by the shard's first server. */
export interface StorageDisk {
  readonly backups: Readonly<Record<string, Backup>>
  readonly restores: Readonly<Record<string, Restore>>
}

export interface StorageMemory extends ServiceMemory {
  /** The shards whose scheduled snapshot has not arrived yet. */
  awaited: string[]
}

type State = NodeState<StorageDisk, StorageMemory>
type StorageCtx = Ctx<StorageDisk>

const RETRY_US = 250 * MS

const listShards = (ctx: Pick<StorageCtx, 'plan'>) => storagePlan(ctx).sources.map(([first]) => first!)

export const backupStorage: Process<StorageDisk, StorageMemory> = {
  name: 'backup',

  format: () => ({ backups: {}, restores: {} }),

  boot(disk, ctx) {
    schedule('snapshot', ctx)
    schedule('archive', ctx)
    ctx.setTimer('backupRetry', 0)
    const awaited = listShards(ctx).filter((shard) => disk.backups[shard] === undefined)
    return { awaited, ...balancer.boot({}, ctx as unknown as LoadCtx) }
  },

  onMessage(state, from, message, ctx) {
    const shard = storagePlan(ctx).sources.find((servers) => servers.includes(from))![0]!
    if (message.type === 'BackupUpload') onUpload(state, shard, message, ctx)
    else if (message.type === 'RestoreStatus') onStatus(state, shard, message.step, ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer === 'snapshot' || timer === 'archive') schedule(timer, ctx)
    if (timer === 'snapshot') state.memory.awaited = listShards(ctx)
    if (timer !== 'archive') return advance(state, ctx)
    for (const shard of listShards(ctx)) requestUpload(state.disk, shard, false, ctx)
  },

  onOrder(state, { name }, ctx) {
    if (name !== 'restore') return
    const obstacle = findRestoreObstacle(state.disk, ctx)
    if (obstacle !== null) return ctx.note('ignoresRestore', obstacle)
    startRestore(state.disk, ctx)
    advance(state, ctx)
  },

  onPlan(_, ctx) {
    schedule('snapshot', ctx)
    schedule('archive', ctx)
  },
}

/** Backups run at multiples of their interval, like cron jobs, so a restart does not shift them. */
function schedule(timer: 'snapshot' | 'archive', ctx: StorageCtx): void {
  const intervalUs = storagePlan(ctx)[`${timer}IntervalUs`]
  if (intervalUs > 0) ctx.setTimer(timer, intervalUs - (ctx.now() % intervalUs))
  else ctx.clearTimer(timer)
}

export function isRunning(restore: Restore | undefined): restore is Restore {
  return restore !== undefined && restore.phase !== 'done'
}

export function findRestoreObstacle(disk: StorageDisk, node: Pick<StorageCtx, 'plan'>) {
  if (Object.values(disk.restores).some(isRunning)) return 'restoring'
  return listShards(node).every((shard) => shard in disk.backups) ? null : 'noSnapshot'
}

function sendToShard(shard: string, message: BackupMessage, ctx: StorageCtx): void {
  for (const server of storagePlan(ctx).sources.find(([first]) => first === shard)!) ctx.send(server, message)
}

/** Sends whatever is due or still unanswered, and sets the timer for the next attempt. */
function advance({ disk, memory }: State, ctx: StorageCtx): void {
  for (const shard of memory.awaited) requestUpload(disk, shard, true, ctx)
  const delaysUs = listShards(ctx)
    .filter((shard) => isRunning(disk.restores[shard]))
    .map((shard) => advanceRestore(disk, shard, ctx))
  if (memory.awaited.length + delaysUs.length > 0)
    ctx.setTimer('backupRetry', Math.min(RETRY_US, ...delaysUs))
}

// Taking backups.

function requestUpload(disk: StorageDisk, shard: string, wantsSnapshot: boolean, ctx: StorageCtx): void {
  const backup = disk.backups[shard]
  if (isRunning(disk.restores[shard]) || (backup === undefined && !wantsSnapshot)) return
  const position = backup ? positionOf(backup) : 0
  const lastId = backup ? writeIdAt(backup, position) : 0
  sendToShard(shard, { type: 'BackupRequest', askedUs: ctx.now(), wantsSnapshot, position, lastId }, ctx)
}

function onUpload({ disk, memory }: State, shard: string, upload: BackupUpload, ctx: StorageCtx): void {
  const { askedUs, asOfUs, term, position, $meta: data } = upload
  const old = disk.backups[shard]
  if (isRunning(disk.restores[shard]) || askedUs < (old?.askedUs ?? 0)) return
  const stamp = { askedUs, asOfUs, term, isProtected: false }
  if ('writes' in data) {
    const writes = old && extendArchive(old, position, data)
    if (!writes || term < old.term) return
    saveBackup(shard, { ...old, ...stamp, writes }, ctx)
    return ctx.note('archives', position)
  }
  const base = data.snapshot
  const isReset = old !== undefined && positionOf(old) > 0 && base.writeIds[0] !== writeIdAt(old, 1)
  if (!isReset && old !== undefined && term < old.term && position <= positionOf(old)) return
  memory.awaited = memory.awaited.filter((each) => each !== shard)
  if (isReset) {
    saveBackup(shard, { ...old, isProtected: true }, ctx)
    return ctx.note('keepsBackup')
  }
  const rowCount = countRows(base)
  saveBackup(shard, { base, rowCount, snapshotUs: asOfUs, writes: [], ...stamp }, ctx)
  ctx.note('snapshots', Math.round(rowCount * crowdWeightOf(ctx, null)), position)
}

/** Returns the archive with the segment's new writes, or null if the segment does not continue it. Segments can overlap. */
function extendArchive(
  backup: Backup,
  end: number,
  { afterId, writes }: Extract<BackupUpload['$meta'], { afterId: number }>,
): readonly RowWrite[] | null {
  const overlap = positionOf(backup) - (end - writes.length)
  const jointId = overlap === 0 ? afterId : writes[overlap - 1]?.id
  return jointId === writeIdAt(backup, positionOf(backup))
    ? backup.writes.concat(writes.slice(overlap))
    : null
}

function saveBackup(shard: string, backup: Backup, ctx: StorageCtx): void {
  ctx.put('backups', shard, Object.freeze(backup))
  ctx.sync()
}

// Restoring. Shards restore in parallel.

function startRestore({ backups }: StorageDisk, ctx: StorageCtx): void {
  const { restoreRate, replayRate } = storagePlan(ctx)
  const totals = { rows: 0, writes: 0 }
  const weight = crowdWeightOf(ctx, null)
  for (const [shard, { rowCount, writes }] of Object.entries(backups)) {
    const loadUs = Math.ceil((weight * rowCount * S) / restoreRate)
    const replayUs = Math.ceil((weight * writes.length * S) / replayRate)
    saveRestore(shard, { step: 2 * ctx.now(), phase: 'starting', loadingSinceUs: 0, loadUs, replayUs }, ctx)
    totals.rows += rowCount
    totals.writes += writes.length
  }
  ctx.note('restoreStarts', totals.rows * sampleOf(ctx), totals.writes * sampleOf(ctx))
}

/** Returns the time until the restore needs attention again. */
function advanceRestore(disk: StorageDisk, shard: string, ctx: StorageCtx): number {
  const [restore, backup] = [disk.restores[shard]!, disk.backups[shard]!]
  const { phase, step, loadingSinceUs, loadUs, replayUs } = restore
  if (phase === 'loading') {
    const leftUs = loadingSinceUs + loadUs + replayUs - ctx.now()
    if (leftUs > 0) return leftUs
    saveRestore(shard, { ...restore, phase: 'committing' }, ctx)
  }
  const marker: Marker =
    phase === 'starting'
      ? { status: 'restoring', step }
      : { status: 'online', step: step + 1, contents: replay(backup), asOfUs: backup.asOfUs }
  sendToShard(shard, { type: 'RestoreStep', step: marker.step, $meta: marker }, ctx)
  return RETRY_US
}

function onStatus({ disk, memory }: State, shard: string, step: number, ctx: StorageCtx): void {
  const restore = disk.restores[shard]
  if (step === restore?.step && (restore.phase === 'starting' || restore.phase === 'done')) {
    // If the restore was done, a failover has lost its last step.
    const next =
      restore.phase === 'done'
        ? { phase: 'committing' as const }
        : { phase: 'loading' as const, loadingSinceUs: ctx.now() }
    saveRestore(shard, { ...restore, ...next }, ctx)
    ctx.setTimer('backupRetry', 0)
  } else if (isRunning(restore) && step === restore.step + 1) {
    saveRestore(shard, { ...restore, phase: 'done' }, ctx)
    saveBackup(shard, { ...disk.backups[shard]!, term: 0, askedUs: ctx.now(), isProtected: false }, ctx)
    memory.awaited = memory.awaited.filter((each) => each !== shard)
    if (!Object.values(disk.restores).some(isRunning)) ctx.note('restoreEnds')
  }
}

function saveRestore(shard: string, restore: Restore, ctx: StorageCtx): void {
  ctx.put('restores', shard, Object.freeze(restore))
  ctx.sync()
}
