// Turns a drill's faults into commands for a design's servers, at the time each fault is injected.

import {
  type Component,
  findComponent,
  isManaged,
  isQueueKind,
  regionsOf,
} from '../../../src/design/index.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import type { Link } from '../../../src/engine/intervention.ts'
import { type Command, formatThousands, type NodeId } from '../../../src/kit/index.ts'
import { type DesignNode, isReplicated, listNodes } from '../compile/databases.ts'
import { distanceUs } from '../compile/defaults.ts'
import { chooseLayouts } from '../compile/sampleLayout.ts'
import { wiresTo } from '../compile/wiring.ts'
import { findLeader, listShards } from '../model/databases/status.ts'
import { findMostExposed, listClusters } from '../model/kafka/status.ts'
import { type FleetMemory, serversBehind } from '../model/sampling/weight.ts'
import { findFlow } from './actionFlows.ts'
import type { Fault, ServerFault } from './challenge.ts'
import { type GradedDesign, isExternal, listUsers, sampleOfChallenge, selectComponents } from './roles.ts'
import type { Run } from './run.ts'

/** Locations closer than this are zones of the same region. */
const MIN_REGION_DISTANCE_US = 10_000
const CLOCK_STEP_US = -500_000
const ONE_KEY = ' on a single key'

export interface InjectedFault {
  readonly commands: readonly Command[]
  /** The commands that end the fault. Set only if the ordinary heal command is not enough. */
  readonly undo?: readonly Command[]
  /** A description of the fault, such as "api1 crashed". */
  readonly text: string
  readonly component: Component | null
}

/**
 * The number of components or regions that the fault can target. Each target is tested in a separate run, so that a
 * resilient target cannot hide a fragile one.
 */
export function countTargets(graded: GradedDesign, fault: Fault): number {
  if (fault.kind === 'region') return Math.max(1, regionsOf(graded.design).length)
  return 'target' in fault ? listTargets(graded, fault).length : 1
}

/** Managed storage survives the loss of a server. The design's own services get no such exemption. */
function listTargets(
  graded: GradedDesign,
  { kind, target, isWhole, action }: Extract<Fault, ServerFault>,
): Component[] {
  const losesServer = kind === 'destroy' || kind === 'failover' || (kind === 'crash' && !isWhole)
  const hops = action && findFlow(graded.design, action)?.hops
  return selectComponents(graded, target)
    .filter(({ name }) => hops?.some(({ to }) => to === name) ?? true)
    .filter(
      (each) =>
        !(
          losesServer &&
          (isQueueKind(each.kind) ? !hasBrokers(each) : isManaged(each) && each.kind !== 'service')
        ),
    )
}

export function findTarget(graded: GradedDesign, fault: Fault, turn: number): Component | null {
  const components = 'target' in fault ? listTargets(graded, fault) : []
  return components[turn % components.length] ?? null
}

/** The commands that inject the fault, or null if the design has no matching target. */
export function planFaultInjection(
  graded: GradedDesign,
  fault: Fault,
  turn: number,
  run: Run,
): InjectedFault | null {
  if (fault.kind === 'region') return loseRegion(graded, turn)
  if (fault.kind === 'traffic') return fault.action ? spikeFlow(graded, fault) : changeTraffic(graded, fault)
  if (fault.kind === 'deploy') return restartServices(graded)
  if (fault.kind === 'poison') {
    const node = listNodes(listUsers(graded)[0]!)[0]!.id
    const commands: Command[] = [{ kind: 'tell', node, order: { name: 'ask', isBroken: true } }]
    return { commands, text: 'A poison message arrived', component: null }
  }
  const component = findTarget(graded, fault, turn)
  if (component === null) return null
  const ids = idsOf(graded, component)
  const servers = fault.isWhole ? ids : [pickServer(component, ids, fault.kind === 'destroy', run)]
  const victim = fault.isWhole ? component.name : describeServer(servers[0]!, run)
  if (fault.kind === 'failover') return failOver(servers[0]!, victim, ids, component)
  return {
    commands: servers.map((node) => commandFor(fault, node, graded, component)),
    text: `${victim} ${VERBS[fault.kind]}`,
    component,
  }
}

const VERBS: Readonly<Record<ServerFault['kind'], string>> = {
  crash: 'crashed',
  destroy: 'was destroyed',
  failover: 'stopped replicating, and was then destroyed',
  clock: 'had its clock set back',
  pause: 'stopped responding',
  isolate: 'was cut off',
  delay: 'had its messages delayed',
  slow: 'slowed down',
  errors: 'returned errors',
  lostResponses: 'lost responses',
}

/** A large component has fewer nodes than servers. */
function listSimulatedNodes(graded: GradedDesign, component: Component): DesignNode[] {
  const layouts = chooseLayouts(graded, sampleOfChallenge(graded.challenge))
  return listNodes(layouts?.find(({ real }) => real.name === component.name)?.simulated ?? component)
}

function idsOf(graded: GradedDesign, component: Component): NodeId[] {
  return listSimulatedNodes(graded, component).flatMap(({ id, isManager }) => (isManager ? [] : id))
}

function listOtherIds(graded: GradedDesign, node: NodeId): NodeId[] {
  const nodes = graded.design.components.flatMap((each) => listSimulatedNodes(graded, each))
  return nodes.flatMap(({ id }) => (id === node ? [] : id))
}

function countServersBehind(id: NodeId, { nodes }: Run): number {
  const node = nodes.find((each) => each.id === id)!
  return serversBehind(node, node.memory as FleetMemory | null)
}

function describeServer(id: NodeId, run: Run): string {
  const servers = Math.round(countServersBehind(id, run))
  return servers > 1 ? `${id}, which stands for ${formatThousands(servers)} servers,` : id
}

function failOver(node: NodeId, victim: string, ids: readonly NodeId[], component: Component): InjectedFault {
  const destroy: Command = { kind: 'crash', node, loseDisk: true }
  if (!isReplicated(component))
    return { commands: [destroy], undo: [], text: `${victim} ${VERBS.destroy}`, component }
  const links = ids.filter((id) => id !== node).map((id): Link => [node, id])
  return {
    commands: [{ kind: 'cut', name: `${node} cannot replicate`, links }],
    undo: [destroy],
    text: `${victim} ${VERBS.failover}`,
    component,
  }
}

function restartServices(graded: GradedDesign): InjectedFault {
  const commands = selectComponents(graded, 'service')
    .flatMap((service) => idsOf(graded, service))
    .flatMap((node): Command[] => [
      { kind: 'crash', node },
      { kind: 'restart', node },
    ])
  return { commands, text: 'The services restarted', component: null }
}

function spikeFlow(
  graded: GradedDesign,
  { action, factor }: Extract<Fault, { kind: 'traffic' }>,
): InjectedFault {
  const flow = findFlow(graded.design, action!)!
  const scale = (by: number): Command[] => [
    {
      kind: 'plan',
      name: `“${flow.name}” traffic to ${formatThousands(Number(flow.options.rate) * by)} req/s`,
      nodes: idsOf(graded, findComponent(graded.design, flow.from)!),
      plan: { flows: { [graded.design.flows!.indexOf(flow)]: { factor: by } } },
    },
  ]
  return {
    commands: scale(factor),
    undo: scale(1),
    text: `“${flow.name}” traffic rose ${factor}×`,
    component: null,
  }
}

function commandFor(
  fault: Exclude<ServerFault, { kind: 'failover' }>,
  node: NodeId,
  graded: GradedDesign,
  component: Component,
): Command {
  switch (fault.kind) {
    case 'crash':
    case 'pause':
      return { kind: fault.kind, node }
    case 'destroy':
      return { kind: 'crash', node, loseDisk: true }
    case 'clock':
      return { kind: 'clock', node, offsetUs: CLOCK_STEP_US, driftPpm: 0 }
    case 'slow':
      return { kind: 'degrade', name: `${fault.factor}× slower`, node, plan: { slower: fault.factor } }
    case 'errors':
      return { kind: 'degrade', name: 'faulty', node, plan: { errors: fault.share } }
    case 'lostResponses': {
      const callers = new Set(wiresTo(graded.wires, component).flatMap(({ from }) => idsOf(graded, from)))
      return { kind: 'loss', links: [...callers].map((to): Link => [node, to]), probability: fault.share }
    }
    case 'delay':
      return { kind: 'hold', links: listOtherIds(graded, node).map((id): Link => [node, id]) }
    case 'isolate': {
      const links = listOtherIds(graded, node).flatMap((id): Link[] => [
        [node, id],
        [id, node],
      ])
      return { kind: 'cut', name: `${node} cut off`, links }
    }
  }
}

/**
 * Picks the server to target. This is the leader of the busiest shard or, with `followsWrite`, the leader of the most
 * recently written shard. If there is no leader, the busiest or the most recently written server is picked.
 */
function pickServer(
  component: Component,
  servers: readonly NodeId[],
  followsWrite: boolean,
  run: Run,
): NodeId {
  const { nodes, truth, coordinator } = run
  if (followsWrite && coordinator !== null) return coordinator
  const cluster = listClusters(nodes).find(({ box }) => box === component.name)
  const exposed = followsWrite && cluster && findMostExposed(cluster)
  if (exposed) return exposed
  const loadOf = (id: NodeId) =>
    truth.requests[nodes.findIndex((node) => node.id === id)]! / countServersBehind(id, run)
  const busiestOf = (ids: readonly NodeId[]) =>
    ids.reduce((best, id) => (loadOf(id) > loadOf(best) ? id : best))
  const server = (followsWrite ? findLatestWriter(servers, run) : null) ?? busiestOf(servers)
  const shards = listShards(nodes).filter(({ box }) => box === component.name)
  const shard = shards.findIndex(({ plan }) => plan.members.includes(server))
  const leader = findLeader(nodes, component.name, Math.max(0, shard))
  return leader ?? (shard < 0 ? server : busiestOf(shards[shard]!.plan.members))
}

function findLatestWriter(ids: readonly NodeId[], { nodes, truth }: Run): NodeId | null {
  const writes = truth.ledger.entries.partitions
    .flatMap(({ recent }) => recent)
    .filter(({ node, fact }) => fact.kind === 'stored' && ids.includes(nodes[node]!.id))
  return writes.length === 0 ? null : nodes[writes.reduce((a, b) => (b.row > a.row ? b : a)).node]!.id
}

function changeTraffic(graded: GradedDesign, fault: Extract<Fault, { kind: 'traffic' }>): InjectedFault {
  const { factor, users: only, isOneKey } = fault
  const groups = listUsers(graded).filter(({ name }) => name === (only ?? name))
  const scale = (by: number, keys?: number) =>
    groups.map((users): Command => {
      const rate = Number(users.options.rate) * by
      const plan = { rate, ...(isOneKey && planKeys(graded, users, keys ?? Number(users.options.keys))) }
      const source = listUsers(graded).length > 1 ? ` from ${users.name}` : ''
      const name = `traffic${source} to ${formatThousands(rate)} req/s${plan.keys === 1 ? ONE_KEY : ''}`
      return { kind: 'plan', name, nodes: idsOf(graded, users), plan }
    })
  const text = `traffic${only === undefined ? '' : ` from ${only}`} rose ${factor}×${isOneKey ? ONE_KEY : ''}`
  return { commands: scale(factor, 1), undo: scale(1), text, component: null }
}

/** Each flow has its own number of keys, which overrides that of its users. */
function planKeys({ design: { flows = [] } }: GradedDesign, { name }: Component, keys: number) {
  const own = flows.flatMap(({ from }, i) => (from === name ? [[i, { keys }] as const] : []))
  return { keys, ...(own.length > 0 && { flows: Object.fromEntries(own) }) }
}

function loseRegion(graded: GradedDesign, turn: number): InjectedFault {
  const { design } = graded
  const regions = regionsOf(design)
  const lost = regions[turn % regions.length]
  const nodes = design.components
    .filter((component) => component.kind !== 'users' && !isExternal(graded, component))
    .flatMap((component) =>
      listSimulatedNodes(graded, component).filter(({ region }) =>
        region === null
          ? component.placement.length === 0 && component.kind !== 'balancer'
          : distanceUs(design, region, lost!) < MIN_REGION_DISTANCE_US,
      ),
    )
  return {
    commands: nodes.map(({ id }): Command => ({ kind: 'crash', node: id })),
    text:
      lost === undefined
        ? 'The only region went down'
        : `${lost} went down, with every component that names no region`,
    component: null,
  }
}
