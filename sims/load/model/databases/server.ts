// A node of a replicated database. To callers it is an ordinary server, with a queue, workers and a service time.
// Internally it runs the unmodified process of a replication protocol, which owns the disk.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { AnyProcess, Ctx, NodeState } from '../../../../src/kit/index.ts'
import type { DatabaseName, Process } from '../../system.ts'
import { dropTable, isForAgent, onAgentMessage } from '../backups/agent.ts'
import { createReplicaAgent, followLog, logMarker, type ReplicaAgent } from '../backups/replicated.ts'
import { advanceJob } from '../calls/call.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import type { Capture } from '../changes/feed.ts'
import { publishChanges } from '../changes/replicated.ts'
import {
  answerProbe,
  type Leadership,
  noLeadership,
  redirectCaller,
  setTerm,
} from '../election/leadership.ts'
import { type DataReceipt, noReceipts, type Proposal, type Receipts } from '../requests/receipts.ts'
import { defineService, type ServiceMemory } from '../servers/service.ts'
import { fail, type Host, needsLeader, type Operation, onReply, startOperation } from './operations.ts'
import { type PersistingMemory, withPersistInterval } from './persistence.ts'
import { isProtocolMessage, PROTOCOLS, type Protocol, prefixed } from './protocols.ts'
import { Scope } from './scope.ts'

export interface DatabaseMemory extends ServiceMemory, Leadership, PersistingMemory {
  protocol: unknown
  /** Requests whose service time ended in this event. */
  processed: number[]
  /** Operations that are waiting for the protocol's reply. */
  operations: Operation[]
  serial: number
  clock: number
  capture: Capture | null
  backup?: ReplicaAgent
  receipts: Receipts<DataReceipt | Proposal>
}

type State = NodeState<Versions, DatabaseMemory>

function host(
  name: DatabaseName,
  protocol: Protocol,
  process: AnyProcess,
): Process<Versions, DatabaseMemory> {
  const done = (memory: DatabaseMemory, at: number): void => void memory.processed.push(at)
  const base = defineService<DatabaseMemory>(
    name,
    { begin: (memory, at, ctx) => advanceJob(memory, at, ctx, done), done },
    (disk, ctx) => ({
      protocol: process.boot(disk, new Scope(ctx as Ctx)),
      ...noLeadership(),
      processed: [],
      operations: [],
      serial: 0,
      clock: 0,
      capture: null,
      receipts: noReceipts(),
    }),
  )
  const timerPrefix = prefixed(protocol, '')
  const finish = (event: Host, isChangeTick = false): void => {
    if (process === protocol.server) afterEvent(event)
    if (!boxPlan(event.ctx).capturesChanges) return
    publishChanges(event, isChangeTick)
    // Saving a position is a write, which can make the protocol answer other requests.
    if (isChangeTick) afterEvent(event)
  }
  return {
    name,
    format: process.format,
    boot: base.boot,
    hasRemoteDisk: base.hasRemoteDisk!,
    onRefused: (from, m, ctx, disk) => process.onRefused?.(from, m, new Scope(ctx as Ctx), disk),

    onMessage(state, from, m, ctx) {
      const event = enter(state, ctx)
      if (isProtocolMessage(m.type)) process.onMessage(event.state, from, m, event.scope)
      else {
        updateTerm(event)
        if (m.type === 'Probe') answerProbe(state.memory, from, ctx)
        else if (isForAgent(m)) onAgentMessage(agentOf(event), m, (marker) => logMarker(event, marker), ctx)
        else if (m.type === 'Ask' && state.memory.term === 0 && needsLeader({ about: m }, event.scope)) {
          redirectCaller(state.memory, from, m, ctx)
          protocol.log!.onTurnedAway?.(event.state, event.scope)
        } else base.onMessage(state, from, m, ctx)
      }
      finish(event)
    },

    onTimer(state, timer, ctx) {
      const event = enter(state, ctx)
      if (timer.startsWith(timerPrefix))
        process.onTimer(event.state, timer.slice(timerPrefix.length), event.scope)
      else if (timer !== 'changes') base.onTimer(state, timer, ctx)
      finish(event, timer === 'changes')
    },

    onOrder(state, order, ctx) {
      const event = enter(state, ctx)
      if (order.name === 'dropTable') dropTable(agentOf(event), (marker) => logMarker(event, marker), ctx)
      else process.onOrder?.(event.state, order, event.scope)
      finish(event)
    },

    onSynced(state, ctx) {
      const event = enter(state, ctx)
      process.onSynced?.(event.state, event.scope)
      finish(event)
    },

    onPlan(state, ctx) {
      base.onPlan!(state, ctx)
      finish(enter(state, ctx))
    },
  }
}

function enter({ disk, memory }: State, ctx: LoadCtx): Host {
  return { memory, state: { disk, memory: memory.protocol }, scope: new Scope(ctx as Ctx), ctx }
}

function agentOf(event: Host): ReplicaAgent {
  event.memory.backup ??= createReplicaAgent()
  updateTerm(event)
  followLog(event)
  return event.memory.backup
}

function updateTerm({ memory, state, scope, ctx }: Host): void {
  const { log } = scope.protocol
  const term = log?.leaderTerm(state, ctx.id) ?? 0
  const before = memory.term
  setTerm(memory, term > 0 && log!.canServe?.(state, scope as never) !== false ? term : 0, ctx)
  if (memory.term !== before) memory.capture = null
}

/**
 * Handles the protocol's replies and starts new operations. A deposed leader may never reply, so its pending operations
 * fail with `moved`, which sends callers to the new leader.
 */
function afterEvent(event: Host): void {
  const { memory, scope } = event
  updateTerm(event)
  followLog(event)
  while (scope.replies.length > 0 || memory.processed.length > 0) {
    const reply = scope.replies.shift()
    if (reply === undefined) startOperation(event, memory.processed.shift()!)
    else onReply(event, reply.session, scope.protocol.toReply(reply.message))
  }
  if (memory.term > 0 || scope.protocol.log === undefined) return
  for (const { job } of memory.operations.splice(0)) fail(event, job, 'moved')
}

const { replication, raft, quorum } = PROTOCOLS

export const databaseProcesses = {
  replica: withPersistInterval(host('replica', replication, replication.server), {
    save: (disk) => replication.log!.entriesOn(disk).length,
    rollBack: replication.log!.truncated!,
  }),
  failoverManager: host('failoverManager', replication, replication.manager!),
  raftNode: host('raftNode', raft, raft.server),
  quorumNode: host('quorumNode', quorum, quorum.server),
}

export const DATABASE_PROCESSES = Object.keys(databaseProcesses) as DatabaseName[]
