// A client runs one operation at a time. An order with `hasPriority` does not wait for the retries of the operation in
// progress: that one ends at once if it has been retried, and otherwise with its first attempt. An attempt that may still
// succeed is not cut short, because the history would then show a failure in a healthy system.

import type { Order } from '../../engine/process.ts'

export interface PriorityMemory {
  readonly queue: readonly unknown[]
  /** Whether the first of the outstanding orders with priority has begun. Absent until the client gets one. */
  priority?: 'waiting' | 'active' | null
}

/** Call this before the order's operation is started or queued. */
export function claimPriority(memory: PriorityMemory, order: Order, isBusy: boolean): void {
  if (order.hasPriority === true) memory.priority ??= isBusy ? 'waiting' : 'active'
}

/** True if the operation in progress must not be retried. */
export function mustYield({ priority }: PriorityMemory): boolean {
  return priority === 'waiting'
}

/** Call this when an operation ends, before the next one is taken from the queue. */
export function passPriority(memory: PriorityMemory): void {
  if (memory.priority) memory.priority = memory.queue.length > 0 ? 'active' : null
}
