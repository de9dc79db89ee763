// Is more let in than a limit allows? Each limit has a level that rises with every request let in and sinks at its rate: above its
// burst, some stretch of time has seen too many. Boxes that share a limit share its level.

import type { LimiterKind } from '../../../src/design/plan.ts'
import type { NodeId } from '../../../src/kit/index.ts'
import { MS, S } from '../../../src/kit/index.ts'
import type { Limits } from '../parts/limits.ts'

export interface Level {
  /** Who let the latest in: its crash makes a limiter begin again. */
  node: NodeId
  /** null after a crash. A switch of algorithm also resets the limiter. */
  kind: LimiterKind | null
  level: number
  /** By the clock of that box: no limiter knows a better one. */
  atUs: number
}

export interface Excess {
  readonly count: number
  readonly limit: number
  readonly burst: number
}

/** Windows promise less, and are not held to it. */
const PROMISING: ReadonlySet<string> = new Set(['bucket', 'gcra', 'leaky'])

/** Counts one request that a node has just admitted, and returns the excess if there is any. */
export function raise(
  levels: Record<string, Level>,
  node: NodeId,
  { latest, limiters }: Limits,
  whose: string,
): Excess | null {
  if (latest === null) return null
  const { limit, burst } = latest
  const { kind } = limiters[whose]!
  // The leaky bucket reads a millisecond clock, as nginx does, so it is judged by that clock.
  const atUs = kind === 'leaky' ? latest.atUs - (latest.atUs % MS) : latest.atUs
  if (levels[whose]?.kind !== kind) levels[whose] = { node, kind, level: 0, atUs }
  if (!PROMISING.has(latest.limiter)) return null
  const before = levels[whose]
  const level = Math.max(0, before.level - (Math.max(0, atUs - before.atUs) * limit) / S) + 1
  levels[whose] = { node, kind, level, atUs }
  // One more fits in at the edge of a stretch of time.
  return level > burst + 1.000001 ? { count: Math.ceil(level - burst), limit, burst } : null
}

export function forget(levels: Record<string, Level>, node: NodeId): void {
  for (const whose in levels) if (levels[whose]!.node === node) levels[whose]!.kind = null
}

/** Requests admitted on burst allowance, beyond what the limits can sustain. */
export function burstUsed(levels: Readonly<Record<string, Level>>): number {
  return Object.values(levels).reduce((sum, { level }) => sum + Math.max(0, level - 1), 0)
}
