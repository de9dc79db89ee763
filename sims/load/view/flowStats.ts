// The recent rate, errors and latency of each flow. Their gauges come last in a row of gauges.

import { usersPlan } from '../../../src/design/plan.ts'
import type { FlowPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { INVARIANTS } from '../invariants/index.ts'
import { countDrops, hasAsyncCall } from '../parts/asyncCalls.ts'
import { listFlows } from '../parts/flows.ts'
import { noLatencies, percentileUs } from '../parts/latency.ts'
import type { NodeView } from '../system.ts'

interface Samples {
  readonly before: readonly number[]
  readonly now: readonly number[]
  readonly seconds: number
}

/** One node's totals for one flow: dropped calls and, for its users, requests, failures and the latency histogram. */
interface Segment {
  readonly flow: number
  readonly totals: readonly number[]
}

function listSegments(nodes: readonly NodeView[]): Segment[] {
  return listFlows(nodes).flatMap((_, flow) =>
    nodes.flatMap((node) => {
      const dropped = countDrops(node)[flow] ?? 0
      if (node.process !== 'users' || usersPlan(node).flows![flow] === undefined)
        return hasAsyncCall(node, 'forget') ? { flow, totals: [dropped] } : []
      const { sent = 0, failed = 0, latencies = noLatencies() } = node.memory?.flows[flow] ?? {}
      return { flow, totals: [dropped, sent, failed, ...latencies] }
    }),
  )
}

export function addFlowGauges(row: number[], nodes: readonly NodeView[]): void {
  for (const { totals } of listSegments(nodes)) row.push(...totals)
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

function sumIncreases(segments: readonly Segment[], { before, now }: Samples): number[][] {
  const sums: number[][] = []
  let at = segments.reduce((start, { totals }) => start - totals.length, now.length)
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
