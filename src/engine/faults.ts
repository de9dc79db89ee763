// Applies interventions to the world. Each intervention is an event with its own trace row and impact counters.

import { flushInbox } from './deferred.ts'
import { copyDiskRecord, freshDisk, losePower } from './disk.ts'
import { DELIVER, HELD, ORDER, SERVED, TIMER } from './eventQueue.ts'
import { countTimer, countUnsent, countWrites } from './faultImpact.ts'
import { faultsAfter, isManualMode, isOn } from './faultsInForce.ts'
import type { Command, Intervention } from './intervention.ts'
import type { Json } from './json.ts'
import { applyMessageCommand, interceptOnCutLinks, releaseHeld, takeOut } from './messageFaults.ts'
import { monotonicUs, type Node, nodeOf } from './node.ts'
import { abandonOperations } from './operations.ts'
import { effectivePlan, mergePlan } from './plan.ts'
import { createStreams } from './random.ts'
import { armTimer, fireTimer, releaseTimers } from './timers.ts'
import { ROW_INTERVENTION } from './trace.ts'
import { linkMessageCounts, lose, refreshLinks } from './transport.ts'
import type { DeferredOrder, World } from './world.ts'

type Of<K extends Command['kind']> = Extract<Command, { kind: K }>

export function applyIntervention(world: World, intervention: Intervention): void {
  const { id, atUs, do: command } = intervention
  // A rerun without a `reconfigure` still has the faults of the nodes that it added.
  const isVoid = 'node' in command && world.indexOf[command.node] === undefined
  const node = 'node' in command && !isVoid ? nodeOf(world, command.node) : null
  world.beginRow(atUs, ROW_INTERVENTION, node?.index ?? 0, -1, -1, id)
  world.print.canonical(command)
  world.faultImpacts[id] = { messages: 0, timers: 0, writes: 0 }
  if (command.kind !== 'tell') world.disturbedUs = atUs
  if (!isVoid) apply(world, intervention, node)
  if (node !== null) world.observe(node)
}

function apply(world: World, intervention: Intervention, node: Node | null): void {
  const { id, do: command } = intervention
  switch (command.kind) {
    case 'crash':
      crash(world, id, command, node!)
      return updateActiveFaults(world, intervention)
    case 'pause':
      if (node!.up) pause(node!)
      return updateActiveFaults(world, intervention)
    case 'restart':
    case 'resume':
      return endFaults(world, intervention)
    case 'message':
      return applyMessageCommand(world, id, command)
    case 'tell':
      return tell(world, id, command, node!)
    case 'timer':
      return fireTimer(world, node!, command.timer)
    case 'align':
      return align(world, id, command)
    case 'set':
      return set(world, command)
    case 'dice':
      return reseedStreams(world, command)
    case 'plan':
      return changePlans(world, command)
    case 'reconfigure':
      return reconfigure(world, command)
    case 'rule':
      world.broken = { ...world.broken, [command.rule]: command.broken }
      return
    case 'heal':
      return command.fault === undefined ? healAll(world, intervention) : endFaults(world, intervention)
    default:
      // Register the fault before enforcing it, because link state is derived from the active faults.
      updateActiveFaults(world, intervention)
      return enforce(world, command)
  }
}

function updateActiveFaults(world: World, intervention: Intervention): void {
  world.faults = faultsAfter(world.faults, intervention)
}

function endFaults(world: World, intervention: Intervention): void {
  const before = world.faults
  updateActiveFaults(world, intervention)
  const over = before.filter((fault) => !world.faults.includes(fault))
  if (over.length === 0) return
  for (const { command } of over) lift(world, command)
  refreshLinks(world)
  // Run node handlers last, once all the healed faults have been lifted, so that those faults cannot affect the
  // handlers' messages and timers.
  for (const { command } of over)
    if (command.kind === 'degrade') refreshPlan(world, nodeOf(world, command.node))
  for (const node of world.nodes) if (node.hasPlanChanged) notifyOfPlan(world, node)
  const endsManualMode = over.some(isManualMode)
  releaseHeld(world, endsManualMode)
  // Messages go first. Otherwise every follower would time out before it read the heartbeats that it was sent.
  if (endsManualMode) releaseTimers(world)
  for (const node of world.nodes) if (over.some(isOn('crash', node.id))) world.boot(node)
}

/** Ends every fault, and also releases any individual messages that the user put on hold. */
function healAll(world: World, intervention: Intervention): void {
  for (const slot of world.held) world.queue.flags[slot]! &= ~HELD
  endFaults(world, intervention)
  releaseHeld(world)
}

/** Applies the effects of a fault that has just started. */
function enforce(world: World, command: Command): void {
  switch (command.kind) {
    case 'slow':
      return setServiceTime(nodeOf(world, command.node), command.serviceUs)
    case 'slowDisk':
      nodeOf(world, command.node).syncUs = command.syncUs
      return
    case 'lyingDisk':
      nodeOf(world, command.node).isLying = true
      return
    case 'clock':
      return setClock(world, nodeOf(world, command.node), command.offsetUs, command.driftPpm)
    case 'degrade':
      return refreshPlan(world, nodeOf(world, command.node))
    case 'cut':
      refreshLinks(world)
      return interceptOnCutLinks(world)
    default:
      return refreshLinks(world)
  }
}

function lift(world: World, command: Command): void {
  if (!('node' in command)) return
  const node = nodeOf(world, command.node)
  if (command.kind === 'slow') setServiceTime(node, 0)
  if (command.kind === 'slowDisk') node.syncUs = -1
  if (command.kind === 'lyingDisk') node.isLying = false
  if (command.kind === 'clock') setClock(world, node, 0, 0)
  if (command.kind === 'pause') resume(world, node)
}

// Node faults.

/**
 * Simulates power loss. Memory, timers, unsent messages and unsynced writes are lost; durable writes survive unless
 * `loseDisk` is set.
 */
function crash(world: World, id: string, command: Of<'crash'>, node: Node): void {
  if (node.up) countWrites(world, id, node, losePower(node.diskState, node.state.disk))
  if (node.up && node.code.isInMemory?.(node.plan)) replaceDisk(node, node.code.savedDisk!(node.state))
  if (command.loseDisk && !node.code.hasRemoteDisk?.(node.plan)) replaceDisk(node, node.code.format(true))
  if (!node.up) return
  node.code.onCrash?.(node.state, node.ctx)
  for (const waiting of node.outbox) countUnsent(world, id, node, waiting)
  for (const timer of node.timers) if (timer.isArmed) countTimer(world, id, node, timer.name)
  node.up = false
  node.epoch++
  node.outbox = []
  node.busyUntilUs = 0
  node.state = { disk: node.state.disk, memory: null }
  for (const timer of node.timers) timer.isArmed = false
  node.paused = false
  node.refreshPlain()
  dropInbox(world, node, id)
  dropServed(world, node, id)
  abandonOperations(world, node)
}

function replaceDisk(node: Node, disk: Json): void {
  node.state = { disk: copyDiskRecord(disk), memory: node.state.memory }
  Object.assign(node.diskState, freshDisk())
}

/** Discards the events that were waiting for a paused node when it crashed. */
function dropInbox(world: World, node: Node, id: string): void {
  const { queue } = world
  for (const slot of node.inbox) {
    if (queue.kind[slot] === DELIVER) lose(world, slot, 'crashed', id)
    else if (queue.kind[slot] === TIMER) node.timers[queue.ref[slot]!]!.isQueued = false
    else queue.release(slot)
  }
  node.inbox = []
}

/** When a node crashes, drops the messages that had already arrived and were queued for processing. */
function dropServed(world: World, node: Node, id: string): void {
  const { queue } = world
  const come: number[] = []
  queue.forEach((slot) => {
    const isIts = queue.kind[slot] === DELIVER && queue.node[slot] === node.index
    if (isIts && (queue.flags[slot]! & SERVED) !== 0) come.push(slot)
  })
  for (const slot of come.sort((a, b) => queue.message[a]! - queue.message[b]!))
    lose(world, takeOut(world, slot), 'crashed', id)
}

function pause(node: Node): void {
  node.paused = true
  node.refreshPlain()
}

function resume(world: World, node: Node): void {
  node.paused = false
  node.refreshPlain()
  flushInbox(world, node)
}

function changePlans(world: World, { nodes, plan }: Of<'plan'>): void {
  for (const id of nodes.filter((each) => each in world.indexOf)) {
    const node = nodeOf(world, id)
    node.ownPlan = mergePlan(node.ownPlan, plan)
    refreshPlan(world, node)
  }
}

/** No handler runs until every node exists and has its options. */
function reconfigure(world: World, { joins, plans }: Of<'reconfigure'>): void {
  const count = world.nodes.length
  world.setJoins([...world.joins, ...joins.filter(({ id }) => !Object.hasOwn(world.indexOf, id))])
  const changed = plans.flatMap(({ nodes, plan }) =>
    nodes.map((id) => {
      const node = nodeOf(world, id)
      node.ownPlan = mergePlan(node.ownPlan, plan)
      node.plan = effectivePlan(node, world.faults)
      return node
    }),
  )
  if (world.nodes.length > count) world.spec.observer?.join?.(world.truth, world.nodes)
  for (const node of changed) notifyOfPlan(world, node)
  for (const node of world.nodes.slice(count)) world.boot(node)
}

function refreshPlan(world: World, node: Node): void {
  node.plan = effectivePlan(node, world.faults)
  notifyOfPlan(world, node)
}

/**
 * Tells a node that its options have changed. A running node is notified at once, and a paused node when it resumes. A
 * crashed node boots with the new options.
 */
function notifyOfPlan(world: World, node: Node): void {
  node.hasPlanChanged = node.paused
  if (!node.up || node.paused || node.code.onPlan === undefined) return
  node.code.onPlan(node.state, node.ctx)
  world.observe(node)
}

function setServiceTime(node: Node, serviceUs: number): void {
  node.serviceUs = serviceUs
  // If the process has no service time of its own, any backlog came from the slow-node fault, so clear it.
  if (node.code.serviceUs === undefined) node.busyUntilUs = 0
  node.refreshPlain()
}

function setClock(world: World, node: Node, offsetUs: number, driftPpm: number): void {
  const { clock } = node
  clock.baseUs = monotonicUs(clock, world.nowUs)
  clock.sinceUs = world.nowUs
  clock.driftPpm = driftPpm
  clock.offsetUs = offsetUs
}

function tell(world: World, id: string, { order }: Of<'tell'>, node: Node): void {
  if (!node.up) return
  if (!node.paused) {
    node.code.onOrder?.(node.state, order, node.ctx)
    return
  }
  const { queue } = world
  const slot = queue.allocate()
  queue.kind[slot] = ORDER
  queue.node[slot] = node.index
  queue.ref[slot] = node.epoch
  queue.cause[slot] = world.row
  queue.payload[slot] = { id, order } satisfies DeferredOrder
  node.inbox.push(slot)
}

function align(world: World, id: string, command: Of<'align'>): void {
  for (const nodeId of command.nodes) {
    const node = nodeOf(world, nodeId)
    const index = node.timerIndex(command.timer)
    if (!node.timers[index]!.isArmed) continue
    armTimer(world, node, index, world.nowUs + command.inUs)
    countTimer(world, id, node, command.timer)
  }
}

function set(world: World, { key, value }: Of<'set'>): void {
  world.settings = { ...world.settings, [key]: value }
  world.network = world.spec.network(world.settings)
  world.sync = world.spec.disk(world.settings).sync
  refreshLinks(world)
}

/** Reseeds every random stream using `salt`. Per-link message counters are preserved. */
function reseedStreams(world: World, { salt }: Of<'dice'>): void {
  world.sentOn = linkMessageCounts(world)
  world.links = []
  world.streams = createStreams(`${world.spec.seed}~${salt}`, world.spec.dice)
  for (const node of world.nodes) node.draws = []
}
