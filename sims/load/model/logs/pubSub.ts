// Pub/sub delivery for a log node. Each message is pushed to one server of every subscribing component, and dropped once
// it is acknowledged or out of attempts. Nothing can be read again, so a subscriber that is down for that long misses it.
// The committed offset of a subscription marks how far every message has been dropped.

import { queuePlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import { jobIndexOf, queuesOf } from '../queues/ids.ts'
import { type JobDone, POLL_US } from '../queues/messages.ts'
import { jobEpoch } from '../requests/epochs.ts'
import { emptyFifo, type Fifo, lengthOf, oldestOf, push, takeOldest } from '../structures/fifo.ts'
import { add, has } from '../structures/marks.ts'
import { committedOffsetOf } from './coordinator.ts'
import { deliveryOf, type LogDisk, type LogState, partsFor } from './records.ts'

interface Attempt {
  /** The message's index in `LogDisk.jobs`. */
  readonly at: number
  readonly nth: number
  readonly dueUs: number
}

export interface Subscription {
  /** The offset of the first message that has not been pushed. */
  next: number
  /** All attempts wait equally long, so the oldest is due first. */
  attempts: Fifo<Attempt>
  /** A bitset of the messages that were acknowledged or given up. */
  dropped: number[]
  /** The number of pushed messages that are not dropped yet. */
  open: number
  /** When each server last asked for messages. */
  heardUs: Record<NodeId, number>
  turn: number
}

type LogCtx = Ctx<LogDisk>

/** A server that has missed a poll counts as disconnected. */
const CONNECTED_US = 2 * POLL_US

/** A provider keeps undelivered messages through an outage, whereas a server holds them only in memory. */
export function loadSubscriptions({ disk, memory }: LogState, ctx: LogCtx): Subscription[] {
  return memory.groups.map(({ box }, group) => {
    const [places = []] = partsFor(memory, group)
    const next = ctx.plan.managed ? committedOffsetOf(disk, box, 0) : places.length
    const dropped: number[] = []
    for (const at of places.slice(0, next)) add(dropped, at)
    return { next, attempts: emptyFifo(), dropped, open: 0, heardUs: {}, turn: 0 }
  })
}

export function onAcknowledged({ disk, memory }: LogState, done: JobDone, ctx: LogCtx): void {
  const index = jobIndexOf(queuesOf(ctx), done.job)
  const [at, group] = [Math.floor(index / memory.groups.length), index % memory.groups.length]
  const message = disk.jobs[at]
  // Ids are reused after a lost disk.
  if (message !== undefined && jobEpoch(message) === jobEpoch(done)) drop(memory.subscriptions![group]!, at)
}

function drop(subscription: Subscription, at: number): void {
  if (has(subscription.dropped, at)) return
  add(subscription.dropped, at)
  subscription.open--
}

/** Runs after every event: pushes new messages, and retries or gives up the unacknowledged ones. */
export function advanceSubscriptions(state: LogState, ctx: LogCtx): void {
  const subscriptions = state.memory.subscriptions!
  for (const [group, subscription] of subscriptions.entries()) {
    const [places = []] = partsFor(state.memory, group)
    for (; subscription.next < places.length; subscription.next++) {
      subscription.open++
      pushMessage(state, group, places[subscription.next]!, 1, ctx)
    }
    expireAttempts(state, group, ctx)
    commitDropped(state, group, ctx)
  }
  const dueUs = Math.min(...subscriptions.map(({ attempts }) => oldestOf(attempts)?.dueUs ?? Infinity))
  if (dueUs < Infinity) ctx.setTimer('delivery', dueUs - ctx.now())
}

function expireAttempts(state: LogState, group: number, ctx: LogCtx): void {
  const subscription = state.memory.subscriptions![group]!
  const { attempts, dropped } = subscription
  const pubSub = queuePlan(ctx).pubSub!
  const maxAttempts = pubSub.unlimited.includes(state.memory.groups[group]!.box) ? Infinity : pubSub.attempts
  while (lengthOf(attempts) > 0) {
    const { at, nth, dueUs } = oldestOf(attempts)!
    if (!has(dropped, at) && dueUs > ctx.now()) return
    takeOldest(attempts)
    if (has(dropped, at) || nth >= maxAttempts) drop(subscription, at)
    else pushMessage(state, group, at, nth + 1, ctx)
  }
}

function pushMessage(state: LogState, group: number, at: number, nth: number, ctx: LogCtx): void {
  const { calls, pubSub } = queuePlan(ctx)
  const subscription = state.memory.subscriptions![group]!
  const { to } = Object.values(calls)[group]!
  const connected = to.filter((id) => ctx.now() - (subscription.heardUs[id] ?? -Infinity) < CONNECTED_US)
  // A saturated server stops polling, so with no poll at all any of them may be listening.
  const servers = connected.length > 0 ? connected : to
  const server = servers[subscription.turn++ % servers.length]!
  const dueUs = ctx.now() + pubSub!.timeoutUs
  push(subscription.attempts, { at, nth, dueUs })
  state.memory.calls[group]!.servers[to.indexOf(server)]!.asked++
  ctx.send(server, { ...deliveryOf(state, at, group, nth, ctx), expiresUs: dueUs })
}

function commitDropped({ disk, memory }: LogState, group: number, ctx: LogCtx): void {
  const { box } = memory.groups[group]!
  const [places = []] = partsFor(memory, group)
  const committed = committedOffsetOf(disk, box, 0)
  let offset = committed
  while (offset < places.length && has(memory.subscriptions![group]!.dropped, places[offset]!)) offset++
  if (offset === committed) return
  ctx.write('groups', { ...disk.groups, [box]: { generation: 0, next: [offset] } })
  ctx.sync()
}
