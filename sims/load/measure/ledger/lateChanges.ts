// Counts the captured changes that wait too long for their target, as a backlog counts jobs.

import { boxPlan } from '../../../../src/design/plan.ts'
import { firstWhere, type Incidents } from '../../../../src/kit/index.ts'
import type { Capture } from '../../model/changes/feed.ts'
import type { NodeView, WorldView } from '../../system.ts'
import { OLD_JOB_US } from './backlog.ts'
import { recordFailure, type Tally } from './traffic.ts'

export interface LateChanges {
  readonly incidents: Incidents
  /** By shard and feed, the log position of the latest change that was counted. */
  readonly positions: Record<string, number>
}

export function recordLateChanges(
  late: LateChanges,
  tally: Tally,
  world: WorldView,
  node: NodeView,
  home: number,
  { feeds }: Capture,
): void {
  for (const { pending, call } of feeds) {
    const isLate = (i: number) => i < pending.length && world.nowUs - pending[i]!.readUs > OLD_JOB_US
    if (!isLate(0)) continue
    const key = `${home} ${call}`
    const callee = Object.values(boxPlan(node).calls)[call]!.to[0]!
    for (
      let i = firstWhere(pending.length, (at) => pending[at]!.position > (late.positions[key] ?? -1));
      isLate(i);
      i++
    ) {
      late.positions[key] = pending[i]!.position
      recordFailure(tally, late.incidents, world, pending[i]!.change, {
        why: 'call',
        node: node.id,
        atUs: world.nowUs,
        callee,
      })
    }
  }
}
