// What an audit keeps about processed jobs: how the backlog changed, and which jobs had waited too long.

import { cumsum, max, sort } from 'd3-array'
import { boxPlan } from '../../../../src/design/plan.ts'
import type { Incident } from '../../../../src/kit/index.ts'
import { isQueue } from '../../model/roles.ts'
import type { NodeView } from '../../system.ts'
import type { QueuedJob } from './copies.ts'
import { downstreamOf } from './design.ts'

/** Both maps are keyed by time slot, so that their size does not grow with the rate of jobs. */
export interface Backlog {
  /** The jobs accepted minus the jobs processed. */
  readonly changes: Map<number, number>
  /** The late jobs that were accepted in the slot, as a streak. */
  readonly late: Map<number, Incident>
}

export const OLD_JOB_US = 5_000_000
const MAX_SERVICE_TIMES = 10
const SLOT_US = 100_000

const slotOf = (us: number): number => Math.floor(us / SLOT_US)

/** A job has waited too long after both `OLD_JOB_US` and ten service times of the slowest component behind its queue. */
export function findWaitLimitUs(queue: NodeView, nodes: readonly NodeView[]): number {
  const servers = downstreamOf(queue, nodes).filter((node) => !isQueue(node))
  return Math.max(OLD_JOB_US, ...servers.map((node) => MAX_SERVICE_TIMES * boxPlan(node).workUs))
}

export function recordChange(changes: Backlog['changes'], atUs: number, jobs: number): void {
  changes.set(slotOf(atUs), (changes.get(slotOf(atUs)) ?? 0) + jobs)
}

export function recordProcessed(
  { changes, late }: Backlog,
  job: QueuedJob,
  nowUs: number,
  limitUs: number,
): void {
  const { row, atUs, fact } = job.accepted
  recordChange(changes, nowUs, -1)
  if (nowUs - atUs <= limitUs) return
  const known = late.get(slotOf(atUs))
  const request = 'n' in fact && fact.n > 0 ? { request: fact.n } : {}
  const first = known && known.row <= row ? known : { row, atUs, dueUs: atUs + limitUs, ...request }
  late.set(slotOf(atUs), { ...first, streak: { count: (known?.streak?.count ?? 0) + 1, lastUs: nowUs } })
}

/** The largest backlog at the end of any slot. `removed` are the jobs that left their queue without being processed. */
export function findPeakBacklog(backlogs: readonly Backlog[], removed: readonly QueuedJob[]): number {
  const total = new Map<number, number>()
  for (const { changes } of backlogs)
    for (const [slot, jobs] of changes) recordChange(total, slot * SLOT_US, jobs)
  for (const { accepted } of removed) recordChange(total, accepted.atUs, -1)
  return (
    max(
      cumsum(
        sort(total, ([slot]) => slot),
        ([, jobs]) => jobs,
      ),
    ) ?? 0
  )
}
