// Builds the display data for an event log component, including its consumer lag.

import { pluralize } from '../../../src/kit/index.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { groupLagsOf } from '../measure/backlog/lag.ts'
import { listStalledPartitions } from '../measure/backlog/stalls.ts'
import type { NodeView, PictureView } from '../system.ts'
import { sampleLine } from './occupancy.ts'

const MAX_BARS = 48

export function logBox(
  log: NodeView<'log'>,
  view: PictureView,
): Pick<BoxPicture, 'waiting' | 'queued' | 'lines' | 'partitions' | 'warning'> {
  const { groups, parts, subscriptions } = log.memory!
  const behind = groupLagsOf(log, view.nodes)
  const max = Math.max(0, ...behind.map(({ all }) => all))
  const isRebalancing = groups.some(({ untilUs, members }) => untilUs > 0 && members.length > 0)
  const stalled = listStalledPartitions(view, log)
  const state =
    stalled.size > 0
      ? `${pluralize(stalled.size, 'partition')} stalled`
      : subscriptions
        ? 'pub/sub'
        : pluralize(parts.length, 'partition')
  const lags = behind.find(({ all }) => all === max)?.byPart ?? []
  return {
    ...(stalled.size > 0 && { warning: `${stalled.size} of ${parts.length} stalled` }),
    ...(1 < lags.length &&
      lags.length <= MAX_BARS && { partitions: lags.map((lag, i) => ({ lag, isStalled: stalled.has(i) })) }),
    waiting: { count: max, of: null, tries: [] },
    queued: sampleLine(new Array(max).fill('request'), null),
    lines: [
      { text: `lag ${max}` },
      { text: isRebalancing ? 'rebalancing' : state, kind: 'detail' },
      ...(groups.length > 1 ? behind.map(({ box, all }) => ({ text: `${box}: ${all}` })) : []),
    ],
  }
}
