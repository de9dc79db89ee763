// Finds jobs that cannot be processed however much capacity their consumers have.

import { boxPlan, queuePlan } from '../../../../src/design/plan.ts'
import { streamPlan } from '../../../../src/design/stream.ts'
import { canTalk, formatSeconds, nodesRunning } from '../../../../src/kit/index.ts'
import type { AssignedPartition } from '../../model/logs/consumer.ts'
import { cellAt } from '../../model/queues/cells.ts'
import { POISON_SIZE } from '../../model/queues/messages.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import type { NodeView, WorldView } from '../../system.ts'
import { OLD_JOB_US } from '../ledger/backlog.ts'

type View = Pick<WorldView, 'nodes'> & Partial<Pick<WorldView, 'faults'>>
type Log = NodeView<'log' | 'controller'>
type Worker = NodeView<'worker'>

/** A queue with all of its consumers, or a log with one consumer group. */
export interface Subscription {
  readonly source: NodeView<'queue'> | Log
  readonly group: string
  readonly workers: readonly Worker[]
}

interface Stall {
  readonly text: string
  readonly partitions: readonly number[]
}

const MAX_STRAGGLERS = 16

export function listSubscriptions(nodes: readonly NodeView[]): readonly Subscription[] {
  return nodes.flatMap((source) => {
    if (source.process !== 'queue' && source.process !== 'log' && source.process !== 'controller') return []
    const boxes = Object.keys(boxPlan(source).calls)
    return (source.process === 'queue' ? [boxes] : boxes.map((box) => [box])).map((some) => ({
      source,
      group: some.join(' and '),
      workers: nodesRunning(nodes, 'worker').filter((node) => some.includes(boxPlan(node).box)),
    }))
  })
}

/** The subscriptions that read what a queue, a log or a broker accepts, by the index of their consumer group. */
export function listReaders(all: readonly Subscription[], node: NodeView): readonly Subscription[] {
  return all.filter(({ source }) =>
    source.process === 'controller' ? boxPlan(source).box === boxPlan(node).box : source === node,
  )
}

export function listStalls(view: View, { source, group, workers }: Subscription): readonly Stall[] {
  if (source.process === 'queue') return findHiddenJobs(source, workers)
  return [
    ...workers.flatMap((worker) => findPoisonedPartitions(source, worker)),
    ...workers.flatMap((worker) => findAbandonedPartitions(view, source, group, worker)),
  ]
}

/** The partitions of a log that one of its groups cannot consume. */
export function listStalledPartitions(view: View, { id }: Log): ReadonlySet<number> {
  const own = listSubscriptions(view.nodes).filter(({ source }) => source.id === id)
  return new Set(own.flatMap((each) => listStalls(view, each)).flatMap(({ partitions }) => partitions))
}

/** Says why a consumer takes nothing from its source, as a predicate such as "paused". Null if it can consume. */
function describeAbsence({ faults = [] }: View, source: NodeView, worker: Worker): string | null {
  if (!worker.up) return 'down'
  if (worker.paused) return 'paused'
  if (boxPlan(worker).hangs) return 'unresponsive'
  const brokers = source.process === 'controller' ? streamPlan(source).brokers : []
  const network = { faults: faults.filter(({ command }) => 'links' in command) }
  const isConnected = [source.id, ...brokers].some((id) => canTalk(network, worker.id, id))
  return isConnected ? null : `cut off from ${boxPlan(source).box}`
}

function countInProgress(workers: readonly Worker[]): number {
  return workers.reduce(
    (sum, { memory, paused }) => sum + (memory && !paused ? activeJobCount(memory.jobs) : 0),
    0,
  )
}

/** Reported only if the jobs that no consumer is working on outnumber the visible ones. */
function findHiddenJobs(queue: NodeView<'queue'>, workers: readonly Worker[]): readonly Stall[] {
  const { waiting = 0, inFlight = 0 } = queue.memory?.cells ?? {}
  const active = countInProgress(workers)
  if (queue.paused || inFlight - active <= waiting) return []
  const text = `Consumers did not acknowledge jobs, which stay hidden for the visibility timeout of ${formatSeconds(queuePlan(queue).visibleUs)}`
  return [{ text, partitions: [] }]
}

/**
 * Explains one of the few jobs of a queue that are old because a delivery failed. Null if there are more, or if the job was
 * hidden for only a small part of its wait.
 */
export function explainStraggler(
  { source }: Subscription,
  { at, acceptedUs }: { readonly at: number; readonly acceptedUs: number },
  nowUs: number,
  oldCount: number,
): string | null {
  if (source.process !== 'queue' || source.memory === null || oldCount > MAX_STRAGGLERS) return null
  const { visibleUs } = queuePlan(source)
  const { receives = 0, dueUs = 0 } = cellAt(source.memory.cells, at) ?? {}
  const hiddenUs = receives * visibleUs - (dueUs === 0 ? 0 : dueUs - nowUs)
  // A restart of the queue makes a job visible before its timeout.
  if (hiddenUs <= OLD_JOB_US / 2 || hiddenUs > nowUs - acceptedUs) return null
  return `The job was delivered but not acknowledged, so the queue hid it for the visibility timeout of ${formatSeconds(visibleUs)}.`
}

/** Null unless the job is a poison message in a queue that has delivered it. */
export function explainPoisonJob(queue: NodeView, at: number): string | null {
  if (queue.process !== 'queue' || queue.memory === null || queue.disk.jobs[at]?.size !== POISON_SIZE)
    return null
  if (!cellAt(queue.memory.cells, at)?.receives) return null
  const end =
    queuePlan(queue).mostReceives > 0
      ? 'each retry waited for the visibility timeout'
      : 'there was no dead-letter queue to remove it'
  return `A poison message failed on every delivery, and ${end}.`
}

function isPoisoned({ at, records }: AssignedPartition): boolean {
  return (at ?? records[0])?.size === POISON_SIZE
}

function findPoisonedPartitions(log: Log, worker: Worker): readonly Stall[] {
  const lanes = worker.memory?.consumers.find((each) => each.log === log.id)?.lanes ?? []
  const group = boxPlan(worker).box
  return lanes.filter(isPoisoned).map(({ part }) => ({
    partitions: [part],
    text: `A poison message blocks partition ${part}: ${group} keeps retrying it, and processes records in order (head-of-line blocking)`,
  }))
}

function findAbandonedPartitions(view: View, log: Log, group: string, worker: Worker): readonly Stall[] {
  const status = describeAbsence(view, log, worker)
  const members = log.memory?.groups.find(({ box }) => box === group)?.members
  const partitions = members?.find(({ id }) => id === worker.id)?.owned ?? []
  if (status === null || partitions.length === 0) return []
  const reason =
    status === 'unresponsive'
      ? 'because it still sends heartbeats'
      : `until the session timeout of ${formatSeconds(queuePlan(log).sessionUs)}`
  return [
    {
      partitions,
      text: `${worker.id} is ${status} but keeps its ${partitions.length === 1 ? 'partition' : 'partitions'} ${reason}`,
    },
  ]
}
