// The picture of a job queue: the waiting jobs with their attempt numbers, and the counts of in-flight and
// dead-lettered jobs.

import { queuePlan } from '../../../src/design/plan.ts'
import { nodesRunning } from '../../../src/kit/index.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { sampleOf } from '../model/sampling/weight.ts'
import type { NodeView, PictureNode } from '../system.ts'
import { sampleLine } from './occupancy.ts'
import { formatPerServer, isTooFew, perServer } from './realCounts.ts'

/** A job that was delivered more recently, or its acknowledgment, may still be in transit. */
const MAX_TRANSIT_US = 500_000
/** Fewer jobs may be long ones that have just been finished. */
const MIN_REDELIVERIES = 5

/** Counts the jobs in flight that no worker has any longer. They wait for their visibility timeout. */
function countAwaitingRedelivery(queue: PictureNode<'queue'>, nodes: readonly NodeView[]): number {
  const held = new Set(
    nodesRunning(nodes, 'worker').flatMap(({ memory }) => memory?.jobs.list.map((job) => job?.n) ?? []),
  )
  const latestDueUs = queue.clock.monotonicUs - MAX_TRANSIT_US + queuePlan(queue).visibleUs
  const { length } = queue.memory!.cells.list.filter(
    (cell) => cell && cell.dueUs > 0 && cell.dueUs < latestDueUs && !held.has(queue.disk.jobs[cell.at]!.n),
  )
  return length < MIN_REDELIVERIES ? 0 : length
}

export function queueBox(
  queue: PictureNode<'queue'>,
  nodes: readonly NodeView[],
  maxCells: number,
): Pick<BoxPicture, 'waiting' | 'queued' | 'lines' | 'warning'> {
  const { cells } = queue.memory!
  const { dead } = queue.disk
  const redeliveries = countAwaitingRedelivery(queue, nodes)
  const ready = cells.list.filter((cell) => cell?.dueUs === 0)
  const next = ready.slice(0, maxCells)
  const toReal = (count: number) => Math.round(perServer(queue, count))
  const inFlight = cells.inFlight - redeliveries
  const describe = (count: number, what: string) => `${formatPerServer(queue, count)} ${what}`
  const counts = [
    [cells.waiting, describe(cells.waiting, 'waiting')],
    [redeliveries, describe(redeliveries, 'to redeliver')],
    [isTooFew(queue, inFlight) ? 0 : inFlight, describe(inFlight, 'in flight')],
    [
      dead.length,
      `${dead.length} ${sampleOf(queue) > 1 ? 'sampled ' : ''}dead letter${dead.length === 1 ? '' : 's'}`,
    ],
  ] as const
  return {
    ...(redeliveries > cells.waiting && { warning: describe(redeliveries, 'to redeliver') }),
    waiting: { count: toReal(cells.waiting), of: null, tries: next.map((cell) => cell!.receives + 1) },
    queued: sampleLine(
      [
        ...ready.map((cell) => (cell!.receives > 0 ? 'retry' : 'request')),
        ...Array(redeliveries).fill('retry'),
      ],
      null,
      toReal(ready.length + redeliveries),
    ),
    lines: counts
      .filter(([count], i) => count > 0 || (i === 0 && redeliveries === 0))
      .map(([, text], i) => ({ text, ...(i > 0 && { kind: 'detail' }) })),
  }
}
