// Client logic for talking to servers that may be down, slow or no longer the leader. The client runs one operation at
// a time. It follows redirects, and on a timeout it retries at the next server with the same sequence number, so that
// servers can deduplicate the command. It gives up after `clientRetries` retries. Each system defines its own requests
// and handles the replies.

import type { Json, Scalar } from '../../engine/json.ts'
import type { Ctx, Message, NodeId, Order, Outcome, Request } from '../../engine/process.ts'
import type { PriorityMemory } from './priority.ts'
import { RetryLoop } from './retryLoop.ts'
import { drawOperation, scheduleNextOperation, uniqueWriteValue } from './workload.ts'

/** A client has no durable state. After a restart it is a new client with a new `clientId`. */
export type ClientDisk = Record<string, never>

interface AnyTask {
  readonly op: string
  readonly key: string
  readonly value: Json
}

/** The client state common to all systems. Each system may extend it. */
export interface RequesterMemory<Task> extends PriorityMemory {
  /** The session id. It is the node id, with the boot time appended if the client has restarted. */
  readonly clientId: string
  sequenceNum: number
  /** The operation in progress (null if none) and its id in the history (-1 if none). */
  task: Task | null
  operation: number
  /** The history id (-1 if none) and the sequence number of the last finished operation. */
  finished: number
  finishedNum: number
  queue: Task[]
  /** The server to which the current or last request was sent. */
  server: NodeId
  /** Attempts for the current operation, not counting redirects that were followed immediately. */
  attempts: number
  /**
   * The number of redirects followed during the current attempt. Each system uses either `redirects` or `followed`, not
   * both.
   */
  redirects?: number
  followed?: number
  isBackingOff: boolean
  /** Counter used to generate unique values for workload writes. */
  made: number
}

/** The system-specific parts of a `Requester`. */
export interface RequesterSpec<Task, Memory, M extends Message> {
  /** Name of the server process. */
  readonly servers: string
  /** The memory field that counts redirects, and the note code that is recorded when the client follows a redirect. */
  readonly redirects: readonly [field: 'redirects' | 'followed', note: string]
  readonly shown: (value: Json) => Scalar
  readonly taskFor: (op: 'read' | 'write', key: string, value: Json) => Task
  /** Returns the request to record in the history. May also choose the first server to contact. */
  readonly begin: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => Request
  readonly message: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => M
  /** Called when the retries are exhausted. This hook must end the operation. */
  readonly giveUp: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => void
}

/**
 * The increment of the linear backoff: the delay is this value multiplied by the number of attempts so far. The client
 * backs off after a rejection that has no usable redirect.
 */
const BACKOFF_US = 25_000

export function freshRequesterMemory(server: NodeId, ctx: Pick<Ctx, 'id' | 'now'>): RequesterMemory<never> {
  const nowUs = ctx.now()
  return {
    clientId: nowUs === 0 ? ctx.id : `${ctx.id}@${nowUs}`,
    // Start above all sequence numbers used before a restart, so that a late reply cannot match a new request.
    sequenceNum: nowUs,
    task: null,
    operation: -1,
    finished: -1,
    finishedNum: 0,
    queue: [],
    server,
    attempts: 0,
    isBackingOff: false,
    made: Math.floor(nowUs / 1000),
  }
}

export class Requester<Task extends AnyTask, Memory extends RequesterMemory<Task>, M extends Message> {
  private readonly spec: RequesterSpec<Task, Memory, M>
  private readonly loop: RetryLoop<Memory, Task, Ctx<ClientDisk, M>>

  constructor(spec: RequesterSpec<Task, Memory, M>) {
    this.spec = spec
    this.loop = new RetryLoop({
      memoryOf: (memory) => memory,
      invoke: (memory, task, ctx) => this.invoke(memory, task, ctx),
      send: (memory, task, ctx) => {
        memory[spec.redirects[0]] = 0
        memory.isBackingOff = false
        ctx.send(memory.server, spec.message(memory, task, ctx))
      },
      beforeRetry: (memory, _task, ctx) => this.rotateServer(memory, ctx),
      giveUp: spec.giveUp,
      onQueued: ({ queue }, { op, key, value }, ctx) =>
        ctx.note('queued', op, key, spec.shown(value), queue.length),
      onCompleted: (memory) => {
        memory.finished = memory.operation
        memory.finishedNum = memory.sequenceNum
        memory.operation = -1
      },
    })
  }

  /** Starts the task, or queues it if an operation is already in progress. */
  accept(memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>, order?: Order): void {
    this.loop.accept(memory, task, ctx, order)
  }

  end(memory: Memory, outcome: Outcome, result: Json, ctx: Ctx<ClientDisk, M>): void {
    this.loop.complete(memory, outcome, result, ctx)
  }

  /** True if a reply belongs to the operation in progress. Otherwise records that the reply was ignored. */
  isAwaited(memory: Memory, from: NodeId, sequenceNum: number, ctx: Ctx<ClientDisk, M>): boolean {
    const isAwaited = memory.task !== null && sequenceNum === memory.sequenceNum
    if (!isAwaited) ctx.note('replyIgnored', from, sequenceNum)
    return isAwaited
  }

  /**
   * Follows a redirect immediately. If there is no leader hint, or if the client has already followed as many redirects
   * as there are servers, the client backs off and then tries the next server instead. Returns true if the client backs
   * off.
   */
  onRedirect(
    memory: Memory,
    from: NodeId,
    hint: NodeId | null,
    ctx: Ctx<ClientDisk, M>,
    why?: string,
  ): boolean {
    if (from !== memory.server || memory.isBackingOff) {
      ctx.note('replyIgnored', from, memory.sequenceNum)
      return false
    }
    const [field, note] = this.spec.redirects
    const followed = memory[field] ?? 0
    if (hint === null || followed >= ctx.group(this.spec.servers).length) {
      this.backOff(memory, from, ctx, why)
      return true
    }
    memory[field] = followed + 1
    memory.server = hint
    ctx.note(note, from, hint)
    ctx.send(hint, this.spec.message(memory, memory.task!, ctx))
    this.loop.restartTimeout(ctx)
    return false
  }

  /**
   * Handles the `retry` timer, after a timeout or a backoff. Retries at the next server with the same sequence number,
   * or gives up.
   */
  onRetry(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    this.loop.onTimeout(memory, ctx)
  }

  /**
   * Handles the `workload` timer by starting a random read or write. Every write uses a value that is unique across
   * clients.
   */
  onWorkload(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    const { key, isRead } = drawOperation(ctx)
    if (memory.task !== null) ctx.note('stillBusy')
    else if (isRead) this.accept(memory, this.spec.taskFor('read', key, null), ctx)
    else this.accept(memory, this.spec.taskFor('write', key, uniqueWriteValue(++memory.made, ctx)), ctx)
    scheduleNextOperation(ctx)
  }

  /** Makes another attempt at the operation in progress. */
  ask(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    this.loop.attempt(memory, ctx)
  }

  private invoke(memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>): number {
    memory.sequenceNum++
    const operation = ctx.invoke(this.spec.begin(memory, task, ctx))
    ctx.note('invoked', task.op, task.key, this.spec.shown(task.value), memory.server)
    return operation
  }

  private rotateServer(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    const { server, attempts, isBackingOff } = memory
    const servers = ctx.group(this.spec.servers)
    memory.server = servers[(servers.indexOf(server) + 1) % servers.length]!
    ctx.note('retries', server, memory.server, isBackingOff ? 'refused' : 'noAnswer', attempts)
  }

  private backOff(memory: Memory, from: NodeId, ctx: Ctx<ClientDisk, M>, why?: string): void {
    const waitUs = Math.min(BACKOFF_US * memory.attempts, Number(ctx.settings.clientTimeoutUs))
    memory.isBackingOff = true
    ctx.note('backsOff', from, waitUs, why)
    ctx.setTimer('retry', waitUs)
  }
}
