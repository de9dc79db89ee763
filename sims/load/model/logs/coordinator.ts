// The group coordinator of a log: it assigns partitions to consumers, and stores their committed offsets.

import { type QueuePlan, queuePlan } from '../../../../src/design/plan.ts'
import {
  assignPartitions,
  type ConsumerGroup,
  canEndRebalance,
  freshGroup,
  joinGroup,
  leaveGroup,
  listExpiredMembers,
  type NodeId,
  type NodeState,
  recordHeartbeat,
  skipInitialDelay,
} from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import type { LoadMessage } from '../requests/messages.ts'
import type { Join, Leave, Offsets } from './messages.ts'

/** The durable state of a consumer group. */
interface Committed {
  readonly generation: number
  /** For each partition, the offset of the first record that the group has not processed. */
  readonly next: readonly number[]
}

export interface GroupsDisk {
  /** The consumer groups, keyed by the name of the consuming component. */
  readonly groups: Readonly<Record<string, Committed>>
}

type State = NodeState<GroupsDisk, { readonly groups: ConsumerGroup[] }>
type LogCtx = Omit<Ctx<GroupsDisk>, 'put' | 'append'>

/** The time that a rebalance waits for members that are still busy, modeled on Kafka's `max.poll.interval.ms`. */
const REBALANCE_US = 300_000_000

export function loadGroups({ groups }: GroupsDisk, ctx: LogCtx): ConsumerGroup[] {
  return Object.keys(queuePlan(ctx).calls).map((box) => freshGroup(box, groups[box]?.generation ?? 0))
}

export function committedOffsetOf({ groups }: GroupsDisk, box: string, part: number): number {
  return groups[box]?.next[part] ?? 0
}

export function groupOf({ groups }: State['memory'], id: NodeId, ctx: LogCtx): ConsumerGroup | undefined {
  const { calls } = queuePlan(ctx)
  return groups.find(({ box }) => calls[box]!.to.includes(id))
}

export function onGroupMessage(
  state: State,
  group: ConsumerGroup,
  from: NodeId,
  m: LoadMessage,
  ctx: LogCtx,
): void {
  if (m.type === 'Join') onJoin(state, group, from, m, ctx)
  else if (m.type === 'Leave') onLeave(state, group, from, m, ctx)
  else if (m.type === 'Commit') commit(state, group, from, m.generation, m.done, ctx)
  else if (m.type === 'Heartbeat') onHeartbeat(group, from, m.generation, ctx)
}

function onJoin(state: State, group: ConsumerGroup, from: NodeId, m: Join, ctx: LogCtx): void {
  commit(state, group, from, m.generation, m.done, ctx)
  const isMember = group.members.some(({ id }) => id === from) && m.generation === group.generation
  if (group.untilUs === 0) ctx.note('rebalances', group.box, from)
  joinGroup(group, from, isMember ? m.keeps : [], ctx.now(), REBALANCE_US)
  const { startsAssigned, calls } = queuePlan(ctx)
  if (startsAssigned) skipInitialDelay(group, calls[group.box]!.to.length, ctx.now())
}

function onLeave(state: State, group: ConsumerGroup, from: NodeId, m: Leave, ctx: LogCtx): void {
  commit(state, group, from, m.generation, m.done, ctx)
  leaveGroup(group, from, ctx.now(), REBALANCE_US)
}

/**
 * Commits a member's offsets. Commits from former members and from earlier generations are ignored, because the
 * sender's partitions have been reassigned.
 */
function commit(
  { disk }: State,
  group: ConsumerGroup,
  from: NodeId,
  generation: number,
  done: Offsets,
  ctx: LogCtx,
): void {
  const { box } = group
  const member = group.members.find(({ id }) => id === from)
  if (member === undefined || generation !== group.generation || done.length === 0) return
  const next = queuePartsOf(ctx).map((part) => committedOffsetOf(disk, box, part))
  // On brokers a partition can be truncated, which moves its consumer back.
  for (const [part, offset] of done) next[part] = ctx.plan.stream ? offset : Math.max(next[part]!, offset)
  write(disk, box, { generation, next }, ctx)
}

function queuePartsOf(ctx: LogCtx): number[] {
  return Array.from({ length: queuePlan(ctx).partitions }, (_, part) => part)
}

function write({ groups }: GroupsDisk, box: string, committed: Committed, ctx: LogCtx): void {
  ctx.write('groups', { ...groups, [box]: committed })
  ctx.sync()
}

function onHeartbeat(group: ConsumerGroup, from: NodeId, generation: number, ctx: LogCtx): void {
  if (!recordHeartbeat(group, from, generation, ctx.now())) return
  const isMember = group.members.some(({ id }) => id === from)
  ctx.send(from, { type: 'Rejoin', keeps: isMember && queuePlan(ctx).isCooperative })
}

/**
 * Runs after every event. Removes members whose session has expired, and completes a rebalance once all members have
 * joined.
 */
export function advanceGroups(state: State, ctx: LogCtx): void {
  const plan = queuePlan(ctx)
  const nowUs = ctx.now()
  let dueUs = Number.MAX_SAFE_INTEGER
  for (const group of state.memory.groups) {
    for (const id of listExpiredMembers(group, nowUs, plan.sessionUs)) {
      ctx.note('sessionOver', id, group.box, plan.sessionUs)
      leaveGroup(group, id, nowUs, REBALANCE_US)
    }
    if (canEndRebalance(group, nowUs)) endRebalance(state, group, ctx)
    dueUs = Math.min(dueUs, nextDueUs(group, plan))
  }
  if (dueUs < Number.MAX_SAFE_INTEGER) ctx.setTimer('group', Math.max(0, dueUs - nowUs))
}

function nextDueUs({ members, untilUs }: ConsumerGroup, { sessionUs }: QueuePlan): number {
  const overUs = members.map(({ heardUs }) => heardUs + sessionUs)
  return Math.min(...overUs, untilUs > 0 && members.length > 0 ? untilUs : Number.MAX_SAFE_INTEGER)
}

function endRebalance({ disk }: State, group: ConsumerGroup, ctx: LogCtx): void {
  const { box } = group
  const shares = assignPartitions(group, queuePlan(ctx).partitions)
  const next = queuePartsOf(ctx).map((part) => committedOffsetOf(disk, box, part))
  write(disk, box, { generation: group.generation, next }, ctx)
  if (queuePlan(ctx).sample !== undefined) ctx.note('assignsSample', box, group.generation)
  else ctx.note('assigns', box, group.members.length, queuePlan(ctx).partitions, group.generation)
  group.members.forEach(({ id }, i) => {
    const parts = shares[i]!.map((part) => [part, next[part]!] as const)
    ctx.send(id, { type: 'Assign', generation: group.generation, parts })
  })
}
