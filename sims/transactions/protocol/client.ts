// A client that runs one transaction at a time and retries with the same request id until it gets a reply. It persists
// its request counter so that no id is reused.

import {
  claimPriority,
  mustYield,
  type NodeId,
  type NodeState,
  type PriorityMemory,
  passPriority,
  scheduleNextOperation,
  type Order as Told,
} from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import type { Answer } from './messages.ts'
import { accountName, amountOf, keyOf, partsOf, type TransactionRequest, total } from './requests.ts'

export interface ClientDisk {
  readonly n: number
}

export interface ClientMemory extends PriorityMemory {
  /** The request in progress, or null when idle. */
  wish: TransactionRequest | null
  request: string
  coordinator: NodeId
  attempts: number
  operation: number
  queue: TransactionRequest[]
  /** The latest finished operation, for the observer. */
  finished: { readonly operation: number; readonly request: string } | null
}

type State = NodeState<ClientDisk, ClientMemory>
type ClientCtx = Ctx<ClientDisk>

export const client: Process<ClientDisk, ClientMemory> = {
  name: 'client',

  format: () => ({ n: 0 }),

  boot(_disk, ctx) {
    scheduleNextOperation(ctx)
    return { wish: null, request: '', coordinator: '', attempts: 0, operation: -1, queue: [], finished: null }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'Answer') onAnswer(state, from, message, ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer === 'retry') onRetry(state, ctx)
    if (timer === 'workload') onWorkload(state, ctx)
  },

  onOrder(state, order, ctx) {
    const wish = parseOrder(order, ctx)
    if (wish === null) return ctx.note('orderUnknown', order.name)
    claimPriority(state.memory, order, state.memory.wish !== null)
    accept(state, wish, ctx)
  },
}

function parseOrder(order: Told, ctx: ClientCtx): TransactionRequest | null {
  if (order.name === 'order') return { f: 'order' }
  if (order.name === 'audit') return { f: 'audit', accounts: ctx.settings.workloadKeys }
  if (order.name !== 'transfer' && order.name !== 'deposit') return null
  return { f: order.name, from: String(order.from), to: String(order.to), amount: Number(order.amount) }
}

function accept(state: State, wish: TransactionRequest, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.wish === null) return begin(state, wish, ctx)
  memory.queue.push(wish)
  ctx.note('queued', memory.queue.length)
  if (mustYield(memory) && memory.attempts > 1) onRetry(state, ctx)
}

function begin(state: State, wish: TransactionRequest, ctx: ClientCtx): void {
  const { memory } = state
  ctx.write('n', state.disk.n + 1)
  ctx.sync()
  memory.wish = wish
  memory.request = `${ctx.id}.${state.disk.n}`
  memory.attempts = 0
  memory.coordinator = coordinatorFor(wish, ctx)
  memory.operation = ctx.invoke({ f: wish.f, key: keyOf(wish), value: amountOf(wish) })
  ctx.note('asks', memory.request, wish.f, memory.coordinator)
  sendRequest(memory, wish, ctx)
}

/**
 * Picks the node that coordinates a request. Clients are spread over the coordinators, and a client's retries go to the
 * same coordinator.
 */
function coordinatorFor(wish: TransactionRequest, ctx: ClientCtx): NodeId {
  const { settings } = ctx
  const { protocol, place } = settings
  const sites = ctx.group('participant')
  if (protocol === 'choreographed') return partsOf(wish, ctx.id, sites, settings)[0]!.site
  if (place === 'beside') return sites[0]!
  const all = ctx.nearest('coordinator')
  // There may be a thousand clients, so skip the index search when there is only one coordinator.
  return all.length === 1 ? all[0]! : all[ctx.group('client').indexOf(ctx.id) % all.length]!
}

function sendRequest(memory: ClientMemory, wish: TransactionRequest, ctx: ClientCtx): void {
  const parts = partsOf(
    wish,
    ctx.id,
    ctx.group('participant'),
    ctx.settings,
    ctx.group('provider').length > 0,
  )
  memory.attempts++
  ctx.send(memory.coordinator, { type: 'Order', request: memory.request, parts })
  ctx.setTimer('retry', ctx.settings.clientTimeoutUs)
}

function onRetry(state: State, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.wish === null) return
  if (mustYield(memory) || memory.attempts > ctx.settings.clientRetries) {
    ctx.note('gaveUp', memory.request, memory.attempts)
    return end(state, memory.wish.f === 'audit' ? 'fail' : 'unknown', null, ctx)
  }
  ctx.note('retries', memory.request, memory.coordinator)
  sendRequest(memory, memory.wish, ctx)
}

function onAnswer(state: State, from: NodeId, m: Answer, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.wish === null || m.request !== memory.request) return ctx.note('answerIgnored', from, m.request)
  if (m.why === 'duplicate') {
    ctx.note('isDuplicate', m.request)
    return end(state, 'unknown', null, ctx)
  }
  if (m.outcome === 'abort') {
    ctx.note('isRefused', m.request, m.why)
    return end(state, 'fail', m.why, ctx)
  }
  const result = memory.wish.f === 'audit' ? total(m.values) : null
  if (result === null) ctx.note('isDone', m.request)
  else ctx.note('isTold', m.request, result)
  end(state, 'ok', result, ctx)
}

function end(
  state: State,
  outcome: 'ok' | 'fail' | 'unknown',
  result: number | string | null,
  ctx: ClientCtx,
): void {
  const { memory } = state
  ctx.complete(memory.operation, outcome, result)
  ctx.clearTimer('retry')
  memory.finished = { operation: memory.operation, request: memory.request }
  memory.wish = null
  passPriority(memory)
  const next = memory.queue.shift()
  if (next !== undefined) begin(state, next, ctx)
}

// The automatically generated client workload.

/**
 * Issues a random request. All random parameters are drawn up front, so the number of draws does not depend on which
 * kind of request is chosen.
 */
function onWorkload(state: State, ctx: ClientCtx): void {
  const { workload, workloadDeposits, workloadReads, workloadKeys } = ctx.settings
  const isAudit = ctx.random('workload read') < workloadReads
  const from = ctx.randomInteger('workload key', 0, workloadKeys - 1)
  const step = ctx.randomInteger('workload step', 1, Math.max(1, workloadKeys - 1))
  const amount = ctx.randomInteger('workload amount', 1, 20)
  const isOrder = workload === 'orders' || (ctx.random('workload kind') < 0.3 && workload === 'both')
  const to = (from + step) % workloadKeys
  if (state.memory.wish !== null) ctx.note('stillBusy')
  else if (isAudit) accept(state, { f: 'audit', accounts: workloadKeys }, ctx)
  else if (isOrder || workloadKeys === 1) accept(state, { f: 'order' }, ctx)
  else {
    const f = workloadDeposits && amount % 3 === 0 ? 'deposit' : 'transfer'
    accept(state, { f, from: accountName(from), to: accountName(to), amount }, ctx)
  }
  scheduleNextOperation(ctx)
}
