// Adapts primary-replica replication to run inside a design's database component.

import {
  decodeValue,
  defaultsOf,
  encodeValue,
  type HostedProtocol,
  type NodeState,
} from '../../src/kit/index.ts'
import { canKeepPrimary, countFenceReplies, fenceRepliesNeeded } from './protocol/failover.ts'
import { enterFailsafe } from './protocol/failsafe.ts'
import { sendTo } from './protocol/hops.ts'
import { epochAt } from './protocol/log.ts'
import { cellOf } from './protocol/machine.ts'
import { master } from './protocol/master.ts'
import type { MasterDisk, MasterMemory } from './protocol/masterState.ts'
import type { Reply, Request } from './protocol/messages.ts'
import { replica } from './protocol/replica.ts'
import { serveVolume } from './protocol/sharedVolume.ts'
import { type Disk, isFirst, type Memory, mayAct, type ReplicaCtx, type State } from './protocol/state.ts'
import { report } from './protocol/views.ts'
import { settings } from './settings.ts'
import { arrival, describe, style } from './view/describe.ts'
import { words } from './view/words.ts'

/**
 * When embedded in a design's database server, the replica has no service time of its own, because that server models
 * it. A new primary reports to the master as soon as a replica replies, instead of at its next heartbeat.
 */
const { serviceUs: _, ...untimed } = replica
const server: typeof replica = {
  ...untimed,
  onMessage(state, from, message, ctx) {
    announceCommits(state, ctx, () => replica.onMessage(state, from, message, ctx))
    if (message.type === 'Appended' && !state.memory.isActive && isFirst(state, ctx.id)) report(state, ctx)
  },
  onRefused: serveVolume,
  onSynced: (state, ctx) => announceCommits(state, ctx, () => replica.onSynced!(state, ctx)),
}

/**
 * Handles an event, then sends any new commit index immediately. Otherwise a write that a synchronous replica has
 * already stored would stay invisible to reads there until the next write or heartbeat.
 */
function announceCommits(state: State, ctx: ReplicaCtx, handleEvent: () => void): void {
  const { acks, reads } = ctx.settings
  if (acks === 'none' || reads !== 'anywhere') return handleEvent()
  const { memory } = state
  const readableAt = (id: string) => Math.min(memory.commitIndex, memory.hops[id]?.match ?? 0)
  const before = ctx.peers.map(readableAt)
  handleEvent()
  ctx.peers.forEach((id, i) => {
    const hop = memory.hops[id]
    if (hop !== undefined && hop.match >= hop.sent && readableAt(id) > before[i]!) sendTo(state, id, ctx)
  })
}

export const hosted: HostedProtocol<Disk, Memory> = {
  id: 'replication',
  server,
  manager: master,
  isFailoverBlocked({ disk: { base }, memory: { change } }: NodeState<MasterDisk, MasterMemory>, nowUs) {
    if (base === null || change === null || nowUs - change.sinceUs < base.leaseUs) return false
    return countFenceReplies(base, change.fenced) < fenceRepliesNeeded(base) && !canKeepPrimary(base, change)
  },
  messageTypes: [
    'Report',
    'Fence',
    'View',
    'Promote',
    'Append',
    'Appended',
    'LeaseRequest',
    'LeaseGrant',
    'ReadVolume',
    'Volume',
  ],
  settings: (roundTripUs) => ({
    ...defaultsOf(settings),
    batchIntervalUs: 4_000,
    sendAfterAckUs: 1_000,
    heartbeatUs: 100_000,
    leaseUs: 300_000 + 2 * roundTripUs,
  }),
  toMessage: ({ session, serial, key, value, payload }, ctx): Request => ({
    type: 'Request',
    clientId: session,
    sequenceNum: serial,
    op: value === null ? 'read' : 'write',
    key,
    value: encodeValue(value, payload),
    level: value === null && ctx.settings.reads === 'anywhere' ? 'eventual' : 'strong',
    seen: 0,
  }),
  toReply: ({ sequenceNum, status, response }: Reply) => ({
    serial: sequenceNum,
    status: status === 'OK' ? 'ok' : 'moved',
    value: decodeValue(response),
  }),
  latest({ disk, memory: { machine } }, key) {
    const unapplied = disk.log.slice(machine.applied).findLast((entry) => entry.key === key)
    return decodeValue((unapplied ?? cellOf(machine, key))?.value ?? 0)
  },
  log: {
    entriesOn: ({ log }) => log,
    termAt: ({ log }, index) => epochAt(log, index),
    truncated: (disk, length) => ({
      ...disk,
      log: disk.log.slice(0, length),
      committed: Math.min(disk.committed, length),
    }),
    applied: ({ machine }) => machine.applied,
    session: ({ machine }, id) => machine.sessions[id],
    leaderTerm: (state, id) => (state.memory.isActive && isFirst(state, id) ? state.disk.epoch : 0),
    canServe: mayAct,
    onTurnedAway: enterFailsafe,
    role: () => 'replica',
  },
  words,
  describe,
  style,
  arrival,
}
