// The master (failover manager) receives replica heartbeats, chooses the members and the primary, and grants leases. It
// is one process with a disk, as in the papers ("we assume a single master that never fails"; a real master is
// replicated). Here the master can crash, so it persists each decision before announcing the decision.
//
// Every change starts a new epoch. The master fences all replicas, waits until enough have replied and the leases of
// the rest have expired, and announces a new configuration. That configuration is pending until its primary reports
// that enough members have caught up. Until then, fence replies are still counted against the old configuration.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import { acksFor } from '../settings.ts'
import type { Ctx, Process, Reason } from '../system.ts'
import { advanceCatchUp, isSteady } from './catchUp.ts'
import {
  type Choice,
  canKeepPrimary,
  countFenceReplies,
  fenceRepliesNeeded,
  nextMembers,
  nextPrimary,
  withSpares,
} from './failover.ts'
import type { Change, MasterDisk, MasterMemory } from './masterState.ts'
import type { Configuration, Report, View } from './messages.ts'
import { lacksStandby, leaseUsOf } from './state.ts'

type State = NodeState<MasterDisk, MasterMemory>
type MasterCtx = Ctx<MasterDisk>

/** Safety factor for clock drift: the master treats a lease as lasting this many times its nominal duration. */
const CLOCK_DRIFT_FACTOR = 1.25
/** The deadline for a pending configuration grows to at most 64 times its initial value. */
const MAX_DOUBLINGS = 6

export const master: Process<MasterDisk, MasterMemory> = {
  name: 'master',

  format: (isRecovering) => ({ epoch: 0, base: null, pending: null, ...(isRecovering && { isRecovering }) }),

  /**
   * Leases are not persisted, so after a restart the master assumes that it has just granted a lease to every replica.
   */
  boot(disk, ctx) {
    const nowUs = ctx.now()
    const replicas = ctx.group('replica')
    const leaseUs = (id: NodeId) =>
      Math.max(...[disk.base, disk.pending].map((each) => (each ? leaseUsOf(each, id, ctx) : 0)))
    if (disk.epoch > 0) ctx.note('masterRestarted', disk.epoch)
    ctx.setTimer('tick', 0)
    return {
      change: null,
      heardUs: Object.fromEntries(replicas.map((id) => [id, nowUs])),
      leaseUntilUs: Object.fromEntries(replicas.map((id) => [id, nowUs + withDriftMargin(leaseUs(id))])),
      reports: {},
      catchUps: {},
      pendingSinceUs: nowUs,
      readyTimeouts: 0,
      timedOutSize: 0,
      unreachable: [],
      wanted: null,
    }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'Report') onReport(state, from, message, ctx)
    if (message.type === 'Promote') onPromote(state, from, message.isForced === true, ctx)
    ctx.sync()
  },

  onTimer(state, timer, ctx) {
    if (timer === 'tick') onTick(state, ctx)
    if (timer === 'decide') decide(state, ctx)
    ctx.sync()
  },
}

export function withDriftMargin(us: number): number {
  return Math.ceil(us * CLOCK_DRIFT_FACTOR)
}

export function currentOf({ base, pending }: MasterDisk): Configuration | null {
  return pending ?? base
}

/**
 * Returns the configuration whose members count toward the quorum of Fence acknowledgements. Until the first
 * configuration is active, all replicas count as members.
 */
function baseOf({ base }: MasterDisk, ctx: MasterCtx): Configuration {
  if (base !== null) return base
  const members = ctx.group('replica')
  return { epoch: 0, members, shape: 'star', acks: members.length - 1, leaseUs: ctx.settings.leaseUs }
}

// Monitoring.

function onTick(state: State, ctx: MasterCtx): void {
  ctx.setTimer('tick', ctx.settings.heartbeatUs)
  if (state.memory.change !== null) {
    fenceOthers(state, ctx)
    decide(state, ctx)
    return
  }
  const current = currentOf(state.disk)
  if (current === null) return beginChange(state, state.disk.isRecovering ? 'recovering' : 'first', ctx)
  watch(state, current, ctx)
}

/** Starts a configuration change if one is needed. */
function watch(state: State, current: Configuration, ctx: MasterCtx): void {
  const { disk } = state
  if (current.epoch < disk.epoch) return beginChange(state, 'interrupted', ctx)
  const silent = current.members.filter((id) => isSilent(state, id, current, ctx))
  const isPrimarySilent = silent.includes(current.members[0]!)
  if (isPrimarySilent) return beginChange(state, 'primarySilent', ctx, { about: current.members[0]! })
  if (silent.length > 0 && canDoWithout(state, silent, ctx))
    return beginChange(state, 'memberSilent', ctx, { about: silent[0]! })
  if (disk.pending !== null) return watchPending(state, disk.pending, ctx)
  if (isOutdated(current, ctx)) return beginChange(state, 'settings', ctx)
  const joining = caughtUpSpares(state, current, ctx)
  if (joining.length > 0) beginChange(state, 'joins', ctx, { joining, about: joining[0]! })
}

/**
 * Starts a new epoch if the pending configuration misses its deadline. The deadline grows exponentially: each new epoch
 * must verify the replicas' logs again, so a long chain or a slow disk might never meet a fixed deadline.
 */
function watchPending(state: State, pending: Configuration, ctx: MasterCtx): void {
  const { memory } = state
  const timeoutUs =
    2 * withDriftMargin(pending.leaseUs) * (1 << Math.min(memory.readyTimeouts, MAX_DOUBLINGS))
  if (ctx.now() - memory.pendingSinceUs <= timeoutUs) return
  memory.readyTimeouts++
  memory.timedOutSize = Math.max(memory.timedOutSize, pending.members.length)
  beginChange(state, 'neverReady', ctx, { about: pending.members[0]!, leaving: [...memory.unreachable] })
}

/**
 * Resets the backoff of the deadline for a new group to become ready, but only if this group is at least as large as
 * the one that timed out. If adding a replica times out, the master rolls back to the smaller group and retries, and
 * the retry still needs the longer deadline.
 */
function resetBackoff({ memory }: State, ready: Configuration): void {
  memory.unreachable = []
  if (ready.members.length < memory.timedOutSize) return
  memory.readyTimeouts = 0
  memory.timedOutSize = 0
}

function isSilent({ memory }: State, id: NodeId, current: Configuration, ctx: MasterCtx): boolean {
  return ctx.now() - (memory.heardUs[id] ?? 0) > withDriftMargin(leaseUsOf(current, id, ctx))
}

/**
 * Whether the group can be reconfigured without the unresponsive members. Fencing without a quorum of reachable members
 * would halt a primary that can still commit writes.
 */
function canDoWithout(state: State, silent: readonly NodeId[], ctx: MasterCtx): boolean {
  const base = baseOf(state.disk, ctx)
  const left = base.members.filter((id) => !silent.includes(id)).length
  return left >= fenceRepliesNeeded(base) && (base.shape === 'chain' || left > acksOf(left, ctx))
}

function acksOf(members: number, ctx: MasterCtx): number {
  return acksFor(ctx.settings, members, ctx.group('replica').length)
}

/** Whether the settings have changed in a way that needs a new configuration. */
function isOutdated({ shape, acks, leaseUs, members }: Configuration, ctx: MasterCtx): boolean {
  const { settings } = ctx
  return shape !== shapeOf(ctx) || acks !== acksOf(members.length, ctx) || leaseUs !== settings.leaseUs
}

function shapeOf(ctx: MasterCtx): Configuration['shape'] {
  return ctx.settings.protocol === 'chain' ? 'chain' : 'star'
}

/** The live non-members that have caught up in this epoch, judging by the log length that the primary reported. */
function caughtUpSpares(state: State, current: Configuration, ctx: MasterCtx): readonly NodeId[] {
  const { members, epoch } = current
  const { reports, catchUps } = state.memory
  const maxLagUs = ctx.settings.shipDelayUs + 2 * ctx.settings.heartbeatUs
  const length = reports[members[0]!]?.length ?? 0
  return sparesOf(members, ctx).filter((id) => {
    if (isSilent(state, id, current, ctx)) return false
    const report = reports[id]
    if (report?.epoch !== epoch) return false
    catchUps[id] = advanceCatchUp(catchUps[id], { epoch, length, atUs: ctx.now() }, report.matched, maxLagUs)
    return report.matched >= length || isSteady(catchUps[id])
  })
}

function sparesOf(members: readonly NodeId[], ctx: MasterCtx): readonly NodeId[] {
  return ctx.group('replica').filter((id) => !members.includes(id))
}

function onReport(state: State, from: NodeId, m: Report, ctx: MasterCtx): void {
  const { disk, memory } = state
  if (revealsLostEpoch(state, from, m)) recoverAbove(state, m.epoch, ctx)
  else if (revealsLostPrimary(disk, from, m)) recoverAbove(state, disk.epoch, ctx)
  memory.heardUs[from] = ctx.now()
  memory.reports[from] = { epoch: m.epoch, length: m.length, matched: m.matched }
  if (memory.change !== null) return onFenceReply(state, from, m, ctx)
  const current = currentOf(disk)
  if (current === null) return
  const isFirst = from === current.members[0] && m.epoch === current.epoch
  if (disk.pending !== null && isFirst && m.isReady) activateConfiguration(state, disk.pending, ctx)
  if (m.epoch === current.epoch && m.cannotLead)
    return beginChange(state, m.$meta?.isWiped ? 'wiped' : 'restarted', ctx, { about: from })
  const missing = m.missing.split(' ')
  // A production primary keeps serving reads while its writes wait for the last replica.
  const keepsWaiting = ctx.settings.primaryLeaseUs !== undefined && !canDoWithout(state, missing, ctx)
  if (m.missing !== '' && m.epoch === current.epoch && !keepsWaiting) {
    if (disk.pending === null) return removeUnreachable(state, from, missing, ctx)
    if (memory.readyTimeouts > 0) memory.unreachable = [...new Set([...memory.unreachable, ...missing])]
  }
  memory.leaseUntilUs[from] = ctx.now() + withDriftMargin(leaseUsOf(current, from, ctx))
  ctx.send(from, viewFor(state, current, m.sentUs, ctx))
}

/**
 * Whether the report carries an epoch that the master may have used before its disk lost data. No epoch may be used
 * twice.
 */
function revealsLostEpoch({ disk, memory }: State, from: NodeId, m: Report): boolean {
  if (m.epoch !== disk.epoch) return m.epoch > disk.epoch
  if (!disk.isRecovering || memory.change === null) return false
  return memory.reports[from] === undefined || (m.$meta?.verifiedEpoch ?? m.epoch) >= m.epoch
}

/** Whether a primary without a standby lost its disk. Former members still have every acknowledged write. */
function revealsLostPrimary({ base }: MasterDisk, from: NodeId, m: Report): boolean {
  return m.$meta?.isWiped === true && base?.members[0] === from && lacksStandby(base)
}

function recoverAbove(state: State, epoch: number, ctx: MasterCtx): void {
  ctx.write('isRecovering', true)
  ctx.write('base', null)
  ctx.write('pending', null)
  ctx.write('epoch', epoch)
  beginChange(state, 'recovering', ctx)
}

/** Starts removing members that the master can reach but the reporting replica cannot. */
function removeUnreachable(state: State, from: NodeId, leaving: readonly NodeId[], ctx: MasterCtx): void {
  ctx.note('unreachable', from, leaving.join(' '))
  beginChange(state, 'unreachable', ctx, { leaving, about: leaving[0]! })
}

function viewFor(state: State, current: Configuration, sentUs: number, ctx: MasterCtx): View {
  const isActive = state.disk.pending === null
  const spares = sparesOf(current.members, ctx).filter((id) => !isSilent(state, id, current, ctx))
  // Every heartbeat gets a view, and a spread in the middle of a literal is several times slower.
  return Object.assign({ type: 'View' } as const, current, { isActive, spares, sentUs })
}

function activateConfiguration(state: State, pending: Configuration, ctx: MasterCtx): void {
  ctx.write('base', pending)
  if (state.disk.isRecovering) ctx.write('isRecovering', false)
  ctx.write('pending', null)
  ctx.sync()
  resetBackoff(state, pending)
  ctx.note('counts', pending.epoch, pending.members.join(' '))
  announce(state, pending, ctx)
}

function announce(state: State, current: Configuration, ctx: MasterCtx): void {
  for (const id of ctx.group('replica')) ctx.send(id, viewFor(state, current, -1, ctx))
}

// Reconfiguration.

interface ChangeDetails {
  readonly joining?: readonly NodeId[]
  readonly leaving?: readonly NodeId[]
  /** The replica that triggered the change. */
  readonly about?: NodeId
}

function beginChange(state: State, why: Reason, ctx: MasterCtx, occasion: ChangeDetails = {}): void {
  const { disk, memory } = state
  const { joining = [], leaving = [], about = '' } = occasion
  ctx.write('epoch', disk.epoch + 1)
  ctx.sync()
  const { semiSyncTimeoutUs, strictSync } = ctx.settings
  const fallback = (semiSyncTimeoutUs > 0 || strictSync) && ({ mayFallBack: true } as const)
  memory.change = { why, sinceUs: ctx.now(), fenced: {}, joining, leaving, ...fallback }
  ctx.note('fences', disk.epoch, why, about, ctx.now() - (memory.heardUs[about] ?? ctx.now()))
  fenceOthers(state, ctx)
}

function fenceOthers({ disk, memory }: State, ctx: MasterCtx): void {
  for (const id of ctx.group('replica'))
    if (memory.change?.fenced[id] === undefined) ctx.send(id, { type: 'Fence', epoch: disk.epoch })
}

/**
 * Records a replica's report as its acknowledgement of the current epoch's Fence message. A replica that reports an
 * older epoch is sent another Fence at the next tick.
 */
function onFenceReply(state: State, from: NodeId, m: Report, ctx: MasterCtx): void {
  const { change } = state.memory
  if (change === null || m.epoch !== state.disk.epoch) return
  if (!admitFromVolume(state, from, m, ctx) && change.fenced[from] !== undefined) return
  change.fenced[from] = { length: m.length, lastEpoch: m.lastEpoch, ...m.$meta }
  if (m.$meta?.grantedUs) awaitGrant(state, m.$meta.grantedUs, ctx)
  ctx.note('promised', from, m.epoch, m.length)
  decide(state, ctx)
}

/** A spare that has read the crashed primary's log has every acknowledged write, so it counts as a member again. */
function admitFromVolume({ disk: { base } }: State, from: NodeId, m: Report, ctx: MasterCtx): boolean {
  if (base === null || m.$meta?.volumeEpochs?.[base.members[0]!] !== m.epoch || base.members.includes(from))
    return false
  ctx.write('base', { ...base, members: [...base.members, from], acks: base.acks + 1 })
  return true
}

function awaitGrant({ memory: { leaseUntilUs } }: State, grantedUs: number, ctx: MasterCtx): void {
  for (const id of ctx.group('replica'))
    leaseUntilUs[id] = Math.max(leaseUntilUs[id]!, ctx.now() + withDriftMargin(grantedUs))
}

function onPromote(state: State, from: NodeId, isForced: boolean, ctx: MasterCtx): void {
  const { memory, disk } = state
  memory.wanted = from
  if (isForcing(state)) memory.forcedEpoch = -1
  ctx.note('wanted', from)
  const isChanging = memory.change !== null
  if (!isChanging && currentOf(disk)?.members[0] === from) return
  if (!isChanging) beginChange(state, 'byHand', ctx, { about: from })
  if (isForced) memory.forcedEpoch = disk.epoch
  if (isChanging) decide(state, ctx)
}

/**
 * Whether the current change is a forced promotion. A forced promotion needs only the chosen replica's reply to the
 * fence, so it can lose acknowledged writes. The master still waits for the old leases to expire, so there are never
 * two primaries.
 */
function isForcing({ disk, memory }: State): boolean {
  return memory.change !== null && memory.forcedEpoch === disk.epoch
}

/**
 * Announces the next configuration if it can be chosen now. Otherwise records a note of what the master is waiting for.
 */
function decide(state: State, ctx: MasterCtx): void {
  const { disk, memory } = state
  const { change } = memory
  if (change === null) return
  const { settings } = ctx
  const base = baseOf(disk, ctx)
  const obstacle = obstacleTo(state, base, change, ctx)
  if (obstacle !== null) return ctx.note('waits', obstacle, Object.keys(change.fenced).length)
  const rule = disk.isRecovering ? 'caughtUp' : settings.failover
  const keepsPrimary = settings.keepsRestartedPrimary === true && !disk.isRecovering
  const choice = { rule, wanted: memory.wanted, keepsPrimary, leftOut: brokenRule(ctx) }
  const primary = isForcing(state) ? memory.wanted : nextPrimary(base, change.fenced, choice)
  if (primary === null) return ctx.note('waits', 'hand', 0)
  const { fenced, joining, leaving } = change
  const isEnough = (members: readonly NodeId[]) => members.length > acksOf(members.length, ctx)
  const wished = nextMembers(base, primary, fenced, joining, leaving)
  const staying = isEnough(wished) ? wished : nextMembers(base, primary, fenced, joining, [])
  const members = withSpares(staying, fenced, acksOf(staying.length, ctx) + 1, disk.epoch)
  const acks = acksOf(members.length, ctx)
  if (!isEnough(members) && !settings.strictSync) return ctx.note('waits', 'backups', members.length)
  appoint(state, { members, acks, shape: shapeOf(ctx), epoch: disk.epoch, leaseUs: settings.leaseUs }, ctx)
}

function brokenRule({ broken }: MasterCtx): Choice['leftOut'] {
  if (broken.promotesTooFew === true) return 'enough'
  return broken.promotesLaggard === true ? 'most' : null
}

function appoint(state: State, next: Configuration, ctx: MasterCtx): void {
  const { memory, disk } = state
  const before = currentOf(disk)?.members[0] ?? ''
  const pending = Object.freeze({ ...next, members: Object.freeze([...next.members]) })
  ctx.write('pending', pending)
  ctx.sync()
  memory.change = null
  memory.wanted = null
  memory.pendingSinceUs = ctx.now()
  const chosen = pending.members[0]!
  ctx.note(chosen === before ? 'keeps' : 'promotes', chosen, pending.epoch, pending.members.join(' '), before)
  announce(state, pending, ctx)
}

/**
 * How long the master waits for more fencing replies than the required minimum, measured from the start of the
 * configuration change.
 */
const GATHER_US = 100_000

/** The reason why the next configuration cannot be chosen yet, or null if it can. */
function obstacleTo(state: State, base: Configuration, change: Change, ctx: MasterCtx): Reason | null {
  const { failover } = ctx.settings
  const answered = countFenceReplies(base, change.fenced)
  const isHasty = failover === 'fastest' || ctx.broken.promotesTooFew === true
  const isAwaited = (id: NodeId) => change.fenced[id] === undefined && !isSilent(state, id, base, ctx)
  const keepsPrimary = canKeepPrimary(base, change) && !base.members.some(isAwaited)
  const isShort =
    (state.disk.isRecovering && answered < base.members.length) ||
    (answered < (isHasty ? 1 : fenceRepliesNeeded(base)) && !keepsPrimary)
  if (isForcing(state) ? change.fenced[state.memory.wanted!] === undefined : isShort) return 'answers'
  const leaseUs = leaseLeftUs(state, change, ctx)
  if (leaseUs > 0) {
    ctx.setTimer('decide', leaseUs)
    return 'lease'
  }
  const isGathering = !isHasty && ctx.now() - change.sinceUs < GATHER_US + 2 * ctx.farthestUs
  return isGathering && base.members.some(isAwaited) ? 'more' : null
}

/** The time until the leases of all unfenced replicas have expired. */
function leaseLeftUs({ memory }: State, change: Change, ctx: MasterCtx): number {
  if (ctx.broken.noFencing === true) return 0
  const others = ctx.group('replica').filter((id) => change.fenced[id] === undefined)
  return Math.max(0, ...others.map((id) => (memory.leaseUntilUs[id] ?? 0) - ctx.now() + 1))
}
