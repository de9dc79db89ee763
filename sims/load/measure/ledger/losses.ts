// Compares the audited record of accepted writes with the current contents of queues and workers, to find which jobs
// are still waiting and which writes are permanently lost.

import { queuePlan } from '../../../../src/design/plan.ts'
import type { Incident } from '../../../../src/kit/index.ts'
import { type Incidents, incidentsAt } from '../../../../src/kit/index.ts'
import { storeWriteId } from '../../model/backups/standalone.ts'
import type { Backup } from '../../model/backups/storage.ts'
import { replay } from '../../model/backups/table.ts'
import { isSubscribed } from '../../model/calls/hops.ts'
import { committedOffsetOf } from '../../model/logs/coordinator.ts'
import { partitionOf } from '../../model/logs/log.ts'
import { legOf } from '../../model/requests/requestMetadata.ts'
import type { NodeView } from '../../system.ts'
import { type Audit, jobKey } from './audit.ts'
import type { Copy, QueuedJob, Write } from './copies.ts'
import type { LedgerEntry } from './entries.ts'
import { listHeldJobs } from './heldJobs.ts'
import { createSkipTest } from './streams.ts'

type Status = 'waiting' | 'dead' | 'gone'
export type UnprocessedJobs = Readonly<Record<Status, QueuedJob[]>>

const PUBLISHED =
  ' Change data capture had already published lost writes, so its consumers get changes that the database no longer has.'

const RELEASES = {
  crashed: 'crashed while it held',
  faulty: 'returned errors for',
  healthy: 'could not finish',
}

export function classifyJobs(audits: readonly Audit[], nodes: readonly NodeView[]): UnprocessedJobs {
  const jobs: UnprocessedJobs = { waiting: [], dead: [], gone: [] }
  const unprocessed = audits.flatMap((audit) => [...audit.unprocessed])
  if (unprocessed.length === 0) return jobs
  const readers = nodes.map((node) =>
    node.process === 'log'
      ? logStatus(node)
      : node.process === 'queue'
        ? queueStatus(node)
        : node.process === 'broker'
          ? brokerStatus(node, nodes)
          : null,
  )
  for (const job of unprocessed) jobs[job.isDestroyed ? 'gone' : readers[job.accepted.node]!(job)].push(job)
  if (jobs.gone.length === 0) return jobs
  const held = new Set(nodes.flatMap(listHeldJobs).map(jobKey))
  for (const job of jobs.gone.splice(0)) jobs[held.has(job.key) ? 'waiting' : 'gone'].push(job)
  return jobs
}

function queueStatus({ disk }: NodeView<'queue'>): (job: QueuedJob) => Status {
  const { jobs, done, dead } = disk
  const statuses = new Array<Status>(jobs.length).fill('waiting')
  for (const at of done) statuses[at] = 'gone'
  for (const at of dead) statuses[at] = 'dead'
  return ({ at }) => statuses[at]!
}

function brokerStatus(node: NodeView, nodes: readonly NodeView[]): (job: QueuedJob) => Status {
  const isSkipped = createSkipTest(node, nodes)
  return ({ accepted: { fact }, group }) =>
    fact.kind === 'enqueued' && isSkipped(fact.place!, group) ? 'gone' : 'waiting'
}

function logStatus(node: NodeView<'log'>): (job: QueuedJob) => Status {
  const { disk } = node
  const { partitions, calls } = queuePlan(node)
  const groups = Object.keys(calls)
  const isCommitted = groups.map((box, group) => {
    const lengths = new Array<number>(partitions).fill(0)
    return disk.jobs.map((record) => {
      const part = partitionOf(record, queuePlan(node))
      return (
        isSubscribed(node, legOf(record.about), group) &&
        lengths[part]!++ < committedOffsetOf(disk, box, part)
      )
    })
  })
  return ({ at, group }) => (isCommitted[group]?.[at] ? 'gone' : 'waiting')
}

/** Writes that a running write-back cache will still flush. */
export function dirtyCopies(audits: readonly Audit[]): readonly Copy[] {
  return audits
    .flatMap(({ dirty }) => [...dirty.values()].flat())
    .map(({ copy }) => copy)
    .filter(({ destroyed }) => destroyed === null)
}

export interface Losses {
  readonly incidents: Incidents
  /** The writes that are missing with their whole table, but that a backup holds. */
  readonly unavailable: Incidents
  /** The number of lost writes, keyed by the index of the node that had accepted the writes. */
  readonly byNode: Readonly<Record<number, number>>
}

export interface MissingWrite extends Incident {
  readonly explanation: string | null
  /** The index of the node that had accepted it. */
  readonly node: number
  /** The id by which a backup would hold it. Null unless its whole table is gone. */
  readonly writeId: number | null
}

const backedUpIds = new WeakMap<Backup, ReadonlySet<number>>()

function listBackedUpIds(backup: Backup): ReadonlySet<number> {
  if (!backedUpIds.has(backup)) backedUpIds.set(backup, new Set(replay(backup).writeIds))
  return backedUpIds.get(backup)!
}

export function sortMissingWrites(missing: readonly MissingWrite[], nodes: readonly NodeView[]): Losses {
  const backups = nodes.flatMap((node) => (node.process === 'backup' ? Object.values(node.disk.backups) : []))
  const isBackedUp = ({ writeId }: MissingWrite) =>
    writeId !== null && backups.some((each) => listBackedUpIds(each).has(writeId))
  const sorted = missing.toSorted((a, b) => a.row - b.row)
  const lost = sorted.filter((each) => !isBackedUp(each))
  const byNode = nodes.map(() => 0)
  for (const { node } of lost) byNode[node]!++
  return { incidents: incidentsAt(lost), unavailable: incidentsAt(sorted.filter(isBackedUp)), byNode }
}

export function findMissingWrites(
  audits: readonly Audit[],
  { waiting, dead, gone }: UnprocessedJobs,
  nodes: readonly NodeView[],
): MissingWrite[] {
  const deleted = gone.flatMap(({ copies }) => copies)
  const missing = new Set(
    [...audits.flatMap(({ destroyed }) => [...destroyed]), ...deleted].filter(
      ({ isPassedOn }) => !isPassedOn,
    ),
  )
  if (missing.size === 0) return []
  const held = new Set<Copy | null>([
    ...dirtyCopies(audits),
    ...[...waiting, ...dead].flatMap(({ copies }) => copies),
  ])
  const lost = new Map<Write, MissingWrite>()
  for (const copy of missing) {
    const { write, siblings, source, destroyed, accepted } = copy
    if (write.acknowledged === null || siblings.at(-1) !== copy) continue
    const suppliers = source?.siblings ?? []
    if (
      siblings.some((each) => !missing.has(each) || held.has(each)) ||
      suppliers.some((each) => held.has(each))
    )
      continue
    const event = destroyed ?? copy.released ?? accepted
    const { row, atUs } = event.row > write.acknowledged.row ? event : write.acknowledged
    if (lost.has(write)) continue
    lost.set(write, {
      row,
      atUs,
      node: accepted.node,
      writeId: findBackupId(copy),
      explanation: explainLoss(copy, nodes) + (write.publisher === accepted.node ? PUBLISHED : ''),
      evidence: [accepted.row, write.acknowledged.row],
      request: write.request,
      mechanism: `Request ${write.request}’s write was acknowledged, but ${describeFate(copy, event, nodes)}.`,
    })
  }
  return [...lost.values()]
}

function findBackupId({ accepted: { fact }, destroyed }: Copy): number | null {
  const isTableGone = destroyed?.fact.kind === 'surveyed' && destroyed.fact.writeIds?.length === 0
  return isTableGone && fact.kind === 'stored' ? (fact.writeId ?? storeWriteId(fact)) : null
}

function describeFate({ accepted }: Copy, { fact, node }: LedgerEntry, nodes: readonly NodeView[]): string {
  const { id } = nodes[node]!
  if (fact.kind === 'released')
    return `${id} ${RELEASES[fact.workerState]} its job, which the queue had already deleted`
  if (fact.kind === 'deduplicated') return `${id} skipped it as a duplicate`
  if (fact.kind !== 'surveyed') return `${id} dropped its job before it was processed`
  return (
    fact.fate ??
    `${id} ${accepted.fact.kind === 'buffered' ? 'crashed before flushing it' : 'lost it in a crash'}`
  )
}

function explainLoss({ accepted: { fact, node }, destroyed }: Copy, nodes: readonly NodeView[]): string {
  if (nodes[node]!.plan?.pubSub)
    return 'Pub/sub keeps no history, so a message that no subscriber processed in time is gone. A queue or log would keep it.'
  if (fact.kind === 'buffered')
    return 'A write-back cache acknowledges writes before it stores them, so a crash loses them.'
  if (fact.kind === 'deduplicated') return 'The store mistook the job for a duplicate and skipped it.'
  if (destroyed === null) return 'The job was marked as done before it was processed.'
  if (destroyed.fact.kind === 'surveyed' && destroyed.fact.explanation !== undefined)
    return destroyed.fact.explanation
  return `The ${fact.kind === 'stored' ? 'store' : 'queue'} is not replicated, so it cannot recover what its disk loses.`
}
