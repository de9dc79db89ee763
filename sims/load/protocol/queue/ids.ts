// Jobs are counted by each queue for itself. Together with the queue that makes a number which no other job has, and numbers without
// great gaps, so that sets of them stay small.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'

type Queues = readonly NodeId[]

/** Everybody who keeps jobs, always in the same order. */
export function queuesOf(ctx: Pick<Ctx<object>, 'group'>): Queues {
  return [...ctx.group('queue'), ...ctx.group('log')]
}

/** Never 0, which stands for no job. */
export function idOf(queues: Queues, queue: NodeId, at: number): number {
  return (at + 1) * queues.length + queues.indexOf(queue)
}

/** Its place among all jobs of its queue. */
export function queuePlaceOf(queues: Queues, id: number): number {
  return Math.floor(id / queues.length) - 1
}

export function queueOf(queues: Queues, id: number): NodeId {
  return queues[id % queues.length]!
}
