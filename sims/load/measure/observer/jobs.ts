// Checks the job guarantees: no job is deleted before a worker has finished it, and none takes effect twice. The
// observer records finished jobs itself, because workers forget them in a crash.

import { findRecord } from '../../model/kafka/status.ts'
import { committedOffsetOf } from '../../model/logs/coordinator.ts'
import { type LogDisk, partsFor } from '../../model/logs/records.ts'
import { idOf, jobIndexOf, queueOf, queuesOf as queuesIn } from '../../model/queues/ids.ts'
import { markField } from '../../model/requests/epochs.ts'
import { isKafka, isQueue } from '../../model/roles.ts'
import { add, has, isMarked, withMark } from '../../model/structures/marks.ts'
import type { NodeView, Report, WorldView } from '../../system.ts'
import { countGroups } from '../ledger/design.ts'
import type { Entries } from '../ledger/entries.ts'
import { listHeldJobs } from '../ledger/heldJobs.ts'
import { auditLedger } from '../ledger/partitions.ts'

interface Orphan {
  readonly job: number
  readonly request: number
}

export interface ObservedJobs {
  /** A bitset of the jobs that a worker has finished. */
  readonly finished: number[]
  /** Unfinished jobs that their queue has deleted or lost. They are lost unless a worker still holds them. */
  orphans: Orphan[]
  /** For each queue, the number of jobs synced to its disk and the number deleted. */
  readonly queues: Record<string, { safe: number; done: number }>
  /** For each log, the number of records synced to its disk and each group's committed offsets. */
  readonly logs: Record<string, { safe: number; groups: LogDisk['groups'] }>
  /** By a store's node index, the number of jobs applied since the store started, and bitmasks of all applied jobs. */
  readonly stores: Record<number, { effects: number; marks: Record<string, number> }>
}

export function emptyObservedJobs(): ObservedJobs {
  return { finished: [], orphans: [], queues: {}, logs: {}, stores: {} }
}

export function checkJobs(
  seen: ObservedJobs,
  entries: Entries,
  world: WorldView,
  index: number,
  report: Report,
): void {
  const node = world.nodes[index]!
  if (node.memory === null && (node.process === 'log' || node.process === 'queue'))
    afterCrash(seen, entries, world, node)
  if (node.process === 'log') afterLog(seen, world, node, report)
  else if (node.process === 'queue') afterQueue(seen, world, node, report)
  else if (node.process === 'store') afterStore(seen, world, index, node, report)
  else if (node.process === 'worker') afterWorker(seen, node)
}

/** Once a disk is lost, only the ledger knows which of its jobs were unfinished. */
function afterCrash(
  seen: ObservedJobs,
  entries: Entries,
  world: WorldView,
  node: NodeView<'log' | 'queue'>,
): void {
  const known = seen.queues[node.id] ?? seen.logs[node.id]
  if (known === undefined || node.disk.jobs.length >= known.safe) return
  const queues = queuesOf(world)
  const unprocessed = auditLedger(entries, world.nodes).open.flatMap((audit) => [...audit.unprocessed])
  for (const { at, group, accepted, isDestroyed } of unprocessed)
    if (
      isDestroyed &&
      at < known.safe &&
      world.nodes[accepted.node] === node &&
      accepted.fact.kind === 'enqueued'
    )
      seen.orphans.push({
        job: idOf(queues, node.id, at * countGroups(node) + group),
        request: accepted.fact.n,
      })
  known.safe = node.disk.jobs.length
}

function recordDeletion(seen: ObservedJobs, world: WorldView, job: number): void {
  if (!has(seen.finished, job)) seen.orphans.push({ job, request: requestOf(world, job) })
}

function afterQueue(seen: ObservedJobs, world: WorldView, node: NodeView<'queue'>, report: Report): void {
  const { disk, memory } = node
  seen.queues[node.id] ??= { safe: 0, done: 0 }
  const known = seen.queues[node.id]!
  const queues = known.done < disk.done.length ? queuesOf(world) : []
  for (let i = known.done; i < disk.done.length; i++)
    recordDeletion(seen, world, idOf(queues, node.id, disk.done[i]!))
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
      for (const at of records.slice(from, committedOffsetOf(disk, box, part)))
        recordDeletion(seen, world, idOf(queues, node.id, at * memory.groups.length + group))
    })
  })
}

function afterStore(
  seen: ObservedJobs,
  world: WorldView,
  index: number,
  node: NodeView<'store'>,
  report: Report,
): void {
  const { memory } = node
  seen.stores[index] ??= { effects: 0, marks: {} }
  const known = seen.stores[index]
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
  seen.orphans = seen.orphans.filter(({ job }) => !worker.finished.includes(job))
}

export function checkOrphans(seen: ObservedJobs, world: WorldView, report: Report): void {
  const held = new Set(world.nodes.flatMap(listHeldJobs).map(({ job }) => job))
  const lost = seen.orphans.find(({ job }) => !held.has(job))
  if (lost === undefined) return
  report.violate('noJobLost', lost.request, queueOf(queuesOf(world), lost.job))
  seen.orphans = seen.orphans.filter(({ job }) => held.has(job))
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
