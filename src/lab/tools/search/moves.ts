// The types of step (`Move`) that the search can inject: faults, client requests and operator commands. They are
// derived from the engine's faults and from each system's menu actions, so a new system needs no code here.

import type { Command, MessageAct, MessageRef } from '../../../engine/intervention.ts'
import type { Node } from '../../../engine/node.ts'
import type { NodeId } from '../../../engine/process.ts'
import type { World } from '../../../engine/world.ts'
import {
  between,
  cutInboundLinks,
  cutOutboundLinks,
  isolate,
  isolateFromServers,
  oneWay,
  type Shape,
  split,
} from '../../../kit/chaos/partitions.ts'
import type { RandomSource } from '../../../kit/chaos/random.ts'
import type { ActionSpec, NodeAction, Sim } from '../../../kit/system/sim.ts'
import type { Roster } from './cluster.ts'
import { drawRoundUs, drawSome, type IdFilter } from './draws.ts'
import type { FaultKind } from './types.ts'

export interface MoveContext extends Roster {
  readonly sim: Sim
  readonly world: World
  readonly dice: RandomSource
  readonly hopUs: number
  /** The server that the step targets. `peer` is a node that communicates with that server. */
  readonly node: NodeId
  readonly peer: NodeId
  /** True if an operator command must concern `node` and go to the leader. Otherwise it may concern any node. */
  readonly isDirected?: boolean
  /** A recently sent message that is still in flight, or null. */
  readonly message: MessageRef | null
  /** Selects the menu actions that are enabled in this run. Each run enables only some of the actions. */
  readonly filterActions: IdFilter
}

export interface DrawnMove {
  readonly command: Command
  readonly victims: readonly NodeId[]
}

/**
 * The kinds of step that the search can inject. `request` is a plain read or write, and `operator` is any other menu
 * action. Users cannot select `clientCrash`.
 */
export type MoveKind = FaultKind | 'request' | 'operator' | 'clientCrash'

interface MoveShape {
  readonly kind: MoveKind
  /** Generates a random fault or request of this type. Returns null if there is no suitable target. */
  readonly draw: (context: MoveContext) => DrawnMove | null
}

/** Clock fault limits. They match `sweep --chaos` and are within what the lease protocols assume. */
export const MAX_OFFSET_MS = 500
export const MAX_DRIFT_PERCENT = 5
const MAX_DELAY_US = 1_000_000

export const MOVES: Readonly<Record<string, MoveShape>> = {
  crash: fault('crash', ({ node }) => ({ kind: 'crash', node })),
  wipe: { kind: 'diskLoss', draw: drawWipe },
  pause: fault('pause', ({ node }) => ({ kind: 'pause', node })),
  isolate: partition(({ node, everyone }) => isolate(node, everyone)),
  alone: partition(({ node, servers }) => isolateFromServers(node, servers)),
  deaf: partition(({ node, servers }) => cutInboundLinks(node, servers)),
  mute: partition(({ node, servers }) => cutOutboundLinks(node, servers)),
  cutLink: partition(({ node, peer }) => ({
    name: `${node} cannot reach ${peer}`,
    links: between([node], [peer]),
  })),
  cutOneWay: partition((context) => {
    const link = drawDirection(context)
    return { name: `${link[0]} to ${link[1]} cut`, links: [link] }
  }),
  splitPair: splitOff(({ node, peer }) => [node, peer]),
  splitGroup: splitOff(({ dice, node, servers }) => {
    const others = servers.filter((id) => id !== node)
    return [node, ...drawSome(dice, others, dice.integer(1, Math.max(1, Math.floor(servers.length / 2) - 1)))]
  }),
  slowLink: fault('delay', (context) => ({
    kind: 'latency',
    links: [drawDirection(context)],
    latency: drawDelay(context),
  })),
  slowLinks: fault('delay', (context) => {
    const { dice, node, everyone } = context
    const links = dice.pick([oneWay([node], everyone), oneWay(everyone, [node])])
    return { kind: 'latency', links, latency: drawDelay(context) }
  }),
  holdLink: fault('delay', (context) => ({ kind: 'hold', links: [drawDirection(context)] })),
  holdMessage: onMessage('delay', 'hold'),
  reorderAll: everywhere('delay', ({ dice, hopUs }) => ({
    kind: 'reorder',
    links: 'all',
    probability: dice.pick([0.2, 0.5]),
    extraUs: drawRoundUs(dice, 2 * hopUs, 40 * hopUs),
  })),
  loseAll: everywhere('loss', ({ dice }) => ({
    kind: 'loss',
    links: 'all',
    probability: dice.pick([0.15, 0.3]),
  })),
  dropMessage: onMessage('loss', 'drop'),
  lossyLinks: fault('loss', ({ dice, node, everyone }) => ({
    kind: 'loss',
    links: between([node], everyone),
    probability: dice.pick([0.2, 0.5]),
  })),
  duplicateMessage: onMessage('duplicate', 'duplicate'),
  slowNode: fault('slowNode', ({ dice, node }) => ({
    kind: 'slow',
    node,
    serviceUs: drawRoundUs(dice, 1_000, 20_000),
  })),
  slowDisk: fault('slowDisk', ({ dice, node, hopUs }) => ({
    kind: 'slowDisk',
    node,
    syncUs: drawRoundUs(dice, 2 * hopUs, 500_000),
  })),
  clock: fault('clock', ({ dice, node }) => ({
    kind: 'clock',
    node,
    offsetUs: 1000 * dice.pick([-MAX_OFFSET_MS, -100, 0, 100, MAX_OFFSET_MS]),
    driftPpm: 10_000 * dice.pick([-MAX_DRIFT_PERCENT, MAX_DRIFT_PERCENT]),
  })),
  degrade: { kind: 'degrade', draw: drawDegradation },
  clientCrash: {
    kind: 'clientCrash',
    draw({ dice, clients }) {
      const node = dice.pick(clients)
      return clients.length === 0 ? null : { command: { kind: 'crash', node }, victims: [node] }
    },
  },
  request: { kind: 'request', draw: drawRequest },
  operator: { kind: 'operator', draw: drawOperation },
}

function drawWipe({ sim, world, node }: MoveContext): DrawnMove | null {
  const command: Command = { kind: 'crash', node, loseDisk: true }
  const target = world.nodes.find(({ id }) => id === node)!
  return sim.faultProblem?.(target, command) ? null : { command, victims: [node] }
}

function fault(kind: FaultKind, draw: (context: MoveContext) => Command | null): MoveShape {
  return {
    kind,
    draw(context) {
      const command = draw(context)
      return command && { command, victims: [context.node] }
    },
  }
}

function partition(drawShape: (context: MoveContext) => Shape): MoveShape {
  return fault('partition', (context) => {
    const shape = drawShape(context)
    return shape.links.length === 0 ? null : { kind: 'cut', ...shape }
  })
}

/** Defines a fault that partitions a group of servers from the others. Clients can still reach both sides. */
function splitOff(drawSide: (context: MoveContext) => readonly NodeId[]): MoveShape {
  return {
    kind: 'partition',
    draw(context) {
      const { servers } = context
      const side = drawSide(context)
      if (servers.length < 4 || !side.every((id) => servers.includes(id))) return null
      return { command: { kind: 'cut', ...split(side, servers) }, victims: side }
    },
  }
}

/**
 * Defines a fault that affects all links. It makes every node count as faulty, which exceeds the fault limits that
 * apply when searching a user's own configuration, so such searches never use it.
 */
function everywhere(kind: FaultKind, draw: (context: MoveContext) => Command): MoveShape {
  return { kind, draw: (context) => ({ command: draw(context), victims: context.everyone }) }
}

function onMessage(kind: FaultKind, act: MessageAct): MoveShape {
  return {
    kind,
    draw: ({ message }) => message && { command: { kind: 'message', act, message }, victims: [] },
  }
}

function drawDirection({ dice, node, peer }: MoveContext): readonly [NodeId, NodeId] {
  return dice.unit() < 2 / 3 ? [node, peer] : [peer, node]
}

function drawDelay({ dice, hopUs }: MoveContext) {
  return { kind: 'constant', us: drawRoundUs(dice, 2 * hopUs, MAX_DELAY_US) } as const
}

/** A search adds faults to a world that already runs, so none may change the sample factor that it started with. */
export function listDegradations(sim: Sim, world: World, node: Node): Command[] {
  return (sim.nodeActions?.(node, world) ?? []).flatMap(({ command }) => {
    if (command.kind !== 'degrade') return []
    const { canSample: _, ...plan } = command.plan
    return { ...command, plan }
  })
}

/** Clients can be degraded too. In a design, degrading a client causes a traffic spike. */
function drawDegradation({ sim, world, dice, node, everyone }: MoveContext): DrawnMove | null {
  const victim = dice.pick([node, dice.pick(everyone)])
  const command = dice.pick(listDegradations(sim, world, world.nodes[world.indexOf[victim]!]!))
  return command === undefined ? null : { command, victims: [victim] }
}

/**
 * Generates a random client request. Prefers actions with a keyboard shortcut, because those actions are the system's
 * plain read and write. Other actions may use a weaker consistency level than the settings specify, so their failures
 * would say nothing about those settings.
 */
function drawRequest({ sim, world, dice, clients, servers }: MoveContext): DrawnMove | null {
  const client = world.nodes[world.indexOf[dice.pick(clients)]!]
  if (client === undefined || !isIdle(world, client)) return null
  const offered = sim.actions.filter((action) => action.appliesTo(client))
  const plain = offered.filter(({ key }) => key !== undefined)
  const command = actionCommand(world, client, dice.pick(plain.length > 0 ? plain : offered))
  return (
    command && { command: dice.unit() < 0.3 ? sendTo(command, dice.pick(servers)) : command, victims: [] }
  )
}

/** Generates a read or write from an idle client to the targeted server. Returns null if no client can send it. */
export function drawRequestTo(
  { sim, world, dice, node }: MoveContext,
  id: 'read' | 'write',
  fields: { readonly key?: string } = {},
): DrawnMove | null {
  const action = sim.actions.find((each) => each.id === id)
  const client = dice.pick(world.nodes.filter((each) => action?.appliesTo(each) && isIdle(world, each)))
  const command = client && actionCommand(world, client, action)
  return command ? { command: sendTo(command, node, fields), victims: [] } : null
}

/**
 * Directs a read or write to a specific server, which by convention is named in `to`. The shrinker removes `to` if it
 * has no effect.
 */
function sendTo(command: Command, to: NodeId, fields: object = {}): Command {
  return isReadOrWrite(command) ? { ...command, order: { ...command.order, to, ...fields } } : command
}

export function isReadOrWrite(command: Command): command is Extract<Command, { kind: 'tell' }> {
  return command.kind === 'tell' && (command.order.name === 'read' || command.order.name === 'write')
}

/**
 * True if the client is free to send a new request. A busy client would queue a write, and a queued write is not in the
 * history yet, so the next write would be generated with the same value.
 */
function isIdle({ history }: World, client: Node): boolean {
  const last = history.findLast((operation) => operation.client === client.id)
  return !client.paused && (last?.outcome !== 'pending' || last.abandonedUs !== undefined)
}

function drawOperation(context: MoveContext): DrawnMove | null {
  const { sim, world, dice, everyone } = context
  const target = context.isDirected
    ? context.node
    : dice.pick([context.node, context.peer, dice.pick(everyone)])
  const node = world.nodes[world.indexOf[target]!]!
  const isClient = context.clients.includes(node.id)
  const actions =
    isClient && !isIdle(world, node)
      ? []
      : sim.actions.filter((action) => !action.isUnsafe && action.appliesTo(node))
  const nodeActions = (sim.nodeActions?.(node, world) ?? []).filter(({ command }) => command.kind === 'tell')
  const { chaosOrders, chaosCommands = [] } = sim
  const sources: (readonly [id: string, draw: () => Command | null])[] = [
    ...actions.map((action) => [action.id, () => actionCommand(world, node, action)] as const),
    ...nodeActions.map((action) => [action.id, () => randomizeAction(context, action)] as const),
    ...(isClient ? [] : chaosOrders).map(
      (order) => [order.name, (): Command => ({ kind: 'tell', node: node.id, order })] as const,
    ),
    ...(chaosCommands.length === 0 ? [] : [['chaosCommands', () => dice.pick(chaosCommands)] as const]),
  ]
  const enabled = context.filterActions(sources.map(([id]) => id))
  const command = dice.pick(sources.filter(([id]) => enabled.includes(id)))?.[1]() ?? null
  return command && { command: context.isDirected ? sendToLeader(context, command) : command, victims: [] }
}

/**
 * Makes a client send its command to the latest leader, unless the command already names a server in `to`. Otherwise
 * the client may keep asking a deposed leader.
 */
function sendToLeader({ sim, world, clients }: MoveContext, command: Command): Command {
  const to = sim.leader(world.nodes)
  if (to === null || command.kind !== 'tell' || !clients.includes(command.node)) return command
  return { ...command, order: { ...command.order, to: command.order.to ?? to } }
}

function actionCommand(world: World, node: Node, action: ActionSpec | undefined): Command | null {
  const receiver = action?.to === undefined ? node : world.nodes.find(({ process }) => process === action.to)
  if (action === undefined || receiver === undefined) return null
  return { kind: 'tell', node: receiver.id, order: action.order(node, world.history) }
}

/**
 * Randomizes the client and the choices of a menu action. Menus always use the first client, but the search must also
 * cover races between two operators.
 */
function randomizeAction({ dice, clients }: MoveContext, { command, choice }: NodeAction): Command {
  if (command.kind !== 'tell') return command
  const node = clients.includes(command.node) ? dice.pick(clients) : command.node
  const chosen = choice && { [choice.field]: choice.among.filter(() => dice.unit() < 0.6) }
  return { ...command, node, order: { ...command.order, ...chosen } }
}

/** Classifies a command that the search did not generate itself. */
export function classifyCommand(command: Command): MoveKind {
  return KINDS_OF_COMMANDS[command.kind] ?? 'operator'
}

const KINDS_OF_COMMANDS: Partial<Record<Command['kind'], FaultKind>> = {
  crash: 'crash',
  pause: 'pause',
  cut: 'partition',
  latency: 'delay',
  reorder: 'delay',
  hold: 'delay',
  loss: 'loss',
  duplicate: 'duplicate',
  slow: 'slowNode',
  slowDisk: 'slowDisk',
  clock: 'clock',
  degrade: 'degrade',
}
