// Decides when the primary sends a new entry: after the replication delay, and in batches.

import { sendNewEntries } from './hops.ts'
import type { ReplicaCtx, State } from './state.ts'

/** Sends the primary's newest entry, immediately or after the configured replication delay. */
export function shipNew(state: State, ctx: ReplicaCtx): void {
  const { disk, memory } = state
  const index = disk.log.length
  const atUs = scheduleShipment(state, ctx)
  if (atUs === ctx.now() && memory.toShip.length === 0 && !acknowledgesFirst(ctx)) memory.shippable = index
  else memory.toShip.push({ index, atUs })
  if (memory.toShip.length === 1 && atUs > ctx.now()) ctx.setTimer('ship', atUs - ctx.now())
  sendNewEntries(state, ctx)
}

/**
 * Returns the time at which to send a new entry. The batch interval is only a minimum gap between batches, so it does
 * not delay a write on an idle primary. An entry joins the batch closest to its unbatched send time, so batching does
 * not change the mean replication lag.
 */
function scheduleShipment({ memory }: State, ctx: ReplicaCtx): number {
  const { acks, shipDelayUs, batchIntervalUs = 0 } = ctx.settings
  const dueUs = ctx.now() + shipDelayUs
  // With async replication, entries that are waiting for a batch can be lost in a crash, so the batch interval is
  // capped at the configured lag.
  const intervalUs = acks === 'none' ? Math.min(batchIntervalUs, shipDelayUs) : batchIntervalUs
  if (intervalUs === 0) return dueUs
  const latestUs = memory.latestBatchUs ?? -intervalUs
  const joinsLatest = latestUs > ctx.now() && dueUs <= latestUs + intervalUs / 2
  memory.latestBatchUs = joinsLatest ? latestUs : Math.max(dueUs, latestUs + intervalUs)
  return memory.latestBatchUs
}

/** Sends the entries whose replication delay has passed. */
export function onShipTimer(state: State, ctx: ReplicaCtx): void {
  const { memory } = state
  const { toShip } = memory
  const lastIndex = acknowledgesFirst(ctx) ? memory.commitIndex : Number.POSITIVE_INFINITY
  while (toShip.length > 0 && toShip[0]!.atUs <= ctx.now() && toShip[0]!.index <= lastIndex)
    memory.shippable = toShip.shift()!.index
  // An overdue entry waits for the disk, and `shipAfterAck` then sets the timer.
  if (toShip.length > 0 && toShip[0]!.atUs > ctx.now()) ctx.setTimer('ship', toShip[0]!.atUs - ctx.now())
  ctx.note('ships', memory.shippable)
  sendNewEntries(state, ctx)
}

/**
 * Holds back the entries that are about to be acknowledged. A message survives its sender's crash, so an entry that
 * left together with its acknowledgement could never be lost.
 */
export function shipAfterAck({ memory }: State, index: number, ctx: ReplicaCtx): void {
  const earliestUs = ctx.now() + (ctx.settings.sendAfterAckUs ?? 0)
  const [first] = memory.toShip
  if (!acknowledgesFirst(ctx) || first === undefined) return
  memory.toShip = memory.toShip.map((each) =>
    each.index > memory.commitIndex && each.index <= index && each.atUs < earliestUs
      ? { index: each.index, atUs: earliestUs }
      : each,
  )
  if (memory.toShip[0] !== first) ctx.setTimer('ship', earliestUs - ctx.now())
}

function acknowledgesFirst({ settings }: ReplicaCtx): boolean {
  return settings.acks === 'none' && settings.sendAfterAckUs !== undefined
}
