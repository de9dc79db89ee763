// The recent rate, errors and latency of each flow. Their gauges come first in a row of gauges.

import { boxPlan, usersPlan } from '../../../src/design/plan.ts'
import type { FlowPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { countDrops, hasAsyncCall } from '../model/calls/asyncCalls.ts'
import { noLatencies, percentileUs } from '../model/structures/latency.ts'
import { listFlows } from '../model/users/flows.ts'
import type { NodeView } from '../system.ts'
import { INVARIANTS } from './invariants/index.ts'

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
    const dropped = [node, ...joined.filter(isFirstOf)].reduce(
      (sum, each) => sum + (countDrops(each)[flow] ?? 0),
      0,
    )
    if (!isSender || node.process !== 'users') return { flow, totals: [dropped] }
    const { sent = 0, failed = 0, latencies = noLatencies() } = node.memory?.flows[flow] ?? {}
    return { flow, totals: [dropped, sent, failed, ...latencies] }
  })
}

export function flowGauges(nodes: readonly NodeView[]): number[] {
  return listSegments(nodes).flatMap(({ totals }) => totals)
}

export function countFlowGauges(nodes: readonly Planned[]): number {
  return listOwners(nodes).reduce((sum, { isSender }) => sum + (isSender ? USERS_SEGMENT_SIZE : 1), 0)
}

export function describeFlows(nodes: readonly NodeView[], samples: Samples): Pick<FlowPicture, 'flows'> {
  const increases = sumIncreases(listSegments(nodes), samples)
  const flows = listFlows(nodes).map(({ name, action }, flow) => {
    const [dropped = 0, sent = 0, failed = 0, ...latencies] = increases[flow]!
    return {
      name,
      ...(action && {
        invariants: Object.entries(INVARIANTS).flatMap(([id, each]) => (each.action === action ? id : [])),
      }),
      perS: sent / samples.seconds,
      errorRate: failed === 0 ? 0 : failed / latencies.reduce((a, b) => a + b, failed),
      droppedPerS: dropped / samples.seconds,
      p50Us: percentileUs(latencies, 0.5),
      p99Us: percentileUs(latencies, 0.99),
    }
  })
  return flows.length === 0 ? {} : { flows }
}

function sumIncreases(segments: readonly Segment[], { before }: Samples): number[][] {
  const sums: number[][] = []
  let at = 0
  for (const { flow, totals } of segments) {
    const sum = sums[flow] ?? []
    // A crash resets a node's totals.
    const wasReset = totals.some((total, i) => total < before[at + i]!)
    for (const [i, total] of totals.entries())
      sum[i] = (sum[i] ?? 0) + total - (wasReset ? 0 : (before[at + i] ?? 0))
    sums[flow] = sum
    at += totals.length
  }
  return sums
}
