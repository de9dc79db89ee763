// Finds the active faults on a node and counts what each fault has affected. A fault whose counts are all zero had no
// effect. The world stores only the counts; an optional listener receives each affected item.

import type { CommandKind, FaultImpact } from './intervention.ts'
import type { Node, OutboxEntry } from './node.ts'
import type { World } from './world.ts'

/** Receives each message, timer and write that a fault affects. */
export interface FaultListener {
  /** A message was lost, delayed, held or duplicated. `id` is the message's id within the run. */
  readonly message: (fault: string, id: number) => void
  /** Called when a message is lost at the sender, before it is transmitted. */
  readonly unsent: (fault: string, from: Node, waiting: OutboxEntry) => void
  /** A timer was cancelled or will fire at a different time. */
  readonly timer: (fault: string, node: Node, name: string) => void
  /** Called when a fault causes `amount` writes to be lost, delayed, or falsely reported as durable. */
  readonly writes: (fault: string, node: Node, amount: number) => void
}

export function faultOn(world: World, node: Node, kind: CommandKind): string | null {
  const fault = world.faults.find(
    ({ command }) => command.kind === kind && 'node' in command && command.node === node.id,
  )
  return fault?.id ?? null
}

/** Records that the fault affected this message. Does nothing if `fault` is null. */
export function countMessage(world: World, fault: string | null, id: number): void {
  if (fault !== null && count(world, fault, 'messages', 1)) world.faultListener?.message(fault, id)
}

/** Records that the fault destroyed this message before it was transmitted. */
export function countUnsent(world: World, fault: string, from: Node, waiting: OutboxEntry): void {
  if (count(world, fault, 'messages', 1)) world.faultListener?.unsent(fault, from, waiting)
}

export function countTimer(world: World, fault: string | null, node: Node, name: string): void {
  if (fault !== null && count(world, fault, 'timers', 1)) world.faultListener?.timer(fault, node, name)
}

export function countWrites(world: World, fault: string | null, node: Node, amount: number): void {
  if (fault !== null && amount > 0 && count(world, fault, 'writes', amount))
    world.faultListener?.writes(fault, node, amount)
}

export function countReading(world: World, node: Node): void {
  const fault = faultOn(world, node, 'clock')
  if (fault !== null) count(world, fault, 'readings', 1)
}

/** Adds `amount` to one of the fault's counters. Returns false if there is no such fault. */
function count(world: World, fault: string, what: keyof FaultImpact, amount: number): boolean {
  const impact = world.faultImpacts[fault]
  if (impact === undefined) return false
  impact[what] = (impact[what] ?? 0) + amount
  return true
}
