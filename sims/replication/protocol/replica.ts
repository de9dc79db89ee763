// The replica process: one copy of the data, in primary-backup or chain replication. Start reading here.
// Primary-backup (Alsberg and Day, "A Principle for Resilient Sharing of Distributed Resources", 1976; Budhiraja,
// Marzullo, Schneider and Toueg, "The Primary-Backup Approach", 1993): one replica accepts all writes, appends them to
// its log and sends them to the others. The key choice is how many backups must have a write before it is acknowledged.
// With none, a failover loses the writes that only the primary had. With all, the slowest backup determines latency. A
// chain (van Renesse and Schneider, OSDI 2004) instead forwards each write from head to tail and replies at the tail.
//
// A master, which is not replicated here, chooses the primary, as in both papers and most real systems. It detects
// failures only by missing heartbeats, so it cannot tell a dead replica from a slow, paused or partitioned one. Every
// configuration therefore has an epoch, and the master fences the old epoch before starting a new one: replicas agree
// to reject lower epochs and report their logs. Enough of them must reply to cover every acknowledged write, and the
// leases of the rest must have expired. The master then promotes the most up-to-date replica, which brings the others
// in line with its log before it serves clients. Only then does the new configuration become active. This is Lamport,
// Malkhi and Zhou's "Vertical Paxos and Primary-Backup Replication" (PODC 2009).
//
// A replica that cannot reach the master does not know whether it has been replaced. It can reject requests, or serve
// local reads and accept writes that are reconciled later. This CAP choice is a setting.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import { commit, onApplyTimer } from './apply.ts'
import { onChainProgress } from './chain.ts'
import { leaveFailsafe, onFailsafeTick, onLeaseGrant, onLeaseRequest } from './failsafe.ts'
import { acceptWaitingWritesLocally, handOver, onHandedOver, onHandover } from './isolatedWrites.ts'
import type { ReplicationMessage } from './messages.ts'
import { onBackupProgress, onFallbackTimer } from './primaryBackup.ts'
import { onAppend, onAppended } from './replication.ts'
import { onRequest } from './requests.ts'
import { onVolume, readVolume } from './sharedVolume.ts'
import { onShipTimer } from './shipping.ts'
import {
  type Disk,
  flush,
  freshDisk,
  freshMemory,
  type Memory,
  noteSynced,
  type ReplicaCtx,
  type State,
} from './state.ts'
import { MASTER, noteLeaseExpired, onFence, onTick, onView } from './views.ts'

export const replica: Process<Disk, Memory> = {
  name: 'replica',

  /** Service time applies only to client requests and to Appends that carry entries. Control messages take no time. */
  serviceUs(message, settings) {
    const { queryUs, updateUs, copyUs } = settings
    if (message.type === 'Request') return message.op === 'read' ? queryUs : updateUs
    return message.type === 'Append' && message.entries.length > 0 ? copyUs : 0
  },

  format: freshDisk,

  /** Recovers the log and the persisted commit index. The replica must learn its role from the master again. */
  boot(disk, ctx) {
    const memory = freshMemory(disk.epoch, disk.log.length, ctx.now(), ctx.settings.leaseUs)
    if (disk.hasGranted) memory.grantedUntilUs = ctx.now() + ctx.settings.leaseUs
    if (disk.epoch > 0) ctx.note('restarted', disk.epoch, disk.log.length, disk.committed)
    commit({ disk, memory }, Math.min(disk.committed, disk.log.length), ctx)
    ctx.setTimer('tick', 0)
    return memory
  },

  onMessage(state, from, message, ctx) {
    receive(state, from, message, ctx)
    flush(state, ctx) // Also sync writes that no outgoing message depends on.
  },

  onTimer(state, timer, ctx) {
    if (timer === 'tick') {
      onTick(state, ctx)
      onFailsafeTick(state, ctx)
      readVolume(state, ctx)
      handOver(state, ctx)
    }
    if (timer === 'lease') {
      noteLeaseExpired(state, ctx)
      acceptWaitingWritesLocally(state, ctx)
    }
    if (timer === 'apply') onApplyTimer(state, ctx)
    if (timer === 'ship') onShipTimer(state, ctx)
    if (timer === 'patience') onFallbackTimer(state, ctx)
    flush(state, ctx)
  },

  onOrder(state, order, ctx) {
    const master = ctx.group(MASTER)[0]
    const isForced = order.name === 'forcePromote'
    if ((order.name !== 'promote' && !isForced) || master === undefined)
      return ctx.note('orderUnknown', order.name)
    ctx.note('asksForPromotion', state.disk.epoch)
    ctx.send(master, { type: 'Promote', ...(isForced && { isForced }) })
  },

  /** Recheck commit progress after a local disk sync, which may be the last thing that a write is waiting for. */
  onSynced(state, ctx) {
    noteSynced(state, ctx)
    onBackupProgress(state, ctx)
    onChainProgress(state, ctx)
    flush(state, ctx)
  },
}

function receive(state: State, from: NodeId, message: ReplicationMessage, ctx: ReplicaCtx): void {
  if (message.type === 'Fence' || message.type === 'View') {
    state.memory.masterHeardUs = ctx.now()
    leaveFailsafe(state, ctx)
  }
  switch (message.type) {
    case 'Request':
      return onRequest(state, from, message, ctx)
    case 'Append':
      return onAppend(state, from, message, ctx)
    case 'Appended':
      return onAppended(state, from, message, ctx)
    case 'Fence':
      return onFence(state, message, ctx)
    case 'View':
      return onView(state, message, ctx)
    case 'LeaseRequest':
      return onLeaseRequest(state, from, message, ctx)
    case 'LeaseGrant':
      return onLeaseGrant(state, from, message, ctx)
    case 'Volume':
      return onVolume(state, from, message, ctx)
    case 'Handover':
      return onHandover(state, from, message, ctx)
    case 'HandedOver':
      return onHandedOver(state, from, message, ctx)
    case 'ReadVolume':
    case 'Report':
    case 'Promote':
    case 'Reply':
      return
    default:
      return unreachable(message)
  }
}

function unreachable(value: never): never {
  throw new Error(`unknown message: ${JSON.stringify(value)}`)
}
