// The controller: it tracks broker sessions, stores each partition's in-sync replicas (ISR), and elects leaders from them.

import { freshGroup, type NodeId, type NodeState } from '../../../src/kit/index.ts'
import {
  type AlterIsr,
  type ControllerDisk,
  type ControllerMemory,
  type Ctx,
  type Heartbeat,
  type PartitionState,
  type Process,
  partitionAt,
} from '../system.ts'
import { checkGroup, onCommit, onGroupHeartbeat, onJoin } from './coordinator.ts'

type State = NodeState<ControllerDisk, ControllerMemory>
type ControllerCtx = Ctx<ControllerDisk>

export const controller: Process<ControllerDisk, ControllerMemory> = {
  name: 'controller',
  format: () => ({ states: {}, incarnations: {}, fenced: [], generation: 0, offsets: {} }),
  boot(disk, ctx) {
    const heardUs = Object.fromEntries(ctx.group('broker').map((id) => [id, ctx.now()]))
    const memory = { heardUs, group: freshGroup('consumers', disk.generation), serials: {} }
    createPartitions({ disk, memory }, ctx)
    ctx.setTimer('sessions', ctx.settings.heartbeatUs)
    return memory
  },
  onMessage(node, from, message, ctx) {
    if (message.type === 'Heartbeat') onHeartbeat(node, from, message, ctx)
    else if (message.type === 'AlterIsr') onAlterIsr(node, message, ctx)
    else if (message.type === 'Join') onJoin(node, from, message, ctx)
    else if (message.type === 'Commit') onCommit(node, from, message, ctx)
    else if (message.type === 'GroupHeartbeat') onGroupHeartbeat(node, from, message.generation, ctx)
  },
  onTimer(node, _timer, ctx) {
    createPartitions(node, ctx)
    fenceSilentBrokers(node, ctx)
    for (const state of Object.values(node.disk.states)) review(node, state, node.disk.fenced, ctx)
    checkGroup(node, ctx)
    ctx.setTimer('sessions', ctx.settings.heartbeatUs)
  },
}

/** Round robin, so that the partitions have different leaders. */
export function placeReplicas(brokers: readonly NodeId[], partition: number, count: number): NodeId[] {
  return brokers.slice(0, count).map((_, i) => brokers[(partition + i) % brokers.length]!)
}

function createPartitions(node: State, ctx: ControllerCtx): void {
  const [brokers, { group }] = [ctx.group('broker'), node.memory]
  for (let i = Object.keys(node.disk.states).length; i < ctx.settings.partitions; i++) {
    const replicas = placeReplicas(brokers, i, ctx.settings.replicationFactor)
    publish(
      node,
      {
        partition: partitionAt(i),
        replicas,
        isr: replicas,
        leader: replicas[0]!,
        epoch: 1,
        version: 0,
        uncleanEpoch: 0,
      },
      ctx,
    )
    if (group.members.length > 0) group.untilUs ||= ctx.now() + ctx.settings.consumerSessionUs
  }
}

function publish(node: State, state: PartitionState, ctx: ControllerCtx): void {
  ctx.put('states', state.partition, { ...state, version: state.version + 1 })
  ctx.sync()
  for (const id of state.replicas) if (id in node.disk.incarnations) sendMetadata(node, id, ctx)
}

function sendMetadata({ disk }: State, to: NodeId, ctx: ControllerCtx): void {
  ctx.send(to, {
    type: 'Metadata',
    incarnation: disk.incarnations[to]!,
    states: Object.values(disk.states),
  })
}

function onHeartbeat(
  node: State,
  broker: NodeId,
  { incarnation, hasNewDisk }: Heartbeat,
  ctx: ControllerCtx,
): void {
  const { disk, memory } = node
  const known = disk.incarnations[broker] ?? -1
  if (incarnation < known) return
  memory.heardUs[broker] = ctx.now()
  if (disk.fenced.includes(broker))
    ctx.write(
      'fenced',
      disk.fenced.filter((id) => id !== broker),
    )
  if (incarnation > known) {
    if (known >= 0) handleRestart(node, broker, hasNewDisk, ctx)
    ctx.put('incarnations', broker, incarnation)
    ctx.sync()
  }
  sendMetadata(node, broker, ctx)
}

/** A restarted leader has forgotten its ISR proposals, so it needs a new epoch. An empty disk is not in sync. */
function handleRestart(node: State, broker: NodeId, hasNewDisk: boolean, ctx: ControllerCtx): void {
  for (const state of Object.values(node.disk.states)) {
    if (hasNewDisk) review(node, state, [...node.disk.fenced, broker], ctx)
    else if (state.leader === broker) publish(node, { ...state, epoch: state.epoch + 1 }, ctx)
  }
}

function fenceSilentBrokers({ disk, memory }: State, ctx: ControllerCtx): void {
  for (const [broker, heardUs] of Object.entries(memory.heardUs)) {
    if (disk.fenced.includes(broker) || ctx.now() - heardUs < ctx.settings.brokerSessionUs) continue
    ctx.write('fenced', [...disk.fenced, broker])
    ctx.sync()
    ctx.note('fences', broker, ctx.settings.brokerSessionUs)
  }
}

/** Removes brokers from a partition. An election needs no vote, because every ISR member has all committed records. */
function review(node: State, state: PartitionState, gone: readonly NodeId[], ctx: ControllerCtx): void {
  const { partition, leader, replicas } = state
  const [isr, epoch] = [state.isr.filter((id) => !gone.includes(id)), state.epoch + 1]
  const survivor = replicas.find((id) => !gone.includes(id))
  if (leader !== null && isr.includes(leader)) {
    if (isr.length < state.isr.length) changeIsr(node, state, isr, ctx)
  } else if (isr.length > 0) {
    ctx.note('elects', partition, isr[0]!, epoch)
    publish(node, { ...state, leader: isr[0]!, isr, epoch }, ctx)
  } else if (ctx.settings.uncleanElection && survivor !== undefined) {
    ctx.note('electsUnclean', partition, survivor, epoch)
    publish(node, { ...state, leader: survivor, isr: [survivor], epoch, uncleanEpoch: epoch }, ctx)
  } else if (leader !== null) {
    ctx.note('offline', partition, leader)
    publish(node, { ...state, leader: null, isr: [leader], epoch }, ctx)
  }
}

/** Even a refused addition raises the version, which tells the leader that its proposal can no longer take effect. */
function onAlterIsr(node: State, { partition, version, isr }: AlterIsr, ctx: ControllerCtx): void {
  const state = node.disk.states[partition]
  if (state?.version === version)
    changeIsr(
      node,
      state,
      isr.filter((id) => !node.disk.fenced.includes(id)),
      ctx,
    )
}

function changeIsr(node: State, state: PartitionState, isr: readonly NodeId[], ctx: ControllerCtx): void {
  for (const id of state.replicas)
    if (isr.includes(id) !== state.isr.includes(id))
      ctx.note(isr.includes(id) ? 'joinsIsr' : 'leavesIsr', state.partition, id)
  publish(node, { ...state, isr }, ctx)
}
