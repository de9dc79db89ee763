// The observer's record of what was acknowledged to users and where their writes were stored. During a run, the ledger
// mostly updates counters and appends frozen entries, which checkpoints can share. The audit interprets the entries
// when the outcome is requested.

import { boxPlan, usersPlan } from '../../../../src/design/plan.ts'
import { asProcess, type Incidents, noIncidents, recordIncident } from '../../../../src/kit/index.ts'
import { hasAsyncCall } from '../../model/calls/asyncCalls.ts'
import type { Call } from '../../model/calls/callState.ts'
import type { Resend } from '../../model/calls/resends.ts'
import type { Capture } from '../../model/changes/feed.ts'
import { keyField } from '../../model/databases/store.ts'
import type { Takeover } from '../../model/kafka/state.ts'
import { POISON_SIZE } from '../../model/queues/messages.ts'
import type { DataReceipt, Proposal, Receipts, UserReceipt } from '../../model/requests/receipts.ts'
import { isDatabase, isKafka, isQueue, isReplicated, isStateless, isWriteBack } from '../../model/roles.ts'
import type { NodeView, WorldView } from '../../system.ts'
import { emptyHistory, type History, updateHistory } from '../invariants/history.ts'
import {
  backingStores,
  countComponents,
  countGroups,
  downstreamOf,
  groupsFor,
  homeOf,
  onlyReads,
} from './design.ts'
import { type Disasters, recordWipe, surveyTables, watchTable } from './disasters.ts'
import { addEntry, type Entries, type Fact, noEntries } from './entries.ts'
import { type JobRef, listHeldJobs } from './heldJobs.ts'
import { addLatency } from './histogram.ts'
import { type LateChanges, recordLateChanges } from './lateChanges.ts'
import { findOverwriteRow } from './partitions.ts'
import { addRecentWrite, mayBeOverwritten, noRecentWrites, type RecentWrites } from './recentWrites.ts'
import { freshShard, NOT_YET_SAVED, type ShardRecord, watchShard } from './shards.ts'
import { describeStaleRead } from './staleReads.ts'
import { surveyDestroyed, surveyTakeover } from './streams.ts'
import {
  abandonRequests,
  emptyTally,
  endRequest,
  oldestPendingUs,
  recordFailure,
  startRequest,
  type Tally,
} from './traffic.ts'

/**
 * A read that did not return the newest version. The read counts as stale only if the newest version was acknowledged
 * before the read began.
 */
interface OutdatedRead {
  readonly size: number
  readonly node: number
  readonly key: number
  readonly version: number
  readonly row: number
  readonly atUs: number
  readonly mechanism: string
}

export interface Ledger {
  readonly tally: Tally
  readonly entries: Entries
  readonly history: History | null
  readonly staleReads: Incidents
  readonly deadLetters: Incidents
  readonly lateChanges: LateChanges
  /** Outdated reads by request number, kept until the request ends. Requests that share a number differ in `size`. */
  readonly outdatedReads: Record<number, OutdatedRead[]>
  outdatedCount: number
  readonly hasOneStore: boolean
  readonly readOnlyFlows: readonly number[]
  readonly disasters: Disasters
  // The following arrays are indexed by node.
  readonly receiptsSeen: number[]
  readonly resendsSeen: number[]
  readonly deadLettersSeen: number[]
  /** Each node's dropped calls by connection. Null for a node without fire-and-forget calls. */
  readonly dropsSeen: (number[] | null)[]
  /** Empty unless workers delete jobs on receipt. */
  readonly heldJobs: (readonly JobRef[])[]
  readonly feedsQueue: readonly boolean[]
  readonly homes: readonly number[]
  /** For each cache or replica, the backing stores that assign its version numbers. */
  readonly backingStores: readonly (readonly number[])[]
  /** Null unless the node is one of the `backingStores`. */
  readonly recentWrites: readonly (RecentWrites | null)[]
  /** The record of each replicated shard, stored at the node index of the shard's first server. */
  readonly shards: readonly (ShardRecord | null)[]
}

const OUTDATED_READS_PER_CLEANUP = 256

export function emptyLedger(nodes: readonly NodeView[]): Ledger {
  const homes = nodes.map((node) => homeOf(node, nodes))
  const storesOf = (node: NodeView) => {
    const stores = node.process === 'cache' ? backingStores(node, nodes) : isReplicated(node) ? [node] : []
    return [...new Set(stores.map((store) => homes[nodes.indexOf(store)]!))]
  }
  const stores = Object.freeze(nodes.map(storesOf))
  const backing = new Set(stores.flat())
  return {
    tally: emptyTally(nodes),
    entries: noEntries(!nodes.some((node) => isWriteBack(node) && downstreamOf(node, nodes).some(isQueue))),
    history: emptyHistory(nodes),
    staleReads: noIncidents(),
    deadLetters: noIncidents(),
    lateChanges: { incidents: noIncidents(), positions: {} },
    outdatedReads: {},
    outdatedCount: 0,
    disasters: {},
    hasOneStore: countComponents(nodes.filter(isDatabase)) === 1,
    readOnlyFlows: listReadOnlyFlows(nodes),
    receiptsSeen: nodes.map(() => 0),
    resendsSeen: nodes.map(() => 0),
    deadLettersSeen: nodes.map(() => 0),
    dropsSeen: nodes.map((node) => (hasAsyncCall(node, 'forget') ? [] : null)),
    heldJobs: nodes.map(() => []),
    feedsQueue: nodes.map((node) => node.process === 'users' && downstreamOf(node, nodes).some(isQueue)),
    homes: Object.freeze(homes),
    backingStores: stores,
    recentWrites: nodes.map((_, i) => (backing.has(i) ? noRecentWrites() : null)),
    shards: nodes.map((node, i) => (isReplicated(node) && homes[i] === i ? freshShard() : null)),
  }
}

function listReadOnlyFlows(nodes: readonly NodeView[]): number[] {
  const senders = new Map(
    nodes.flatMap((node) => Object.keys(usersPlan(node).flows ?? {}).map((flow) => [Number(flow), node])),
  )
  return [...senders].flatMap(([flow, users]) => (onlyReads(users, nodes, flow) ? flow : []))
}

type Receipt = UserReceipt | DataReceipt | Proposal | Takeover

/** The parts of a node's memory that report to the ledger. Reading a missing field is faster than testing with `in`. */
interface Reporter {
  readonly receipts?: Receipts<Receipt>
  readonly capture?: Capture | null
  readonly tries?: { readonly resends: Receipts<Resend> }
}

export function updateLedger(ledger: Ledger, world: WorldView, index: number): void {
  const node = world.nodes[index]!
  const memory = node.memory as Reporter | null
  if (memory === null) recordCrash(ledger, world, index)
  else if (!isStateless(node)) recordReceipts(ledger, world, index, memory)
  if (ledger.history !== null) updateHistory(ledger.history, world, index)
  const tries = memory?.tries
  if (tries !== undefined && tries.resends.total > 0) recordResends(ledger, world, index, tries.resends)
  if (ledger.dropsSeen[index] !== null) recordDrops(ledger, world, index)
  if (!isStateless(node) && node.process !== 'users') watchData(ledger, world, index)
}

function recordReceipts(ledger: Ledger, world: WorldView, index: number, { receipts }: Reporter): void {
  if (receipts === undefined) return
  const { total, latest } = receipts
  for (let i = latest.length - (total - ledger.receiptsSeen[index]!); i < latest.length; i++)
    recordReceipt(ledger, world, index, latest[i]!)
  ledger.receiptsSeen[index] = total
}

/** Records what has become of a node's writes and jobs, where that leaves no receipt. */
function watchData(ledger: Ledger, world: WorldView, index: number): void {
  const node = world.nodes[index]!
  if (node.process === 'queue') return recordDeadLetters(ledger, world, index, node)
  if (node.process === 'worker' && world.broken?.deletesFirst) recordReleases(ledger, world, index)
  const home = ledger.homes[index]!
  const shard = ledger.shards[home] ?? null
  if (node.process !== 'store' && shard === null) return
  const capture = (node.memory as Reporter | null)?.capture
  if (capture) recordLateChanges(ledger.lateChanges, ledger.tally, world, node, home, capture)
  if (shard !== null && node.process !== 'failoverManager')
    watchShard(shard, world, index, (fact) => append(ledger, world, home, fact))
  watchDisasters(ledger, world, index)
}

function recordDeadLetters(
  ledger: Ledger,
  world: WorldView,
  index: number,
  { disk }: NodeView<'queue'>,
): void {
  for (let i = ledger.deadLettersSeen[index]!; i < disk.dead.length; i++) {
    const { n, size } = disk.jobs[disk.dead[i]!]!
    const mechanism =
      size === POISON_SIZE
        ? 'A poison message failed in its consumer on every delivery.'
        : 'The job used up its delivery attempts without being acknowledged.'
    recordIncident(ledger.deadLetters, world, null, { mechanism, request: n })
  }
  ledger.deadLettersSeen[index] = disk.dead.length
}

/** A deleted job is lost when its worker crashes or gives up on it. Neither leaves a receipt. */
function recordReleases(ledger: Ledger, world: WorldView, index: number): void {
  const worker = world.nodes[index]!
  const held = listHeldJobs(worker)
  const workerState = worker.memory === null ? 'crashed' : boxPlan(worker).errors > 0 ? 'faulty' : 'healthy'
  const ids = new Set(held.map(({ job }) => job))
  for (const each of ledger.heldJobs[index]!)
    if (!ids.has(each.job)) append(ledger, world, index, { ...each, kind: 'released', workerState })
  ledger.heldJobs[index] = held
}

function watchDisasters(ledger: Ledger, world: WorldView, index: number): void {
  const node = world.nodes[index]!
  const home = ledger.homes[index]!
  const shard = ledger.shards[home]
  if (node.memory === null) {
    // A Raft group that has lost every disk starts again from term 1.
    if (recordWipe(ledger.disasters, world, home) && shard) Object.assign(shard, { term: 0, proposals: [] })
  } else if (!shard || shard.leader === index) {
    const survey = watchTable(ledger.disasters, node, home, world.nowUs)
    if (survey !== null) append(ledger, world, home, survey)
  }
}

function recordDrops({ tally, dropsSeen }: Ledger, world: WorldView, index: number): void {
  const calls: readonly Call[] = world.nodes[index]!.memory?.calls ?? []
  const seen = dropsSeen[index]!
  if (calls.length === 0) seen.fill(0)
  for (const [i, { detached }] of calls.entries()) {
    const { total = 0, latest = [] } = detached?.drops ?? {}
    for (const drop of latest.slice(latest.length - total + (seen[i] ?? 0))) {
      tally.dropped[drop.flow] = (tally.dropped[drop.flow] ?? 0) + 1
      recordFailure(tally, tally.drops, world, drop, drop.cause)
    }
    seen[i] = total
  }
}

/**
 * Records a node's new retries in the ledger. Only retries that can write or enqueue a job are recorded, because no
 * others can be applied twice.
 */
function recordResends(ledger: Ledger, world: WorldView, node: number, resends: Receipts<Resend>): void {
  const unseen = resends.total - ledger.resendsSeen[node]!
  if (unseen === 0) return
  ledger.resendsSeen[node] = resends.total
  for (const resend of resends.latest.slice(-unseen))
    if (resend.isWrite || ledger.feedsQueue.includes(true)) append(ledger, world, node, resend)
}

/** Whether a request that is no write can still leave data behind, so that the audit needs its result. */
function mayEnqueue({ feedsQueue, readOnlyFlows }: Ledger, users: number, flow: number): boolean {
  return feedsQueue[users]! && !readOnlyFlows.includes(flow)
}

function recordReceipt(ledger: Ledger, world: WorldView, node: number, receipt: Receipt): void {
  switch (receipt.kind) {
    case 'started':
      return startRequest(ledger.tally, world, node, receipt)
    case 'failed':
      endRequest(ledger.tally, world, node, receipt)
      if (receipt.isWrite || mayEnqueue(ledger, node, receipt.flow))
        append(ledger, world, node, { kind: 'failed', n: receipt.n, size: receipt.size })
      return
    case 'succeeded': {
      const { n, size, isWrite } = receipt
      const start = endRequest(ledger.tally, world, node, receipt)
      if (isWrite) addLatency(ledger.tally.writeLatencies, world.nowUs - start.atUs)
      if (isWrite || mayEnqueue(ledger, node, start.flow))
        append(ledger, world, node, { kind: 'acknowledged', n, size })
      if (ledger.outdatedReads[n] !== undefined) checkStaleRead(ledger, world, receipt, start.row)
      return
    }
    case 'takeover':
      if (receipt.epoch > 1) append(ledger, world, node, surveyTakeover(world.nodes[node]!, receipt))
      return
    case 'hit':
      return recordRead(ledger, world, node, receipt)
    case 'deleted':
      // A job that fails at once is never seen in the worker's memory.
      ledger.heldJobs[node] = [...ledger.heldJobs[node]!, receipt]
      return
    case 'proposed':
      ledger.shards[ledger.homes[node]!]!.proposals.push(Object.freeze(receipt))
      return
    default:
      if (receipt.kind === 'processed') ledger.entries.openJobs--
      if (receipt.kind === 'enqueued')
        ledger.entries.openJobs +=
          receipt.count *
          (receipt.path === null
            ? countGroups(world.nodes[node]!)
            : groupsFor(world.nodes[node]!, receipt.path[0]).length)
      return append(ledger, world, node, receipt)
  }
}

type Hit = DataReceipt & { kind: 'hit' }

function findNewerStore(
  ledger: Ledger,
  { nodes }: WorldView,
  node: number,
  { key, version }: Hit,
): number | null {
  const name = keyField(key)
  for (const store of ledger.backingStores[node]!) {
    const versions = ledger.shards[store]?.newest ?? asProcess(nodes[store]!, 'store').disk
    if ((versions[name] ?? 0) > version) return store
  }
  return null
}

function recordRead(ledger: Ledger, world: WorldView, node: number, read: Hit): void {
  const { n, size, key, version } = read
  const newer = findNewerStore(ledger, world, node, read)
  if (newer === null) return
  const mechanism = describeStaleRead(world, world.nodes[node]!, ledger.shards[newer] ?? null, {
    key,
    version,
    enqueuedUs: ledger.recentWrites[newer]!.enqueuedUs[key],
  })
  const { row, nowUs: atUs } = world
  const outdated = { size, node, key, version, row, atUs, mechanism }
  const others = ledger.outdatedReads[n]?.filter((other) => other.size !== size)
  ledger.outdatedReads[n] = others === undefined ? [outdated] : [...others, outdated]
  if (++ledger.outdatedCount % OUTDATED_READS_PER_CLEANUP === 0) forgetEndedReads(ledger, atUs)
}

function forgetEndedReads(ledger: Ledger, nowUs: number): void {
  const oldestUs = oldestPendingUs(ledger.tally) ?? nowUs
  for (const [n, reads] of Object.entries(ledger.outdatedReads))
    if (reads.every(({ atUs }) => atUs < oldestUs)) delete ledger.outdatedReads[Number(n)]
}

function checkStaleRead(
  ledger: Ledger,
  world: WorldView,
  end: UserReceipt & { kind: 'succeeded' },
  startRow: number,
): void {
  const reads = ledger.outdatedReads[end.n]!
  const read = reads.find(({ size }) => size === end.size)
  if (read === undefined) return
  if (reads.length === 1) delete ledger.outdatedReads[end.n]
  else ledger.outdatedReads[end.n] = reads.filter((other) => other !== read)
  // The read is not stale if a retry or a hedged request eventually fetched a newer version.
  if (ledger.hasOneStore && end.version > read.version) return
  const { node, key, version, mechanism } = read
  const { entries, recentWrites } = ledger
  const result = { key, version, startRow }
  const [writeRow] = ledger.backingStores[node]!.filter((store) =>
    mayBeOverwritten(recentWrites[store]!, entries, result),
  ).flatMap((store) => findOverwriteRow(entries, world.nodes, store, result) ?? [])
  if (writeRow === undefined) return
  recordIncident(ledger.staleReads, world, mechanism, {
    mechanism,
    evidence: [writeRow, read.row],
    request: end.n,
  })
}

function recordCrash(ledger: Ledger, world: WorldView, index: number): void {
  const node = world.nodes[index]!
  ledger.receiptsSeen[index] = 0
  ledger.resendsSeen[index] = 0
  if (node.process === 'users') return abandonRequests(ledger.tally, index, world.nowUs)
  if (node.process === 'broker')
    for (const fact of surveyDestroyed(node, world.nodes)) append(ledger, world, index, fact)
  if (isKafka(node)) return
  const mayHoldWrites = node.process === 'store' || isQueue(node) || isWriteBack(node)
  if (!mayHoldWrites) return
  const versions = node.process === 'store' ? { ...node.disk } : {}
  append(ledger, world, index, {
    kind: 'surveyed',
    ...(node.process === 'store' && surveyTables([node])),
    ...(boxPlan(node).persistIntervalUs && { explanation: NOT_YET_SAVED }),
    // A crash can undo a bad delete that was not synced yet.
    ...(ledger.disasters[index]?.status === 'dropped' && { isFailover: true }),
    versions,
    jobs: isQueue(node) ? node.disk.jobs.length : 0,
  })
}

function append(ledger: Ledger, { row, nowUs }: WorldView, node: number, fact: Fact): void {
  addEntry(ledger.entries, { row, atUs: nowUs }, node, fact)
  const writes = ledger.recentWrites[node]!
  if (writes !== null && fact.kind === 'stored') addRecentWrite(writes, ledger.entries, fact, row)
}
