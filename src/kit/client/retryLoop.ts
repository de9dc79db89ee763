// The retry loop shared by all clients: run one operation at a time, queue the rest, retry after `clientTimeoutUs`, and
// give up after `clientRetries` retries. It owns the `retry` timer.

import type { Json } from '../../engine/json.ts'
import type { Ctx, Order, Outcome } from '../../engine/process.ts'
import { claimPriority, mustYield, type PriorityMemory, passPriority } from './priority.ts'

export interface RetryingMemory<Task> extends PriorityMemory {
  task: Task | null
  /** The history id of the operation in progress. */
  operation: number
  attempts: number
  queue: Task[]
}

type LoopCtx = Pick<Ctx, 'settings' | 'complete' | 'setTimer' | 'clearTimer'>

/** The system-specific steps of the retry loop. `Client` is the part of the node's state that these hooks need. */
interface RetryHooks<Client, Task, C> {
  memoryOf(client: Client): RetryingMemory<Task>
  /** Records the operation in the history and returns its id. */
  invoke(client: Client, task: Task, ctx: C): number
  send(client: Client, task: Task, ctx: C): void
  beforeRetry(client: Client, task: Task, ctx: C): void
  /** Called when the retries are exhausted. It must complete the operation. */
  giveUp(client: Client, task: Task, ctx: C): void
  onQueued(client: Client, task: Task, ctx: C): void
  /** Called before the next queued operation begins. */
  onCompleted?(client: Client): void
}

export class RetryLoop<Client, Task, C extends LoopCtx> {
  private readonly hooks: RetryHooks<Client, Task, C>

  constructor(hooks: RetryHooks<Client, Task, C>) {
    this.hooks = hooks
  }

  /** `order` is absent for the workload's tasks. */
  accept(client: Client, task: Task, ctx: C, order?: Order): void {
    const memory = this.hooks.memoryOf(client)
    if (order) claimPriority(memory, order, memory.task !== null)
    if (memory.task === null) return this.begin(client, task, ctx)
    memory.queue.push(task)
    this.hooks.onQueued(client, task, ctx)
    if (mustYield(memory) && memory.attempts > 1) this.hooks.giveUp(client, memory.task, ctx)
  }

  attempt(client: Client, ctx: C): void {
    const memory = this.hooks.memoryOf(client)
    memory.attempts++
    this.hooks.send(client, memory.task!, ctx)
    this.restartTimeout(ctx)
  }

  restartTimeout(ctx: C): void {
    ctx.setTimer('retry', Number(ctx.settings.clientTimeoutUs))
  }

  onTimeout(client: Client, ctx: C): void {
    const memory = this.hooks.memoryOf(client)
    const { task, attempts } = memory
    if (task === null) return
    if (mustYield(memory) || attempts > Number(ctx.settings.clientRetries ?? Number.POSITIVE_INFINITY))
      return this.hooks.giveUp(client, task, ctx)
    this.hooks.beforeRetry(client, task, ctx)
    this.attempt(client, ctx)
  }

  complete(client: Client, outcome: Outcome, result: Json, ctx: C): void {
    const memory = this.hooks.memoryOf(client)
    ctx.complete(memory.operation, outcome, result)
    ctx.clearTimer('retry')
    this.hooks.onCompleted?.(client)
    memory.task = null
    passPriority(memory)
    const next = memory.queue.shift()
    if (next !== undefined) this.begin(client, next, ctx)
  }

  private begin(client: Client, task: Task, ctx: C): void {
    const memory = this.hooks.memoryOf(client)
    memory.task = task
    memory.attempts = 0
    memory.operation = this.hooks.invoke(client, task, ctx)
    this.attempt(client, ctx)
  }
}
