// Follows each write through the ledger. Every store, queue or write-back cache that accepts a write holds a copy of
// it. The write is lost when a component has no copy left, and duplicated when a store has more copies than the design
// intends.

import { boxPlan } from '../../../../src/design/plan.ts'
import { storeWriteId } from '../../model/backups/standalone.ts'
import { keyField } from '../../model/databases/store.ts'
import type { PartitionSurvey } from '../../model/kafka/state.ts'
import { idOf } from '../../model/queues/ids.ts'
import { markField } from '../../model/requests/epochs.ts'
import { type Delivery, NO_PATH, type RequestId, requestKey } from '../../model/requests/receipts.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { isMarked } from '../../model/structures/marks.ts'
import type { analyze } from './analysis.ts'
import { type Backlog, recordChange, recordProcessed } from './backlog.ts'
import type { Copy, Duplicate, QueuedJob, Route, Write } from './copies.ts'
import { callerOf, countGroups, homeOf } from './design.ts'
import type { RecordedResend } from './duplicateCause.ts'
import { branchOf, describeDuplicate } from './duplicates.ts'
import { type Fact, type LedgerEntry, termField } from './entries.ts'
import type { JobRef } from './heldJobs.ts'
import { isInLog } from './streams.ts'

type Of<Kind> = Extract<Fact, { kind: Kind }>

interface Stored {
  readonly fact: Of<'stored'>
  isRewritten?: true
  readonly copies: readonly Copy[]
}

interface Dirty {
  readonly copy: Copy
  isSent: boolean
}

/** A queue reuses job ids after it loses its disk, so the key includes the request as well as the job id. */
export function jobKey(delivery: JobRef): string {
  return `${requestKey(delivery)}/${delivery.job}`
}

/** A version of a key, and the first trace row at which that version was both stored and acknowledged. */
export interface Visible {
  readonly version: number
  readonly row: number
}

/** The audit of one partition of the ledger. */
export class Audit {
  readonly duplicates: Duplicate[] = []
  /** The requests that failed, but wrote data anyway. */
  appliedFailures = 0
  readonly backlog: Backlog = { changes: new Map(), late: new Map() }
  readonly destroyed = new Set<Copy>()
  readonly unprocessed = new Set<QueuedJob>()
  /** For each key, the writes whose flush has not been confirmed. */
  readonly dirty = new Map<number, Dirty[]>()
  private readonly writes = new Map<string, Write>()
  private readonly resends = new Map<string, RecordedResend[]>()
  private readonly jobs = new Map<string, QueuedJob>()
  /** Stored writes by node and key, oldest first. */
  private readonly stored: readonly Map<number, Stored[]>[]
  private readonly design: ReturnType<typeof analyze>
  /** The newest survey of each Kafka partition. */
  private readonly surveys = new Map<string, { entry: LedgerEntry; survey: PartitionSurvey }>()
  /** By node, the row of its latest survey. A queue is surveyed when it crashes. */
  private readonly surveyRows = new Map<number, number>()
  /** By replicated shard, its latest failover. */
  private readonly failovers = new Map<number, LedgerEntry>()
  private readonly routes = new Map<string, Route>()

  constructor(design: ReturnType<typeof analyze>) {
    this.design = design
    this.stored = design.nodes.map(() => new Map())
  }

  apply(entry: LedgerEntry): void {
    const { fact } = entry
    if (fact.kind === 'acknowledged') this.writeOf(fact, 0).acknowledged = entry
    else if (fact.kind === 'published') this.publish(entry, fact)
    else if (fact.kind === 'failed') this.markFailed(this.writeOf(fact, 0), entry)
    else if (fact.kind === 'stored') this.store(entry, fact)
    // If the store skips a job as a duplicate but has no copy of the job's write, the job is lost.
    else if (fact.kind === 'deduplicated') this.skip(entry, fact)
    else if (fact.kind === 'enqueued') this.enqueue(entry, fact)
    else if (fact.kind === 'processed') this.finishJob(entry, fact)
    else if (fact.kind === 'released') this.release(entry, fact)
    else if (fact.kind === 'buffered') this.buffer(entry, fact)
    else if (fact.kind === 'resent')
      listAt(this.resends, requestKey(fact)).push({ ...fact, caller: this.design.nodes[entry.node]! })
    else if (fact.kind === 'surveyed' && fact.partition) this.surveyPartition(entry, fact.partition)
    else if (fact.kind === 'surveyed') this.survey(entry, fact)
    else if (fact.kind === 'flushing') this.startFlush(entry, fact.key)
    else this.confirmFlush(entry, fact.key)
  }

  /**
   * Returns the highest version of a key above `minVersion` that was both stored and acknowledged before `beforeRow`.
   * Duplicates do not count as new versions.
   */
  newest(store: number, key: number, beforeRow = Number.POSITIVE_INFINITY, minVersion = 0): Visible | null {
    const stored = this.stored[store]!.get(key) ?? []
    let newest = null as Visible | null
    for (let i = stored.length - 1; i >= 0; i--) {
      const { fact, copies, isRewritten } = stored[i]!
      if (isRewritten || fact.version <= (newest?.version ?? minVersion)) continue
      for (const copy of copies) {
        const row = Math.max(copy.accepted.row, copy.write.acknowledged?.row ?? beforeRow)
        if (row >= beforeRow || copy.siblings.find(survives) !== copy) continue
        newest = { version: fact.version, row }
        break
      }
    }
    return newest
  }

  /**
   * Frees the audit's indexes, keeping only open jobs and destroyed copies. Returns the newest version of every key on
   * each node.
   */
  close(): readonly ReadonlyMap<number, Visible | null>[] {
    const newest = this.stored.map(
      (lists, node) => new Map([...lists.keys()].map((key) => [key, this.newest(node, key)])),
    )
    for (const index of [this.writes, this.resends, this.jobs, ...this.stored]) index.clear()
    const routes = [...this.routes.values()]
    for (const { copies, next } of routes) {
      copies.clear()
      for (const route of next.values()) routes.push(route)
    }
    return newest
  }

  private markFailed(write: Write, { row }: LedgerEntry): void {
    if (write.failedRow >= 0) return
    write.failedRow = row
    if (write.store !== null) this.appliedFailures++
  }

  private markAccepted(write: Write, store: string): void {
    if (write.store !== null) return
    write.store = store
    if (write.failedRow >= 0) this.appliedFailures++
  }

  private publish(entry: LedgerEntry, fact: Of<'published'>): void {
    const { nodes } = this.design
    this.writeOf(fact, fact.branch).acknowledged ??= entry
    this.writeOf(fact, 0).publisher = homeOf(nodes[entry.node]!, nodes)
  }

  private store(entry: LedgerEntry, fact: Of<'stored'>): void {
    const copies = this.accept(entry, fact)
    if (copies.length > 0) listAt(this.stored[entry.node]!, fact.key).push({ fact, copies })
    const failover = this.failovers.get(entry.node)
    if (failover && isLeftBehind(fact, failover.fact as Of<'surveyed'>)) this.destroy(copies, failover)
    else this.countDuplicates(copies, fact)
  }

  private skip(entry: LedgerEntry, fact: Delivery): void {
    const isStoredHere = (copy: Copy) => copy.accepted.node === entry.node && survives(copy)
    const isKnown = (source: Copy | null) => {
      const write = source?.write ?? this.writeOf(fact, branchOf(fact))
      const routes = [...(source?.route.next ?? this.routes).values()]
      return routes.some(({ copies }) => copies.get(write)?.some(isStoredHere))
    }
    if (!this.sourcesOf(entry, fact).every(isKnown)) this.destroy(this.accept(entry, fact), entry)
  }

  private enqueue(entry: LedgerEntry, fact: Of<'enqueued'>): void {
    const node = this.design.nodes[entry.node]!
    const groups = countGroups(node)
    const subscribed = this.design.groups(entry.node)(legIn(fact))
    for (let i = 0; i < fact.count * groups; i++) {
      if (!subscribed.includes(i % groups)) continue
      const key = jobKey({ ...fact, job: idOf(this.design.queues, node.id, fact.at * groups + i) })
      const [at, group] = [fact.at + Math.floor(i / groups), i % groups]
      const job = { key, at, group, accepted: entry, copies: this.accept(entry, fact, i), isDestroyed: false }
      this.jobs.set(key, job)
      this.unprocessed.add(job)
      recordChange(this.backlog.changes, entry.atUs, 1)
      // A deposed leader may still accept records.
      this.checkRecord(job)
    }
  }

  /**
   * Marks a job as processed. If there is no store or queue downstream of the worker, processing the job counts as its
   * side effect, so processing it twice is a duplicate.
   */
  private finishJob(entry: LedgerEntry, fact: Delivery): void {
    const job = this.jobs.get(jobKey(fact))!
    if (this.unprocessed.delete(job))
      recordProcessed(this.backlog, job, entry.atUs, this.design.waitLimitUs(job.accepted.node))
    for (const copy of job.copies) {
      copy.isPassedOn = true
      copy.finishedRow ||= entry.row
    }
    if (!this.design.passesJobsOn(entry.node)(flowIn(fact))(legIn(fact)))
      this.countDuplicates(this.accept(entry, fact), fact)
  }

  private release(entry: LedgerEntry, fact: JobRef): void {
    for (const copy of this.jobs.get(jobKey(fact))?.copies ?? []) copy.released = entry
  }

  private buffer(entry: LedgerEntry, fact: Of<'buffered'>): void {
    for (const copy of this.accept(entry, fact)) listAt(this.dirty, fact.key).push({ copy, isSent: false })
  }

  /**
   * Marks a key's dirty writes as sent. A new flush does not include writes that were destroyed in a crash, although a
   * flush sent before the crash may still arrive.
   */
  private startFlush({ node }: LedgerEntry, key: number): void {
    this.keepDirty(key, ({ copy }) => survives(copy))
    for (const each of this.dirty.get(key) ?? []) if (each.copy.accepted.node === node) each.isSent = true
  }

  private confirmFlush({ node }: LedgerEntry, key: number): void {
    this.keepDirty(key, ({ copy }) => copy.accepted.node !== node || !copy.isPassedOn)
  }

  private keepDirty(key: number, isKept: (dirty: Dirty) => boolean): void {
    const remaining = this.dirty.get(key)?.filter(isKept) ?? []
    if (remaining.length > 0) this.dirty.set(key, remaining)
    else this.dirty.delete(key)
  }

  private survey(
    entry: LedgerEntry,
    { versions, jobs, isFailover, writeIds, isRewrite, term }: Of<'surveyed'>,
  ): void {
    this.surveyRows.set(entry.node, entry.row)
    if (term !== undefined) this.failovers.set(entry.node, entry)
    const ids = writeIds && new Set(writeIds)
    const { shard } = boxPlan(this.design.nodes[entry.node]!)
    const isHeld = ({ fact: { key, version, job, epoch } }: Stored) =>
      version > 0
        ? (versions[shard !== undefined && epoch > 0 ? termField(epoch) : keyField(key)] ?? 0) >= version
        : isMarked(versions[markField(job, epoch)] ?? 0, job)
    for (const each of [...this.stored[entry.node]!.values()].flat()) {
      if (isRewrite) each.isRewritten = true
      if (!(ids?.has(each.fact.writeId ?? storeWriteId(each.fact)) ?? isHeld(each)))
        this.destroy(each.copies, entry)
      else if (isFailover) this.restore(each.copies)
    }
    for (const job of this.unprocessed) {
      if (job.accepted.node !== entry.node || job.at < jobs) continue
      job.isDestroyed = true
      this.destroy(job.copies, entry)
    }
    for (const { copy } of [...this.dirty.values()].flat())
      if (copy.accepted.node === entry.node) this.destroy([copy], entry)
  }

  private partitionKey({ node }: LedgerEntry, part: number): string {
    return `${boxPlan(this.design.nodes[node]!).box} ${part}`
  }

  private surveyPartition(entry: LedgerEntry, survey: PartitionSurvey): void {
    const key = this.partitionKey(entry, survey.part)
    if (survey.epoch < (this.surveys.get(key)?.survey.epoch ?? 0)) return
    this.surveys.set(key, { entry, survey })
    for (const job of this.unprocessed) this.checkRecord(job)
  }

  private checkRecord(job: QueuedJob): void {
    const { place } = job.accepted.fact as Of<'enqueued'>
    const latest = place && this.surveys.get(this.partitionKey(job.accepted, place[0]))
    if (!latest) return
    job.isDestroyed = !isInLog(place, latest.survey)
    if (job.isDestroyed) this.destroy(job.copies, latest.entry)
    else this.restore(job.copies)
  }

  private destroy(copies: readonly Copy[], entry: LedgerEntry): void {
    for (const copy of copies) {
      this.destroyed.add(copy)
      copy.destroyed ??= entry
    }
  }

  /** Marks destroyed copies as present again: a later primary can have a write that an earlier one lacked. */
  private restore(copies: readonly Copy[]): void {
    for (const copy of copies) if (this.destroyed.delete(copy)) copy.destroyed = null
  }

  /**
   * Creates one copy for each write that the delivery carries. A cache flush carries all buffered writes to the flushed
   * key.
   */
  private accept(entry: LedgerEntry, fact: Delivery, part = 0): readonly Copy[] {
    const { box } = boxPlan(this.design.nodes[entry.node]!)
    const [flow, lineage] = fact.path ?? NO_PATH
    const via =
      flow === NO_FLOW ? this.design.pool(callerOf(this.design.sender(fact.from).plan, box)) : lineage
    const hop = `${via}>${box}#${part}`
    return this.sourcesOf(entry, fact).map((source) => {
      const write = source?.write ?? this.writeOf(fact, branchOf(fact))
      this.markAccepted(write, box)
      const routes = source?.route.next ?? this.routes
      if (!routes.has(hop)) routes.set(hop, { copies: new Map(), next: new Map() })
      const route = routes.get(hop)!
      const known = route.copies.get(write)
      // Allocate exactly one element, because most lists hold one copy and `push` would reserve room for many.
      const siblings = known ?? new Array<Copy>(1)
      const copy = {
        write,
        route,
        siblings,
        accepted: entry,
        source,
        isPassedOn: false,
        finishedRow: 0,
        destroyed: null,
      }
      siblings[known?.length ?? 0] = copy
      route.copies.set(write, siblings)
      if (source !== null) source.isPassedOn = true
      return copy
    })
  }

  private sourcesOf({ node }: LedgerEntry, fact: Delivery): readonly (Copy | null)[] {
    if (fact.job !== 0) return this.jobs.get(jobKey(fact))!.copies
    if (fact.n > 0) return [null]
    if (branchOf(fact) !== 0) return []
    return (this.dirty.get(fact.size) ?? [])
      .filter(
        ({ copy, isSent }) =>
          isSent && this.design.downstream(copy.accepted.node).includes(this.design.nodes[node]!),
      )
      .map(({ copy }) => copy)
  }

  /**
   * Records a duplicate if the write has more surviving copies than the design intends. Cache flushes are ignored: a
   * flush overwrites its key with the cached value, so repeating a flush is harmless.
   */
  private countDuplicates([copy]: readonly Copy[], fact: Delivery): void {
    const { n, from } = fact
    if (n === 0 || copy === undefined || copy.write.isDuplicated) return
    const survivors = copy.siblings.filter(survives)
    // In a flow, each intended copy has a route of its own.
    if (survivors.length <= (flowIn(fact) === NO_FLOW ? this.design.sender(from).paths : 1)) return
    copy.write.isDuplicated = true
    const { design, surveyRows } = this
    const resends = this.resends.get(requestKey(fact)) ?? []
    this.duplicates.push(describeDuplicate(survivors[0]!, copy, fact, { design, resends, surveyRows }))
  }

  /** An asynchronous branch is a write of its own, because the reply to the user does not acknowledge it. */
  private writeOf(request: RequestId, branch: number): Write {
    const key = branch === 0 ? requestKey(request) : `${requestKey(request)}~${branch}`
    const known = this.writes.get(key)
    if (known !== undefined) return known
    const write = {
      request: request.n,
      acknowledged: null,
      isDuplicated: false,
      store: null,
      failedRow: -1,
      publisher: -1,
    }
    this.writes.set(key, write)
    return write
  }
}

const flowIn = ({ path }: Delivery): number => (path ?? NO_PATH)[0]
const legIn = ({ path }: Delivery): number => (path ?? NO_PATH)[3]

/** Whether a deposed primary stored the write after its successor had taken over. */
function isLeftBehind({ epoch, version }: Of<'stored'>, { term, versions }: Of<'surveyed'>): boolean {
  return epoch < term! && version > (versions[termField(epoch)] ?? 0)
}

function survives({ destroyed }: Copy): boolean {
  return destroyed === null
}

function listAt<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  if (!lists.has(key)) lists.set(key, [])
  return lists.get(key)!
}
