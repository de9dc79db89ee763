// Checks the rate limit guarantee by modeling each limit as a leaky bucket. The bucket's level rises with every
// admitted request and drains at the configured rate. A level above the burst size means that too many requests were
// admitted in some interval. Servers that share a limit also share a bucket.

import { boxPlan, type LimiterKind } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { Limits } from '../../model/limits/limits.ts'
import type { NodeView } from '../../system.ts'

export interface Level {
  /** The node that admitted the latest request. The limiter is reset if this node crashes. */
  node: NodeId
  /** The rate limiting algorithm, or null after a crash. A change of algorithm also resets the limiter. */
  kind: LimiterKind | null
  level: number
  /** A change of the limit or the burst size starts the count again. */
  limit: number
  burst: number
  /** The time of the last update, on the limiter's own clock. */
  atUs: number
}

export interface Excess {
  readonly count: number
  readonly limit: number
  readonly burst: number
}

/**
 * The rate limiting algorithms that are checked. Window-based algorithms are not checked, because they give a weaker
 * guarantee.
 */
const CHECKED_ALGORITHMS: ReadonlySet<string> = new Set(['bucket', 'gcra', 'leaky'])

/**
 * Counts a request that a node has just admitted. Returns the excess if the limit is now exceeded, and null otherwise.
 */
export function raiseLevel(
  levels: Record<string, Level>,
  node: NodeId,
  { latest, limiters }: Limits,
  whose: string,
): Excess | null {
  if (latest === null) return null
  const { limit, burst } = latest
  const { kind } = limiters[whose]!
  // The leaky bucket algorithm uses a millisecond clock, as in nginx, so the check also rounds times down to
  // milliseconds.
  const atUs = kind === 'leaky' ? latest.atUs - (latest.atUs % MS) : latest.atUs
  const known = levels[whose]
  if (known?.kind !== kind || known.limit !== limit || known.burst !== burst)
    levels[whose] = { node, kind, level: 0, limit, burst, atUs }
  if (!CHECKED_ALGORITHMS.has(latest.limiter)) return null
  const before = levels[whose]!
  const level = Math.max(0, before.level - (Math.max(0, atUs - before.atUs) * limit) / S) + 1
  levels[whose] = { node, kind, level, limit, burst, atUs }
  // Allow one extra request at the boundary of an interval.
  return level > burst + 1.000001 ? { count: Math.ceil(level - burst), limit, burst } : null
}

/** A sampled run enforces a scaled rule. The real one is the node's own, or that of the gateways that count on it. */
export function toRealExcess(excess: Excess, node: NodeView, nodes: readonly NodeView[]): Excess {
  const own = boxPlan(node)
  const rule = own.limit > 0 ? own : nodes.map(boxPlan).find(({ calls }) => calls[own.box]?.counts)
  if (own.sample === undefined || rule === undefined) return excess
  return {
    count: Math.ceil((excess.count * rule.limit) / excess.limit),
    limit: rule.limit,
    burst: rule.burst,
  }
}

export function resetLevels(levels: Record<string, Level>, node: NodeId): void {
  for (const whose in levels) if (levels[whose]!.node === node) levels[whose]!.kind = null
}

/** The number of requests that were admitted from the burst allowance, in excess of the sustained rate limits. */
export function burstUsed(levels: Readonly<Record<string, Level>>): number {
  return Object.values(levels).reduce((sum, { level }) => sum + Math.max(0, level - 1), 0)
}
