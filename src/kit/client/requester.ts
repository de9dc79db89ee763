// How a client gets an answer from servers that may be down, slow or not in charge. It does one operation at a time: asks a server,
// follows redirects, and when no answer comes asks the next server with the same serial number, so that a command takes effect
// once however often it is sent. After enough retries it gives up. What is asked for, and what an answer means, is for each
// system to say.

import type { Json, Scalar } from '../../engine/json.ts'
import type { Ctx, Message, NodeId, Outcome, Request } from '../../engine/process.ts'
import { RetryLoop } from './retryLoop.ts'
import { drawOperation, ownValue, think } from './workload.ts'

/** A client keeps nothing: one that restarts is a new client with a new name. */
export type ClientDisk = Record<string, never>

/** What a client was told to do. */
interface AnyTask {
  readonly op: string
  readonly key: string
  readonly value: Json
}

/** What a client remembers, besides what its system adds. */
export interface Requesting<Task> {
  /** Names its session: its id, and when it started if it started again. */
  readonly clientId: string
  /** Unique serial number of its latest operation. */
  sequenceNum: number
  /** The operation under way, and its id in the history; -1 for none. */
  task: Task | null
  operation: number
  /** The latest operation that ended: its id in the history, -1 for none, and its serial number. */
  finished: number
  finishedNum: number
  queue: Task[]
  /** Whom it asks, or asked last. */
  server: NodeId
  /** Times it asked for this operation, not counting redirects followed at once. */
  attempts: number
  /** Redirects followed at once since it last waited. Systems have two names for it. */
  redirects?: number
  followed?: number
  isBackingOff: boolean
  /** Counts the values it makes by itself. */
  made: number
}

/** What differs between systems. */
export interface RequesterSpec<Task, Memory, M extends Message> {
  /** Name of the process that it asks. */
  readonly servers: string
  /** The field that counts redirects, and the note of one that is followed. */
  readonly redirects: readonly [field: 'redirects' | 'followed', note: string]
  /** A value as notes have it. */
  readonly shown: (value: Json) => Scalar
  readonly taskFor: (op: 'read' | 'write', key: string, value: Json) => Task
  /** What a history records of it. May also choose whom to ask first. */
  readonly begin: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => Request
  readonly message: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => M
  /** Nobody answered in time. It has to end the operation. */
  readonly giveUp: (memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>) => void
}

/** Pause before it asks again after a refusal without a hint, times the number of attempts. */
const BACKOFF_US = 25_000

export function freshRequesting(server: NodeId, ctx: Pick<Ctx, 'id' | 'now'>): Requesting<never> {
  const nowUs = ctx.now()
  return {
    clientId: nowUs === 0 ? ctx.id : `${ctx.id}@${nowUs}`,
    // A later life goes on above all numbers of the ones before, so that no late answer is taken for its own.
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

export class Requester<Task extends AnyTask, Memory extends Requesting<Task>, M extends Message> {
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

  /** One at a time: the next begins when this one has ended. */
  accept(memory: Memory, task: Task, ctx: Ctx<ClientDisk, M>): void {
    this.loop.accept(memory, task, ctx)
  }

  end(memory: Memory, outcome: Outcome, result: Json, ctx: Ctx<ClientDisk, M>): void {
    this.loop.complete(memory, outcome, result, ctx)
  }

  /** Not in time any more, if it answers another operation than the one under way. */
  isAwaited(memory: Memory, from: NodeId, sequenceNum: number, ctx: Ctx<ClientDisk, M>): boolean {
    const isAwaited = memory.task !== null && sequenceNum === memory.sequenceNum
    if (!isAwaited) ctx.note('replyIgnored', from, sequenceNum)
    return isAwaited
  }

  /** Follows a hint at once, but not in circles; without one it waits and asks the next. Does it wait? */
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

  /** The timer `retry`: no answer, or the pause is over. The next server, with the same serial number. */
  onRetry(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    this.loop.onTimeout(memory, ctx)
  }

  /** The timer `workload`: operations it sends by itself. Every write of every client writes another value. */
  onWorkload(memory: Memory, ctx: Ctx<ClientDisk, M>): void {
    const { key, isRead } = drawOperation(ctx)
    if (memory.task !== null) ctx.note('stillBusy')
    else if (isRead) this.accept(memory, this.spec.taskFor('read', key, null), ctx)
    else this.accept(memory, this.spec.taskFor('write', key, ownValue(++memory.made, ctx)), ctx)
    think(ctx)
  }

  /** One more attempt at the operation under way. */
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
