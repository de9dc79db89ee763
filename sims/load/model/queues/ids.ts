// Globally unique job ids, built from the queue and the job's index in that queue. The ids are dense, so that bitsets
// of them stay small.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'

type Queues = readonly NodeId[]

/** All queues, logs and brokers, in a stable order. */
export function queuesOf(ctx: Pick<Ctx<object>, 'group'>): Queues {
  return [...ctx.group('queue'), ...ctx.group('log'), ...ctx.group('broker')]
}

/** Computes a job's id. The id is never 0, because 0 is reserved for "no job". */
export function idOf(queues: Queues, queue: NodeId, at: number): number {
  return (at + 1) * queues.length + queues.indexOf(queue)
}

/** The job's index within its queue. */
export function jobIndexOf(queues: Queues, id: number): number {
  return Math.floor(id / queues.length) - 1
}

export function queueOf(queues: Queues, id: number): NodeId {
  return queues[id % queues.length]!
}
