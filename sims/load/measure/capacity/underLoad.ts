// Measures a design's steady state at a given request rate.

import { greatest } from 'd3-array'
import type { ScenarioNode } from '../../../../src/kit/index.ts'
import type { CapacityModel, ComponentLoad, LoadPoint } from '../../../../src/kit/metrics/knee.ts'
import { sampleOf } from '../../model/sampling/weight.ts'
import { recommendCount } from '../../model/scaling/recommendation.ts'
import { noLatencies, percentileUs } from '../../model/structures/latency.ts'
import { gaugeOffsetsOf, usersBetween } from '../gauges.ts'
import { listBacklogs, rankComponents } from './bottleneck.ts'
import type { Measurement } from './measurement.ts'
import { usageOf } from './resources.ts'
import { loadOf, scaleOut, scalersOf, withLoad } from './setup.ts'
import { listSources, pathOf } from './sources.ts'
import { findFailingSource, measureWindows, mergeWindows } from './windows.ts'

export const underLoad: CapacityModel = {
  loadOf,

  scaleOutOf: (nodes) => Math.max(1, ...scalersOf(nodes).map(({ to, min, max = to.length }) => max / min)),

  measure(nodes, perS, start) {
    const loaded = withLoad(scaleOut(nodes), perS)
    const windows = measureWindows(loaded, listSources(loaded), start)
    const { measured } = windows[0]!
    const traffic = trafficOf(measured)
    const usage = mergeWindows(windows, (window) => usageOf(window.measured))
    const backlogs = mergeWindows(windows, (window) => listBacklogs(window.measured, usage))
    const backlog = greatest(backlogs, ({ share }) => share) ?? null
    const failing = findFailingSource(windows)
    const flow = failing ? { name: failing.name, errorRate: failing.errorRate } : null
    const failingPath = failing && pathOf(measured.nodes, failing)
    const ranked = rankComponents(measured, usage, { errorRate: traffic.errorRate, backlog, failingPath })
    const boxes = ranked.map((one) => withAutoscaling(one, nodes))
    return { targetPerS: perS, ...traffic, flow, backlog, boxes }
  },
}

type Traffic = Pick<LoadPoint, 'offered' | 'inTime' | 'errorRate' | 'p99Us'>

function trafficOf({ nodes, before, after, seconds }: Measurement): Traffic {
  const all = gaugeOffsetsOf(nodes).users.map(({ at }) => usersBetween(before, after, at))
  const sum = (of: (one: (typeof all)[number]) => number) => all.reduce((total, one) => total + of(one), 0)
  const sample = sampleOf(nodes[0]!)
  const succeeded = sum(({ inTime }) => inTime)
  const failed = sum((one) => one.failed)
  const latencies = noLatencies().map((_, i) => sum((one) => one.latencies[i]!))
  return {
    offered: (sum(({ wanted }) => wanted) * sample) / seconds,
    inTime: (succeeded * sample) / seconds,
    errorRate: succeeded === 0 ? 1 : failed / (succeeded + failed),
    p99Us: percentileUs(latencies, 0.99),
  }
}

function withAutoscaling(component: ComponentLoad, nodes: readonly ScenarioNode[]): ComponentLoad {
  const { id } = nodes.find(({ plan }) => plan?.box === component.box)!
  const scaler = scalersOf(nodes).find(({ to }) => to.includes(id))
  if (scaler === undefined) return component
  const isAboveTarget =
    recommendCount(1, { busy: [component.busy], starting: 0, missing: 0 }, scaler.target) > 1
  return { ...component, autoscaling: { servers: scaler.max ?? scaler.to.length, isAboveTarget } }
}
