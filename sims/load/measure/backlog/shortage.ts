// Says why running consumers are behind when nothing has stalled.

import { boxPlan } from '../../../../src/design/plan.ts'
import { formatSeconds } from '../../../../src/kit/index.ts'
import { POLL_US } from '../../model/queues/messages.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import { busyThreadCount } from '../../model/servers/service.ts'
import { countIdle } from '../../model/servers/work.ts'
import type { NodeView } from '../../system.ts'
import type { GroupLag } from './lag.ts'
import type { Subscription } from './stalls.ts'

const HOT_PARTITION_SHARE = 0.7
/** A crowd's use of its slots is an estimated mean, which stays just short of all of them. */
const BUSY_CROWD_SHARE = 0.9

/** `lag` is undefined for a queue. */
export function explainShortage({ source, group, workers }: Subscription, lag: GroupLag | undefined): string {
  const running = workers.filter(({ up, paused }) => up && !paused)
  const isUnpolled =
    source.process === 'queue' &&
    (source.memory?.cells.waiting ?? 0) > 0 &&
    running.length > 0 &&
    running.every(({ memory }) => activeJobCount(memory!.jobs) + memory!.workers.busy === 0)
  if (isUnpolled)
    return `${group} is idle, but ${source.id} has no open poll from it. A lost poll is repeated after ${formatSeconds(POLL_US)}`
  if (source.plan?.pubSub && !running.some(isBusy))
    return `${group} has not acknowledged these messages, so ${source.id} waits for the delivery timeout`
  if (lag === undefined || running.every(isBusy))
    return `${group} has no spare capacity, so jobs have to wait`
  const hottest = lag.byPart.findIndex((count) => count >= HOT_PARTITION_SHARE * lag.all)
  const where = hottest < 0 || lag.byPart.length === 1 ? '' : `Most of the lag is in partition ${hottest}. `
  return `${where}${group} has idle workers, but each partition is processed one record at a time`
}

export function isSaturated({ workers }: Subscription): boolean {
  return workers.some(isBusy) && workers.every((worker) => !worker.up || isBusy(worker))
}

function isBusy(worker: NodeView<'worker'>): boolean {
  const plan = boxPlan(worker)
  const { memory } = worker
  if (memory === null) return false
  const share = memory.crowd === undefined ? 1 : BUSY_CROWD_SHARE
  const hasWorker = memory.crowd
    ? memory.workers.busy < share * plan.workers
    : countIdle(memory.workers, plan.workers) > 0
  return !hasWorker || (plan.threads > 0 && busyThreadCount(memory, plan) >= share * plan.threads)
}
