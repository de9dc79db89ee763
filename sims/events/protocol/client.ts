// A client: one operation at a time. Commands go to the writer, reads to a read model or to the writer. Without an answer it
// asks again with the same number; whether the question was lost or the answer, it cannot tell.

import {
  type Completion,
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
  /** 0 for reads. */
  readonly amount: number
  /** What a read asks for; null for what the settings say. */
  readonly level: Level | null
  /** The read model to ask; null for the nearest. */
  readonly to: NodeId | null
}

/** The operation that ended last, for the observer. */
export interface Finished {
  readonly operation: number
  /** How many events its answer took in, or where it stands in the log. */
  readonly offset: number
  /** Who answered; empty if nobody did. */
  readonly from: NodeId
}

export interface ClientMemory extends RetryingMemory<Task> {
  /** When this life began: a client that restarts is a new one. */
  readonly bornUs: number
  /** Number of the latest operation. */
  n: number
  level: Level
  /** Whom it asked last. */
  server: NodeId
  finished: Finished | null
  /** The offset of its last write: its token. */
  written: number
  /** Balances that it was shown. */
  shown: Readonly<Record<string, number>>
}

/** Who is told that the account has too little has been answered. */
export const isAnswered: IsAnswer = ({ outcome, result }) =>
  outcome === 'ok' || (outcome === 'fail' && result === REFUSED)

const REFUSED = 'refused'

type State = NodeState<object, ClientMemory>
type ClientCtx = Ctx<object>

export const client = retryingClient<EventsSystem, Task>({
  format: () => ({}),
  boot: (ctx) => ({
    bornUs: ctx.now(),
    // Numbers begin above all that were used before a crash.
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

/** Each client has another read model that is nearest. */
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

/** A read that names no model asks the next one. If no model has its own writes yet, the writer has. */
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

/** Always makes the same draws, whatever their results. */
function drawTask(_state: State, ctx: ClientCtx): Task {
  const { key, isRead } = drawOperation(ctx)
  const isDeposit = ctx.random('workload deposit') < 0.6
  const amount = 10 * ctx.randomInteger('workload amount', 1, 9)
  const f = isRead ? 'read' : isDeposit ? 'deposit' : 'withdraw'
  return { f, key, amount: isRead ? 0 : amount, level: null, to: null }
}
