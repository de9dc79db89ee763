// Finds the consumers that cannot keep up. They take only what they have room for, so their backlog is at their source.

import { boxPlan } from '../../../src/design/plan.ts'
import type { BoxPicture, ConsumerBacklog } from '../../../src/kit/pictures/flowPicture.ts'
import { groupLagsOf } from '../measure/backlog/lag.ts'
import { listStalls, listSubscriptions, type Subscription } from '../measure/backlog/stalls.ts'
import { countPartitions } from '../measure/sampling.ts'
import { serversBehind } from '../model/sampling/weight.ts'
import { activeJobCount } from '../model/servers/jobs.ts'
import type { NodeView, PictureView } from '../system.ts'
import { BACKLOG, SATURATED_LOAD } from './occupancy.ts'
import { perServer } from './realCounts.ts'

/** A backlog that shrinks by more than this share of the arrivals is being worked off. */
const DRAINING_SHARE = 0.3

interface ConsumerContext {
  readonly view: PictureView
  /** How fast the waiting jobs of a queue, or the largest lag of a log, grew over the last second. */
  readonly growthPerS: (node: string) => number
  /** False if the node has only just started, or most of its jobs fail. Its rate then says nothing about its capacity. */
  readonly isSteady: (node: string) => boolean
}

/** One real server's part of one source's backlog. */
interface Share extends Omit<ConsumerBacklog, 'isSaturated'> {
  readonly node: string
  /** Whether the server's throughput shows its limit. */
  readonly isMeasurable: boolean
}

export function markOverloadedConsumers(
  boxes: readonly BoxPicture[],
  context: ConsumerContext,
): BoxPicture[] {
  const shares = listSubscriptions(context.view.nodes).flatMap((each) => shareBacklog(each, context))
  return boxes.map((box) => {
    const own = shares.filter(({ node }) => node === box.node)
    const backlog = own.length > 0 && judgeBacklog(box, own, context)
    return backlog ? { ...box, backlog, isOverloaded: true } : box
  })
}

function judgeBacklog(
  { node, load, perS = 0 }: BoxPicture,
  shares: readonly Share[],
  { isSteady }: ConsumerContext,
): ConsumerBacklog | null {
  const total = (field: 'count' | 'growthPerS' | 'partitions') =>
    shares.reduce((sum, share) => sum + share[field], 0)
  const [count, growthPerS] = [total('count'), total('growthPerS')]
  const isSaturated = (load ?? 0) >= SATURATED_LOAD
  // Partitions, threads and the round trip of a fetch can each limit a consumer whose workers are idle.
  const arrivalsPerS = perS + growthPerS
  const isLimited =
    count >= arrivalsPerS &&
    growthPerS > -DRAINING_SHARE * arrivalsPerS &&
    shares.every(({ isMeasurable }) => isMeasurable) &&
    isSteady(node)
  return isSaturated || isLimited ? { count, growthPerS, partitions: total('partitions'), isSaturated } : null
}

function shareBacklog(subscription: Subscription, { view, growthPerS }: ConsumerContext): Share[] {
  const { source } = subscription
  const running = subscription.workers.filter(isTakingJobs)
  const { all, isLargest, shareOf } = measureBacklog(subscription, running, view)
  if (all < BACKLOG) return []
  const isMeasurable = isLargest && listStalls(view, subscription).length === 0
  const growth = isLargest ? growthPerS(source.id) : 0
  return running.flatMap((worker) => {
    const { count, partitions } = shareOf(worker)
    // A log's lag includes the records in progress.
    const waiting = partitions === 0 ? all : count - activeJobCount(worker.memory!.jobs)
    if (count === 0 || waiting < BACKLOG) return []
    const own = perServer(worker, count)
    const ownPartitions = partitions / serversBehind(worker, worker.memory)
    return {
      node: worker.id,
      count: own,
      growthPerS: (growth * own) / all,
      partitions: ownPartitions,
      isMeasurable,
    }
  })
}

function isTakingJobs(worker: NodeView<'worker'>): boolean {
  const { memory, paused } = worker
  const { hangs, isRemoved } = boxPlan(worker)
  return (
    memory !== null &&
    !paused &&
    !hangs &&
    !isRemoved &&
    (memory.power ?? 'on') === 'on' &&
    memory.lease?.term !== 0
  )
}

/** The consumers of a queue share its jobs evenly. A consumer of a log has the lag of its own partitions. */
function measureBacklog(
  { source, group }: Subscription,
  running: readonly NodeView[],
  { nodes }: PictureView,
) {
  if (source.process === 'queue') {
    const all = source.memory?.cells.waiting ?? 0
    return { all, isLargest: true, shareOf: () => ({ count: all / running.length, partitions: 0 }) }
  }
  const lags = groupLagsOf(source, nodes)
  const { all = 0, byPart = [] } = lags.find(({ box }) => box === group) ?? {}
  const shareOf = ({ memory }: NodeView<'worker'>) => {
    const parts = memory!.consumers.find(({ log }) => log === source.id)?.lanes.map(({ part }) => part) ?? []
    return {
      count: parts.reduce((sum, part) => sum + byPart[part]!, 0),
      partitions: countPartitions(source, parts),
    }
  }
  return { all, isLargest: lags.every((lag) => lag.all <= all), shareOf }
}
