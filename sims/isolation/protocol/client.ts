// A session: it sends one statement at a time and queues the rest. Each statement is one operation in the history. A
// statement outside a transaction is wrapped in BEGIN and COMMIT.

import { type Operation, scheduleNextOperation } from '../../../src/kit/index.ts'
import { orderProblem, parseOrder, type Task } from '../orders.ts'
import type { Ctx, Process, Query, Result } from '../system.ts'
import {
  formatReply,
  formatStatement,
  type Reply,
  type Row,
  type SqlError,
  type Statement,
  statement,
  type Verb,
} from './sql.ts'
import { drawTransaction } from './workload.ts'

export const MAX_TRANSACTION_ATTEMPTS = 5
const RETRYABLE: readonly SqlError[] = ['writeConflict', 'dependencyCycle', 'deadlock']
const BEGIN: Task = { statement: statement('begin'), logic: 'retry' }
const COMMIT: Task = { statement: statement('commit') }
const ROLLBACK = statement('rollback')

interface OpenTransaction {
  /** `xid` and `bootUs` are 0 until the server has replied to BEGIN. */
  xid: number
  bootUs: number
  /** The statements since BEGIN, kept so that the transaction can be retried. */
  readonly tasks: Task[]
  readonly rowsRead: Row[]
  wasLastReadEmpty: boolean
  /** True after an error in the transaction. From then on, only ROLLBACK is accepted. */
  isFailed: boolean
}

export interface ClientMemory {
  transaction: OpenTransaction | null
  queue: Task[]
  query: Query | null
  retransmissions: number
  retries: number
}

type ClientCtx = Ctx<object>

export const client: Process<object, ClientMemory> = {
  name: 'client',
  format: () => ({}),
  boot(_disk, ctx) {
    scheduleNextOperation(ctx)
    return { transaction: null, queue: [], query: null, retransmissions: 0, retries: 0 }
  },
  onOrder({ memory }, order, ctx) {
    if (orderProblem({ id: ctx.id, process: 'client' }, order) !== null)
      return ctx.note('orderUnknown', order.name)
    memory.queue.push(parseOrder(order))
    if (memory.query !== null) ctx.note('queued', memory.queue.length)
    advance(memory, ctx)
  },
  onMessage({ memory }, _from, message, ctx) {
    if (!('n' in message) || message.n !== memory.query?.n) return ctx.note('lateReply')
    memory.retransmissions = 0
    if (message.type !== 'Result') return
    complete(memory, message, ctx)
    advance(memory, ctx)
  },
  onTimer({ memory }, timer, ctx) {
    if (timer === 'retry') onTimeout(memory, ctx)
    else if (timer === 'keepalive') sendKeepalive(memory, ctx)
    else {
      const tasks = drawTransaction(ctx)
      if (memory.transaction === null) memory.queue.push(BEGIN, ...tasks, COMMIT)
      scheduleNextOperation(ctx)
    }
    advance(memory, ctx)
  },
}

function advance(memory: ClientMemory, ctx: ClientCtx): void {
  while (memory.query === null && memory.queue.length > 0) {
    const next = prepare(memory, memory.queue.shift()!, ctx)
    if (next === null) continue
    const { verb, key, lastKey, value } = next
    const { xid, bootUs, isFailed } = memory.transaction!
    const n = ctx.invoke({ f: verb, key, value: verb === 'select' ? lastKey : value })
    memory.query = { type: 'Query', n, xid, bootUs, verb, key, lastKey, value }
    memory.retransmissions = 0
    if (ctx.isRecorded) ctx.note('sends', formatStatement(next))
    if (isFailed && verb !== 'rollback') fail(memory, 'alreadyAborted', ctx)
    else transmit(memory.query, ctx)
  }
}

/** Reconstructs a statement from the history entry that `advance` recorded for that statement. */
export function statementOf({ f, key, value }: Operation): Statement {
  if (f === 'select') return { verb: f, key, lastKey: String(value), value: 0 }
  return statement(f as Verb, key, Number(value))
}

/**
 * Builds the statement to send for a task, applying any client-side logic that depends on earlier reads. Returns null
 * if the statement is skipped.
 */
function prepare(memory: ClientMemory, task: Task, ctx: ClientCtx): Statement | null {
  const { transaction } = memory
  const { verb, key, value } = task.statement
  const skip = (why: 'inTransaction' | 'noTransaction' | 'notRead' | 'notEmpty') => {
    ctx.note('skips', verb === 'set' ? 'UPDATE' : verb.toUpperCase(), why)
    return null
  }
  if (verb === 'begin') {
    if (transaction?.isFailed === false) return skip('inTransaction')
    memory.transaction = {
      xid: 0,
      bootUs: 0,
      tasks: [task],
      rowsRead: [],
      wasLastReadEmpty: false,
      isFailed: false,
    }
    return task.statement
  }
  if (transaction === null) {
    if (isEnd(verb) || task.logic !== undefined) return skip('noTransaction')
    memory.queue.unshift(BEGIN, task, COMMIT)
    return null
  }
  transaction.tasks.push(task)
  if (transaction.isFailed) return isEnd(verb) ? ROLLBACK : task.statement
  if (task.logic === 'ifEmpty' && !transaction.wasLastReadEmpty) return skip('notEmpty')
  if (task.logic !== 'addToRead') return task.statement
  const read = transaction.rowsRead.findLast((row) => row[0] === key)
  return read === undefined ? skip('notRead') : statement(verb, key, read[1] + value)
}

function isEnd(verb: Verb): boolean {
  return verb === 'commit' || verb === 'rollback'
}

function transmit(query: Query, ctx: ClientCtx): void {
  ctx.send(ctx.group('database')[0]!, query)
  ctx.setTimer('retry', ctx.settings.clientTimeoutUs)
}

function onTimeout(memory: ClientMemory, ctx: ClientCtx): void {
  if (memory.retransmissions++ >= ctx.settings.clientRetries) return fail(memory, 'timeout', ctx)
  ctx.note('retransmits')
  transmit(memory.query!, ctx)
}

function sendKeepalive({ transaction }: ClientMemory, ctx: ClientCtx): void {
  if (transaction === null || transaction.isFailed) return
  ctx.send(ctx.group('database')[0]!, { type: 'Keepalive' })
  armKeepalive(ctx)
}

function armKeepalive(ctx: ClientCtx): void {
  ctx.setTimer('keepalive', Math.ceil(ctx.settings.sessionTimeoutUs / 4))
}

function complete(memory: ClientMemory, { xid, bootUs, rows, error }: Result, ctx: ClientCtx): void {
  if (error !== null) return fail(memory, error, ctx)
  const transaction = memory.transaction!
  const { verb } = memory.query!
  record(memory, { xid, rows, error, isRetried: false }, ctx)
  if (isEnd(verb)) return close(memory, ctx)
  if (verb === 'begin') {
    transaction.xid = xid
    transaction.bootUs = bootUs
    armKeepalive(ctx)
  } else if (verb === 'select' || verb === 'lock') {
    transaction.rowsRead.push(...rows)
    transaction.wasLastReadEmpty = rows.length === 0
  }
}

function fail(memory: ClientMemory, error: SqlError, ctx: ClientCtx): void {
  const transaction = memory.transaction!
  const { verb, xid } = memory.query!
  const isApplication = transaction.tasks[0]!.logic === 'retry'
  const isRetried = isApplication && RETRYABLE.includes(error) && ++memory.retries < MAX_TRANSACTION_ATTEMPTS
  record(memory, { xid, rows: [], error, isRetried }, ctx)
  transaction.isFailed = true
  if (isRetried) {
    ctx.note('retries', memory.retries + 1)
    memory.queue.unshift(...transaction.tasks)
  } else if (isEnd(verb)) close(memory, ctx)
  else if (isApplication) {
    // Skip the rest of the transaction, as an application would after an exception.
    const end = memory.queue.findIndex((task) => isEnd(task.statement.verb))
    memory.queue.splice(0, Math.max(0, end))
  }
}

function record(memory: ClientMemory, reply: Reply, ctx: ClientCtx): void {
  const query = memory.query!
  const { error } = reply
  const isInDoubt = query.verb === 'commit' && (error === 'connectionLost' || error === 'timeout')
  ctx.complete(query.n, error === null ? 'ok' : isInDoubt ? 'unknown' : 'fail', reply)
  if (ctx.isRecorded)
    ctx.note(error === null ? 'answered' : 'failed', formatStatement(query), formatReply(query, reply))
  ctx.clearTimer('retry')
  memory.query = null
}

function close(memory: ClientMemory, ctx: ClientCtx): void {
  memory.transaction = null
  memory.retries = 0
  ctx.clearTimer('keepalive')
}
