// A Raft client (§8). It sends requests to the server that it believes is the leader, and follows redirects. Commands
// carry a session name and a serial number, so that each command takes effect once.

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
import type { Ctx, Process, Reason } from '../system.ts'
import { toScalar } from './apply.ts'
import type { ClientReply, RaftMessage } from './messages.ts'
import {
  freshOperatorState,
  isOperatorOrder,
  type OperatorState,
  onAdminReply,
  onOperatorOrder,
  onOperatorTimer,
} from './operator.ts'
import { onRegisterOrder, onRegisterReply, onRegisterTimer, registerRequest } from './register.ts'

interface Task {
  readonly op: 'read' | 'write' | 'cas' | 'append' | 'increment'
  readonly key: string
  readonly value: Json
  readonly expect: Json
  /** The server that the user chose, if the task had to queue. The operation in progress keeps its own server. */
  readonly to?: NodeId
}

export interface ClientMemory extends RequesterMemory<Task> {
  redirects: number
  /**
   * The session name that commands carry: the client's own id or a registered session. Null if the client must register
   * first.
   */
  session: string | null
  /** True while an explicit `register` command is in progress, with no operation pending. */
  isRegistering: boolean
  /** The session of the latest command that received a reply. */
  finishedSession: string
  /** When follower reads are on, the client tries `reader` first for reads and `writer` first for writes. */
  reader: NodeId
  writer: NodeId
  /** The client's state in its operator role. Null until the client receives its first admin command. */
  operating: OperatorState | null
}

type State = NodeState<ClientDisk, ClientMemory>
type ClientCtx = Ctx<ClientDisk>

const requester = new Requester<Task, ClientMemory, RaftMessage>({
  servers: 'server',
  redirects: ['redirects', 'redirectFollowed'],
  shown: toScalar,
  taskFor: (op, key, value) => ({ op, key, value, expect: null }),
  begin,
  message: messageFor,
  giveUp,
})

export const client: Process<ClientDisk, ClientMemory> = {
  name: 'client',

  format: () => ({}),

  boot(_disk, ctx) {
    scheduleNextOperation(ctx)
    const servers = ctx.group('server')
    const first = servers[ctx.group('client').indexOf(ctx.id) % servers.length]!
    const requesting = freshRequesterMemory(first, ctx)
    const session = requesting.clientId
    return {
      ...requesting,
      redirects: 0,
      session,
      isRegistering: false,
      finishedSession: session,
      reader: first,
      writer: first,
      operating: null,
    }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'ClientReply') onReply(state, from, message, ctx)
    const { operating } = state.memory
    if (message.type === 'AdminReply' && operating !== null) onAdminReply(operating, from, message, ctx)
  },

  onTimer({ memory }, timer, ctx) {
    if (timer === 'retry' && memory.isRegistering) onRegisterTimer(memory, ctx)
    else if (timer === 'retry') requester.onRetry(memory, ctx)
    if (timer === 'operator') onOperatorTimer(memory.operating!, ctx)
    if (timer === 'workload') requester.onWorkload(memory, ctx)
  },

  onOrder({ memory }, order, ctx) {
    if (isOperatorOrder(order)) {
      memory.operating ??= freshOperatorState(memory.server, ctx)
      return onOperatorOrder(memory.operating, order, ctx)
    }
    if (order.name === 'register') return onRegisterOrder(memory, ctx)
    const task = taskOf(order)
    if (task === null) return ctx.note('orderUnknown', order.name)
    const to = ctx.group('server').find((server) => server === order.to)
    if (to !== undefined && memory.task !== null) return requester.accept(memory, { ...task, to }, ctx, order)
    if (to !== undefined) setPreferredServer(memory, task, to)
    requester.accept(memory, task, ctx, order)
  },
}

function taskOf(order: Order): Task | null {
  const { name, key = '', value = null, expect = null } = order
  if (name !== 'read' && name !== 'write' && name !== 'cas' && name !== 'append' && name !== 'increment')
    return null
  return { op: name, key: String(key), value: name === 'read' ? null : value, expect }
}

function setPreferredServer(memory: ClientMemory, { op }: Task, server: NodeId): void {
  memory.server = server
  if (op === 'read') memory.reader = server
  else memory.writer = server
}

/**
 * Starts an operation. A command uses the same session for all retries, even if the settings change in the meantime.
 */
function begin(memory: ClientMemory, task: Task, ctx: ClientCtx): Request {
  const { reads, sessionTtlUs } = ctx.settings
  memory.isRegistering = false
  if (task.to !== undefined) setPreferredServer(memory, task, task.to)
  if (reads === 'follower') memory.server = task.op === 'read' ? memory.reader : memory.writer
  if (sessionTtlUs === 0) memory.session = memory.clientId
  else if (memory.session === memory.clientId) memory.session = null
  return { f: task.op, key: task.key, value: historyValue(task) }
}

function historyValue({ op, value, expect }: Task): Json {
  return op === 'cas' ? [expect, value] : value
}

function messageFor(memory: ClientMemory, task: Task, ctx: ClientCtx): RaftMessage {
  const { session, sequenceNum } = memory
  const { op, key, value, expect } = task
  if (op === 'read') return { type: 'ClientQuery', sequenceNum, key }
  if (session !== null)
    return { type: 'ClientRequest', clientId: session, sequenceNum, op, key, value, expect }
  return registerRequest(memory, ctx)
}

function onReply({ memory }: State, from: NodeId, m: ClientReply, ctx: ClientCtx): void {
  const { task } = memory
  if (memory.isRegistering && m.sequenceNum === memory.sequenceNum)
    return onRegisterReply(memory, from, m, ctx)
  if (!requester.isAwaited(memory, from, m.sequenceNum, ctx) || task === null) return
  if (m.status === 'NOT_LEADER') {
    requester.onRedirect(memory, from, m.leaderHint === from ? null : m.leaderHint, ctx)
    return
  }
  if (m.status === 'REGISTERED') return onRegistered(memory, from, String(m.response), ctx)
  setPreferredServer(memory, task, from)
  if (m.status === 'SESSION_EXPIRED') return onExpired(memory, task, from, ctx)
  memory.finishedSession = memory.session ?? memory.clientId
  if (task.op === 'read' && m.response === null) ctx.note('foundNothing', task.key, from)
  else
    ctx.note('completed', answerCode(task.op, m.response), task.key, toScalar(answeredValue(task, m)), from)
  requester.end(memory, 'ok', m.response, ctx)
}

/**
 * Adopts the newly registered session. If a retry opened a second session, the second session is ignored and left to
 * expire.
 */
function onRegistered(memory: ClientMemory, from: NodeId, session: string, ctx: ClientCtx): void {
  if (memory.session !== null) return ctx.note('replyIgnored', from, memory.sequenceNum)
  memory.session = session
  memory.server = from
  ctx.note('registered', session, from)
  requester.ask(memory, ctx)
}

/**
 * Handles an expired session (dissertation §6.3). The command's outcome is unknown, because an earlier attempt may have
 * been executed before the session expired. The next command registers a new session.
 */
function onExpired(memory: ClientMemory, { key }: Task, from: NodeId, ctx: ClientCtx): void {
  ctx.note('sessionLost', memory.session, key, from)
  memory.session = null
  requester.end(memory, 'unknown', null, ctx)
}

function answerCode(op: Task['op'], response: Json): Reason {
  return op === 'cas' && response !== true ? 'casFailed' : `${op}Done`
}

/**
 * The value to display when the operation completes. The reply to a write carries no value, so the written value is
 * displayed.
 */
function answeredValue({ op, value }: Task, { response }: ClientReply): Json {
  return op === 'write' ? value : response
}

/**
 * Abandons the operation. A read without a reply had no effect. A command may have taken effect, or may still do so.
 */
function giveUp(memory: ClientMemory, { op, key }: Task, ctx: ClientCtx): void {
  const outcome = op === 'read' ? 'fail' : 'unknown'
  ctx.note('gaveUp', op, key, outcome, memory.attempts)
  requester.end(memory, outcome, null, ctx)
}
