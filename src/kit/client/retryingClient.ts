// A client process that runs one operation at a time and queues the rest. It retries after `clientTimeoutUs`, and gives up
// after `clientRetries` retries. Clients that follow redirects to a leader use `Requester` instead.

import type { Json } from '../../engine/json.ts'
import type { Ctx, NodeId, NodeState, Order, Outcome, Process, Request } from '../../engine/process.ts'
import type { SystemTypes } from '../../engine/systemTypes.ts'
import { type RetryingMemory, RetryLoop } from './retryLoop.ts'
import { scheduleNextOperation } from './workload.ts'

export type { RetryingMemory }

export type ClientTimer = 'retry' | 'workload'

/** The notes that this client records. A system includes them in its own note table. */
export const CLIENT_NOTES = {
  'queued(length)': '{node} still waits for an answer, so its next request waits too',
  stillBusy: '{node} still waits for an answer, so it sends no new request',
  'orderUnknown(order)': '{node} cannot do “{order}”',
}

export interface Completion {
  readonly outcome: Outcome
  readonly result: Json
}

interface ClientSpec<Task, Disk, Memory, M, C, State = NodeState<Disk, Memory>> {
  format(): Disk
  /** Returns the system-specific part of the client's initial memory. */
  boot(ctx: C): Omit<Memory, keyof RetryingMemory<Task>>
  /** Converts an external command (`Order`) to a client task. Returns null for an unknown command. */
  parseOrder(order: Order, ctx: C): Task | null
  /**
   * Draws the next workload operation. It is called even while the client is busy, so that later random draws stay the
   * same.
   */
  drawTask(state: State, ctx: C): Task
  /** Returns the request to record in the history. */
  begin(state: State, task: Task, ctx: C): Request
  send(state: State, task: Task, ctx: C): void
  beforeRetry(state: State, task: Task, ctx: C): void
  /** Returns the outcome to record when the retries are exhausted. Default: 'unknown'. */
  giveUp?(state: State, task: Task, ctx: C): Outcome
  /** Returns a completion if the message ends the operation in progress. */
  // biome-ignore lint/suspicious/noConfusingVoidType: allows `return ctx.note(…)`, as in other handlers
  onReply(state: State, from: NodeId, message: M, ctx: C): Completion | void
}

type DiskOf<S extends SystemTypes> = S['nodes']['client']['disk']
type MemoryOf<S extends SystemTypes, Task> = S['nodes']['client']['memory'] & RetryingMemory<Task>

export function retryingClient<S extends SystemTypes, Task>(
  spec: ClientSpec<Task, DiskOf<S>, MemoryOf<S, Task>, S['message'], Ctx<DiskOf<S>, S['message'], S>>,
): Process<DiskOf<S>, MemoryOf<S, Task>, S['message']> {
  type State = NodeState<DiskOf<S>, MemoryOf<S, Task>>
  type ClientCtx = Ctx<DiskOf<S>, S['message']>

  const loop: RetryLoop<State, Task, ClientCtx> = new RetryLoop({
    memoryOf: ({ memory }) => memory,
    invoke: (state, task, ctx) => ctx.invoke(spec.begin(state, task, ctx)),
    send: spec.send,
    beforeRetry: spec.beforeRetry,
    giveUp: (state, task, ctx) =>
      loop.complete(state, spec.giveUp?.(state, task, ctx) ?? 'unknown', null, ctx),
    onQueued: ({ memory }, _task, ctx) => ctx.note('queued', memory.queue.length),
  })

  function onWorkload(state: State, ctx: ClientCtx): void {
    const task = spec.drawTask(state, ctx)
    if (state.memory.task === null) loop.accept(state, task, ctx)
    else ctx.note('stillBusy')
    scheduleNextOperation(ctx)
  }

  return {
    name: 'client',
    format: spec.format,
    boot(_disk, ctx) {
      scheduleNextOperation(ctx)
      return { task: null, attempts: 0, operation: -1, queue: [], ...spec.boot(ctx) }
    },
    onMessage(state, from, message, ctx) {
      const completion = spec.onReply(state, from, message, ctx)
      if (completion) loop.complete(state, completion.outcome, completion.result, ctx)
    },
    onTimer: (state, timer, ctx) => (timer === 'retry' ? loop.onTimeout(state, ctx) : onWorkload(state, ctx)),
    onOrder(state, order, ctx) {
      const task = spec.parseOrder(order, ctx)
      if (task === null) return ctx.note('orderUnknown', order.name)
      loop.accept(state, task, ctx, order)
    },
  }
}
