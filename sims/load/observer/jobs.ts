// Sees what becomes of jobs: that none is deleted before somebody has done it, and that none takes effect twice. What workers have done
// is remembered here, for a crash makes them forget.

import { queuePlan } from '../../../src/design/plan.ts'
import { markField } from '../parts/epochs.ts'
import { add, has, isMarked, marked } from '../parts/marks.ts'
import { isQueue } from '../parts/roles.ts'
import { doneBy, type LogDisk } from '../protocol/components/log.ts'
import { idOf, queueOf, queuePlaceOf, queuesOf as queuesIn } from '../protocol/queue/ids.ts'
import type { NodeView, Report, WorldView } from '../system.ts'

export interface JobsSeen {
  /** Jobs that a worker has finished. */
  readonly finished: number[]
  /** Those that were deleted before: they are lost unless a worker is still at them. */
  early: number[]
  /** By queue: jobs that were safe on its disk, and how many were deleted. */
  readonly queues: Record<string, { safe: number; done: number }>
  /** By log: records that were safe on its disk, and by group what it had committed. */
  readonly logs: Record<string, { safe: number; groups: LogDisk['groups'] }>
  /** By store: jobs that took effect there, and how many did since it started. */
  readonly stores: Record<string, { effects: number; marks: Record<string, number> }>
}

export function noJobsSeen(): JobsSeen {
  return { finished: [], early: [], queues: {}, logs: {}, stores: {} }
}

export function afterJobs(seen: JobsSeen, world: WorldView, node: NodeView, report: Report): void {
  if (node.process === 'log') afterLog(seen, world, node, report)
  else if (node.process === 'queue') afterQueue(seen, world, node, report)
  else if (node.process === 'store') afterStore(seen, world, node, report)
  else if (node.process === 'worker') afterWorker(seen, node)
  if (seen.early.length > 0) checkEarly(seen, world, report)
}

function afterQueue(seen: JobsSeen, world: WorldView, node: NodeView<'queue'>, report: Report): void {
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

/** What a group has committed nobody of it will look at again. */
function afterLog(seen: JobsSeen, world: WorldView, node: NodeView<'log'>, report: Report): void {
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
    memory.parts.forEach((records, part) => {
      const from = before[box]?.next[part] ?? 0
      for (const at of records.slice(from, doneBy(disk, box, part))) {
        const job = idOf(queues, node.id, at * memory.groups.length + group)
        if (!has(seen.finished, job)) seen.early.push(job)
      }
    })
  })
}

function afterStore(seen: JobsSeen, world: WorldView, node: NodeView<'store'>, report: Report): void {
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
  known.marks[field] = marked(before, job)
}

function afterWorker(seen: JobsSeen, { memory }: NodeView<'worker'>): void {
  const worker = memory
  if (worker === null || worker.finished.length === 0) return
  for (const job of worker.finished) add(seen.finished, job)
  seen.early = seen.early.filter((job) => !has(seen.finished, job))
}

/** A job that is not in its queue any more must be at a worker. */
function checkEarly(seen: JobsSeen, world: WorldView, report: Report): void {
  const lost = seen.early.find((job) => !world.nodes.some((node) => isAt(node, job)))
  if (lost === undefined) return
  report.violate('noJobLost', requestOf(world, lost), queueOf(queuesOf(world), lost))
  seen.early = seen.early.filter((job) => job !== lost)
}

function isAt({ process, memory }: NodeView, job: number): boolean {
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

/** The user's request behind a job. */
function requestOf(world: WorldView, job: number): number {
  const queues = queuesOf(world)
  const id = queueOf(queues, job)
  const { process, disk, plan } = world.nodes.filter(isQueue).find((node) => node.id === id)!
  const groups = process === 'log' ? Object.keys(queuePlan({ plan }).calls).length : 1
  const { jobs } = disk
  return jobs[Math.floor(queuePlaceOf(queues, job) / groups)]?.n ?? 0
}
