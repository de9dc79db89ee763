// Simulated fsync. Only one sync runs at a time, and each sync covers all the requests made before the sync started. A
// message sent after a sync request is held until that request completes, so that a node never acknowledges state that
// is not yet durable.

import { dropFirst, markDurable } from './disk.ts'
import { sample } from './distribution.ts'
import { SYNCED } from './eventQueue.ts'
import { countWrites, faultOn } from './faultImpact.ts'
import type { Node } from './node.ts'
import { transmit } from './transport.ts'
import type { World } from './world.ts'

export function requestSync(world: World, node: Node): void {
  const disk = node.diskState
  disk.asked = disk.writes
  if (disk.asked > disk.synced && disk.syncing === 0) beginSync(world, node)
}

/**
 * Starts a sync. It always consumes one random draw, even under a disk fault, and always completes in a separate event,
 * even if it takes no time.
 */
function beginSync(world: World, node: Node): void {
  const disk = node.diskState
  disk.syncing = disk.asked
  const u = node.draw(world.streams, 'sync')
  const isInstant = node.isLying || node.code.isInMemory?.(node.plan) === true
  const durationUs = isInstant ? 0 : node.syncUs >= 0 ? node.syncUs : sample(world.sync, u)
  if (node.isLying || node.syncUs >= 0) countFaultySync(world, node)
  const { queue } = world
  const slot = queue.allocate()
  queue.kind[slot] = SYNCED
  queue.node[slot] = node.index
  queue.ref[slot] = node.epoch
  queue.cause[slot] = world.row
  queue.push(world.nowUs + durationUs, world.seq++, slot)
}

/** Attributes the writes of the current sync to the lying-disk or slow-disk fault. */
function countFaultySync(world: World, node: Node): void {
  const { syncing, synced } = node.diskState
  countWrites(world, faultOn(world, node, node.isLying ? 'lyingDisk' : 'slowDisk'), node, syncing - synced)
}

/**
 * Sends the messages that were waiting for this sync, and starts the next sync if one was requested in the meantime.
 */
export function completeSync(world: World, node: Node): void {
  const disk = node.diskState
  disk.synced = disk.syncing
  disk.syncing = 0
  if (!node.isLying) markDurable(disk, disk.synced)
  const { outbox } = node
  let released = 0
  while (released < outbox.length && outbox[released]!.writes <= disk.synced) {
    const waiting = outbox[released++]!
    transmit(world, node.index, waiting.to, waiting.message, waiting.cause)
  }
  if (released > 0) dropFirst(outbox, released)
  if (disk.asked > disk.synced) beginSync(world, node)
}
