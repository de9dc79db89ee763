// The recent rate, errors and latency of each flow. Their gauges come first in a row of gauges.

import { sum } from 'd3-array'
import { boxPlan, usersPlan } from '../../../src/design/plan.ts'
import type { FlowPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { countDrops, hasAsyncCall } from '../model/calls/asyncCalls.ts'
import { noLatencies, percentileUs } from '../model/structures/latency.ts'
import { listFlows } from '../model/users/flows.ts'
import type { NodeView } from '../system.ts'
import { INVARIANTS } from './invariants/index.ts'
import { hasSamplesFor, MIN_SAMPLES, sampleOfRun } from './sampling.ts'

interface Samples {
  readonly before: readonly number[]
  readonly seconds: number
}

/** One node's totals for one flow: dropped calls and, for its users, requests, failures and the latency histogram. */
interface Segment {
  readonly flow: number
  readonly totals: readonly number[]
}

type Planned = Pick<NodeView, 'plan'>

const USERS_SEGMENT_SIZE = 3 + noLatencies().length

/** Rows keep their layout, so a server that has joined has no segments. */
function listOwners<Node extends Planned>(nodes: readonly Node[]) {
  return listFlows(nodes).flatMap((_, flow) =>
    nodes.flatMap((node) => {
      const isSender = usersPlan(node).flows?.[flow] !== undefined
      return isSender || (hasAsyncCall(node, 'forget') && !boxPlan(node).hasJoined)
        ? { flow, node, isSender }
        : []
    }),
  )
}

function listSegments(nodes: readonly NodeView[]): Segment[] {
  const joined = nodes.filter((node) => boxPlan(node).hasJoined)
  return listOwners(nodes).map(({ flow, node, isSender }) => {
    // The first server of a component counts for those that have joined it.
    const isFirstOf = ({ plan }: NodeView) => nodes.find((each) => each.plan.box === plan.box) === node
    const dropped = sum([node, ...joined.filter(isFirstOf)], (each) => countDrops(each)[flow])
    if (!isSender || node.process !== 'users') return { flow, totals: [dropped] }
    const { sent = 0, failed = 0, latencies = noLatencies() } = node.memory?.flows[flow] ?? {}
    return { flow, totals: [dropped, sent, failed, ...latencies] }
  })
}

export function flowGauges(nodes: readonly NodeView[]): number[] {
  return listSegments(nodes).flatMap(({ totals }) => totals)
}

export function countFlowGauges(nodes: readonly Planned[]): number {
  return sum(listOwners(nodes), ({ isSender }) => (isSender ? USERS_SEGMENT_SIZE : 1))
}

export function describeFlows(nodes: readonly NodeView[], samples: Samples): Pick<FlowPicture, 'flows'> {
  const increases = sumIncreases(listSegments(nodes), samples)
  const sample = sampleOfRun(nodes)
  const flows = listFlows(nodes).map(({ name, action }, flow) => {
    const [dropped = 0, sent = 0, failed = 0, ...latencies] = increases[flow]!
    const succeeded = sum(latencies)
    const isSparse = sample > 1 && Math.max(sent, succeeded + failed) < MIN_SAMPLES
    const at = (quantile: number) =>
      hasSamplesFor(quantile, succeeded, sample > 1) ? percentileUs(latencies, quantile) : null
    return {
      name,
      ...(action && {
        invariants: Object.entries(INVARIANTS).flatMap(([id, each]) => (each.action === action ? id : [])),
      }),
      perS: (sent * sample) / samples.seconds,
      errorRate: failed === 0 ? 0 : failed / (succeeded + failed),
      droppedPerS: (dropped * sample) / samples.seconds,
      p50Us: at(0.5),
      p99Us: at(0.99),
      ...(isSparse && { isSparse }),
    }
  })
  return flows.length === 0 ? {} : { flows }
}

function sumIncreases(segments: readonly Segment[], { before }: Samples): number[][] {
  const sums: number[][] = []
  let at = 0
  for (const { flow, totals } of segments) {
    const own = sums[flow] ?? []
    // A crash resets a node's totals.
    const wasReset = totals.some((total, i) => total < before[at + i]!)
    for (const [i, total] of totals.entries())
      own[i] = (own[i] ?? 0) + total - (wasReset ? 0 : (before[at + i] ?? 0))
    sums[flow] = own
    at += totals.length
  }
  return sums
}
