// Consumer lag: the number of records that a group has not processed. Offsets are committed only every few seconds, so
// the consumers' in-memory offsets are used as well.

import { boxPlan } from '../../../../src/design/plan.ts'
import { offsetAfter } from '../../model/kafka/state.ts'
import { clusterOf, leaderLogOf, listPositions } from '../../model/kafka/status.ts'
import { committedOffsetOf } from '../../model/logs/coordinator.ts'
import { partsFor } from '../../model/logs/records.ts'
import type { NodeView } from '../../system.ts'

export interface GroupLag {
  /** The component whose servers form the consumer group. */
  readonly box: string
  readonly byPart: readonly number[]
  readonly all: number
}

export function groupLagsOf(
  log: NodeView<'log' | 'controller'>,
  nodes: readonly NodeView[],
): readonly GroupLag[] {
  if (log.process === 'controller') return clusterLagsOf(log, nodes)
  const { disk, memory } = log
  return (memory?.groups ?? []).map(({ box }, group) => {
    const open = memory!.subscriptions?.[group]?.open
    if (open !== undefined) return sumLags(box, [open])
    const next = memory!.parts.map((_, part) => committedOffsetOf(disk, box, part))
    for (const [part, offset] of consumerOffsetsOf(log.id, box, nodes))
      next[part] = Math.max(next[part]!, offset)
    const byPart = partsFor(memory!, group).map((records, part) => records.length - next[part]!)
    return sumLags(box, byPart)
  })
}

function clusterLagsOf(controller: NodeView, nodes: readonly NodeView[]): GroupLag[] {
  const cluster = clusterOf(controller, nodes)
  return Object.keys(boxPlan(controller).calls).map((box, group) => {
    const positions = listPositions(cluster, box, nodes)
    const byPart = positions.map((next, part) => {
      const log = leaderLogOf(cluster, part)
      return Math.max(0, offsetAfter(log, log.length, group) - next)
    })
    return sumLags(box, byPart)
  })
}

function sumLags(box: string, byPart: readonly number[]): GroupLag {
  const all = byPart.reduce((sum, count) => sum + count, 0)
  return { box, byPart, all }
}

function consumerOffsetsOf(
  log: string,
  box: string,
  nodes: readonly NodeView[],
): readonly (readonly [part: number, offset: number])[] {
  return nodes.flatMap((node) => {
    if (node.process !== 'worker' || node.memory === null || boxPlan(node).box !== box) return []
    const { consumers } = node.memory!
    const own = consumers.filter((consumer) => consumer.log === log)
    return own.flatMap(({ lanes }) => lanes.map(({ part, next }) => [part, next] as const))
  })
}
