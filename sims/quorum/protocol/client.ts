// A client of the quorum store. It runs one operation at a time, at the requested consistency level. A write first
// reads the key's causal context (the context read, called an "ask" in the code), so that the new version records which
// versions it supersedes (§4.4). It then sends the new version in a Put. An operation without a reply may or may not
// have taken effect. With `clientFailover`, the client repeats a failed Get or Put at each of the other nodes. That is
// safe, because a repeated Put carries the same version.

import {
  claimPriority,
  drawOperation,
  type Json,
  mustYield,
  type NodeId,
  type NodeState,
  type Order,
  type PriorityMemory,
  passPriority,
  scheduleNextOperation,
  uniqueWriteValue,
} from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import {
  type Get,
  type GetReply,
  LEVELS,
  type Level,
  type Put,
  type PutReply,
  type QuorumInfo,
} from './messages.ts'
import {
  freezeVersion,
  highestStamp,
  mergedValue,
  mergeVectors,
  resultOf,
  type Version,
  type VersionVector,
  valueText,
} from './versions.ts'

/** A client has no durable state. After a restart, the client starts a new session with a new session name. */
export type ClientDisk = Record<string, never>

/** The causal context of a key: the writes seen, and their highest timestamp. */
interface KeyContext {
  readonly seen: VersionVector
  readonly stamp: number
}

export interface Task {
  readonly op: 'read' | 'write'
  readonly key: string
  readonly value: Json
  readonly level: Level
  /**
   * Set only for a write that merges siblings. It holds the siblings' combined causal context and the id of the read
   * that returned the siblings.
   */
  readonly merges: { readonly known: KeyContext; readonly read: number } | null
}

/** Details of a successful operation, recorded for the observer. */
export interface Answer {
  readonly operation: number
  readonly backing: QuorumInfo
  /** For a write, the quorum from which the causal context was read. Null if the context was not read. */
  readonly asked: QuorumInfo | null
  /** The versions that were read or written. */
  readonly versions: readonly Version[]
  /** For a read: the number of replicas confirmed to store the result. */
  readonly stores: number
}

export interface ClientMemory extends PriorityMemory {
  /** The session name: the client's id, plus the boot time after a restart. */
  readonly session: string
  /** The sequence number of the latest operation. */
  serial: number
  task: Task | null
  stage: 'reading' | 'asking' | 'putting' | 'idle'
  /** The current operation's id in the history, or -1 if idle. */
  operation: number
  /**
   * For a write in progress, `asked` is the quorum from which the causal context was read, and `version` is the version
   * being written.
   */
  asked: QuorumInfo | null
  version: Version | null
  /** The id of the last completed operation (-1 if none), and its details if it succeeded. */
  finished: number
  answer: Answer | null
  queue: Task[]
  coordinator: NodeId
  /** The Get or Put in progress, the number of nodes left to try it at, and whether a node has rejected it. */
  message: Get | Put | null
  untried: number
  isRefused: boolean
  /** The client's causal context for each key, including its own writes. */
  known: Record<string, KeyContext>
  made: number
}

type State = NodeState<ClientDisk, ClientMemory>
type ClientCtx = Ctx<ClientDisk>

/** The result recorded in the history for a refused request, so that a refusal can be distinguished from a timeout. */
export const REFUSED = 'refused'
const EMPTY_CONTEXT: KeyContext = { seen: {}, stamp: 0 }

export const client: Process<ClientDisk, ClientMemory> = {
  name: 'client',

  format: () => ({}),

  boot(_disk, ctx) {
    const nowUs = ctx.now()
    scheduleNextOperation(ctx)
    const nodes = ctx.nearest('replica')
    return {
      session: nowUs === 0 ? ctx.id : `${ctx.id}@${nowUs}`,
      // After a restart, sequence numbers start above all earlier ones, so that a late reply cannot match a new
      // operation.
      serial: nowUs,
      task: null,
      stage: 'idle',
      operation: -1,
      asked: null,
      version: null,
      finished: -1,
      answer: null,
      queue: [],
      coordinator: nodes[ctx.group('client').indexOf(ctx.id) % nodes.length]!,
      message: null,
      untried: 0,
      isRefused: false,
      known: {},
      made: Math.floor(nowUs / 1000),
    }
  },

  onMessage(state, from, message, ctx) {
    if (message.type === 'GetReply') onGetReply(state, from, message, ctx)
    if (message.type === 'PutReply') onPutReply(state, from, message, ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer === 'answer') onReplyTimeout(state, ctx)
    if (timer === 'workload') onWorkloadTimer(state, ctx)
  },

  onOrder(state, order, ctx) {
    const task = taskOf(order)
    if (task === null) return ctx.note('orderUnknown', order.name)
    if (ctx.group('replica').some((node) => node === order.to)) state.memory.coordinator = String(order.to)
    claimPriority(state.memory, order, state.memory.task !== null)
    startOrQueue(state, task, ctx)
  },
}

// Running read and write operations.

function taskOf({ name, key = '', value = null, level = 'default' }: Order): Task | null {
  const known = LEVELS.find((each) => each === level)
  if ((name !== 'read' && name !== 'write') || known === undefined) return null
  return { op: name, key: String(key), value: name === 'read' ? null : value, level: known, merges: null }
}

function startOrQueue(state: State, task: Task, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.task === null) return begin(state, task, ctx)
  memory.queue.push(task)
  ctx.note('queued', task.op, task.key, valueText(task.value))
}

function begin(state: State, task: Task, ctx: ClientCtx): void {
  const { memory } = state
  const { op, key, value, level, merges } = task
  memory.task = task
  memory.serial++
  memory.asked = null
  memory.version = null
  memory.operation = ctx.invoke(level === 'default' ? { f: op, key, value } : { f: op, key, value, level })
  if (ctx.settings.anyCoordinator) drawCoordinator(state, ctx)
  ctx.note('invoked', op, key, valueText(value), memory.coordinator)
  ctx.setTimer('answer', ctx.settings.clientTimeoutUs)
  if (op === 'read') return get(state, 'reading', ctx)
  if (merges !== null) return put(state, merges.known, ctx)
  if (usesWallClock(ctx)) return put(state, EMPTY_CONTEXT, ctx)
  get(state, 'asking', ctx)
}

/**
 * Whether conflicts are resolved by last-write-wins (LWW) with wall-clock timestamps. In that case, a write does not
 * need to read the causal context first.
 */
function usesWallClock(ctx: ClientCtx): boolean {
  return ctx.settings.conflicts === 'lww' && ctx.broken.trustsClock === true
}

function drawCoordinator({ memory }: State, ctx: ClientCtx): void {
  const nodes = ctx.group('replica')
  memory.coordinator = nodes[ctx.randomInteger('coordinator', 0, nodes.length - 1)]!
}

function get({ memory }: State, stage: 'reading' | 'asking', ctx: ClientCtx): void {
  const { key, level } = memory.task!
  const { serial } = memory
  memory.stage = stage
  send(memory, { type: 'Get', serial, key, level, isAsk: stage === 'asking' }, ctx)
}

/** Creates the new version and sends the Put. The version records which versions its writer has seen (§4.4). */
function put({ memory }: State, found: KeyContext, ctx: ClientCtx): void {
  const { key, level, value } = memory.task!
  const { session, serial } = memory
  const own = keyContextOf(memory, key)
  const seen = ctx.broken.forgetsContext === true ? {} : mergeVectors([found, own])
  const stamp = Math.max(found.stamp, own.stamp) + 1
  const version = freezeVersion({
    value,
    writer: session,
    n: serial,
    stamp,
    seen: { ...seen, [session]: serial },
  })
  updateKeyContext(memory, key, [version])
  memory.stage = 'putting'
  memory.version = version
  const shows = valueText(value)
  send(memory, { type: 'Put', serial, key, level, shows, stamp, writer: session, version }, ctx)
}

function send(memory: ClientMemory, message: Get | Put, ctx: ClientCtx): void {
  const { clientFailover, clientTimeoutUs } = ctx.settings
  memory.message = Object.freeze(message)
  memory.untried = clientFailover ? ctx.group('replica').length - 1 : 0
  memory.isRefused = false
  // The timeout then applies to each attempt instead of the whole operation.
  if (clientFailover) ctx.setTimer('answer', clientTimeoutUs)
  ctx.send(memory.coordinator, message)
}

/** Repeats the message at the next node, which stays the client's coordinator. */
function failOver(memory: ClientMemory, ctx: ClientCtx): void {
  const nodes = ctx.group('replica')
  const next = nodes[(nodes.indexOf(memory.coordinator) + 1) % nodes.length]!
  ctx.note('failsOver', memory.coordinator, next)
  memory.coordinator = next
  memory.untried--
  ctx.setTimer('answer', ctx.settings.clientTimeoutUs)
  ctx.send(next, memory.message!)
}

function keyContextOf({ known }: ClientMemory, key: string): KeyContext {
  return Object.hasOwn(known, key) ? known[key]! : EMPTY_CONTEXT
}

function updateKeyContext(memory: ClientMemory, key: string, versions: readonly Version[]): void {
  const own = keyContextOf(memory, key)
  memory.known[key] = {
    seen: mergeVectors([own, ...versions]),
    stamp: Math.max(own.stamp, highestStamp(versions)),
  }
}

// Handling of replies.

function onGetReply(state: State, from: NodeId, m: GetReply, ctx: ClientCtx): void {
  const { memory } = state
  if (m.serial !== memory.serial || memory.stage !== (m.isAsk ? 'asking' : 'reading'))
    return ctx.note('replyIgnored', from)
  if (m.status === 'REFUSED') return fail(state, from, m, ctx)
  updateKeyContext(memory, m.key, m.versions)
  const { task } = memory
  if (m.isAsk) {
    memory.asked = quorumInfoOf(m)
    ctx.note('asked', m.key, m.shows, valueText(task!.value))
    return put(state, keyContextOf(memory, m.key), ctx)
  }
  const result = resultOf(m.versions, ctx.settings.conflicts)
  ctx.note(
    m.versions.length === 0 ? 'foundNothing' : 'readDone',
    m.key,
    result === null ? 'nothing' : valueText(result),
    from,
  )
  const read = memory.operation
  end(
    state,
    'ok',
    result,
    { backing: quorumInfoOf(m), versions: m.versions, stores: m.stores, asked: null },
    ctx,
  )
  if (ctx.settings.conflicts === 'client' && m.versions.length > 1)
    writeMergedSiblings(state, task!, m.versions, read, ctx)
}

function onPutReply(state: State, from: NodeId, m: PutReply, ctx: ClientCtx): void {
  const { memory } = state
  if (m.serial !== memory.serial || memory.stage !== 'putting') return ctx.note('replyIgnored', from)
  if (m.status === 'REFUSED') return fail(state, from, m, ctx)
  const version = freezeVersion({ ...memory.version!, stamp: m.stamp })
  updateKeyContext(memory, m.key, [version])
  ctx.note('writeDone', m.key, valueText(version.value), from)
  end(
    state,
    'ok',
    null,
    { backing: quorumInfoOf(m), versions: [version], stores: 0, asked: memory.asked },
    ctx,
  )
}

function quorumInfoOf({ status, copies, need, isSloppy }: QuorumInfo): QuorumInfo {
  return Object.freeze({ status, copies, need, isSloppy })
}

/** A client that has read siblings has seen all of them, so it can write their merged value to supersede them. */
function writeMergedSiblings(
  state: State,
  { key, level }: Task,
  versions: readonly Version[],
  read: number,
  ctx: ClientCtx,
): void {
  const value = mergedValue(versions.map((version) => version.value))
  ctx.note('merges', key, versions.length, valueText(value))
  const known = { seen: mergeVectors(versions), stamp: highestStamp(versions) }
  const task: Task = { op: 'write', key, value, level, merges: { known, read } }
  if (state.memory.task === null) begin(state, task, ctx)
  else state.memory.queue.unshift(task)
}

// Functions that complete a client operation.

/**
 * If a write is rejected before the Put is sent, it has definitely failed. If it is rejected afterwards, it may or may
 * not have taken effect.
 */
function fail(state: State, from: NodeId, { need, copies }: QuorumInfo, ctx: ClientCtx): void {
  const { memory } = state
  if (ctx.settings.clientFailover && from !== memory.coordinator) return ctx.note('replyIgnored', from)
  memory.isRefused = true
  if (memory.untried > 0) return failOver(memory, ctx)
  const outcome = memory.stage === 'putting' ? 'unknown' : 'fail'
  ctx.note('refused', from, need, copies, outcome)
  end(state, outcome, REFUSED, null, ctx)
}

function onReplyTimeout(state: State, ctx: ClientCtx): void {
  const { memory } = state
  if (memory.task === null) return
  if (memory.untried > 0 && !mustYield(memory)) return failOver(memory, ctx)
  const outcome = memory.stage === 'putting' ? 'unknown' : 'fail'
  ctx.note('gaveUp', memory.coordinator, memory.task.op, memory.task.key, outcome)
  end(state, outcome, memory.isRefused ? REFUSED : null, null, ctx)
}

function end(
  state: State,
  outcome: 'ok' | 'fail' | 'unknown',
  result: Json,
  answer: Omit<Answer, 'operation'> | null,
  ctx: ClientCtx,
): void {
  const { memory } = state
  ctx.complete(memory.operation, outcome, result)
  ctx.clearTimer('answer')
  memory.finished = memory.operation
  memory.answer = answer === null ? null : { operation: memory.operation, ...answer }
  memory.operation = -1
  memory.task = null
  memory.stage = 'idle'
  passPriority(memory)
  const next = memory.queue.shift()
  if (next !== undefined) begin(state, next, ctx)
}

// The automatically generated workload.

function onWorkloadTimer(state: State, ctx: ClientCtx): void {
  const { key, isRead } = drawOperation(ctx)
  const level = drawLevel(ctx)
  if (state.memory.task !== null) ctx.note('stillBusy')
  else {
    const value = isRead ? null : freshValue(state, ctx)
    startOrQueue(state, { op: isRead ? 'read' : 'write', key, value, level, merges: null }, ctx)
  }
  scheduleNextOperation(ctx)
}

function drawLevel(ctx: ClientCtx): Level {
  if (ctx.settings.workloadLevels === 'settings') return 'default'
  return LEVELS[ctx.randomInteger('workload level', 0, LEVELS.length - 1)]!
}

function freshValue({ memory }: State, ctx: ClientCtx): number {
  memory.made++
  return uniqueWriteValue(memory.made, ctx)
}
