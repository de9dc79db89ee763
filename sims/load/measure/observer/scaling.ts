// Checks that an autoscaler does not flap: it must not scale down within the stabilization window after scaling up.

import { scalerPlan } from '../../../../src/design/plan.ts'
import type { NodeView, Report, WorldView } from '../../system.ts'

/** The autoscaler's current server count, and the time of its last scale-up (-1 if it has never scaled up). */
export interface ObservedScaler {
  servers: number
  upUs: number
}

/** The check uses only this fraction of the stabilization window, because the autoscaler's clock may run fast. */
const SHORTEST_WINDOW = 0.9

export function afterScaler(
  seen: Record<string, ObservedScaler>,
  world: WorldView,
  node: NodeView<'scaler'>,
  report: Report,
): void {
  const { servers } = node.memory!
  const { min, windowUs } = scalerPlan(node)
  seen[node.id] ??= { servers: min, upUs: -1 }
  const scaled = seen[node.id]!
  if (servers === scaled.servers) return
  const sinceUs = world.nowUs - scaled.upUs
  if (servers > scaled.servers) scaled.upUs = world.nowUs
  else if (scaled.upUs >= 0 && sinceUs < windowUs * SHORTEST_WINDOW)
    report.violate('steady', node.id, scaled.servers, servers, Math.round(sinceUs / 1_000_000))
  scaled.servers = servers
}
