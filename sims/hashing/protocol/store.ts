// A sharded key-value store in which a key's location is computed, not looked up. It follows DeCandia et al., "Dynamo:
// Amazon's Highly Available Key-value Store", SOSP 2007. Membership changes follow Lamport, Malkhi and Zhou's "Vertical
// Paxos" (PODC 2009) and Cassandra's pending ranges.
//
// A placement scheme computes the replicas of every key from the member list alone. A single directory decides
// membership, numbers its views (cluster maps) by epoch, and announces them in messages. Nodes and clients can
// therefore use different views for a while, and the protocol must stay correct when they do.
//
// A client sends a request to a replica of the key according to its own view. A node that is not a replica forwards the
// request according to its view. A replica acts as the coordinator: it contacts the other replicas and replies once it
// has a quorum. Of n replicas, a write waits for w and a read for r. With r + w > n, every read sees the last write.
// Replicas communicate only within one epoch. A message from an earlier epoch is rejected, and the sender gets the
// current view. A message from a later epoch is held until that view arrives.
//
// When the membership or the scheme changes, keys must move. The new view contains both the old and the new layout, and
// reads and writes need a quorum in each. Every member asks the previous members which of their keys it now owns, and
// fetches the missing ones in small batches while it serves requests. Transfers take time on both nodes. A member that
// has all its keys reports to the directory. Once all have reported, the next view drops the old layout, and only then
// do nodes delete the keys they no longer own. A change during rebalancing replaces the target layout, never the old
// one.
//
// A write that a replica did not acknowledge is stored as a hint and delivered later. A read repairs the stale replicas
// that it finds.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import { onHintStored, onHintsTimer, onOpsTimer } from './hints.ts'
import { matchesQuery } from './keys.ts'
import { ownersOf } from './layout.ts'
import {
  begin,
  isOfEpoch,
  onMembershipOrder,
  onViewTimer,
  receiveView,
  sendViewIfNewer,
} from './membership.ts'
import type { Scan, StoreMessage, ViewMessage } from './messages.ts'
import { onRead, onStore } from './replica.ts'
import { answerWaiting, onReadReply, onRequest, onStored, restartOps } from './requests.ts'
import { countServed, type Disk, freshMemory, type Memory, type State, type StoreCtx } from './state.ts'
import { beginPull, onAsk, onData, onDigest, onPullTimer, onWant, transferTimeUs } from './transfer.ts'

/**
 * Marks a blank replacement disk, which never gets the initial data. An original disk does get the initial data, even
 * if its node crashed before loading it.
 */
const REPLACED = -1

export const store: Process<Disk, Memory> = {
  name: 'store',

  /**
   * Handling a request takes time, and transferring a key takes time on both the sender and the receiver. Membership
   * messages take no time.
   */
  serviceUs(message, settings) {
    if (message.type === 'Want' || message.type === 'Data') return transferTimeUs(message.count, settings)
    return REQUESTS.has(message.type) ? settings.serviceUs : 0
  },

  format: (isReplacement) => ({
    born: isReplacement ? REPLACED : 0,
    view: null,
    data: {},
    hints: [],
    hasLeft: false,
    ...(isReplacement && { wasWiped: true }),
  }),

  boot(disk, ctx) {
    if (disk.born === REPLACED) {
      ctx.note('emptyDisk')
      ctx.write('born', ctx.now() + 1)
    }
    begin(disk, ctx)
    if (disk.hints.length > 0) ctx.setTimer('hints', 1)
    const memory = freshMemory(ctx.now())
    if (disk.view !== null) beginPull({ disk, memory }, disk.view, ctx)
    ctx.sync()
    return memory
  },

  onMessage(state, from, message, ctx) {
    receive(state, from, message, ctx)
    answerWaiting(state, ctx)
    ctx.sync() // Also sync any writes that no reply is waiting for.
  },

  onTimer(state, timer, ctx) {
    if (timer === 'ops') onOpsTimer(state, ctx)
    if (timer === 'hints') onHintsTimer(state, ctx)
    if (timer === 'pull') {
      onPullTimer(state, ctx)
      answerWaiting(state, ctx)
    }
    if (timer === 'view') onViewTimer(state, ctx)
    ctx.sync()
  },

  onOrder(state, order, ctx) {
    if (order.name === 'join') onMembershipOrder(state, 'in', ctx)
    else if (order.name === 'leave') onMembershipOrder(state, 'out', ctx)
    else ctx.note('orderUnknown', order.name)
    ctx.sync()
  },
}

const REQUESTS: ReadonlySet<StoreMessage['type']> = new Set(['Get', 'Put', 'Read', 'Store', 'Scan'])

function receive(state: State, from: NodeId, message: StoreMessage, ctx: StoreCtx): void {
  switch (message.type) {
    case 'View':
      return onView(state, message, ctx)
    case 'AskView':
      return sendViewIfNewer(state, from, message.epoch, ctx)
    case 'Ping':
      return ctx.send(from, { type: 'Pong' })
    case 'Get':
    case 'Put':
      return onRequest(state, from, message, ctx)
    case 'Scan':
      return onScan(state, from, message, ctx)
    case 'Read':
      return onRead(state, from, message, ctx)
    case 'Store':
      return onStore(state, from, message, ctx)
    case 'ReadReply':
      return onReadReply(state, from, message, ctx)
    case 'Stored':
      return message.op < 0
        ? onHintStored(state, from, -message.op, ctx)
        : onStored(state, from, message, ctx)
    case 'Ask':
      return onAsk(state, from, message, ctx)
    case 'Want':
      return onWant(state, from, message, ctx)
    case 'Digest':
      return onDigest(state, from, message, ctx)
    case 'Data':
      return onData(state, from, message, ctx)
    default:
      return ctx.note('notForMe', from, message.type)
  }
}

/** On a new view, restarts the transfer and the pending operations, and then processes the held messages. */
function onView(state: State, { view }: ViewMessage, ctx: StoreCtx): void {
  if (!receiveView(state, view, ctx)) return
  const { memory } = state
  beginPull(state, view, ctx)
  restartOps(state, view, ctx)
  const kept = [...memory.parked, ...memory.waiting]
  memory.parked = []
  memory.waiting = []
  for (const { from, message } of kept) receive(state, from, message, ctx)
}

/**
 * Counts the matching keys for which this node is the primary. Each post is counted exactly once, provided that all
 * nodes use the same view.
 */
function onScan(state: State, from: NodeId, message: Scan, ctx: StoreCtx): void {
  const { view, data } = state.disk
  const { n, query, of, epoch } = message
  if (epoch !== undefined && !isOfEpoch(state, from, { ...message, epoch }, ctx)) return
  if (view === null) return
  countServed(state.memory, ctx.now())
  const { now, was } = view
  const found = Object.keys(data).filter(
    (key) => ownersOf(was ?? now, key)[0] === ctx.id && matchesQuery(key, query, of, now.posts),
  )
  ctx.note('counts', found.length, query, of)
  ctx.send(from, { type: 'Scanned', n, count: found.length, ...(epoch !== undefined && { epoch }) })
}
