// Checks the job guarantees: no job is deleted before a worker has finished it, and none takes effect twice. The
// observer records finished jobs itself, because workers forget them in a crash.

import { countGroups } from '../ledger/design.ts'
import { markField } from '../parts/epochs.ts'
import { add, has, isMarked, withMark } from '../parts/marks.ts'
import { isKafka, isQueue } from '../parts/roles.ts'
import { type LogDisk, partsFor } from '../protocol/components/log.ts'
import { committedOffsetOf } from '../protocol/queue/coordinator.ts'
import { idOf, jobIndexOf, queueOf, queuesOf as queuesIn } from '../protocol/queue/ids.ts'
import { findRecord } from '../stream/status.ts'
import type { NodeView, Report, WorldView } from '../system.ts'

export interface ObservedJobs {
  /** A bitset of the jobs that a worker has finished. */
  readonly finished: number[]
  /** Jobs that were deleted before they were finished. They are lost unless a worker still holds them. */
  early: number[]
  /** For each queue, the number of jobs synced to its disk and the number deleted. */
  readonly queues: Record<string, { safe: number; done: number }>
  /** For each log, the number of records synced to its disk and each group's committed offsets. */
  readonly logs: Record<string, { safe: number; groups: LogDisk['groups'] }>
  /** For each store, the number of jobs applied since the store started, and bitmasks of all applied jobs. */
  readonly stores: Record<string, { effects: number; marks: Record<string, number> }>
}

export function emptyObservedJobs(): ObservedJobs {
  return { finished: [], early: [], queues: {}, logs: {}, stores: {} }
}

export function checkJobs(seen: ObservedJobs, world: WorldView, node: NodeView, report: Report): void {
  if (node.process === 'log') afterLog(seen, world, node, report)
  else if (node.process === 'queue') afterQueue(seen, world, node, report)
  else if (node.process === 'store') afterStore(seen, world, node, report)
  else if (node.process === 'worker') afterWorker(seen, node)
  if (seen.early.length > 0) checkDeletedJobs(seen, world, report)
}

function afterQueue(seen: ObservedJobs, world: WorldView, node: NodeView<'queue'>, report: Report): void {
  const { disk, memory } = node
  seen.queues[node.id] ??= { safe: 0, done: 0 }
  const known = seen.queues[node.id]!
  const queues = known.done < disk.done.length ? queuesOf(world) : []
  if (disk.jobs.length < known.safe) report.violate('noJobLost', known.safe, node.id)
  for (let i = known.done; i < disk.done.length; i++) {
    const job = idOf(queues, node.id, disk.done[i]!)
    if (!has(seen.finished, job)) seen.early.push(job)
  }
  known.done = disk.done.length
  if (memory === null) return
  known.safe = Math.max(known.safe, memory.safe)
  const { waiting, inFlight } = memory.cells
  const all = waiting + inFlight + disk.done.length + disk.dead.length
  if (all !== disk.jobs.length) report.violate('accounted', node.id, disk.jobs.length, all)
}

/**
 * Checks an event log node after each simulation event. A record below a consumer group's committed offset is never
 * delivered to that group again, so the record counts as deleted.
 */
function afterLog(seen: ObservedJobs, world: WorldView, node: NodeView<'log'>, report: Report): void {
  const { disk, memory } = node
  seen.logs[node.id] ??= { safe: 0, groups: {} }
  const known = seen.logs[node.id]!
  if (disk.jobs.length < known.safe) report.violate('noJobLost', known.safe, node.id)
  if (memory === null) return
  known.safe = Math.max(known.safe, memory.safe)
  const all = memory.parts.reduce((sum, records) => sum + records.length, 0)
  if (all !== disk.jobs.length) report.violate('accounted', node.id, disk.jobs.length, all)
  if (known.groups === disk.groups) return
  const before = known.groups
  known.groups = disk.groups
  const queues = queuesOf(world)
  memory.groups.forEach(({ box }, group) => {
    partsFor(memory, group).forEach((records, part) => {
      const from = before[box]?.next[part] ?? 0
      for (const at of records.slice(from, committedOffsetOf(disk, box, part))) {
        const job = idOf(queues, node.id, at * memory.groups.length + group)
        if (!has(seen.finished, job)) seen.early.push(job)
      }
    })
  })
}

function afterStore(seen: ObservedJobs, world: WorldView, node: NodeView<'store'>, report: Report): void {
  const { memory } = node
  seen.stores[node.id] ??= { effects: 0, marks: {} }
  const known = seen.stores[node.id]!
  // After a crash, only the jobs on disk count as applied.
  if (memory === null || memory.effects < known.effects)
    Object.assign(known, { effects: 0, marks: { ...node.disk } })
  if (memory === null || memory.effects === known.effects) return
  known.effects = memory.effects
  const job = memory.effect
  const field = markField(job, memory.effectEpoch)
  const before = known.marks[field] ?? 0
  if (isMarked(before, job)) report.violate('onceEnough', requestOf(world, job), node.id)
  known.marks[field] = withMark(before, job)
}

function afterWorker(seen: ObservedJobs, { memory }: NodeView<'worker'>): void {
  const worker = memory
  if (worker === null || worker.finished.length === 0) return
  for (const job of worker.finished) add(seen.finished, job)
  seen.early = seen.early.filter((job) => !has(seen.finished, job))
}

/** Reports a job as lost if it was deleted before it finished and no worker still holds it. */
function checkDeletedJobs(seen: ObservedJobs, world: WorldView, report: Report): void {
  const lost = seen.early.find((job) => !world.nodes.some((node) => holdsJob(node, job)))
  if (lost === undefined) return
  report.violate('noJobLost', requestOf(world, lost), queueOf(queuesOf(world), lost))
  seen.early = seen.early.filter((job) => job !== lost)
}

function holdsJob({ process, memory }: NodeView, job: number): boolean {
  if (process !== 'worker' || memory === null) return false
  const { jobs, queue, consumers } = memory!
  return (
    consumers.some(({ lanes }) => lanes.some(({ records }) => records.some((one) => one.job === job))) ||
    jobs.list.some((one) => one?.about?.job === job) ||
    queue.items.some((one) => one?.ask.type === 'Ask' && one.ask.job === job)
  )
}

function queuesOf({ nodes }: WorldView): readonly string[] {
  const group = (process: string) => nodes.filter((node) => node.process === process).map(({ id }) => id)
  return queuesIn({ group })
}

/** The request number of the user request that created the job. */
function requestOf(world: WorldView, job: number): number {
  const queues = queuesOf(world)
  const id = queueOf(queues, job)
  const queue = world.nodes.filter(isQueue).find((node) => node.id === id)!
  const at = Math.floor(jobIndexOf(queues, job) / countGroups(queue))
  return (isKafka(queue) ? findRecord(queue, at, world.nodes) : queue.disk.jobs[at])?.n ?? 0
}
