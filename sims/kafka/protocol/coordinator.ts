// The group coordinator, which runs on the controller. It assigns partitions to consumers and stores their offsets.

import * as kit from '../../../src/kit/index.ts'
import {
  type Commit,
  type ControllerDisk,
  type ControllerMemory,
  type Ctx,
  type Join,
  PARTITIONS,
} from '../system.ts'

type State = kit.NodeState<ControllerDisk, ControllerMemory>
type ControllerCtx = Ctx<ControllerDisk>

const findMember = ({ memory }: State, consumer: kit.NodeId) =>
  memory.group.members.find(({ id }) => id === consumer)

export function onJoin(node: State, consumer: kit.NodeId, request: Join, ctx: ControllerCtx): void {
  const { group, serials } = node.memory
  const member = findMember(node, consumer)
  if (request.serial < (serials[consumer] ?? 0)) return
  if (member?.hasJoined === false && request.serial === serials[consumer]) {
    member.heardUs = ctx.now()
    return sendAssignment(node, consumer, ctx)
  }
  if (member && request.generation === group.generation) storeOffsets(node, consumer, request, ctx)
  serials[consumer] = request.serial
  const kept = member?.owned.filter((i) => request.owned.includes(PARTITIONS[i]!)) ?? []
  kit.joinGroup(group, consumer, kept, ctx.now(), ctx.settings.consumerSessionUs)
  kit.skipInitialDelay(group, ctx.group('consumer').length, ctx.now())
  endRebalance(node, ctx)
}

export function onGroupHeartbeat(
  node: State,
  consumer: kit.NodeId,
  generation: number,
  ctx: ControllerCtx,
): void {
  if (kit.recordHeartbeat(node.memory.group, consumer, generation, ctx.now()))
    ctx.send(consumer, { type: 'Rejoin', generation, isMember: findMember(node, consumer) !== undefined })
}

export function onCommit(node: State, consumer: kit.NodeId, request: Commit, ctx: ControllerCtx): void {
  const { group, serials } = node.memory
  if (request.serial <= (serials[consumer] ?? 0)) return
  const isCurrent = request.generation === group.generation && findMember(node, consumer) !== undefined
  if (!isCurrent && !ctx.broken.acceptsOldCommits) {
    ctx.note('rejectsCommit', consumer, request.generation)
    return ctx.send(consumer, { type: 'CommitRejected' })
  }
  serials[consumer] = request.serial
  storeOffsets(node, consumer, request, ctx)
}

function storeOffsets(
  { disk }: State,
  consumer: kit.NodeId,
  { offsets }: Join | Commit,
  ctx: ControllerCtx,
): void {
  for (const [partition, offset] of Object.entries(offsets)) {
    const previous = disk.offsets[partition] ?? 0
    if (offset === previous) continue
    ctx.put('offsets', partition, offset)
    ctx.sync()
    ctx.note('storesOffset', consumer, partition, offset, previous)
  }
}

export function checkGroup(node: State, ctx: ControllerCtx): void {
  const [{ group }, { consumerSessionUs }] = [node.memory, ctx.settings]
  for (const consumer of kit.listExpiredMembers(group, ctx.now(), consumerSessionUs)) {
    kit.leaveGroup(group, consumer, ctx.now(), consumerSessionUs)
    ctx.note('evicts', consumer, consumerSessionUs)
  }
  endRebalance(node, ctx)
}

function endRebalance(node: State, ctx: ControllerCtx): void {
  const { group } = node.memory
  if (!kit.canEndRebalance(group, ctx.now())) return
  // Like Kafka's assignors, sort by member id, so that the order of joining does not matter.
  group.members.sort((a, b) => (a.id < b.id ? -1 : 1))
  kit.assignPartitions(group, Object.keys(node.disk.states).length)
  ctx.write('generation', group.generation)
  ctx.sync()
  const shares = group.members.flatMap(({ id, owned }) => owned.map((i) => `${PARTITIONS[i]} to ${id}`))
  ctx.note('assigns', group.generation, shares.join(', ') || 'no partitions')
  for (const { id } of group.members) sendAssignment(node, id, ctx)
}

function sendAssignment(node: State, consumer: kit.NodeId, ctx: ControllerCtx): void {
  const { disk, memory } = node
  const states = findMember(node, consumer)!.owned.map((i) => disk.states[PARTITIONS[i]!]!)
  const offsets = Object.fromEntries(states.map(({ partition }) => [partition, disk.offsets[partition] ?? 0]))
  ctx.send(consumer, {
    type: 'Assignment',
    serial: memory.serials[consumer]!,
    generation: disk.generation,
    states,
    offsets,
  })
}
