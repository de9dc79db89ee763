// The events that wait for their turn at a node with a service time.

import { SERVED } from './deferred.ts'
import { DELIVER, TIMER } from './eventQueue.ts'
import { takeOut } from './messageFaults.ts'
import type { Node } from './node.ts'
import { requeueTimer } from './timers.ts'
import type { World } from './world.ts'

/** The queue slots of the messages and timers that wait at the node, in the order of their turns. */
export function listBacklog({ queue }: World, node: Node): number[] {
  const waiting: { readonly slot: number; readonly atUs: number }[] = []
  queue.forEach((slot, atUs) => {
    const isEvent = queue.kind[slot] === DELIVER || queue.kind[slot] === TIMER
    if (isEvent && queue.node[slot] === node.index && (queue.flags[slot]! & SERVED) !== 0)
      waiting.push({ slot, atUs })
  })
  return waiting
    .sort((a, b) => a.atUs - b.atUs || queue.seq[a.slot]! - queue.seq[b.slot]!)
    .map(({ slot }) => slot)
}

/** Turns are booked on arrival, so a node that is no longer slow must book them again, at its current speed. */
export function rescheduleBacklog(world: World, node: Node): void {
  const { queue } = world
  node.busyUntilUs = 0
  for (const slot of listBacklog(world, node)) {
    if (queue.kind[slot] === TIMER) requeueTimer(world, node, queue.ref[slot]!)
    else {
      const fresh = takeOut(world, slot)
      queue.flags[fresh] = queue.flags[slot]! & ~SERVED
      queue.push(world.nowUs, world.seq++, fresh)
    }
  }
}
