// A partitioned log, as in Kafka. Nothing is deleted. Each consumer group has a committed offset in each partition, and
// a consumer that is assigned a partition resumes from that offset.

import { boxPlan, type QueuePlan, queuePlan } from '../../../../src/design/plan.ts'
import type { ConsumerGroup, NodeId, NodeState } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import { adaptServers, type Call, callsOf, type LoadCtx } from '../calls/callState.ts'
import { isSubscribed, legAtConsumer } from '../calls/hops.ts'
import { acceptJobs, type Stored } from '../queues/disk.ts'
import { idOf, queuesOf } from '../queues/ids.ts'
import { type JobDelivery, jobDeliveryOf } from '../queues/messages.ts'
import type { Ask } from '../requests/messages.ts'
import { noReceipts, type Receipts } from '../requests/receipts.ts'
import { legOf, replyTo } from '../requests/requestMetadata.ts'
import { mix } from '../structures/hash.ts'
import { advanceGroups, type GroupsDisk, groupOf, loadGroups, onGroupMessage } from './coordinator.ts'
import type { Offsets } from './messages.ts'

export interface LogDisk extends GroupsDisk {
  readonly jobs: readonly Stored[]
}

/** A consumer's pending fetch of a partition's records, starting at `offset`. */
interface PendingFetch {
  readonly id: NodeId
  readonly group: number
  readonly part: number
  readonly offset: number
}

export interface LogMemory {
  /** For each partition, the indexes of its records in `LogDisk.jobs`. */
  parts: number[][]
  /** With flows, each group's own `parts`. They hold only the flows that hop to the group, like a subscription to topics. */
  groupParts: number[][][]
  groups: ConsumerGroup[]
  wants: PendingFetch[]
  /** The number of records that are synced to disk and so survive a crash. */
  safe: number
  calls: Call[]
  receipts: Receipts
  readonly bootUs: number
}

type State = NodeState<LogDisk, LogMemory>
type LogCtx = Ctx<LogDisk>

/** Kafka's `max.poll.records`. */
export const MAX_RECORDS = 500
export const log: Process<LogDisk, LogMemory> = {
  name: 'log',

  format: () => ({ jobs: [], groups: {} }),

  boot(disk, ctx) {
    const { partitions } = queuePlan(ctx)
    const noParts = (): number[][] => Array.from({ length: partitions }, () => [])
    const groups = loadGroups(disk, ctx)
    const memory: LogMemory = {
      parts: noParts(),
      groupParts: boxPlan(ctx).hops === undefined ? [] : groups.map(noParts),
      groups,
      wants: [],
      safe: disk.jobs.length,
      calls: callsOf(ctx as unknown as LoadCtx),
      receipts: noReceipts(),
      bootUs: ctx.now(),
    }
    for (const [at, record] of disk.jobs.entries()) indexRecord(memory, record, at, ctx)
    return memory
  },

  onPlan: ({ memory }, ctx) => adaptServers(memory.calls, ctx),

  onMessage(state, from, m, ctx) {
    const group = groupOf(state.memory, from, ctx)
    if (m.type === 'Ask') put(state, from, m, ctx)
    else if (m.type === 'Check') ctx.send(from, { type: 'Alive', round: m.round })
    else if (group === undefined) return
    else if (m.type === 'Fetch') recordFetch(state.memory, from, state.memory.groups.indexOf(group), m.from)
    else onGroupMessage(state, group, from, m, ctx)
    if (m.type === 'Join') state.memory.wants = state.memory.wants.filter(({ id }) => id !== from)
    advance(state, ctx)
  },

  onTimer: (state, _timer, ctx) => advance(state, ctx),

  onSynced({ disk, memory }, ctx) {
    if (ctx.isSynced) memory.safe = disk.jobs.length
  },
}

/** Records with the same key go to the same partition, so they stay in order. */
export function partitionOf({ size, about }: Pick<Stored, 'size' | 'about'>, partitions: number): number {
  return mix(about?.key ?? size) % partitions
}

function indexRecord({ parts, groupParts }: LogMemory, record: Stored, at: number, ctx: LogCtx): void {
  const part = partitionOf(record, parts.length)
  parts[part]!.push(at)
  for (const [group, own] of groupParts.entries())
    if (isSubscribed(ctx, legOf(record.about), group)) own[part]!.push(at)
}

/** The partitions as one consumer group sees them. The group's offsets are positions in these lists. */
export function partsFor({ parts, groupParts }: LogMemory, group: number): readonly (readonly number[])[] {
  return groupParts[group] ?? parts
}

function put({ disk, memory }: State, from: NodeId, ask: Ask, ctx: LogCtx): void {
  for (const record of acceptJobs(memory, disk.jobs.length, from, ask, ctx)) {
    indexRecord(memory, record, disk.jobs.length, ctx)
    ctx.append('jobs', record)
  }
  ctx.sync()
  ctx.send(from, replyTo(ask, ''))
}

function recordFetch(memory: LogMemory, id: NodeId, group: number, from: Offsets): void {
  const asked = new Set(from.map(([part]) => part))
  const others = memory.wants.filter((one) => one.id !== id || !asked.has(one.part))
  memory.wants = [...others, ...from.map(([part, offset]) => ({ id, group, part, offset }))]
}

function advance(state: State, ctx: LogCtx): void {
  advanceGroups(state, ctx)
  if (state.memory.wants.length > 0) sendRecords(state, queuePlan(ctx), ctx)
}

function sendRecords({ disk, memory }: State, plan: QueuePlan, ctx: LogCtx): void {
  const isThere = ({ group, part, offset }: PendingFetch) => partsFor(memory, group)[part]!.length > offset
  const served = memory.wants.filter(isThere)
  if (served.length === 0) return
  memory.wants = memory.wants.filter((one) => !isThere(one))
  const boxes = Object.values(plan.calls)
  const queues = queuesOf(ctx)
  for (const { id, group, part, offset } of served) {
    const places = partsFor(memory, group)[part]!.slice(offset, offset + MAX_RECORDS)
    // A record gets a different job id for each consumer group.
    const jobs: readonly JobDelivery[] = places.map((at) =>
      jobDeliveryOf(
        disk.jobs[at]!,
        idOf(queues, ctx.id, at * boxes.length + group),
        1,
        legAtConsumer(ctx, disk.jobs[at]!, group),
        group,
      ),
    )
    memory.calls[group]!.servers[boxes[group]!.to.indexOf(id)]!.asked += jobs.length
    ctx.send(id, { type: 'Records', part, offset, jobs })
  }
}
