// The client, with one operation in flight at a time. Commands go to the writer, and reads to a read model or the
// writer. On timeout the client retries with the same request number, because it cannot tell whether the request or the
// reply was lost.

import type { Completion } from '../../../src/kit/client/retryingClient.ts'
import {
  drawOperation,
  type IsAnswer,
  type NodeId,
  type NodeState,
  type Order,
  type Request,
  type RetryingMemory,
  retryingClient,
} from '../../../src/kit/index.ts'
import type { Level } from '../settings.ts'
import type { Ctx, EventsSystem } from '../system.ts'
import type { Decided, Shown } from './messages.ts'

export interface Task {
  readonly f: 'deposit' | 'withdraw' | 'read'
  readonly key: string
  /** The amount to deposit or withdraw, or 0 for a read. */
  readonly amount: number
  /** The consistency level of a read, or null to use the level from the settings. */
  readonly level: Level | null
  /** The read model to query, or null for the nearest. */
  readonly to: NodeId | null
}

/** The most recently finished operation, for the observer. */
export interface Finished {
  readonly operation: number
  /** For a read, the number of events that the result reflects. For a write, its position in the log. */
  readonly offset: number
  /** The node that replied, or an empty string if none did. */
  readonly from: NodeId
}

export interface ClientMemory extends RetryingMemory<Task> {
  /** The boot time. A restarted client counts as a new client. */
  readonly bornUs: number
  /** The request number of the latest operation. */
  n: number
  level: Level
  /** The node that the last request was sent to. */
  server: NodeId
  finished: Finished | null
  /** The offset of the client's last write: its read-your-writes token. */
  written: number
  /** The last balance read for each account. */
  shown: Readonly<Record<string, number>>
}

/** A refusal for insufficient funds counts as a reply. */
export const isAnswered: IsAnswer = ({ outcome, result }) =>
  outcome === 'ok' || (outcome === 'fail' && result === REFUSED)

const REFUSED = 'refused'

type State = NodeState<object, ClientMemory>
type ClientCtx = Ctx<object>

export const client = retryingClient<EventsSystem, Task>({
  format: () => ({}),
  boot: (ctx) => ({
    bornUs: ctx.now(),
    // Initialize the request number from the clock, so that it exceeds any number used before a crash.
    n: ctx.now(),
    level: 'model',
    server: '',
    finished: null,
    written: 0,
    shown: {},
  }),
  parseOrder,
  drawTask,
  begin,
  send,

  beforeRetry({ memory }, task, ctx) {
    const before = memory.server
    memory.server = nextServer(memory, task, ctx)
    ctx.note('retries', before, memory.server, memory.n)
  },

  giveUp({ memory }, { f }, ctx) {
    ctx.note('gaveUp', f, memory.attempts)
    memory.finished = { operation: memory.operation, offset: 0, from: '' }
    return f === 'read' ? 'fail' : 'unknown'
  },

  onReply({ memory }, from, m, ctx) {
    if (m.type !== 'Decided' && m.type !== 'Shown') return
    if (memory.task === null || m.n !== memory.n) return ctx.note('answerIgnored', from)
    memory.finished = { operation: memory.operation, offset: m.type === 'Shown' ? m.upTo : m.offset, from }
    return m.type === 'Shown' ? onShown(memory, from, m, ctx) : onDecided(memory, memory.task, m, ctx)
  },
})

const LEVELS: readonly unknown[] = ['model', 'own', 'writer'] satisfies Level[]

function parseOrder({ name, key = 'x', amount = 0, level, to }: Order, ctx: ClientCtx): Task | null {
  if (name !== 'deposit' && name !== 'withdraw' && name !== 'read') return null
  return {
    f: name,
    key: String(key),
    amount: name === 'read' ? 0 : Math.max(0, Math.floor(Number(amount))),
    level: LEVELS.includes(level) ? (level as Level) : null,
    to: ctx.group('projector').find((id) => id === to) ?? null,
  }
}

function begin({ memory }: State, task: Task, ctx: ClientCtx): Request {
  const { f, key, amount } = task
  memory.n++
  memory.level = task.level ?? ctx.settings.reads
  memory.server = serverFor(task, memory.level, ctx)
  ctx.note(f === 'read' ? 'reads' : f === 'deposit' ? 'deposits' : 'withdraws', key, memory.server, amount)
  return f === 'read' ? { f, key, value: null, level: memory.level } : { f, key, value: amount }
}

/** Picks the node for the first attempt. Clients are spread across the read models. */
function serverFor({ f, to }: Task, level: Level, ctx: ClientCtx): NodeId {
  const models = ctx.nearest('projector')
  if (f !== 'read' || level === 'writer' || models.length === 0) return ctx.group('writer')[0]!
  return to ?? models[ctx.group('client').indexOf(ctx.id) % models.length]!
}

function send({ memory }: State, { f, key, amount }: Task, ctx: ClientCtx): void {
  const { n, server, level, written, shown } = memory
  if (f === 'read') ctx.send(server, { type: 'Read', n, key, after: level === 'own' ? written : 0 })
  else ctx.send(server, { type: 'Command', n, f, key, amount, shown: shown[key] ?? null })
}

/**
 * Picks the node for a retry. A read with no fixed target fails over to the next read model. With read-your-writes
 * consistency, the read can also fail over to the writer, which always has the client's writes.
 */
function nextServer({ server, level }: ClientMemory, { f, to }: Task, ctx: ClientCtx): NodeId {
  if (f !== 'read' || level === 'writer' || to !== null) return server
  const models = ctx.group('projector')
  const all = level === 'own' ? [...models, ...ctx.group('writer')] : models
  return all[(all.indexOf(server) + 1) % all.length] ?? server
}

function onDecided(memory: ClientMemory, task: Task, m: Decided, ctx: ClientCtx): Completion {
  memory.written = Math.max(memory.written, m.offset)
  ctx.note(m.isDone ? 'isDone' : 'isRefused', task.key, m.offset)
  return m.isDone ? { outcome: 'ok', result: null } : { outcome: 'fail', result: REFUSED }
}

function onShown(memory: ClientMemory, from: NodeId, m: Shown, ctx: ClientCtx): Completion {
  memory.shown = { ...memory.shown, [m.key]: m.value }
  ctx.note('isShown', m.key, m.value, from)
  return { outcome: 'ok', result: m.value }
}

/** Generates a random operation. The number of random draws is the same for every kind of operation. */
function drawTask(_state: State, ctx: ClientCtx): Task {
  const { key, isRead } = drawOperation(ctx)
  const isDeposit = ctx.random('workload deposit') < 0.6
  const amount = 10 * ctx.randomInteger('workload amount', 1, 9)
  const f = isRead ? 'read' : isDeposit ? 'deposit' : 'withdraw'
  return { f, key, amount: isRead ? 0 : amount, level: null, to: null }
}
