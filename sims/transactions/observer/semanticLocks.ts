// Measures how long sagas keep rows reserved. Like a row lock, a semantic lock keeps other writers out.

import { isSite, type StepRecord } from '../protocol/state.ts'
import type { NodeView } from '../system.ts'

export interface SemanticLocks {
  /** By row, when its current holder took the lock. */
  sinceUs: Record<string, number>
  longestUs: number
}

export function watchSemanticLocks(locks: SemanticLocks, { effects }: StepRecord, nowUs: number): void {
  for (const { key, holder } of effects) {
    if (holder !== undefined) locks.sinceUs[key] ??= nowUs
    else if (key in locks.sinceUs) {
      locks.longestUs = Math.max(locks.longestUs, nowUs - locks.sinceUs[key]!)
      delete locks.sinceUs[key]
    }
  }
}

/** Includes the locks that are still held, unless a crash erased the step that took them. */
export function measureLongestLockUs(
  locks: SemanticLocks,
  nodes: readonly NodeView[],
  nowUs: number,
): number {
  const isHeld = (key: string) =>
    nodes.some((node) => isSite(node) && (node.memory ?? node.disk).rows[key]?.holder !== undefined)
  const openUs = Object.entries(locks.sinceUs).map(([key, sinceUs]) => (isHeld(key) ? nowUs - sinceUs : 0))
  return Math.max(locks.longestUs, ...openUs)
}
