// The client process. It sends each request to the replica that is expected to serve the request, and follows
// redirects. Requests carry the client's id and a serial number, so that a write takes effect only once. An abandoned
// write may still take effect even if every replica refused it, because a duplicate of the request may still be in
// flight.

import {
  type ClientDisk,
  freshRequesterMemory,
  type Json,
  type NodeId,
  type NodeState,
  type Order,
  type Request,
  Requester,
  type RequesterMemory,
  scheduleNextOperation,
} from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import { displayValue } from './machine.ts'
import type { Level, Op, ReplicationMessage, Reply } from './messages.ts'

interface Task {
  readonly op: Op
  readonly key: string
  readonly value: Json
  /** The explicitly requested consistency level, or null to derive the level from the settings. */
  readonly level: Level | null
  /** The replica to contact; null to choose one automatically. */
  readonly to: NodeId | null
}

export interface ClientMemory extends RequesterMemory<Task> {
  /** The consistency level of the current operation. */
  level: Level
  /**
   * The id of the write that the latest reply refers to: the write that was acknowledged, or the write whose value was
   * read.
   */
  finishedVersion: string
  /** The replica that sent that reply. After a retry, it need not be the one that was asked last. */
  answeredBy?: NodeId
  /** The client's current guess at which replica serves writes (`writer`) and which serves reads (`reader`). */
  writer: NodeId
  reader: NodeId
  followed: number
  isRefused: boolean
  /** The session token: the highest applied log index in any reply so far. */
  seen: number
}

type State = NodeState<ClientDisk, ClientMemory>
type ClientCtx = Ctx<ClientDisk>

/** The result recorded for an operation that some replica refused and no replica served. */
export const REFUSED = 'refused'

const requester = new Requester<Task, ClientMemory, ReplicationMessage>({
  servers: 'replica',
  redirects: ['followed', 'hintFollowed'],
  shown: displayValue,
  taskFor: (op, key, value) => ({ op, key, value, level: null, to: null }),
  begin,
  message: messageFor,
  giveUp,
})

export const client: Process<ClientDisk, ClientMemory> = {
  name: 'client',

  format: () => ({}),

  boot(_disk, ctx) {
    scheduleNextOperation(ctx)
    const first = ctx.group('replica')[0]!
    return {
      ...freshRequesterMemory(first, ctx),
      level: 'strong',
      finishedVersion: '',
      writer: first,
      reader: first,
      followed: 0,
      isRefused: false,
      seen: 0,
    }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'Reply') onReply(state, from, message, ctx)
  },

  onTimer({ memory }, timer, ctx) {
    if (timer === 'retry') requester.onRetry(memory, ctx)
    if (timer === 'workload') requester.onWorkload(memory, ctx)
  },

  onOrder({ memory }, order, ctx) {
    const task = taskOf(order, ctx)
    if (task === null) ctx.note('orderUnknown', order.name)
    else requester.accept(memory, task, ctx, order)
  },
}

const OPS: readonly string[] = ['read', 'write', 'append', 'wipe', 'snapshot', 'restore'] satisfies Op[]
const LEVELS: readonly Json[] = ['strong', 'available', 'eventual'] satisfies Level[]

function taskOf(
  { name, key = '', value = null, level = null, to = null }: Order,
  ctx: ClientCtx,
): Task | null {
  if (!OPS.includes(name)) return null
  return {
    op: name as Op,
    key: String(key),
    value: name === 'write' || name === 'append' ? value : null,
    level: LEVELS.includes(level) ? (level as Level) : null,
    to: ctx.group('replica').some((id) => id === to) ? String(to) : null,
  }
}

function begin(memory: ClientMemory, task: Task, ctx: ClientCtx): Request {
  memory.level = levelOf(task, ctx)
  memory.isRefused = false
  memory.server = task.to ?? chooseReplica(memory, task, ctx)
  return { f: task.op, key: task.key, value: task.value, level: memory.level }
}

/** Returns the explicitly requested consistency level, or else the default level for the settings. */
function levelOf({ op, level }: Task, ctx: ClientCtx): Level {
  const { reads, whenCutOff } = ctx.settings
  if (level !== null && (level !== 'eventual' || op === 'read')) return level
  if (op === 'read' && reads === 'anywhere') return 'eventual'
  return whenCutOff === 'answer' ? 'available' : 'strong'
}

/** Chooses the first replica to contact. Eventual reads go to a nearby replica, a different one for each client. */
function chooseReplica(memory: ClientMemory, { op }: Task, ctx: ClientCtx): NodeId {
  if (memory.level !== 'eventual') return op === 'read' ? memory.reader : memory.writer
  const replicas = ctx.nearest('replica')
  return replicas[(ctx.group('client').indexOf(ctx.id) + 1) % replicas.length]!
}

function messageFor(memory: ClientMemory, { op, key, value }: Task, ctx: ClientCtx): ReplicationMessage {
  const { clientId, sequenceNum, level } = memory
  const seen = ctx.settings.session === 'token' ? memory.seen : 0
  return { type: 'Request', clientId, sequenceNum, op, key, value, level, seen }
}

function onReply({ memory }: State, from: NodeId, m: Reply, ctx: ClientCtx): void {
  const { task } = memory
  if (!requester.isAwaited(memory, from, m.sequenceNum, ctx) || task === null) return
  if (m.status !== 'OK') return onRejected(memory, from, m, ctx)
  const { op, key, value } = task
  memory.seen = Math.max(memory.seen, m.index)
  // In a chain, the head accepts a write but the tail replies. For a write, therefore, remember the server that was
  // contacted instead of the one that replied.
  if (op === 'read' && memory.level !== 'eventual') memory.reader = from
  if (op !== 'read') memory.writer = memory.server
  if (op === 'read' && m.response === null) ctx.note('foundNothing', key, from)
  else ctx.note('completed', `${op}Done`, key, displayValue(op === 'read' ? m.response : value), from)
  memory.finishedVersion = m.version
  memory.answeredBy = from
  requester.end(memory, 'ok', m.response, ctx)
}

function onRejected(memory: ClientMemory, from: NodeId, { status, hint }: Reply, ctx: ClientCtx): void {
  const isRefused = status === 'REFUSED'
  const waits = requester.onRedirect(memory, from, hint, ctx, isRefused ? 'cutOff' : 'notReady')
  if (waits && isRefused) memory.isRefused = true
}

/**
 * Abandons the operation. A read without a reply had no effect. A write's outcome is unknown even if it was refused,
 * because duplicates of the request may still be in flight.
 */
function giveUp(memory: ClientMemory, { op, key }: Task, ctx: ClientCtx): void {
  const outcome = op === 'read' ? 'fail' : 'unknown'
  ctx.note('gaveUp', op, key, memory.isRefused ? REFUSED : outcome, memory.attempts)
  memory.finishedVersion = ''
  requester.end(memory, outcome, memory.isRefused ? REFUSED : null, ctx)
}
