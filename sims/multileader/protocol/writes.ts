// Client operations, and the replicated record of a write with its wall, Lamport and vector clocks.

import type { NodeId } from '../../../src/kit/index.ts'

/** `CART` holds a set and `BALANCE` holds a counter. Every other key is a register. */
export const CART = 'cart'
export const BALANCE = 'balance'
export const OPENING_BALANCE = 100

export interface Task {
  readonly op: 'read' | 'write' | 'add' | 'remove' | 'deposit' | 'withdraw'
  readonly key: string
  /** The new value, the item or the amount; null for a read. */
  readonly arg: number | string | null
}

/** A key's value. A list holds the cart's items or, for any other key, the conflicting siblings. */
export type Value = number | string | null | readonly (number | string)[]

/** The number of writes seen from each actor. A missing actor counts as 0. */
export type Vector = Readonly<Record<string, number>>

export interface Write extends Task {
  readonly id: number
  /** The region that accepted the write. A region that loses its disk restarts as a new actor, such as "EU@1200". */
  readonly actor: string
  /** The write's sequence number among its actor's writes, starting at 1. */
  readonly seq: number
  readonly wallUs: number
  readonly lamport: number
  /** The actor's vector clock, including this write. */
  readonly vector: Vector
  /**
   * The key's complete new value, as computed by the actor. CRDTs ignore this value and apply the operation instead.
   */
  readonly value: Value
}

export function zeroVector(regions: readonly NodeId[]): Record<string, number> {
  return Object.fromEntries(regions.map((region) => [region, 0]))
}

export function hasSeen(vector: Vector, write: Write): boolean {
  return (vector[write.actor] ?? 0) >= write.seq
}

/** True for different writes with the same sequence number, which a region reuses if a crash erased the first. */
export function areTwins(a: Write, b: Write): boolean {
  return a.id !== b.id && a.actor === b.actor && a.seq === b.seq
}

/** Whether `vector` includes every write that causally precedes `write`. */
export function hasDependencies(vector: Vector, write: Write): boolean {
  for (const actor in write.vector) {
    const needed = actor === write.actor ? write.seq - 1 : write.vector[actor]!
    if ((vector[actor] ?? 0) < needed) return false
  }
  return true
}

/** Counts the writes that are included in `other` but not in `vector`. */
export function countMissing(vector: Vector, other: Vector): number {
  let missing = 0
  for (const actor in other) missing += Math.max(0, other[actor]! - (vector[actor] ?? 0))
  return missing
}

export function deltaOf({ op, arg }: Task): number {
  return op === 'deposit' ? Number(arg) : -Number(arg)
}

export function regionOf({ actor }: Write): string {
  return actor.split('@')[0]!
}
