// Builds the display data for an event log component, including its consumer lag.

import { pluralize } from '../../../src/kit/index.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { groupLagsOf } from '../backlog/lag.ts'
import type { NodeView } from '../system.ts'
import { sampleLine } from './occupancy.ts'

export function logBox(
  log: NodeView<'log'>,
  nodes: readonly NodeView[],
): Pick<BoxPicture, 'waiting' | 'queued' | 'says'> {
  const { groups, parts } = log.memory!
  const behind = groupLagsOf(log, nodes)
  const most = Math.max(0, ...behind.map(({ all }) => all))
  const isRebalancing = groups.some(({ untilUs, members }) => untilUs > 0 && members.length > 0)
  return {
    waiting: { count: most, of: null, tries: [] },
    queued: sampleLine(new Array(most).fill('request'), null),
    says: [
      `lag ${most}`,
      isRebalancing ? 'rebalancing' : pluralize(parts.length, 'partition'),
      ...(groups.length > 1 ? behind.map(({ box, all }) => `${box}: ${all}`) : []),
    ],
  }
}
