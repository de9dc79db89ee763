// Builds the display data for an event log component, including its consumer lag.

import { pluralize } from '../../../src/kit/index.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { groupLagsOf } from '../measure/backlog/lag.ts'
import { listStalledPartitions } from '../measure/backlog/stalls.ts'
import { countPartitions } from '../measure/sampling.ts'
import type { NodeView, PictureView } from '../system.ts'
import { sampleLine } from './occupancy.ts'
import { formatPerServer, formatReal, perServer, toPartitionLag } from './realCounts.ts'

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
  const [stalledCount, all] = [countPartitions(log, stalled), countPartitions(log, parts.keys())]
  const state =
    stalled.size > 0
      ? `${pluralize(stalledCount, 'partition')} stalled`
      : subscriptions
        ? 'pub/sub'
        : pluralize(all, 'partition')
  const lags = behind.find(({ all }) => all === max)?.byPart ?? []
  const count = Math.round(perServer(log, max))
  return {
    ...(stalled.size > 0 && { warning: `${stalledCount} of ${all} stalled` }),
    ...(1 < lags.length &&
      lags.length <= MAX_BARS && {
        partitions: lags.map((lag, i) => ({ lag: toPartitionLag(log, lag, i), isStalled: stalled.has(i) })),
      }),
    waiting: { count, of: null, tries: [] },
    queued: sampleLine([], null, count),
    lines: [
      { text: `lag ${formatReal(log, count)}` },
      { text: isRebalancing ? 'rebalancing' : state, kind: 'detail' },
      ...(groups.length > 1
        ? behind.map(({ box, all }) => ({ text: `${box}: ${formatPerServer(log, all)}` }))
        : []),
    ],
  }
}
