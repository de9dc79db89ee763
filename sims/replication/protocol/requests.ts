// Client request handling on a replica: accept a write, serve a read, redirect or reject.

import type { NodeId } from '../../../src/kit/index.ts'
import { acknowledgeWrite, localValueOf, replyForGroup, replyFromLocalState } from './apply.ts'
import { acceptIsolatedWrite } from './isolatedWrites.ts'
import { cellOf, displayValue, isExecuted } from './machine.ts'
import type { Request } from './messages.ts'
import { startFallbackTimer } from './primaryBackup.ts'
import { shipNew } from './shipping.ts'
import {
  configurationOf,
  isCutOff,
  isFirst,
  isReader,
  mayAct,
  type ReplicaCtx,
  readerOf,
  type State,
} from './state.ts'

export function onRequest(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  if (m.op === 'read') return onRead(state, from, m, ctx)
  if (isFirst(state, ctx.id) && mayAct(state, ctx)) return takeWrite(state, from, m, ctx)
  if (m.level === 'available' && isCutOff(state, ctx) && (m.op === 'write' || m.op === 'append'))
    return acceptIsolatedWrite(state, from, { ...m, op: m.op }, ctx)
  redirectOrReject(state, from, m, ctx)
}

/** On the primary or head: appends the write to the log and replicates it. */
function takeWrite(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  const { disk, memory } = state
  const { op, key, value, clientId, sequenceNum, level } = m
  if (op === 'read' || (ctx.broken.noDedup !== true && handleDuplicate(state, from, m, ctx))) return
  const isAlone = memory.waiting.length === 0
  memory.waiting = memory.waiting.filter((one) => one.clientId !== clientId)
  memory.waiting.push({ client: from, clientId, sequenceNum, level, key, value, op, sinceUs: ctx.now() })
  const stampUs = ctx.wallNow()
  ctx.append('log', { epoch: disk.epoch, op, key, value, clientId, sequenceNum, client: from, stampUs })
  ctx.write('committed', memory.commitIndex)
  ctx.note('taken', op, key, displayValue(value), disk.log.length)
  if (isAlone) startFallbackTimer(state, ctx)
  shipNew(state, ctx)
  if (ctx.broken.headAnswers === true && configurationOf(state)?.shape === 'chain')
    acknowledgeWrite(state, from, m, disk.log.length, ctx)
}

/**
 * Whether the request is a duplicate: already applied, in progress, or superseded by a later request. Resends the reply
 * if the request is the client's latest applied write.
 */
function handleDuplicate(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): boolean {
  const { machine, waiting } = state.memory
  const session = machine.sessions[m.clientId]
  if (isExecuted(machine, m.clientId, m.sequenceNum)) {
    const isLatest = session?.sequenceNum === m.sequenceNum
    ctx.note('duplicateRequest', from, m.sequenceNum, isLatest ? 'done' : 'old')
    if (isLatest) acknowledgeWrite(state, from, m, session.index, ctx)
    return true
  }
  const isUnderWay = waiting.some(
    ({ clientId, sequenceNum }) => clientId === m.clientId && sequenceNum === m.sequenceNum,
  )
  if (isUnderWay) ctx.note('duplicateRequest', from, m.sequenceNum, 'underWay')
  return isUnderWay
}

function onRead(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  if (m.level === 'eventual') return readLocal(state, from, m, ctx)
  if (isReader(state, ctx.id) && mayAct(state, ctx)) return readStrong(state, from, m, ctx)
  if (m.level === 'available' && isCutOff(state, ctx)) {
    ctx.note('readAlone', from, m.key)
    return replyFromLocalState(state, from, m.sequenceNum, m.key, ctx)
  }
  redirectOrReject(state, from, m, ctx)
}

/** Serves a strongly consistent read from the committed state of the primary or tail. */
function readStrong(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  const { memory } = state
  ctx.note('read', from, m.key)
  const cell = cellOf(memory.machine, m.key)
  replyForGroup(state, from, m.sequenceNum, cell?.value ?? null, cell?.id ?? '', memory.machine.applied, ctx)
}

/**
 * Serves a read from local state. If the client sent a session token, the read waits until the replica has applied the
 * log up to the token's index.
 */
function readLocal(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  const { memory } = state
  if (m.seen > memory.machine.applied && ctx.broken.ignoresToken !== true) {
    ctx.note('readWaits', from, m.key, m.seen, memory.machine.applied)
    memory.reads = memory.reads.filter(({ client }) => client !== from)
    memory.reads.push({ client: from, sequenceNum: m.sequenceNum, key: m.key, seen: m.seen })
    return
  }
  ctx.note('readHere', from, m.key, displayValue(localValueOf(state, m.key).value))
  replyFromLocalState(state, from, m.sequenceNum, m.key, ctx)
}

/**
 * Redirects the client to the replica that can serve the request, if known. An isolated replica rejects the request
 * instead.
 */
function redirectOrReject(state: State, from: NodeId, m: Request, ctx: ReplicaCtx): void {
  const configuration = configurationOf(state)
  const isRefused = isCutOff(state, ctx)
  const place =
    configuration === null ? null : m.op === 'read' ? readerOf(configuration) : configuration.members[0]!
  const hint = isRefused || place === ctx.id ? null : place
  if (isRefused) ctx.note('refused', from)
  else if (hint === null) ctx.note('notReady', from)
  else ctx.note('pointedOn', from, hint)
  ctx.send(from, {
    type: 'Reply',
    sequenceNum: m.sequenceNum,
    status: isRefused ? 'REFUSED' : 'ELSEWHERE',
    response: null,
    version: '',
    index: 0,
    hint,
  })
}
