// The actions available at the playhead, for one node or for the whole cluster. Menus, the toolbar, shortcuts and the
// command palette all use this list. Building the list has no side effects.

import { designsOf } from '../../../design/support.ts'
import { isManualMode } from '../../../engine/faultsInForce.ts'
import { PERSISTENT } from '../../../engine/intervention.ts'
import { mergePlan } from '../../../engine/plan.ts'
import type { Order, Plan } from '../../../engine/process.ts'
import type { World } from '../../../engine/world.ts'
import {
  cutInboundLinks,
  cutOutboundLinks,
  isolate,
  isolateFromServers,
  type Shape,
  type ShapeName,
  shape,
} from '../../../kit/chaos/partitions.ts'
import type { Command, NodeView } from '../../../kit/engineTypes.ts'
import { isCut } from '../../../kit/explain/obstacles.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { MenuItem } from '../frame.ts'
import { faultTitle } from '../words/titles.ts'
import { serversOf } from './clusterOf.ts'
import { withDistinctValue } from './writeValue.ts'

type Degrade = Extract<Command, { kind: 'degrade' }>

const SLOW_US = 5_000
const SLOW_SYNC_US = 50_000
const CLOCK_OFFSET_US = 500_000

export function menuFor(sim: Sim, world: World, node: string | null): MenuItem[] {
  const everyone = world.nodes.map(({ id }) => id)
  const isServer = serversOf(sim, world)
  const servers = everyone.filter((id) => isServer.has(id))
  const view = world.nodes.find(({ id }) => id === node)
  if (view !== undefined)
    return nodeMenu(sim, world, view, servers, everyone).filter(
      ({ command }) => !isAlreadyInEffect(world, command) && !sim.faultProblem?.(view, command),
    )
  return node === null
    ? worldMenu(sim, world, servers).filter(({ command }) => !isAlreadyInEffect(world, command))
    : []
}

function isAlreadyInEffect({ faults, nodes }: World, command: Command): boolean {
  if (command.kind === 'plan')
    return nodes.every(({ id, plan }) => !command.nodes.includes(id) || hasAll(plan, command.plan))
  if (command.kind === 'degrade')
    return faults.some(({ command: one }) => one.kind === 'degrade' && isSameFault(one, command))
  if (command.kind === 'cut') return command.links.every(([from, to]) => isCut({ faults }, from, to))
  return PERSISTENT.has(command.kind) && faults.some((fault) => isSameJson(fault.command, command))
}

function hasAll(plan: Plan, change: Plan): boolean {
  return isSameJson(mergePlan(plan, change), plan)
}

/**
 * Compares `degrade` faults by node and name only. Their parameters are computed from the node's current state, so two
 * instances of the same fault can have different parameters.
 */
function isSameFault(one: Degrade, other: Degrade): boolean {
  return one.node === other.node && one.name === other.name
}

function nodeMenu(
  sim: Sim,
  world: World,
  node: NodeView,
  servers: readonly string[],
  everyone: readonly string[],
): MenuItem[] {
  const { id } = node
  const isServer = servers.includes(id)
  return [
    ...tellItems(sim, world, node),
    ...requestItems(sim, world, node),
    ...powerItems(node, designsOf(sim)?.describeStandIn(world.nodes, id) ?? null),
    ...(sim.nodeActions?.(node, world) ?? []).map((action) => ({
      ...action,
      key: null,
      isNodeAction: true as const,
    })),
    item('slow', 'Slow it down to 5 ms per event', { kind: 'slow', node: id, serviceUs: SLOW_US }),
    ...(isServer ? diskItems(id) : []),
    item('clock', 'Set its clock 500 ms ahead', {
      kind: 'clock',
      node: id,
      offsetUs: CLOCK_OFFSET_US,
      driftPpm: 0,
    }),
    cutItem('isolate', 'Isolate it from all nodes', isolate(id, everyone), 'I'),
    ...(isServer
      ? [
          cutItem('alone', 'Isolate it from the other servers', isolateFromServers(id, servers)),
          cutItem('deaf', 'Block incoming messages', cutInboundLinks(id, servers)),
          cutItem('mute', 'Block outgoing messages', cutOutboundLinks(id, servers)),
        ]
      : []),
    ...healItems(world, id),
  ]
}

/**
 * Returns the system-specific menu items for a node. Each item sends a command to that node or to another node, and is
 * offered only if the recipient is up.
 */
function tellItems(sim: Sim, world: World, node: NodeView): MenuItem[] {
  return sim.actions.flatMap((action) => {
    const told = action.to === undefined ? node : world.nodes.find(({ process }) => process === action.to)
    if (told === undefined || !told.up || !action.appliesTo(node)) return []
    const order = withPriority(withDistinctValue(action.order(node, world.history), world), sim, world, told)
    return [item(action.id, action.title, { kind: 'tell', node: told.id, order }, action.key ?? null)]
  })
}

/** The user's request goes before the workload's, unless the system rejects that. */
function withPriority(order: Order, sim: Sim, { settings, nodes }: World, node: NodeView): Order {
  if (node.process !== 'client' || !settings.workloadEveryUs) return order
  const urgent = { ...order, hasPriority: true }
  return sim.orderProblem?.(node, urgent, nodes) ? order : urgent
}

/** In manual mode, a server's menu offers the read and the write of an idle client, addressed to that server. */
function requestItems(sim: Sim, world: World, server: NodeView): MenuItem[] {
  if (!world.isManual || server.process !== sim.requestTarget) return []
  const isIdle = ({ id }: NodeView) =>
    world.history.findLast(({ client }) => client === id)?.outcome !== 'pending'
  const clients = world.nodes.filter(({ process, up }) => process === 'client' && up)
  const client = clients.find(isIdle) ?? clients[0]
  return (client ? tellItems(sim, world, client) : []).flatMap(({ id, key, command }) =>
    command.kind === 'tell' && (key === 'W' || key === 'Q')
      ? item(id, `Send it a ${command.order.name}`, {
          ...command,
          order: { ...command.order, to: server.id },
        })
      : [],
  )
}

function diskItems(node: string): MenuItem[] {
  return [
    item('slow-disk', 'Slow its disk to 50 ms per fsync', { kind: 'slowDisk', node, syncUs: SLOW_SYNC_US }),
    item('lying-disk', 'Make its disk ignore fsync', { kind: 'lyingDisk', node }),
  ]
}

function powerItems({ id, up, paused }: NodeView, standsFor: string | null): MenuItem[] {
  const it = standsFor ?? 'it'
  const items = up
    ? [
        item('crash', `Crash ${it}`, { kind: 'crash', node: id }, 'X'),
        item('crash-disk', `Crash ${it} and lose ${standsFor ? 'their disks' : 'its disk'}`, {
          kind: 'crash',
          node: id,
          loseDisk: true,
        }),
        paused
          ? item('resume', `Resume ${it}`, { kind: 'resume', node: id }, 'Z')
          : item('pause', `Pause ${it}`, { kind: 'pause', node: id }, 'Z'),
      ]
    : [item('restart', `Restart ${it}`, { kind: 'restart', node: id }, 'X')]
  return standsFor === null ? items : items.map((each) => ({ ...each, standsFor }))
}

/**
 * Returns a heal item for each active fault on the node. Crashes and pauses are excluded, because Restart and Resume
 * end them.
 */
function healItems(world: World, node: string): MenuItem[] {
  return world.faults
    .filter(({ command }) => {
      if (command.kind === 'crash' || command.kind === 'pause') return false
      if ('node' in command) return command.node === node
      return command.kind === 'cut' && command.links.some((link) => link.includes(node))
    })
    .map(({ id, command }) => item(`heal-${id}`, `Heal: ${faultTitle(command)}`, { kind: 'heal', fault: id }))
}

const SHAPES: readonly (readonly [ShapeName, string])[] = [
  ['halves', 'Partition into two halves'],
  ['minority', 'Isolate a minority'],
  ['leader-alone', 'Isolate the leader'],
  ['isolate-one', 'Isolate one server'],
  ['one-way', 'One-way partition: one node receives nothing'],
  ['bridge', 'Bridge partition: one server reaches both sides'],
  ['majorities-ring', 'Ring partition: each server sees a different majority'],
]

function worldMenu(sim: Sim, world: World, servers: readonly string[]): MenuItem[] {
  const leader = sim.leader(world.nodes)
  const shapes = SHAPES.filter(([name]) => name !== 'leader-alone' || leader !== null)
    .map(([name, title]) => cutItem(`cut-${name}`, title, shape(name, servers, leader)))
    .filter(({ command }) => command.kind === 'cut' && command.links.length > 0)
  const told = world.nodes
    .filter(({ id, up }) => up && !servers.includes(id))
    .flatMap((client) =>
      tellItems(sim, world, client).map(({ id, title, command }) =>
        item(`${id}-${client.id}`, `${client.id}: ${title}`, command),
      ),
    )
  return [
    ...told,
    ...shapes,
    item('slow-links', 'Raise latency to 50–150 ms on all links', {
      kind: 'latency',
      links: 'all',
      latency: { kind: 'uniform', minUs: 50_000, maxUs: 150_000 },
    }),
    item('loss', 'Drop 20% of all messages', { kind: 'loss', links: 'all', probability: 0.2 }),
    item('duplicate', 'Duplicate 20% of all messages', {
      kind: 'duplicate',
      links: 'all',
      probability: 0.2,
    }),
    item('reorder', 'Reorder 30% of all messages', {
      kind: 'reorder',
      links: 'all',
      probability: 0.3,
      extraUs: 50_000,
    }),
    ...alignItem(sim, world),
    ...(world.faults.every(isManualMode) ? [] : [item('heal-all', 'Heal everything', { kind: 'heal' }, 'H')]),
  ]
}

function alignItem({ alignable }: Sim, world: World): MenuItem[] {
  if (alignable === null) return []
  const { timer, process, title } = alignable
  const nodes = world.nodes
    .filter(
      (node) =>
        node.up && node.process === process && world.timersOf(node.id).some(({ name }) => name === timer),
    )
    .map(({ id }) => id)
  return nodes.length < 2 ? [] : [item('align', title, { kind: 'align', timer, nodes, inUs: 20_000 })]
}

function item(id: string, title: string, command: Command, key: string | null = null): MenuItem {
  return { id, title, key, command }
}

function cutItem(id: string, title: string, { name, links }: Shape, key: string | null = null): MenuItem {
  return item(id, title, { kind: 'cut', name, links }, key)
}
