// A partitioned log, as in Kafka. Nothing is deleted. Each consumer group has a committed offset in each partition, and
// a consumer that is assigned a partition resumes from that offset.

import { boxPlan, type QueuePlan, queuePlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import { adaptServers, callsOf, type LoadCtx } from '../calls/callState.ts'
import { isSubscribed } from '../calls/hops.ts'
import { acceptJobs, type Stored } from '../queues/disk.ts'
import type { Ask } from '../requests/messages.ts'
import { noReceipts } from '../requests/receipts.ts'
import { legOf, replyTo } from '../requests/requestMetadata.ts'
import { placeKey } from '../sampling/keys.ts'
import { advanceGroups, groupOf, loadGroups, onGroupMessage } from './coordinator.ts'
import type { Offsets } from './messages.ts'
import { advanceSubscriptions, loadSubscriptions, onAcknowledged } from './pubSub.ts'
import {
  deliveryOf,
  type LogDisk,
  type LogMemory,
  type LogState,
  type PendingFetch,
  partsFor,
} from './records.ts'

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
    if (queuePlan(ctx).pubSub) memory.subscriptions = loadSubscriptions({ disk, memory }, ctx)
    return memory
  },

  onPlan: ({ memory }, ctx) => adaptServers(memory.calls, ctx),

  onMessage(state, from, m, ctx) {
    const group = groupOf(state.memory, from, ctx)
    if (m.type === 'Ask') put(state, from, m, ctx)
    else if (m.type === 'Check') ctx.send(from, { type: 'Alive', round: m.round })
    else if (group === undefined) return
    else if (m.type === 'Take')
      state.memory.subscriptions![state.memory.groups.indexOf(group)]!.heardUs[from] = ctx.now()
    else if (m.type === 'Done') onAcknowledged(state, m, ctx)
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
export function partitionOf(
  { size, about }: Pick<Stored, 'size' | 'about'>,
  { partitions, tiers }: Pick<QueuePlan, 'partitions' | 'tiers'>,
): number {
  return placeKey(about?.key ?? size, partitions, tiers)
}

function indexRecord({ parts, groupParts }: LogMemory, record: Stored, at: number, ctx: LogCtx): void {
  const part = partitionOf(record, queuePlan(ctx))
  parts[part]!.push(at)
  for (const [group, own] of groupParts.entries())
    if (isSubscribed(ctx, legOf(record.about), group)) own[part]!.push(at)
}

function put({ disk, memory }: LogState, from: NodeId, ask: Ask, ctx: LogCtx): void {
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

function advance(state: LogState, ctx: LogCtx): void {
  if (state.memory.subscriptions) return advanceSubscriptions(state, ctx)
  advanceGroups(state, ctx)
  if (state.memory.wants.length > 0) sendRecords(state, queuePlan(ctx), ctx)
}

function sendRecords(state: LogState, plan: QueuePlan, ctx: LogCtx): void {
  const { memory } = state
  const isThere = ({ group, part, offset }: PendingFetch) => partsFor(memory, group)[part]!.length > offset
  const served = memory.wants.filter(isThere)
  if (served.length === 0) return
  memory.wants = memory.wants.filter((one) => !isThere(one))
  const boxes = Object.values(plan.calls)
  for (const { id, group, part, offset } of served) {
    const places = partsFor(memory, group)[part]!.slice(offset, offset + MAX_RECORDS)
    const jobs = places.map((at) => deliveryOf(state, at, group, 1, ctx))
    memory.calls[group]!.servers[boxes[group]!.to.indexOf(id)]!.asked += jobs.length
    ctx.send(id, { type: 'Records', part, offset, jobs })
  }
}
