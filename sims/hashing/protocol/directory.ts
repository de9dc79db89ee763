// The directory decides membership and key placement. It numbers views (cluster maps) by epoch, syncs each view to disk
// before announcing it, and resends the view until every node and client has acknowledged it. While the directory is
// down the view cannot change. Clients can still route requests, except under the directory scheme, where they need the
// directory's partition table.

import type { NodeId, NodeState, Order } from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import { copiesIn, deepFrozenCopy, isMember, type Layout, type View } from './layout.ts'
import type { Lookup, Ready, StoreMessage } from './messages.ts'
import { withPartitionOwner } from './placement/directory.ts'
import type { Member } from './placement/placement.ts'
import { splitAt } from './placement/ranges.ts'
import { planLayout } from './plan.ts'

/** A node that the directory knows of, whether or not it is currently a member. */
export interface KnownNode extends Member {
  readonly isSpare: boolean
}

export interface DirectoryDisk {
  /**
   * The nodes that the directory knows about. An empty list stands for all storage and cache nodes, each on a separate
   * host.
   */
  readonly seats: readonly KnownNode[]
  readonly view: View | null
}

export interface DirectoryMemory {
  /** The latest epoch that each node and client has acknowledged. */
  seen: Record<NodeId, number>
  /** For each member, the latest epoch for which that member has finished receiving its keys. */
  ready: Record<NodeId, number>
  /** When the last message from each node arrived. */
  heardUs: Record<NodeId, number>
  lastPingUs: number
}

type State = NodeState<DirectoryDisk, DirectoryMemory>
type DirectoryCtx = Ctx<DirectoryDisk>

/** The interval at which the directory applies changed settings, resends unacknowledged views and pings members. */
const TICK_US = 200_000

export const directory: Process<DirectoryDisk, DirectoryMemory> = {
  name: 'directory',

  format: () => ({ seats: [], view: null }),

  boot(disk, ctx) {
    const memory: DirectoryMemory = { seen: {}, ready: {}, heardUs: {}, lastPingUs: ctx.now() }
    const state = { disk, memory }
    if (ctx.now() === 0) ctx.write('seats', knownNodesOf(disk, ctx))
    if (ctx.now() === 0 && disk.view === null) announceFirst(state, ctx)
    else if (disk.view === null) askNodesForView(ctx)
    else broadcastView(state, ctx)
    ctx.setTimer('tick', TICK_US)
    ctx.sync()
    return memory
  },

  onMessage(state, from, message, ctx) {
    state.memory.heardUs[from] = ctx.now()
    receive(state, from, message, ctx)
    ctx.sync()
  },

  onTimer(state, _timer, ctx) {
    tick(state, ctx)
    ctx.setTimer('tick', TICK_US)
    ctx.sync()
  },

  onOrder(state, order, ctx) {
    handleOrder(state, order, ctx)
    ctx.sync()
  },
}

function receive(state: State, from: NodeId, message: StoreMessage, ctx: DirectoryCtx): void {
  switch (message.type) {
    case 'ViewSeen':
      state.memory.seen[from] = Math.max(state.memory.seen[from] ?? 0, message.epoch)
      return
    case 'AskView':
      return sendView(state, from, message.epoch, ctx)
    case 'View':
      return recover(state, from, message.view, ctx)
    case 'Wish':
      return message.wants === 'in' ? addMember(state, from, ctx) : removeMembers(state, [from], 'wish', ctx)
    case 'Ready':
      return onReady(state, from, message, ctx)
    case 'Lookup':
      return onLookup(state, from, message, ctx)
    case 'Pong':
      return
    default:
      return ctx.note('notForMe', from, message.type)
  }
}

// Functions that manage views (cluster maps).

function knownNodesOf({ seats }: DirectoryDisk, ctx: DirectoryCtx): readonly KnownNode[] {
  if (seats.length > 0) return seats
  return nodesOf(ctx).map((id) => ({ id, weight: 1, domain: id, isSpare: false }))
}

function nodesOf(ctx: DirectoryCtx): readonly NodeId[] {
  return [...ctx.group('store'), ...ctx.group('cache')]
}

function announceFirst(state: State, ctx: DirectoryCtx): void {
  const members = state.disk.seats.filter(({ isSpare }) => !isSpare).map(memberOf)
  const hashSeed = Number(ctx.plan.hashSeed ?? ctx.randomInteger('salt', 0, 0x7fffffff))
  const now = planLayout(ctx, members, hashSeed, null)
  announce(state, { epoch: 1, now, was: null, origin: now }, ctx)
}

function memberOf({ id, weight, domain, shard }: KnownNode): Member {
  return { id, weight, domain, ...(shard !== undefined && { shard }) }
}

function announce(state: State, view: View, ctx: DirectoryCtx): void {
  ctx.write('view', deepFrozenCopy(view))
  if (ctx.broken.announcesBeforeSync !== true) ctx.sync()
  ctx.note(view.was === null ? 'settles' : 'announces', view.epoch, view.now.members.length, view.now.scheme)
  broadcastView(state, ctx)
}

function broadcastView(state: State, ctx: DirectoryCtx): void {
  for (const id of [...nodesOf(ctx), ...ctx.group('client')]) sendView(state, id, 0, ctx)
}

function sendView({ disk }: State, to: NodeId, epoch: number, ctx: DirectoryCtx): void {
  const { view } = disk
  if (view === null || view.epoch <= epoch) return
  const isClient = ctx.group('client').includes(to)
  ctx.send(to, { type: 'View', epoch: view.epoch, view: isClient ? withoutTable(view) : view })
}

const CLIENT_VIEWS = new WeakMap<View, View>()

/**
 * Returns the view that is sent to clients. Under the directory scheme the partition table is omitted, so clients must
 * look up each partition.
 */
export function withoutTable(view: View): View {
  if (view.now.scheme !== 'directory') return view
  let bare = CLIENT_VIEWS.get(view)
  if (bare === undefined) {
    const empty = { owners: [], weights: {} }
    bare = deepFrozenCopy({ ...view, now: { ...view.now, deal: empty }, was: null, origin: view.now })
    CLIENT_VIEWS.set(view, bare)
  }
  return bare
}

/** After a restart with an empty disk, only the nodes know the view. */
function askNodesForView(ctx: DirectoryCtx): void {
  for (const id of nodesOf(ctx)) ctx.send(id, { type: 'AskView', epoch: 0 })
}

/** Adopts a newer view from a node, after the directory has lost its disk. */
function recover(state: State, from: NodeId, view: View, ctx: DirectoryCtx): void {
  if (view.epoch <= (state.disk.view?.epoch ?? 0)) return
  ctx.write('view', view)
  if (state.disk.seats.length === 0) ctx.write('seats', knownNodesOf(state.disk, ctx))
  ctx.note('recovers', from, view.epoch)
}

// Layout changes.

/**
 * Announces a new layout. If a rebalancing is already in progress, its source layout is kept and only the target layout
 * changes.
 */
function change(state: State, now: Layout, ctx: DirectoryCtx): void {
  const { view } = state.disk
  if (view === null) return
  // Cached data is not migrated, so a cache tier does not need the previous layout.
  const isCache = ctx.group('store').length === 0
  announce(
    state,
    { epoch: view.epoch + 1, now, was: isCache ? null : (view.was ?? view.now), origin: view.origin },
    ctx,
  )
}

function changeMembers(state: State, members: readonly Member[], ctx: DirectoryCtx): void {
  const { view } = state.disk
  if (view !== null) change(state, planLayout(ctx, members, view.now.salt, view.now), ctx)
}

function addMember(state: State, id: NodeId, ctx: DirectoryCtx): void {
  const { view, seats } = state.disk
  const seat = seats.find((each) => each.id === id)
  if (view === null || seat === undefined) return
  if (isMember(view.now, id)) return sendView(state, id, 0, ctx)
  ctx.note('letsIn', id)
  changeMembers(state, inOrder([...view.now.members, memberOf(seat)], seats), ctx)
}

/** Removes members, unless that would leave fewer members than the replication factor. */
function removeMembers(
  state: State,
  ids: readonly NodeId[],
  why: 'wish' | 'silent',
  ctx: DirectoryCtx,
): void {
  const { view } = state.disk
  if (view === null) return
  const left = view.now.members.filter(({ id }) => !ids.includes(id))
  const going = view.now.members.filter(({ id }) => ids.includes(id))
  if (going.length === 0) return
  if (left.length < copiesIn(view.now)) return ctx.note('keepsIn', going[0]!.id, copiesIn(view.now))
  for (const { id } of going) ctx.note('letsGo', id, why)
  changeMembers(state, left, ctx)
}

/** Sorts members in their configured order, so that a returning node gets its old position. */
function inOrder(members: readonly Member[], seats: readonly KnownNode[]): readonly Member[] {
  const place = (member: Member) => seats.findIndex(({ id }) => id === member.id)
  return [...members].sort((a, b) => place(a) - place(b))
}

/**
 * Records that a member has received all its keys. Once every member has reported, announces a view without the
 * previous layout.
 */
function onReady(state: State, from: NodeId, { epoch }: Ready, ctx: DirectoryCtx): void {
  const { memory, disk } = state
  memory.ready[from] = Math.max(memory.ready[from] ?? 0, epoch)
  const { view } = disk
  if (view === null || view.was === null) return
  const waitsFor = view.now.members.filter(({ id }) => memory.ready[id] !== view.epoch)
  ctx.note('heardReady', from, epoch, waitsFor.length)
  if (waitsFor.length > 0 && ctx.broken.settlesEarly !== true) return
  announce(state, { ...view, epoch: view.epoch + 1, was: null }, ctx)
}

function onLookup({ disk }: State, from: NodeId, { part }: Lookup, ctx: DirectoryCtx): void {
  const owner = disk.view?.now.deal?.owners[part]
  if (disk.view === null || owner === undefined) return ctx.note('noSuchPart', part, from)
  ctx.note('looksUp', part, owner, from)
  ctx.send(from, { type: 'Located', part, owner, epoch: disk.view.epoch })
}

// Periodic work and user commands.

function tick(state: State, ctx: DirectoryCtx): void {
  const { disk, memory } = state
  const { view } = disk
  if (view === null) return askNodesForView(ctx)
  const late = [...nodesOf(ctx), ...ctx.group('client')].filter((id) => (memory.seen[id] ?? 0) < view.epoch)
  for (const id of late) sendView(state, id, 0, ctx)
  if (late.length > 0) ctx.note('tellsAgain', late.length, view.epoch)
  const planned = planLayout(ctx, view.now.members, view.now.salt, view.now)
  if (hasDifferentSettings(planned, view.now)) {
    ctx.note('replans', planned.scheme)
    return change(state, planned, ctx)
  }
  removeUnresponsiveMembers(state, view, ctx)
}

/**
 * Whether two layouts have different settings. The partition assignment is derived from the settings, so it is not
 * compared.
 */
function hasDifferentSettings(a: Layout, b: Layout): boolean {
  return (
    a.scheme !== b.scheme ||
    a.tokens !== b.tokens ||
    a.parts !== b.parts ||
    a.epsilon !== b.epsilon ||
    a.copies !== b.copies ||
    a.isSpread !== b.isSpread ||
    a.apart !== b.apart ||
    a.writes !== b.writes ||
    a.reads !== b.reads ||
    a.partitionBy !== b.partitionBy
  )
}

function removeUnresponsiveMembers(state: State, view: View, ctx: DirectoryCtx): void {
  const { removeAfterUs } = ctx.settings
  const { memory } = state
  if (removeAfterUs === 0) return
  const wasAsking = ctx.now() - memory.lastPingUs < 2 * TICK_US
  memory.lastPingUs = ctx.now()
  // If pinging has only just started or resumed, reset the timeouts, because members have had no chance to reply.
  if (!wasAsking) for (const { id } of view.now.members) memory.heardUs[id] = ctx.now()
  const silentUs = (id: NodeId) => ctx.now() - (memory.heardUs[id] ?? 0)
  const silent = view.now.members.filter(({ id }) => silentUs(id) > removeAfterUs).map(({ id }) => id)
  for (const { id } of view.now.members) ctx.send(id, { type: 'Ping' })
  if (silent.length > 0) removeMembers(state, silent, 'silent', ctx)
}

function handleOrder(state: State, order: Order, ctx: DirectoryCtx): void {
  const { view } = state.disk
  const node = String(order.node ?? '')
  if (view === null) return ctx.note('orderUnknown', order.name)
  const { now } = view
  if (order.name === 'remove') return removeMembers(state, [node], 'wish', ctx)
  if (order.name === 'weigh' && isMember(now, node))
    return weigh(state, view, node, Number(order.weight), ctx)
  if (order.name === 'split' && now.deal?.starts !== undefined && isMember(now, node)) {
    ctx.note('splits', String(order.key), node)
    return change(state, { ...now, deal: splitAt(now.deal, String(order.key), node) }, ctx)
  }
  if (order.name === 'assign' && now.deal !== null && isMember(now, node)) {
    ctx.note('assigns', Number(order.part), node)
    return change(state, { ...now, deal: withPartitionOwner(now.deal, Number(order.part), node) }, ctx)
  }
  ctx.note('orderUnknown', order.name)
}

function weigh(state: State, { now }: View, node: NodeId, weight: number, ctx: DirectoryCtx): void {
  if (!(weight > 0 && weight <= 10)) return ctx.note('orderUnknown', 'weigh')
  ctx.note('weighs', node, weight)
  const seats = state.disk.seats.map((seat) => (seat.id === node ? { ...seat, weight } : seat))
  ctx.write('seats', seats)
  changeMembers(
    state,
    now.members.map((member) => (member.id === node ? { ...member, weight } : member)),
    ctx,
  )
}
