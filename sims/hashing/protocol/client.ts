// The client routes each request to the key's owner according to its own view (cluster map). It runs one operation at a
// time, and retries with the same request number. A write first reads the latest version, then writes the next version
// with a unique tag. A retry is therefore idempotent, and a delayed duplicate cannot overwrite a later write.

import {
  claimPriority,
  mustYield,
  type NodeId,
  type Order,
  passPriority,
  scheduleNextOperation,
  uniqueWriteValue,
} from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import type { CachedRead, ClientCtx, ClientMemory, ClientState as State, Task } from './clientState.ts'
import { withoutTable } from './directory.ts'
import { MAX_SALTS, pairName, pairOf, type QueryBy, saltedName, userOf } from './keys.ts'
import { nodesFor, type View } from './layout.ts'
import type { Done, Got, Located, Scanned } from './messages.ts'
import { lookUp, targetOf } from './routing.ts'
import { drawKey, isCelebrity } from './workload.ts'

export const client: Process<object, ClientMemory> = {
  name: 'client',

  format: () => ({}),

  boot(_disk, ctx) {
    const { clientTimeoutUs } = ctx.settings
    scheduleNextOperation(ctx)
    if (ctx.now() > 0) ctx.send(ctx.group('directory')[0]!, { type: 'AskView', epoch: 0 })
    ctx.setTimer('view', clientTimeoutUs)
    return {
      view: null,
      located: {},
      // Seed the request number from the clock, so that it is higher than any number used before a crash.
      n: ctx.now(),
      task: null,
      queue: [],
      finished: null,
      shards: 0,
      remembered: {},
      made: Math.floor(ctx.now() / 1000),
    }
  },

  onMessage(state, from, message, ctx) {
    switch (message.type) {
      case 'View':
        return onView(state, message.view, ctx)
      case 'AskView':
        return answerAskView(state, from, message.epoch, ctx)
      case 'Located':
        return onLocated(state, message, ctx)
      case 'Got':
        return onGot(state, from, message, ctx)
      case 'Done':
        return onDone(state, from, message, ctx)
      case 'Scanned':
        return onScanned(state, from, message, ctx)
      default:
        return ctx.note('notForMe', from, message.type)
    }
  },

  onTimer(state, timer, ctx) {
    if (timer === 'retry') onRetry(state, ctx)
    if (timer === 'workload') onWorkload(state, ctx)
    if (timer === 'view') onViewTimer(state, ctx)
  },

  onOrder(state, order, ctx) {
    const task = taskOf(order, ctx)
    if (task === null) return ctx.note('orderUnknown', order.name)
    claimPriority(state.memory, order, state.memory.task !== null)
    accept(state, task, ctx)
  },
}

// Handling cluster map (view) updates.

function onView({ memory }: State, view: View, ctx: ClientCtx): void {
  ctx.send(ctx.group('directory')[0]!, { type: 'ViewSeen', epoch: view.epoch })
  if (view.epoch <= (memory.view?.epoch ?? 0)) return
  const { task } = memory
  const isFirst = memory.view === null
  memory.view = withoutTable(view)
  memory.located = {}
  ctx.clearTimer('view')
  ctx.note('learnsView', view.epoch, view.now.members.length)
  if (task === null) return
  const isCountedAnew = task.step === 'scan' && isQueryPinnedToView(ctx)
  if (isCountedAnew) Object.assign(task, { heard: {}, nodes: null })
  if (isFirst || isCountedAnew) sendTaskRequests(task, memory, ctx)
}

/**
 * Sends this client's view to a node whose view is older. Skipped under the directory scheme, because clients do not
 * have the partition table.
 */
function answerAskView({ memory }: State, from: NodeId, epoch: number, ctx: ClientCtx): void {
  const { view } = memory
  if (view === null || view.epoch <= epoch || view.now.scheme === 'directory') return
  ctx.send(from, { type: 'View', epoch: view.epoch, view })
}

function onViewTimer({ memory }: State, ctx: ClientCtx): void {
  if (memory.view !== null) return
  ctx.send(ctx.group('directory')[0]!, { type: 'AskView', epoch: 0 })
  ctx.setTimer('view', ctx.settings.clientTimeoutUs)
}

/** If a reply carries a newer epoch, requests the view for that epoch from the sender. */
function compareEpoch({ memory }: State, from: NodeId, epoch: number, ctx: ClientCtx): void {
  const known = memory.view?.epoch ?? 0
  if (epoch <= known) return
  ctx.note('viewIsOld', from, known, epoch)
  ctx.send(from, { type: 'AskView', epoch: known })
}

function onLocated({ memory }: State, { part, owner, epoch }: Located, ctx: ClientCtx): void {
  if (epoch < (memory.view?.epoch ?? 0)) return
  memory.located = { ...memory.located, [`p${part}`]: owner }
  ctx.note('located', part, owner)
  if (memory.task !== null) sendTaskRequests(memory.task, memory, ctx)
}

// Operations.

function taskOf(order: Order, ctx: ClientCtx): Task | null {
  const { name, key = '', value = 0 } = order
  if (name === 'query') return queryTask(String(order.of ?? 'recent'), ctx)
  if (name === 'both') return pairTask(String(key), String(order.other), Number(value), ctx)
  if (name !== 'read' && name !== 'write') return null
  return keyTask(name, String(key), Number(value), ctx)
}

/**
 * Builds a single-key task. If the key is salted, a read goes to one of its salted variants at random, and a write goes
 * to all of them.
 */
function keyTask(f: 'read' | 'write', key: string, value: number, ctx: ClientCtx): Task {
  const { salts, readFrom } = ctx.settings
  const length = Math.min(salts, MAX_SALTS)
  const isSalted = length > 1 && isCelebrity(key, ctx)
  const names = isSalted ? Array.from({ length }, (_, i) => saltedName(key, i)) : [key]
  const one = ctx.randomInteger('name', 0, length - 1)
  const start = ctx.random('copy')
  return {
    f,
    key,
    value,
    next: null,
    names: isSalted && f === 'read' ? [names[one]!] : names,
    step: f === 'write' && ctx.group('store').length === 0 ? 'put' : 'get',
    version: 0,
    heard: {},
    nodes: null,
    start: readFrom === 'any' && f === 'read' ? start : 0,
    attempts: 0,
    operation: -1,
  }
}

/** A non-atomic write of two keys in sequence. If the second write fails, the first remains. */
function pairTask(key: string, other: string, value: number, ctx: ClientCtx): Task {
  const task = keyTask('write', key, value, ctx)
  return { ...task, f: 'both', key: pairName(key, other), names: [key], next: other }
}

function isWrite({ f }: Task): boolean {
  return f === 'write' || f === 'both'
}

function queryTask(of: string, ctx: ClientCtx): Task {
  const task = keyTask('read', of, 0, ctx)
  return { ...task, f: 'query', step: 'scan', names: [], start: 0 }
}

/** Starts the task, or queues it until the current operation ends. */
function accept(state: State, task: Task, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.task === null) return begin(state, task, ctx)
  memory.queue.push(task)
  ctx.note('queued', task.f, task.key, memory.queue.length)
  if (mustYield(memory) && memory.task.attempts > 0) onRetry(state, ctx)
}

function begin(state: State, task: Task, ctx: ClientCtx): void {
  const { memory } = state
  memory.task = task
  memory.n++
  task.operation = ctx.invoke({ f: task.f, key: task.key, value: isWrite(task) ? task.value : null })
  ctx.note(isWrite(task) ? 'writes' : task.f === 'query' ? 'queries' : 'reads', task.key, task.value)
  const known = findCachedRead(state, task, ctx)
  if (known !== null) return completeFromCache(state, known, ctx)
  sendTaskRequests(task, memory, ctx)
}

function findCachedRead({ memory }: State, { f, key }: Task, ctx: ClientCtx): CachedRead | null {
  const known = memory.remembered[key]
  const isOn = ctx.settings.clientCacheUs > 0
  return f === 'read' && isOn && known !== undefined && known.untilUs > ctx.now() ? known : null
}

/** Completes a read from the client-side cache, without sending a request. */
function completeFromCache(state: State, { value, version, tag }: CachedRead, ctx: ClientCtx): void {
  ctx.note('remembers', state.memory.task!.key, value)
  end(state, 'ok', value, version, tag, ctx)
}

/** Sends the task's outstanding requests, and resets the retry timer. */
function sendTaskRequests(task: Task, memory: ClientMemory, ctx: ClientCtx): void {
  const { view, n } = memory
  ctx.setTimer('retry', ctx.settings.clientTimeoutUs)
  if (view === null) return ctx.note('noView')
  const { epoch } = view
  if (task.step === 'scan') return sendScans(task, view, n, ctx)
  for (const key of task.names.filter((name) => task.heard[name] === undefined)) {
    const to = targetOf(memory, key, task)
    if (to === null) return lookUp(view, key, ctx)
    const common = { n, key, client: ctx.id, hops: 0, epoch }
    ctx.note('asks', to, key, epoch)
    if (task.step === 'get') ctx.send(to, { type: 'Get', ...common })
    else {
      const { value, version } = task
      ctx.send(to, { type: 'Put', ...common, value, version, tag: `${ctx.id}.${n}` })
    }
  }
}

/**
 * Scatter-gather: sends the query to every node that may hold matching keys. The query completes when the slowest node
 * replies.
 */
function sendScans(task: Task, view: View, n: number, ctx: ClientCtx): void {
  const query: QueryBy = task.key === 'recent' ? 'recent' : 'user'
  const nodes = nodesFor(view.was ?? view.now, query, task.key)
  ctx.note('asksAll', nodes.length, task.key)
  task.nodes ??= nodes
  const by = isQueryPinnedToView(ctx) ? { epoch: view.epoch } : {}
  for (const node of task.nodes)
    if (task.heard[node] === undefined) ctx.send(node, { type: 'Scan', n, query, of: task.key, ...by })
}

/**
 * Whether all parts of a query must use the same view, because counts from different views cannot be summed. False for
 * older runs (random stream version 1), which were recorded before this rule was added.
 */
function isQueryPinnedToView({ dice }: ClientCtx): boolean {
  return dice !== 1
}

// Replies.

function onGot(state: State, from: NodeId, m: Got, ctx: ClientCtx): void {
  compareEpoch(state, from, m.epoch, ctx)
  const { task } = state.memory
  if (task === null || m.n !== state.memory.n || task.step !== 'get' || !task.names.includes(m.key))
    return ctx.note('answerIgnored', from, m.n)
  if (isWrite(task)) return onVersion(task, from, m, state.memory, ctx)
  if (m.value === null) ctx.note('isToldNothing', task.key, from)
  else ctx.note('isTold', task.key, m.value, from)
  remember(state, task.key, m, ctx)
  end(state, 'ok', m.value, m.version, m.tag, ctx)
}

/**
 * Collects the current version of each salted key. The new version must exceed all of these versions, because the set
 * of salted keys can change.
 */
function onVersion(task: Task, from: NodeId, m: Got, memory: ClientMemory, ctx: ClientCtx): void {
  task.heard[m.key] = m.version
  ctx.note('knowsVersion', m.key, m.version, from)
  if (task.names.some((name) => task.heard[name] === undefined)) return
  task.version = Math.max(...Object.values(task.heard)) + 1
  task.heard = {}
  task.step = 'put'
  sendTaskRequests(task, memory, ctx)
}

function remember({ memory }: State, key: string, { value, version, tag }: Got, ctx: ClientCtx): void {
  const { clientCacheUs } = ctx.settings
  if (clientCacheUs === 0 || value === null) return
  const known = { value, version, tag, untilUs: ctx.now() + clientCacheUs }
  memory.remembered = { ...memory.remembered, [key]: known }
}

function onDone(state: State, from: NodeId, m: Done, ctx: ClientCtx): void {
  compareEpoch(state, from, m.epoch, ctx)
  const { task } = state.memory
  if (task === null || m.n !== state.memory.n || task.step !== 'put' || !task.names.includes(m.key))
    return ctx.note('answerIgnored', from, m.n)
  task.heard[m.key] = 1
  const left = task.names.filter((name) => task.heard[name] === undefined).length
  if (left > 0) return ctx.note('isDonePartly', m.key, from, left)
  if (task.next !== null) return writeNext(task, task.next, from, state.memory, ctx)
  ctx.note('isDone', task.key, task.value, from)
  end(state, 'ok', null, m.version, `${ctx.id}.${m.n}`, ctx)
}

function writeNext(task: Task, next: string, from: NodeId, memory: ClientMemory, ctx: ClientCtx): void {
  ctx.note('isHalfDone', task.names[0]!, from, next)
  task.names = [next]
  task.next = null
  task.step = 'get'
  task.heard = {}
  task.attempts = 0
  sendTaskRequests(task, memory, ctx)
}

function onScanned(state: State, from: NodeId, m: Scanned, ctx: ClientCtx): void {
  const { n, task, view } = state.memory
  const isOfView = m.n === n && (m.epoch === undefined || m.epoch === view?.epoch)
  if (task === null || !isOfView || task.nodes === null) return ctx.note('answerIgnored', from, m.n)
  task.heard[from] = m.count
  const left = task.nodes.filter((node) => task.heard[node] === undefined).length
  if (left > 0) return ctx.note('isCountedPartly', from, m.count, left)
  const total = task.nodes.reduce((sum, node) => sum + task.heard[node]!, 0)
  ctx.note('isCounted', task.key, total, task.nodes.length)
  end(state, 'ok', total, 0, '', ctx)
}

/** Handles a timeout by retrying on the key's next replica, which may be the same node. Gives up at the retry limit. */
function onRetry(state: State, ctx: ClientCtx): void {
  const { memory } = state
  const { task } = memory
  if (task === null) return
  if (mustYield(memory) || task.attempts >= ctx.settings.clientRetries) {
    const outcome = isWrite(task) ? 'unknown' : 'fail'
    ctx.note('gaveUp', task.f, task.key, outcome)
    return end(state, outcome, null, 0, '', ctx)
  }
  task.attempts++
  memory.located = {}
  ctx.note('retries', task.key, task.attempts)
  sendTaskRequests(task, memory, ctx)
}

function end(
  state: State,
  outcome: 'ok' | 'fail' | 'unknown',
  result: number | null,
  version: number,
  tag: string,
  ctx: ClientCtx,
): void {
  const { memory } = state
  const task = memory.task!
  ctx.complete(task.operation, outcome, result)
  ctx.clearTimer('retry')
  const names = task.f === 'both' ? pairOf(task.key) : task.names
  memory.finished = { operation: task.operation, names, version, tag }
  memory.shards = task.nodes?.length ?? memory.shards
  memory.task = null
  passPriority(memory)
  const next = memory.queue.shift()
  if (next !== undefined) begin(state, next, ctx)
}

// Automatically generated client requests.

function onWorkload(state: State, ctx: ClientCtx): void {
  const { workloadReads, workloadQueries, queryBy } = ctx.settings
  const key = drawKey(ctx)
  const isRead = ctx.random('workload read') < workloadReads
  const isQuery = ctx.random('workload query') < workloadQueries
  if (state.memory.task !== null) ctx.note('stillBusy')
  else if (isQuery) accept(state, queryTask(queryBy === 'user' ? userOf(key) : 'recent', ctx), ctx)
  else accept(state, keyTask(isRead ? 'read' : 'write', key, freshValue(state, ctx), ctx), ctx)
  scheduleNextOperation(ctx)
}

function freshValue({ memory }: State, ctx: ClientCtx): number {
  memory.made++
  return uniqueWriteValue(memory.made, ctx)
}
